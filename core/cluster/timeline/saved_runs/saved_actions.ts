// Each kind of action in a saved run, and its fields with their limits. A limit admits all that any release could
// write, so it may be widened, but never narrowed.

import * as v from "valibot";
import {
  COUNT,
  type FieldsByKind,
  type FieldsOf,
  integerIn,
  numberIn,
  variantOf,
} from "#core/base/schema.ts";
import type { MemberInfo } from "#core/member/io.ts";
import type { ClusterAction } from "../../actions/actions.ts";
import {
  LOSS_PER_MILLE_MAX,
  TIMER_TICKS_MAX,
  TIMING_ROUND_TRIP_MS_MAX,
} from "../../actions/timing_changes.ts";
import type { ClusterTiming } from "../../timing.ts";
import { placeOfName } from "../../identity.ts";
import type { LinkSettings } from "../../network/links.ts";
import { isSiteName, ROUND_TRIP_MS_MAX } from "../../sites/placement.ts";
import { DEADLINE_TICKS, MEMBER_ID, REQUEST, URLS, WATCH_CREATE, WATCH_MESSAGE } from "./saved_requests.ts";

/** Above the longest duration that a scenario can name. */
const DURATION_MS_MAX = 1e14;
/** A leap takes all its ticks in one step. */
const LEAP_TICKS_MAX = 1_000;
/** The most values that a delay can be drawn from. */
const DRAW_COUNT_MAX = 2 ** 32;

export const DELAY_MS = integerIn(0, DURATION_MS_MAX);
export const TICK_EVERY_MS = numberIn(1, DURATION_MS_MAX);
export const SITE_NAME = v.pipe(v.string(), v.check(isSiteName));
export const MEMBER_NAME = v.pipe(v.string(), v.check((name) => placeOfName(name) !== null));

export const MEMBER_INFO = v.object(
  {
    id: MEMBER_ID,
    name: v.string(),
    peerUrls: URLS,
    clientUrls: URLS,
    isLearner: v.boolean(),
  } satisfies FieldsOf<MemberInfo>,
);

/** Each setting is optional, so a misspelt one would pass if unknown fields did. */
export const LINK_SETTINGS = v.pipe(
  v.strictObject(
    {
      delayMsMin: v.optional(DELAY_MS),
      delayMsMax: v.optional(DELAY_MS),
      lossPerMille: v.optional(integerIn(0, 1_000)),
      duplicatePerMille: v.optional(integerIn(0, 1_000)),
      bytesPerSecond: v.optional(numberIn(0, Number.MAX_SAFE_INTEGER)),
    } satisfies FieldsOf<Partial<LinkSettings>>,
  ),
  v.forward(v.check((link) => link.delayMsMax === undefined || link.delayMsMin !== undefined), [
    "delayMsMin",
  ]),
  v.forward(v.check((link) => hasValidDelayMax(link)), ["delayMsMax"]),
);

function hasValidDelayMax({ delayMsMin: min, delayMsMax: max }: Partial<LinkSettings>): boolean {
  if (min === undefined) return true;
  return max !== undefined && min <= max && max - min < DRAW_COUNT_MAX;
}

const TIMER_TICKS = integerIn(1, TIMER_TICKS_MAX);

export const TIMING_SETTINGS = v.strictObject(
  {
    roundTripMs: v.optional(integerIn(0, TIMING_ROUND_TRIP_MS_MAX)),
    heartbeatTicks: v.optional(TIMER_TICKS),
    electionTicks: v.optional(
      v.pipe(v.strictTuple([TIMER_TICKS, TIMER_TICKS]), v.check(([min, max]) => min <= max)),
    ),
    lossPerMille: v.optional(integerIn(0, LOSS_PER_MILLE_MAX)),
  } satisfies FieldsOf<Partial<ClusterTiming>>,
);

const member = MEMBER_ID;
const DIRECTION = { from: member, to: member };

export const SAVED_ACTIONS: FieldsByKind<ClusterAction> = {
  crash: { member, gesture: v.optional(v.literal("startOver")) },
  restart: { member, gesture: v.optional(v.literal("takeBack")) },
  pause: { member },
  resume: { member },
  join: { info: MEMBER_INFO, members: v.array(MEMBER_INFO) },
  force: { member },
  restoreSnapshot: { member },

  wipe: { member, keep: v.optional(v.literal(true)) },
  restoreDisk: { member },
  slowDisk: { member, delayMs: DELAY_MS },
  fillDisk: { member },
  tightenDisk: { member },
  freeDisk: { member },
  corruptDisk: { member, how: v.picklist(["rot", "misdirect"]), draw: COUNT },

  clock: { member, tickEveryMs: TICK_EVERY_MS },
  leap: { member, ticks: integerIn(0, LEAP_TICKS_MAX) },
  timing: { settings: TIMING_SETTINGS },
  elect: { member },
  transfer: { to: member },
  pin: {
    member,
    deadlineTicks: DEADLINE_TICKS,
    gesture: v.optional(v.picklist(["align", "spread"])),
    alignsTicks: v.optional(v.literal(true)),
  },

  cut: DIRECTION,
  mend: DIRECTION,
  cutBoth: { a: member, b: member },
  mendBoth: { a: member, b: member },
  partition: { groups: v.array(v.array(member)) },
  heal: {},
  link: { ...DIRECTION, settings: LINK_SETTINGS },
  slowNetwork: { member, delayMs: DELAY_MS },
  frame: { ...DIRECTION, order: COUNT, fate: v.picklist(["hold", "drop", "duplicate", "deliver"]) },
  move: { name: MEMBER_NAME, site: SITE_NAME },
  roundTrip: { a: SITE_NAME, b: SITE_NAME, ms: numberIn(0, ROUND_TRIP_MS_MAX) },

  request: { member, request: REQUEST },
  watch: { member, create: WATCH_CREATE, requireLeader: v.optional(v.boolean()) },
  say: { member, requestId: COUNT, message: WATCH_MESSAGE },
  taken: { member, requestId: COUNT, count: COUNT },
  cancel: { member, requestId: COUNT },
};

export const ACTION = variantOf<ClusterAction>(SAVED_ACTIONS);
