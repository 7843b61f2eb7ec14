// The flags of the v2 API. Release 3.4 of Flotilla always serves it, because its discovery uses the v2 keys.

import type { ReleaseName } from "../../member/release.ts";
import type { FlagReader } from "./flag_reader.ts";

const NOT_YET = "not-yet";
/** The phases in which etcd removes the v2 API. */
const PHASES = [NOT_YET, "write-only", "write-only-drop-data", "gone"];

export function readV2Flags(reader: FlagReader, release: ReleaseName) {
  const phase = reader.choice("v2-deprecation", PHASES), isAsked = reader.boolean("enable-v2");
  if (phase !== NOT_YET && isAsked) {
    reader.fail(`--enable-v2 and --v2-deprecation=${phase} are mutually exclusive; leave one of them out`);
  }
  return {
    /** Whether the v2 API is served. */
    isServed: phase === NOT_YET && (isAsked || release === "3.4"),
    /** The phase in which a member refuses to start on v2 keys; null when it takes them. */
    refusingPhase: phase === NOT_YET ? null : phase,
  };
}
