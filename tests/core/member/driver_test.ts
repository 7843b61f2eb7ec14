// Tests MemberDriver with a scripted member: how inputs are batched into steps, what stops the loop, and
// which callbacks run.

import assert from "node:assert/strict";
import { InvariantViolation } from "#core/base/assert.ts";
import { MemberDriver, type StopReason } from "#core/member/driver.ts";
import { utf8 } from "#core/base/bytes.ts";
import { putRequest, txnRequest } from "#core/member/kv/mod.ts";
import type { Input, Output } from "#core/member/io.ts";
import type { TraceEvent } from "#core/member/trace.ts";
import { message } from "#core/member/raft/mod.ts";
import { encodeMessage } from "#core/member/wire/peer_codec.ts";
import { A, B } from "./manual_member.ts";
import { verbatim } from "#core/base/reason.ts";
import { printedEvent } from "#core/member/trace_text.ts";

/** A driver whose host runs the next step when the test calls for it. */
function scriptedDriver(answer: (inputs: readonly Input[]) => readonly Output[]) {
  const steps: string[][] = [];
  const traced: TraceEvent[] = [];
  const stops: StopReason[] = [];
  const closed: string[] = [];
  let flush: (() => void) | null = null;
  let resume = () => {};
  let failWrite: (why: string) => void = () => {};
  const driver = new MemberDriver({
    member: {
      id: A,
      handle: (inputs) => {
        steps.push(inputs.map(({ kind }) => kind));
        return answer(inputs);
      },
    },
    disk: { write: (_write, _done, failed) => (failWrite = failed), close: () => closed.push("disk") },
    network: { send: () => {}, setPeers: () => {}, close: () => closed.push("network") },
    schedule: (run) => (flush = run),
    pause: (next) => (resume = next),
    onTrace: (event) => traced.push(event),
    onStopped: (reason) => stops.push(reason),
  }, []);
  const comeRound = () => {
    const run = flush;
    flush = null;
    run?.();
  };
  return {
    driver,
    steps,
    traced,
    stops,
    closed,
    comeRound,
    resume: () => resume(),
    failWrite: (why: string) => failWrite(why),
  };
}

const DONE: Output = { kind: "respond", requestId: 1, response: { kind: "ok" } as never, last: true };

Deno.test("inputs that arrive in one event loop turn share a step, and inputs caused by its outputs go in the next", () => {
  const { driver, steps, comeRound } = scriptedDriver((inputs) => inputs[0]!.kind === "tick" ? [DONE] : []);
  let answers = 0;
  driver.request({ kind: "status" }, () => {
    answers += 1;
    driver.request({ kind: "memberList", linearizable: false }, () => {});
  });
  comeRound();
  driver.tick();
  driver.tick();
  driver.unreachable(B);

  comeRound();

  assert.deepEqual(steps, [["request"], ["tick", "tick", "unreachable"], ["request"]]);
  assert.equal(answers, 1);
});

Deno.test("long-running work yields to the host between steps", () => {
  const { driver, steps, comeRound, resume } = scriptedDriver(([{ kind }]) =>
    kind === "tick" ? [{ kind: "continue" }] : []
  );
  driver.tick();
  comeRound();
  driver.unreachable(B);
  comeRound();
  assert.deepEqual(steps, [["tick"], ["unreachable"]]);

  resume();
  comeRound();

  assert.deepEqual(steps.at(-1), ["continue"]);
});

Deno.test("a large batch of inputs is handled in order over several event loop turns", () => {
  const { driver, steps, comeRound, resume } = scriptedDriver(() => []);
  for (let i = 0; i < 2_500; i++) driver.request({ kind: "status" }, () => {});
  comeRound();
  const first = steps.length;
  driver.tick();
  comeRound();
  assert.equal(steps.length, first, "the host has other work first");

  for (let turn = 0; turn < 5; turn++) resume();
  comeRound();

  const kinds = steps.flat();
  assert.deepEqual([kinds.length, kinds.indexOf("tick")], [2_501, 2_500]);
  assert.deepEqual(steps.map(({ length }) => length), [1_250, 625, 313, 256, 57]);
});

