// Which incidents were solved in this browser, in which time and with how many commands.

import { SvelteMap } from "svelte/reactivity";
import { isRecord, parsedJson } from "#core/base/json.ts";
import { remember, storedSetting } from "#web/app/settings.svelte.ts";

export interface SolvedRecord {
  readonly ms: number;
  readonly commands: number;
  /** The solution was shown before. */
  readonly solution: boolean;
}

const NAME = "incidents";

/** By the folder of the incident. */
export const records: SvelteMap<string, SolvedRecord> = new SvelteMap(readRecords(storedSetting(NAME)));

/** Keeps the better one: without the solution, then the faster one. */
export function keepRecord(slug: string, record: SolvedRecord): void {
  const before = records.get(slug);
  if (before !== undefined && !isBetter(record, before)) return;
  records.set(slug, record);
  remember(NAME, JSON.stringify(Object.fromEntries(records)));
}

function isBetter(record: SolvedRecord, before: SolvedRecord): boolean {
  return record.solution === before.solution ? record.ms < before.ms : before.solution;
}

/** Leaves out values of another form, as another version of the page may have written. */
export function readRecords(text: string | null): readonly (readonly [string, SolvedRecord])[] {
  const stored = parsedJson(text ?? "");
  if (!isRecord(stored)) return [];
  return Object.entries(stored).flatMap(([slug, value]) => {
    const { ms, commands, solution } = (value ?? {}) as Partial<SolvedRecord>;
    const isRight = Number.isFinite(ms) && Number.isSafeInteger(commands) && typeof solution === "boolean";
    return isRight ? [[slug, { ms: ms!, commands: commands!, solution: solution! }] as const] : [];
  });
}
