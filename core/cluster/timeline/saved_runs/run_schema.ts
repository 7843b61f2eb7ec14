// Checks the fields of a saved run, and names the first invalid one.

import * as v from "valibot";
import type { Reason } from "#core/base/reason.ts";
import { COUNT, integerIn, invalidField, numberIn } from "#core/base/schema.ts";
import { type ClusterPlan, invalidPlanField } from "../../plan.ts";
import { REASONS } from "../../reasons.ts";
import { HELD_AT_MS } from "../../sim/event_queue.ts";
import { isSiteLayout } from "../../sites/sites.ts";
import { hasCorrectRules } from "../unverified_state.ts";
import {
  ACTION,
  DELAY_MS,
  LINK_SETTINGS,
  MEMBER_INFO,
  TICK_EVERY_MS,
  TIMING_SETTINGS,
} from "./saved_actions.ts";
import { CORRECT_MEMBERS, DISK, MEMBER_LIST } from "./saved_members.ts";
import { MEMBER_ID } from "./saved_requests.ts";

export const RUN_ACTIONS_MAX = 20_000;

/** A fast clock ticks between whole milliseconds. */
const TIME_MS = numberIn(0, Number.MAX_SAFE_INTEGER);
const HASH = v.tuple([v.number(), v.number()]);

/** A member would make up for every tick since an overdue one. */
const OVERDUE_MS_MAX = 60_000;

const QUEUE = v.pipe(
  v.object({
    nowMs: numberIn(0, HELD_AT_MS),
    nextOrder: COUNT,
    planned: v.array(v.object({ atMs: TIME_MS, order: COUNT, event: v.object({ kind: v.string() }) })),
  }),
  v.forward(v.check(({ nowMs, planned }) => planned.every(({ atMs }) => nowMs - atMs <= OVERDUE_MS_MAX)), [
    "nowMs",
  ]),
);

/** What the simulator keeps around its members. */
const CAPTURED_CLUSTER = v.object({
  queue: QUEUE,
  network: v.object({
    base: LINK_SETTINGS,
    settings: v.map(v.string(), LINK_SETTINGS),
    cut: v.set(v.string()),
    layout: v.optional(v.custom(isSiteLayout)),
  }),
  slots: v.array(v.object({
    info: MEMBER_INFO,
    bootstrap: v.object({ members: MEMBER_LIST }),
    disk: DISK,
    state: v.picklist(["running", "paused", "stopped", "refused", "removed"]),
    tickEveryMs: TICK_EVERY_MS,
    diskDelayMs: v.object({ min: DELAY_MS, max: DELAY_MS }),
  })),
  timing: v.optional(TIMING_SETTINGS),
  hash: HASH,
  eventCount: COUNT,
  nextRequestId: COUNT,
});

/** The path of the first invalid field of a captured cluster, as for `invalidField`. */
export function invalidStateField(state: unknown, plan: ClusterPlan): string | null {
  return invalidField(CAPTURED_CLUSTER, state) ??
    (hasCorrectRules(plan) ? invalidField(CORRECT_MEMBERS, state) : null);
}

/** The plan has a check of its own, which the page's first load needs. A recording is checked by its digest. */
const RUN = v.object({
  actions: v.array(v.tuple([integerIn(0, HELD_AT_MS), ACTION])),
  from: v.optional(v.unknown()),
  fromHash: v.optional(HASH),
  eventsBefore: v.optional(COUNT),
  at: v.nullish(v.tuple([COUNT, v.string(), v.optional(COUNT)])),
  verdict: v.nullish(v.object({
    invariant: v.string(),
    members: v.array(MEMBER_ID),
    message: v.string(),
    atMs: integerIn(0, HELD_AT_MS),
    eventNumber: COUNT,
  })),
  presses: v.optional(v.array(v.tuple([COUNT, COUNT, v.boolean()]))),
  playheadMs: v.optional(COUNT),
});

export type RunFields = v.InferOutput<typeof RUN>;

/** @returns null if these are `RunFields` with a valid plan. */
export function mistakeIn(fields: Readonly<Record<string, unknown>>): Reason | null {
  const { plan, actions, from } = fields;
  const planField = invalidPlanField(plan);
  if (planField !== null) return REASONS.badRunField(plan ? `plan.${planField}` : "plan");
  if (Array.isArray(actions) && actions.length > RUN_ACTIONS_MAX) {
    return REASONS.tooManyActions(RUN_ACTIONS_MAX);
  }
  const path = invalidField(RUN, fields);
  if (path !== null) return reasonFor(path);
  const stateField = from === undefined ? null : invalidStateField(from, plan as ClusterPlan);
  if (stateField !== null) return REASONS.badRunField(stateField ? `from.${stateField}` : "from");
  const timesMs = (fields as RunFields).actions.map(([atMs]) => atMs);
  const early = timesMs.findIndex((atMs, index) => atMs < (timesMs[index - 1] ?? 0));
  return early === -1 ? null : REASONS.badActionTime(early + 1);
}

/** @param path such as "actions.0.1.delayMs": each action follows its time, in a pair. */
function reasonFor(path: string): Reason {
  const [field, index, placeInPair, ...inAction] = path.split(".");
  if (field !== "actions" || index === undefined) return REASONS.badRunField(path);
  const number = Number(index) + 1;
  if (placeInPair === "0") return REASONS.badActionTime(number);
  return inAction.length === 0
    ? REASONS.badAction(number)
    : REASONS.badActionField(number, inAction.join("."));
}
