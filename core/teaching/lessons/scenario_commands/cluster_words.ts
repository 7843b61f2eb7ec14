// Parses the scenario command `cluster members=3 seed=7 profile=teaching rules=etcd` into simulator settings.

import { BROKEN_RULES, brokenRuleOf } from "#core/cluster/broken_rules.ts";
import { parsePlacement } from "#core/cluster/sites/placement_text.ts";
import { placedPlan } from "#core/cluster/sites/sites.ts";
import type { SimSettings } from "#core/cluster/sim/sim_settings.ts";
import {
  ETCD_RULES,
  ETCD_TIMING,
  LITERAL_RULES,
  PAPER_RULES,
  TEACHING_TIMING,
  TEXTBOOK_RULES,
} from "#core/member/options.ts";
import { suggestion } from "../scenario_error.ts";
import type { Arguments, SpanMs } from "./arguments.ts";
import { BEHAVIOUR, FIRST_NAMED_BEHAVIOUR, isBehaviour } from "#core/cluster/behaviour.ts";

/** The port numbering of the etcd tutorials allows no more members. */
const MEMBER_COUNT_MAX = 9;

interface Profile {
  readonly timing: SimSettings["timing"];
  readonly delay: SpanMs;
  readonly disk: SpanMs;
}

/** Network and disk delays. 12 ms is slow enough to watch, and 1 ms is typical of a LAN. */
const PROFILES: Readonly<Record<"teaching" | "etcd", Profile>> = {
  teaching: { timing: TEACHING_TIMING, delay: { min: 10, max: 14 }, disk: { min: 3, max: 5 } },
  etcd: { timing: ETCD_TIMING, delay: { min: 1, max: 3 }, disk: { min: 1, max: 4 } },
};

const RULES = {
  etcd: ETCD_RULES,
  textbook: TEXTBOOK_RULES,
  paper: PAPER_RULES,
  literal: LITERAL_RULES,
} as const;

export const CLUSTER_USAGE =
  "cluster [members=3 | sites=2+2+1 [rtt=A-B=2,A-C=30]] [seed=1] [profile=teaching|etcd] [rules=etcd|textbook|paper|literal] " +
  "[voters=N] [without=<rule of the bug gallery>] " +
  "[delay=10ms..14ms] [loss=0%] [duplicate=0%] [disk=3ms..5ms] [drift=0%] [snapshot-count=N] [catch-up=N] [quota=<bytes>] " +
  `[behaviour=${FIRST_NAMED_BEHAVIOUR}..${BEHAVIOUR}]`;

export function readClusterPlan(args: Arguments): SimSettings {
  const profile = PROFILES[args.namedChoice("profile", ["teaching", "etcd"], "teaching")];
  const rules = RULES[args.namedChoice("rules", ["etcd", "textbook", "paper", "literal"], "etcd")];
  const placed = readPlacement(args);
  const size = placed?.size ?? args.namedNumber("members", 3);
  if (size < 1 || size > MEMBER_COUNT_MAX) {
    args.fail(`expected 1 to ${MEMBER_COUNT_MAX} members, not ${size}`);
  }
  const voterCount = rules.literal ? args.namedNumber("voters", size) : size;
  if (voterCount < 1 || voterCount > size) args.fail(`expected 1 to ${size} voters, not ${voterCount}`);
  const without = args.named("without");
  const broken = without === null ? null : brokenRuleOf(without) ??
    args.fail(`there is no rule "${without}"${suggestion(without, BROKEN_RULES.map(({ key }) => key))}`);
  const delay = args.namedSpan("delay") ?? profile.delay;
  const disk = args.namedSpan("disk") ?? profile.disk;
  const behaviour = readBehaviour(args);
  return {
    seed: args.namedNumber("seed", 1),
    ...(rules.emptyFirstEntry !== false && { behaviour }),
    size,
    ...placed,
    timing: profile.timing,
    rules,
    ...(rules.literal && { literal: { voterCount } }),
    ...(broken && { broken: broken.key }),
    link: {
      delayMsMin: delay.min,
      delayMsMax: delay.max,
      lossPerMille: args.namedPerMille("loss") ?? 0,
      duplicatePerMille: args.namedPerMille("duplicate") ?? 0,
    },
    diskDelayMsMin: disk.min,
    diskDelayMsMax: disk.max,
    clockDriftPerMille: args.namedPerMille("drift") ?? 0,
    snapshotCount: positive(args, "snapshot-count", 10_000),
    catchUpEntries: args.namedNumber("catch-up", 5_000),
    ...readQuota(args),
    segmentBytesMax: 64 * 1024,
  };
}

function readBehaviour(args: Arguments): number {
  const behaviour = args.namedNumber("behaviour", BEHAVIOUR);
  if (isBehaviour(behaviour)) return behaviour;
  const advice = behaviour > BEHAVIOUR ? "; this scenario needs a newer Flotilla" : "";
  return args.fail(`expected behaviour= from ${FIRST_NAMED_BEHAVIOUR} to ${BEHAVIOUR}${advice}`);
}

function readPlacement(args: Arguments): ReturnType<typeof placedPlan> | null {
  const sites = args.named("sites");
  if (sites === null) return null;
  const parsed = parsePlacement(sites, args.named("rtt") ?? "");
  return parsed.ok ? placedPlan(parsed.placement) : args.fail(parsed.error.text);
}

function readQuota(args: Arguments): Pick<SimSettings, "quotaBytes"> {
  const text = args.named("quota");
  if (text === null) return {};
  const quotaBytes = args.number(text, "quota=");
  return quotaBytes >= 1024 && quotaBytes <= 1024 ** 3
    ? { quotaBytes }
    : args.fail("expected quota= in bytes, from 1 KiB to 1 GiB");
}

function positive(args: Arguments, name: string, otherwise: number): number {
  const number = args.namedNumber(name, otherwise);
  return number > 0 ? number : args.fail(`expected ${name}= as at least 1`);
}
