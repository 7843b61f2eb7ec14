// What real members replied and logged during their failovers. record.ts writes it. Times are in milliseconds.

import { gunzipSync, gzipSync } from "node:zlib";

export interface Recording {
  /** Each change of a reply. The sources are "list", "runner", "NAME status" and "NAME trace". */
  readonly replies: [atMs: number, source: string, value: unknown][];
  /** The members' lines about their roles, and the signals that they were sent. */
  readonly logs: [atMs: number, member: string, message: string][];
  /** When each failover began, and when the last one was over. */
  readonly failoversMs: number[];
}

const fileOf = (program: string) => new URL(`./${program}.json.gz`, import.meta.url);

export function readRecording(program: "flotilla" | "etcd"): Recording {
  return JSON.parse(gunzipSync(Deno.readFileSync(fileOf(program))).toString());
}

export function writeRecording(program: "flotilla" | "etcd", recording: Recording): void {
  Deno.writeFileSync(fileOf(program), gzipSync(JSON.stringify(recording)));
}
