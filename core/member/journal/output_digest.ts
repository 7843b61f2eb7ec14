// Summarizes outputs as short strings, for the digest that compares a replay with the live member.

import type { Output } from "../io.ts";
import { eventKey } from "../trace.ts";

/** Differs for any two outputs that could make a difference to the run. */
export function outputText(output: Output): string {
  switch (output.kind) {
    case "send": {
      const { kind, to, term, index, logTerm, commit, reject, entries } = output.message;
      return `${kind}${to}${term},${index},${logTerm},${commit},${reject},${entries.length}`;
    }
    case "write":
      return `w${output.write.writeId},${
        output.write.ops.map((op) => op.kind + ("bytes" in op ? op.bytes.length : ""))
      }`;
    case "respond":
      return `r${output.requestId}${output.response.kind}${output.last}`;
    case "trace":
      return eventKey(output.event);
    case "peerRequest":
    case "peerResponse":
    case "peers":
    case "skipped":
    case "snapshotFailed":
    case "removed":
    case "continue":
      return output.kind;
  }
}