Deno.test("only one large request is handled per turn, and small requests overtake large ones", () => {
  const { driver, steps, comeRound, resume } = scriptedDriver(() => []);
  const large = putRequest({ key: utf8("k"), value: new Uint8Array(1_000_000) });
  const requests = [large, txnRequest({ success: [large] }), { kind: "status" } as const];
  const requestIds = requests.map((request) => driver.request(request, () => {}));
  comeRound();
  assert.deepEqual(steps, [["request", "request"]]);
  driver.tick();

  resume();

  assert.deepEqual(steps, [["request", "request"], ["tick", "request"]]);
  assert.deepEqual(requestIds, [1, 2, 3]);
});

Deno.test("no more than two requests with large values wait for the disk together", () => {
  const write: Output = { kind: "write", write: { writeId: 1, ops: [] } as never };
  const { driver, steps, comeRound, resume } = scriptedDriver(([{ kind }]) => kind === "tick" ? [write] : []);
  driver.tick();
  comeRound();
  const large = putRequest({ key: utf8("k"), value: new Uint8Array(1_000_000) });
  for (let i = 0; i < 4; i++) driver.request(large, () => {});
  comeRound();
  resume();
  resume();
  comeRound();
  assert.deepEqual(steps, [["tick"], ["request"], ["request"]]);
  driver.unreachable(B);
  comeRound();
  assert.deepEqual(steps.at(-1), ["unreachable"]);

  driver.written(1);
  comeRound();
  resume();

  assert.deepEqual(steps.slice(4), [["written", "request"], ["request"]]);
});

Deno.test("a member that is removed, loses its disk or fails an assertion stops, and its host gets the reason", () => {
  const write: Output = { kind: "write", write: { writeId: 1, ops: [] } as never };
  const broken = new InvariantViolation("term falls");
  const cases: readonly [() => readonly Output[], string, StopReason][] = [
    [() => [{ kind: "removed" } as Output, DONE], "this member was removed from its cluster", {
      kind: "removed",
    }],
    [() => [write], "its disk failed: no space", { kind: "diskFailed", why: verbatim("no space") }],
    [
      () => {
        throw broken;
      },
      "it broke a promise: term falls",
      { kind: "violation", error: broken },
    ],
  ];
  for (const [answer, why, reason] of cases) {
    const { driver, steps, traced, stops, closed, comeRound, failWrite } = scriptedDriver(answer);
    driver.request({ kind: "status" }, () => assert.fail("a stopped member must not respond"));
    comeRound();
    failWrite(verbatim("no space"));
    failWrite("still none");
    driver.tick();
    driver.stop();
    comeRound();

    assert.deepEqual(
      [driver.stopped, stops, traced.map(printedEvent)],
      [
        true,
        [reason],
        [{
          kind: "stopped",
          why,
        }],
      ],
    );
    assert.deepEqual([steps.length, closed], [1, ["disk", "network"]], "each port is closed once");
  }
});

Deno.test("an unexpected error stops the member and is passed on to the host", () => {
  const { driver, stops, comeRound } = scriptedDriver(() => {
    throw new TypeError("a bug of ours");
  });
  driver.tick();

  assert.throws(comeRound, TypeError);
  assert.equal(stops.length, 1);
});

Deno.test("a malformed or misaddressed frame is dropped and counted", () => {
  const { driver, steps, comeRound } = scriptedDriver(() => []);
  const heartbeat = (to: typeof A) => encodeMessage(message({ kind: "heartbeat", from: B, to, term: 1 }));

  for (const frame of [heartbeat(A), heartbeat(B), new Uint8Array(0), Uint8Array.of(0xff, 0xff, 0xff)]) {
    driver.deliver(frame);
  }
  comeRound();

  assert.deepEqual([steps, driver.malformedFrameCount], [[["receive"]], 3]);
});
