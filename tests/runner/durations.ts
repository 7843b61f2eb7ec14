// The processor time of each test file, as `deno task test all --record` measured it. The scheduler starts
// long files first.

import { existsSync } from "node:fs";
import { type Tier, tierOf } from "./selection.ts";

const FILE = new URL("./durations.json", import.meta.url);

/** For a file that has not been recorded yet. */
const GUESSED_SECONDS: Readonly<Record<Tier, number>> = { quick: 1, page: 5, slow: 10, e2e: 10, soak: 600 };

const recorded: Readonly<Record<string, number>> = JSON.parse(Deno.readTextFileSync(FILE));

export function secondsOf(file: string): number {
  return recorded[file] ?? GUESSED_SECONDS[tierOf(file)];
}

/** Keeps the durations of the other files that still exist. */
export function recordDurations(measured: ReadonlyMap<string, number>): void {
  const entries = [...new Map([...Object.entries(recorded), ...measured])]
    .filter(([file]) => existsSync(file))
    .map(([file, seconds]) => [file, Math.max(0.1, Math.round(seconds * 10) / 10)] as const)
    .sort(([a], [b]) => a < b ? -1 : 1);
  Deno.writeTextFileSync(FILE, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
}
