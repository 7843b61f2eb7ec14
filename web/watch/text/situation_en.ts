// The page's sentences about the current state of a cluster in English. `situation_zh.ts` has the same ones;
// events have theirs in `core/cluster/sentences`.

import { byKind } from "#core/base/by_kind.ts";
import type { QuorumLoss } from "#core/cluster/frame/quorum.ts";
import type { QuorumFact, Situation } from "#core/cluster/frame/situation.ts";
import { bold, type Rich, termChip } from "#web/text/rich.ts";

const ONES = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
export const word = (count: number) => ONES[count] ?? String(count);
export const Word = (count: number) => word(count)[0]!.toUpperCase() + word(count).slice(1);
export const plural = (
  count: number,
  one: string,
  many: string,
) => (count === 1 ? `${count} ${one}` : `${count} ${many}`);
export const list = (names: readonly string[]) =>
  names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names[names.length - 1]}`;
export const term = (number: number) => termChip(`term ${number}`, number);

export function situation(now: Situation): Rich {
  return byKind({
    leads: (now) =>
      now.size === 1 ? [`${now.name} is the leader in `, term(now.term), ". It is a quorum by itself."] : [
        `${now.name} is the leader in `,
        term(now.term),
        now.full
          ? `. ${list(now.full)} cannot store entries: ${
            now.full.length === 1 ? "its disk is" : "their disks are"
          } full.`
          : now.reach
          ? `. It reaches ${now.reach.count} of ${now.reach.of} voters, counting itself: a quorum.`
          : ". Its heartbeats prevent an election.",
      ],
    stale: (now) => [
      `${now.name} is still the leader in `,
      term(now.term),
      `${
        now.answers === null ? "" : `, but hears from ${now.answers} of ${now.peers} peers`
      }. It cannot commit anything.`,
    ],
    rivals: (now) => [`${list(now.names)} each lead `, term(now.term), "."],
    twoMajorities: (
      { names },
    ) => [`${list(names)} are both leaders, each with a majority of its own configuration.`],
    splitBrain: ({ names }) => [bold("Split brain."), ` ${list(names)} both accept writes.`],
    leaders: ({ leaders }) =>
      leaders.length === 0 ? ["No leader."] : leaders.flatMap((
        one,
        at,
      ) => [`${at === 0 ? "" : " "}${one.name} is the leader in `, term(one.term), "."]),
    waiting: ({ next }) => [`No leader. ${next} will time out next.`],
    campaign: () => ["No leader. A candidate is waiting for votes."],
    noQuorum: ({ needed, size }) => [
      `No quorum. No member can get ${needed} of ${size} votes. Nothing can commit.`,
    ],
    noJointQuorum: () => ["No leader reaches a majority of both configurations. Nothing can commit."],
    starting: () => ["The members are reading their disks."],
    splitVote: (
      now,
    ) => [
      bold(now.absent.length > 0 ? "A split vote, so far." : "A split vote."),
      ` ${list(now.names)} each voted for themselves in `,
      term(now.term),
      now.absent.length > 0 ? `. Nobody can win it without ${now.absent.join(" or ")}.` : ", so nobody wins.",
      now.canBreakTie ? " Random timeouts break the tie." : "",
    ],
    outsiders: (
      { names },
    ) => [
      `${list(names)} still ${
        names.length === 1 ? "belongs" : "belong"
      } to the old cluster. The two clusters no longer share a log.`,
    ],
  }, now);
}

/** A timeout that takes long at the chosen speed. */
export function wait(awaited: "election" | "request", seconds: number): string {
  return awaited === "election"
    ? `At this speed, the next election begins in ${seconds} s.`
    : `At this speed, the request times out in ${seconds} s.`;
}

export function quorum(fact: QuorumFact): Rich {
  if (fact.isJoint) return [bold("Quorum is a majority of each configuration.")];
  const head = bold(`Quorum is ${fact.needed} of ${fact.size}.`);
  if (fact.lostBecause === "starting") return [head, " The members are starting."];
  if (fact.lostBecause !== null) {
    return [head, bold(" No group has it."), ` ${quorumLoss(fact, fact.lostBecause)}`];
  }
  if (fact.whole) {
    if (fact.size === 1) return [head, " A single member tolerates no failure."];
    const all = fact.size === 2 ? "Both" : `All ${word(fact.size)}`;
    if (!fact.led) return [head, ` ${all} are up. No leader yet.`];
    const failures = `${fact.spare === 0 ? "no" : word(fact.spare)} failure${fact.spare === 1 ? "" : "s"}`;
    return [head, ` ${all} are up. The cluster tolerates ${failures}.`];
  }
  const who = fact.holders.length > 4
    ? `${Word(fact.holders.length)} members have`
    : `${list(fact.holders)} ${fact.holders.length === 1 ? "has" : "have"}`;
  if (fact.vital.length > 0) {
    return [head, ` ${who} it, as long as ${list(fact.vital)} ${fact.vital.length === 1 ? "runs" : "run"}.`];
  }
  return [head, ` ${who} it, with ${fact.spare === 0 ? "none" : word(fact.spare)} to spare.`];
}

/** A short form of `quorum`. */
export function quorumHolders({ holders, size, needed }: QuorumFact): Rich {
  if (holders.length === 0) return [bold("No group has a quorum.")];
  return [
    bold(`Quorum is ${needed} of ${size}.`),
    ` ${holders.length} ${holders.length === 1 ? "is" : "are"} connected.`,
  ];
}

function quorumLoss(fact: QuorumFact, why: Exclude<QuorumLoss, "starting">): string {
  return {
    stopped: `${fact.upCount} of ${fact.size} ${fact.upCount === 1 ? "is" : "are"} up.`,
    fullDisks: "Too many disks are full.",
    links: `No member reaches ${plural(fact.needed - 1, "other voter", "other voters")}.`,
    logs: "Only members with outdated logs can reach a majority.",
    heartbeats: "The leader gets no responses, but its heartbeats prevent an election.",
  }[why];
}
