// Parses scenario commands such as `crash leader` and `partition n1,n2 | n3` into `OperatorAction`s. The
// commands that act on one member are listed in `core/cluster/actions/action_rows.ts`.

import type { MemberId } from "#core/base/ids.ts";
import { MEMBER_ACTIONS } from "#core/cluster/actions/action_rows.ts";
import type { OperatorAction } from "#core/cluster/actions/actions.ts";
import type { LinkSettings } from "#core/cluster/network/links.ts";
import { changeInTicks, invalidTiming } from "#core/cluster/actions/timing_changes.ts";
import type { ClusterTiming } from "#core/cluster/timing.ts";
import type { Arguments } from "./arguments.ts";
import { readSiteActions, SITE_USAGE } from "./site_words.ts";
import type { ScriptCluster } from "../script_cluster.ts";

const LINK_AND_TIMER_USAGES = {
  transfer: "transfer <member>",
  pin: "pin <member> deadline=<duration>",
  timing:
    "timing [round-trip=<duration>] [heartbeat=<duration>] [timeouts=<duration>..<duration>] [loss=<share>]",
  cut: "cut <member> <member> [one-way]",
  mend: "mend [<member> <member>] [one-way]",
  partition: "partition <member>,… | <member>,… [| …]",
  heal: "heal",
  site: SITE_USAGE,
  link: "link <member> <member> [delay=<duration>] [loss=<share>] [duplicate=<share>] [one-way]",
} as const;

/** How each verb is written. */
export const ACTION_USAGES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    MEMBER_ACTIONS.flatMap(({ word, takes }) =>
      word === undefined ? [] : [[word, `${word} <member>${takes === "delay" ? " <duration>" : ""}`]]
    ),
  ),
  ...LINK_AND_TIMER_USAGES,
};

/** The member that the next word refers to. */
export function readMember(args: Arguments, cluster: ScriptCluster, word = args.word("a member")): MemberId {
  const found = cluster.names.resolve(word);
  return "id" in found ? found.id : args.fail(found.error);
}

/**
 * Parses a line of words into actions. Actions on links apply to both directions, unless `one-way` is given.
 */
export function readActions(
  name: string,
  args: Arguments,
  cluster: ScriptCluster,
): readonly OperatorAction[] {
  const row = MEMBER_ACTIONS.find(({ word }) => word === name);
  if (row !== undefined) {
    const member = readMember(args, cluster);
    const delay = row.takes === "delay"
      ? { delayMs: args.duration(args.word("a duration"), "the delay") }
      : {};
    return [{ kind: row.kind, member, ...delay } as OperatorAction];
  }
  switch (name as keyof typeof LINK_AND_TIMER_USAGES) {
    case "transfer":
      return [{ kind: "transfer", to: readMember(args, cluster) }];
    case "pin": {
      const deadlineMs = args.namedDuration("deadline", 0);
      const deadlineTicks = Math.round(deadlineMs / cluster.sim.plan.timing.tickMs);
      if (deadlineTicks < 1) args.fail(`expected deadline= of at least ${cluster.sim.plan.timing.tickMs}ms`);
      return [{ kind: "pin", member: readMember(args, cluster), deadlineTicks }];
    }
    case "timing":
      return [{ kind: "timing", settings: timingSettings(args, cluster) }];
    case "cut":
      return directions(args, cluster).map(([from, to]) => ({ kind: "cut", from, to }));
    case "mend":
      return args.command.words.length === 0
        ? mendAll(cluster)
        : directions(args, cluster).map(([from, to]) => ({ kind: "mend", from, to }));
    case "partition": {
      // A new partition replaces the one before it. A link that stays cut must not reconnect in between.
      const sides = groups(args, cluster);
      const mends = mendAll(cluster).filter(({ from, to }) =>
        sides.some((side) => side.includes(from) && side.includes(to))
      );
      return [...mends, { kind: "partition", groups: sides }];
    }
    case "heal":
      return [{ kind: "heal" }];
    case "site":
      return readSiteActions(args, cluster);
    case "link": {
      const settings = linkSettings(args);
      return directions(args, cluster).map(([from, to]) => ({ kind: "link", from, to, settings }));
    }
  }
}

function mendAll(cluster: ScriptCluster): readonly (OperatorAction & { kind: "mend" })[] {
  return cluster.sim.network.cuts().map(([from, to]) => ({ kind: "mend", from, to }));
}

function directions(args: Arguments, cluster: ScriptCluster): readonly (readonly [MemberId, MemberId])[] {
  const isOneWay = args.flag("one-way");
  const from = readMember(args, cluster);
  const to = readMember(args, cluster);
  if (from === to) args.fail("a link needs two members");
  return isOneWay ? [[from, to]] : [[from, to], [to, from]];
}

function groups(args: Arguments, cluster: ScriptCluster): readonly (readonly MemberId[])[] {
  const text = args.rest().join(" ");
  const lists = text.split("|").map((group) => group.split(/[\s,]+/).filter((word) => word !== ""));
  if (text === "" || lists.some((list) => list.length === 0)) args.fail("expected groups like n1,n2 | n3");
  return lists.map((list) => list.map((word) => readMember(args, cluster, word)));
}

function timingSettings(args: Arguments, { sim }: ScriptCluster): Partial<ClusterTiming> {
  const duration = (name: string) => {
    const text = args.named(name);
    return text === null ? undefined : args.duration(text, `${name}=`);
  };
  const timeouts = args.namedSpan("timeouts");
  const { tickMs } = sim.plan.timing;
  const settings = changeInTicks({
    roundTripMs: duration("round-trip"),
    heartbeatMs: duration("heartbeat"),
    electionMs: timeouts ? [timeouts.min, timeouts.max] : undefined,
    lossPerMille: args.namedPerMille("loss") ?? undefined,
  }, tickMs);
  args.end();
  if (Object.keys(settings).length === 0) args.fail("expected at least one setting");
  const invalid = invalidTiming(settings, tickMs);
  return invalid === null ? settings : args.fail(invalid.text);
}

function linkSettings(args: Arguments): Partial<LinkSettings> {
  const delay = args.namedSpan("delay");
  const lossPerMille = args.namedPerMille("loss");
  const duplicatePerMille = args.namedPerMille("duplicate");
  if (delay === null && lossPerMille === null && duplicatePerMille === null) {
    args.fail("expected delay=, loss= or duplicate=");
  }
  return {
    ...(delay && { delayMsMin: delay.min, delayMsMax: delay.max }),
    ...(lossPerMille !== null && { lossPerMille }),
    ...(duplicatePerMille !== null && { duplicatePerMille }),
  };
}
