// Parses the faults and membership changes of `cluster run`. Wherever a site is accepted, so is a member.

import type { MemberId } from "#core/base/ids.ts";
import type { OperatorAction } from "#core/cluster/actions/actions.ts";
import type { LocalCommand, LocalStatus } from "#core/cluster/local_status.ts";
import { durationMs } from "#core/etcd/flags/duration.ts";
import { DELAY_MS_MAX } from "#core/etcd/link_faults.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { RUN } from "../text/sentences.ts";

/** With their arguments. */
export const COMMAND_USAGES = {
  fail: "WHAT…",
  recover: "WHAT…",
  pause: "WHAT…",
  resume: "WHAT…",
  wipe: "WHAT…",
  isolate: "WHAT…",
  cut: "WHAT WHAT",
  delay: "WHAT WHAT 100ms",
  heal: "[WHAT WHAT]",
  add: "[SITE] [--learner]",
  promote: "WHAT…",
  remove: "WHAT…",
} as const;

/**
 * @returns no commands where nothing would change.
 * @throws ClusterError
 */
export function commandsOf(
  status: LocalStatus,
  [verb, ...words]: readonly string[],
): readonly LocalCommand[] {
  const usage = COMMAND_USAGES[verb as keyof typeof COMMAND_USAGES];
  const expect = (isValid: boolean) => {
    if (!isValid) throw new ClusterError(RUN.usage(verb!, usage));
  };
  expect(usage !== "WHAT…" || words.length > 0);
  const named = (
    ...names: readonly string[]
  ) => [...new Set(names.flatMap((name) => membersNamed(status, name)))];
  const pairs = (near: readonly Member[], far: readonly Member[]) => {
    const all = near.flatMap((a) => far.filter((b) => b !== a).map((b) => ({ a: idOf(a), b: idOf(b) })));
    if (all.length === 0) throw new ClusterError(RUN.noLink());
    return all;
  };
  const between = () => pairs(named(words[0]!), named(words[1]!));
  const each = (
    kind: "crash" | "restart" | "pause" | "resume" | "wipe",
    applies: (member: Member) => boolean,
  ) => named(...words).filter(applies).map((member) => ({ kind, member: idOf(member) }));
  switch (verb) {
    case "fail":
      return each("crash", ({ running }) => running);
    case "recover":
      return [...each("resume", ({ paused }) => paused), ...each("restart", ({ running }) => !running)];
    case "pause":
      return each(verb, ({ running, paused }) => running && !paused);
    case "resume":
      return each(verb, ({ paused }) => paused);
    case "wipe":
      return each(verb, () => true);
    case "add": {
      const sites = words.filter((word) => word !== "--learner");
      expect(sites.length <= 1);
      return [{
        kind: verb,
        learner: words.includes("--learner"),
        ...(sites[0] && { site: siteNamed(status, sites[0]) }),
      }];
    }
    case "promote":
    case "remove": {
      const names = words.flatMap((word) => unmanagedNamed(status, word) ?? named(word).map(idOf));
      return [...new Set(names)].map((name) => ({ kind: verb, member: name as MemberId }));
    }
    case "isolate": {
      const group = named(...words);
      return pairs(group, status.members.filter((member) => !group.includes(member))).map((pair) => ({
        kind: "cutBoth",
        ...pair,
      }));
    }
    case "cut":
      expect(words.length === 2);
      return between().map((pair) => ({ kind: "cutBoth", ...pair }));
    case "delay":
      expect(words.length === 3);
      return between().flatMap((pair) => delayed(pair, readDelayMs(words[2]!)));
    default:
      expect(words.length === 0 || words.length === 2);
      if (words.length === 0) return [{ kind: "heal" }];
      return between().flatMap((pair) => [{ kind: "mendBoth", ...pair }, ...delayed(pair, 0)]);
  }
}

type Member = LocalStatus["members"][number];

const idOf = ({ name }: Member) => name as MemberId;

/** @throws ClusterError */
export function membersNamed(status: LocalStatus, word: string): readonly Member[] {
  const { members, leader } = status;
  const found = members.filter(({ name, process, site }) =>
    [name, process, site].some((one) => one.toLowerCase() === word.toLowerCase())
  );
  if (found.length > 0) return found;
  const unmanaged = unmanagedNamed(status, word);
  if (unmanaged !== undefined) throw new ClusterError(RUN.notManaged(unmanaged));
  if (word.toLowerCase() === "leader") {
    if (leader === null) throw new ClusterError(RUN.lacksLeader());
    return members.filter(({ name }) => name === leader);
  }
  const known = new Set([...members.map(({ site }) => site), ...members.map(({ name }) => name)]);
  throw new ClusterError(RUN.unknownMember(word, [...known].join(", ")));
}

function unmanagedNamed({ unmanaged, leader }: LocalStatus, word: string): string | undefined {
  const wanted = word.toLowerCase();
  return unmanaged.find((name) => name.toLowerCase() === wanted || (wanted === "leader" && name === leader));
}

/** An existing site in any letter case, or a new one. */
function siteNamed({ layout }: LocalStatus, word: string): string {
  const site = layout.sites.find(({ name }) => name.toLowerCase() === word.toLowerCase());
  if (site === undefined && /^((infra|etcd)\d+|leader|learner)$/i.test(word)) {
    throw new ClusterError(RUN.notASite(word, COMMAND_USAGES.add));
  }
  return site?.name ?? word;
}

/** A number alone is milliseconds. */
function readDelayMs(word: string): number {
  const ms = /^\d+$/.test(word) ? Number(word) : durationMs(word.toLowerCase());
  if (ms === null || ms < 0 || ms > DELAY_MS_MAX) {
    throw new ClusterError(RUN.notADelay(word, DELAY_MS_MAX / 1000));
  }
  return ms;
}

function delayed({ a, b }: { readonly a: MemberId; readonly b: MemberId }, ms: number): OperatorAction[] {
  const settings = { delayMsMin: ms, delayMsMax: ms };
  return [{ kind: "link", from: a, to: b, settings }, { kind: "link", from: b, to: a, settings }];
}
