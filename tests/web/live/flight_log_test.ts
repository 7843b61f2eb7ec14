// Tests that the compact log of in-flight messages returns exactly what was recorded.

import assert from "node:assert/strict";
import type { Flight } from "#core/cluster/frame/frame.ts";
import { memberId } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { FlightLog } from "#core/cluster/recording/flight_log.ts";

const [A, B] = [memberId("8211f1d0f64f3269"), memberId("0123456789012345")];

function flightsOf(count: number): readonly Flight[] {
  const prng = new Prng(1);
  return Array.from({ length: count }, (_, i): Flight => {
    const [from, to] = i % 2 === 0 ? [A, B] : [B, A];
    const sentAtMs = i * 3 + 0.123456789;
    const isAppend = prng.chance(500);
    return {
      messageId: `${from}/1795002030405/${i}${i % 97 === 0 ? "/again" : ""}`,
      kind: isAppend ? "append" : "heartbeat",
      from,
      to,
      sentAtMs,
      deliverAtMs: sentAtMs + prng.between(300, 900) / 7,
      dropped: prng.chance(100),
      reject: prng.chance(100),
      summary: { term: isAppend ? 0 : 2 ** 53 - 1, index: i, entryCount: isAppend ? 10 : 0, commit: 7 },
      ...(i % 5 !== 0 && { sizeBytes: prng.below(2_000_000) }),
    };
  });
}

Deno.test("the log returns exactly the messages that were in flight at a given time", () => {
  const log = new FlightLog(), flights = flightsOf(7_000);
  for (let at = 0; at < flights.length; at += 10) log.add(flights.slice(at, at + 10));

  for (const ms of [0, 1_000.5, 6_000, 12_345, 20_999]) {
    const expected = flights.filter(({ sentAtMs, deliverAtMs }) => sentAtMs <= ms && deliverAtMs > ms);
    assert.ok(ms === 0 || expected.length > 10);
    assert.deepEqual(log.at(ms), expected);
  }
});

Deno.test("a message that was lost after it was reported is shown as dropped, and the oldest flights are forgotten", () => {
  const log = new FlightLog(), flights = flightsOf(90_000);
  log.add(flights.slice(0, 3_000));
  const lost = flights[2_998]!;
  log.addLost([lost.messageId]);
  assert.ok(log.at(lost.sentAtMs).find(({ messageId }) => messageId === lost.messageId)!.dropped);

  log.add(flights.slice(3_000));

  assert.deepEqual(log.at(1_000), []);
  assert.notDeepEqual(log.at(90_000), []);
});
