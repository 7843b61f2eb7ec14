// A follower drops only acknowledgements that its leader cannot be waiting for.

import assert from "node:assert/strict";
import { message } from "#core/member/raft/message.ts";
import { encodeMessage } from "#core/member/wire/peer_codec.ts";
import { RepeatedAcks } from "#workers/deno/peer/repeated_acks.ts";
import { A, B } from "../../core/member/manual_member.ts";

/** @param script acknowledged indexes, and other events by name. @returns the script without the dropped ones. */
function sentOf(script: string): string {
  let nowMs = 0, connection = 1;
  const acks = new RepeatedAcks(() => nowMs);
  const isSent = (fields: object) =>
    !acks.isNeedless(encodeMessage(message({ from: A, to: B, term: 2, ...fields })), connection);
  return script.split(" ").filter((word) => {
    if (word === "pause") return nowMs += 50;
    if (word === "reconnect") return connection += 1;
    if (word === "reject") return isSent({ kind: "appendReply", index: 9, reject: true });
    return /\d/.test(word) ? isSent({ kind: "appendReply", index: Number(word) }) : isSent({ kind: word });
  }).join(" ");
}

Deno.test("under steady load, each entry is acknowledged once", () => {
  assert.equal(sentOf("1 propose 2 2 propose 3 propose 3 4 4"), "1 propose 2 propose 3 propose 4");
});

for (
  const script of [
    "1 1 pause 2 2",
    "1 2 heartbeatReply 2",
    "1 2 reconnect 2",
    "1 2 pause 2",
    "1 reject reject",
    "1 2 reject 2",
  ]
) {
  Deno.test(`every message of "${script}" is sent`, () => assert.equal(sentOf(script), script));
}
