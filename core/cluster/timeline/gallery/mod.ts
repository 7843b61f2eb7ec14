// The runs of the broken-Raft gallery: for each removed rule, one run that shows why the rule is needed.
// `deno task gallery` finds or stages them. They are stored as a plan and its actions, like any other run.

import type { BrokenRuleKey } from "../../broken_rules.ts";
import type { InvariantName } from "../../violation.ts";
import { readRunText, type RunFile } from "../saved_runs/run_file.ts";
import { SimRun } from "../run.ts";
import records from "./runs.json" with { type: "json" };

export interface GalleryRecord {
  /** The run in the format of `runFileToText`. Its plan names the removed rule. */
  readonly run: unknown;
  /**
   * The invariant that breaks at the end of the run; null for the rules of progress, where the cluster only
   * stops making progress.
   */
  readonly invariant: InvariantName | null;
  /**
   * Where the page opens the run, and its end: the violation, or enough time without progress. Virtual ms.
   */
  readonly fromMs: number;
  readonly endMs: number;
  /** Number of the last event. */
  readonly events: number;
  /** Events of the run that the search found, before it was shrunk; 0 for a scripted run. */
  readonly foundEvents: number;
}

const RECORDS: Readonly<Record<string, GalleryRecord>> = records as Readonly<Record<string, GalleryRecord>>;

/** Null for a rule without a run. */
export function galleryRecord(key: BrokenRuleKey): GalleryRecord | null {
  return RECORDS[key] ?? null;
}

export interface GalleryRuns {
  /** The run without the rule, at the place where the page opens it. Its actions are still ahead. */
  readonly broken: SimRun;
  /** The same plan, seed and actions with all rules, played past the end. */
  readonly sound: SimRun;
}

/** How far past the end: both runs can then be compared up to the end itself. */
const BEYOND_MS = 200;

/**
 * The two runs of a rule.
 * @throws Error when this core cannot play the record.
 */
export function galleryRuns(key: BrokenRuleKey): GalleryRuns {
  const record = galleryRecord(key);
  if (record === null) throw new Error(`no run shows the rule ${key}`);
  const { plan, actions } = galleryFile(record);
  const broken = new SimRun({ plan, actions });
  broken.advanceTo(record.fromMs);
  const { broken: _, ...soundPlan } = plan;
  const sound = new SimRun({ plan: soundPlan, actions });
  sound.advanceTo(record.endMs + BEYOND_MS);
  return { broken, sound };
}

/** @throws Error when the record holds no valid run. */
export function galleryFile(record: GalleryRecord): RunFile {
  const reading = readRunText(JSON.stringify(record.run));
  if (reading.kind !== "run") throw new Error("the gallery's record is no run");
  return reading.file;
}
