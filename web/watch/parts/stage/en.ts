// The texts of the stage in English.

import type { RowState } from "#core/cluster/clients/client_rows.ts";
import type { Flight } from "#core/cluster/frame/frame.ts";
import type { LinkQuality } from "#core/cluster/network/links.ts";
import type { Activity } from "#core/member/view/client_report.ts";
import { flightsEn, flightText } from "#web/watch/text/flights_en.ts";

const peers = (names: readonly string[]) =>
  names.length > 2 ? `${names.length} members` : names.join(" and ");

function troubles({ delayMs, lossPerMille, duplicatePerMille }: LinkQuality): string[] {
  return [
    ...delayMs > 0 ? [`+${delayMs} ms`] : [],
    ...lossPerMille > 0 ? [`${lossPerMille / 10}% loss`] : [],
    ...duplicatePerMille > 0 ? [`${duplicatePerMille / 10}% duplicates`] : [],
  ];
}

export const stageEn = {
  stage: {
    /** What a message says, in a few words. */
    labels: {
      vote: "vote?",
      preVote: "pre-vote?",
      yes: "yes",
      no: "no",
      has: (index: number) => `has ${index}`,
      entries: (range: string, count: number) => `${count === 1 ? "entry" : "entries"} ${range}`,
      snapshot: "snapshot",
      readIndex: "read?",
      timeoutNow: "campaign!",
    },
    summary: (flight: Flight) => flightText(flight, flightsEn),
    label: "Cluster view",
    memberLabel: (m: { name: string; role: string; term: number; commit: number; last: number }) =>
      `${m.name}, ${m.role}, term ${m.term}, committed ${m.commit} of ${m.last}`,
    linkLabel: (a: string, b: string) => `Link between ${a} and ${b}`,
    inSite: (site: string) => `in site ${site}`,
    outside: "outside",
    removed: "removed",
    you: "you",
    stale: "leader, stale",
    noMajority: "leader, no quorum",
    briefly: { stale: ["leader,\nstale", "stale"], noMajority: ["leader,\nno quorum", "no quorum"] },
    starting: "starting",
    because: (what: string, why: string) => `${what}: ${why}`,
    /** Lists give a text in several lengths, the longest first. */
    votes: {
      itself: ["voted for itself", "for itself"],
      for: (name: string) => [`voted for ${name}`, `for ${name}`],
      refused: (name: string) => `refused ${name}`,
    },
    refusals: {
      newerLog: "log behind",
      votedFor: "already voted",
      follows: "has a leader",
      newerTerm: "old term",
      mismatch: "log mismatch",
    },
    faults: {
      slowDisk: (ms: number) => [`slow disk +${ms} ms`, "slow disk"],
      fullDisk: ["disk full"],
      tightDisk: ["disk nearly full", "low disk"],
      damagedDisk: ["disk damaged", "bad disk"],
      emptyDisk: ["disk wiped", "wiped"],
      clock: (factor: number, isFast: boolean) => {
        const pace = isFast ? "fast" : "slow";
        return [`clock ${factor}× ${pace}`, `${pace} clock`];
      },
      isolated: ["isolated"],
      receivesNothing: ["receives nothing", "no input"],
      sendsNothing: ["sends nothing", "no output"],
      cutFrom: (names: readonly string[]) => [`cut off from ${peers(names)}`, "cut link"],
      cannotReach: (names: readonly string[]) => [`cannot send to ${peers(names)}`, "one-way cut"],
      network: (link: LinkQuality) => [`network ${troubles(link).join(", ")}`, troubles(link)[0]!],
      links: (link: LinkQuality, names: readonly string[]) => [
        `${troubles(link).join(", ")} to ${peers(names)}`,
        troubles(link)[0]!,
      ],
      link: (link: LinkQuality) => [troubles(link).join(", "), troubles(link)[0]!],
      count: (count: number) => `${count} faults`,
    },
    staleRead: (value: string) => `got ${value}, stale`,
    notes: {
      answers: (count: number, peers: number) => `${count} of ${peers} respond`,
      votes: (have: number, needed: number) => `${have} ${have === 1 ? "vote" : "votes"}, needs ${needed}`,
      nearlyOut: "about to time out",
      keeps: (count: number) => (count === 1 ? "1 entry on its disk" : `${count} entries on its disk`),
      starting: "reading its disk",
      refused: "cannot start",
      elsewhere: "runs in another tab",
    },
    gauge: {
      label: (count: number, size: number) => `On ${count} of ${size} disks`,
      quorum: "quorum",
      committed: "committed",
    },
    /** The box of a member's clients. */
    clients: {
      name: "clients",
      old: "clients, last seen",
      of: (member: string, isOld: boolean) => `Clients of ${member}${isOld ? ", last seen" : ""}`,
      more: (count: number) => `and ${count} more`,
      others: (count: number) => `${count} more`,
      activity(activity: Activity, name: string | null, count: number): string {
        if (count === 0) return activity === "watches" ? "new watches" : activity;
        if (activity === "renewals") return `renews ${name ?? (count === 1 ? "1 lease" : `${count} leases`)}`;
        if (count === 1) return name === null ? "1 watch" : `watches ${name}`;
        return name === null ? `${count} watches` : `${count}× watches ${name}`;
      },
      states: {
        expired: () => "✕ expired",
        gone: () => "✕ lease gone",
        behind: (count) => `${count ?? ""} behind`.trim(),
        atLeastBehind: (count) => count ? `${count}+ behind` : "behind",
        mayBeBehind: () => "may be behind",
        failed: (count) => `✕ ${count ? `${count} ` : ""}failed`,
        waiting: (seconds) => seconds ? `waiting ${seconds} s` : "waiting",
        slow: () => "reads slowly",
        ended: () => "ended",
        renewed: (seconds) => seconds === undefined ? "✓" : `✓ ${seconds} s ago`,
        current: () => "up to date",
        rate: (count) => `${count} a second`,
      } as Readonly<Record<RowState["kind"], (amount?: number) => string>>,
    },
    waterLabel: (count: number, size: number) => `quorum, ${count} of ${size}`,
    cut: "cut",
    oneWay: "one way",
    paused: "Paused",
    resume: "Resume",
    onlyPicturePaused: "Only the picture is paused. The cluster keeps running.",
    hangs: (name: string, seconds: number) =>
      `The worker of ${name} hangs: it has made no progress for over ${seconds} seconds. The clock is waiting for it.`,
    pausedBecause: {
      hidden: "Paused while this tab was hidden",
      late: "Paused: this computer was asleep or overloaded",
    },
    heal: "Heal",
    healTitle: "Heal all links",
    legend: "Legend",
    wholeHeadline: "The whole headline",
  },
};
