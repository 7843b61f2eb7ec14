// The words for sites in English. `zh.ts` has the same shape.

import { bold, type Rich } from "#web/text/rich.ts";
import { list, word } from "#web/watch/text/situation_en.ts";

const sitesNamed = (names: readonly string[]) => `${names.length === 1 ? "Site" : "Sites"} ${list(names)}`;

export const sitesEn = {
  site: (name: string) => `Site ${name}`,
  link: (a: string, b: string) => `Link between ${a} and ${b}`,
  down: "down",
  cut: "cut",
  partlyCut: "partly cut",
  ms: (ms: number) => `${ms} ms`,
  roundTrip: (ms: number) => `${ms} ms round trip`,
  newSite: "New site",
  verbs: {
    fail: (site: string) => `Fail site ${site}`,
    recover: (site: string) => `Restart site ${site}`,
    cutOff: "Isolate it",
    reconnect: "Heal its links",
    add: "Add a member here",
    addLearner: "Add a learner here",
    cut: "Cut the link",
    heal: "Heal the link",
    move: (site: string) => `Move to site ${site}`,
    moveToNew: "Move to a new site",
    restoreSnapshot: "Restore from its snapshot",
    force: "Force a new cluster",
    isSo: "This is the current round trip.",
  },
  distances: { 2: "one city", 10: "one region", 30: "one continent", 100: "across an ocean" },
  quorum: (needed: number, size: number) => bold(`Quorum is ${needed} of ${size}.`),
  /** @param fatal the sites whose loss stops all writes. */
  risk: (fatal: readonly string[], siteCount: number): string =>
    fatal.length === 0
      ? "It survives the loss of any one site."
      : fatal.length === siteCount
      ? `Losing ${siteCount === 2 ? "either" : "any"} site stops all writes.`
      : `Losing site ${fatal.join(" or ")} stops all writes.`,
  holders: (names: readonly string[], spare: number) =>
    `${sitesNamed(names)} ${names.length === 1 ? "has" : "have"} it, with ${
      spare === 0 ? "none" : word(spare)
    } to spare.`,
  noQuorum: (count: number, needed: number): Rich => [
    bold("No quorum."),
    ` ${count} of the ${needed} voters needed ${count === 1 ? "is" : "are"} in contact.`,
  ],
  splitBrain: [bold("Split brain."), " Two clusters accept writes."] as Rich,
  makes: (placement: string) => `This makes ${placement}.`,
  areDown: (names: readonly string[]) => `${sitesNamed(names)} ${names.length === 1 ? "is" : "are"} down.`,
  stranded: (names: readonly string[]) => `${sitesNamed(names)} cannot reach the leader.`,
  wait: (site: string, ms: number): Rich =>
    ms === 0
      ? [`The leader has its quorum inside site ${site}.`]
      : [`From site ${site}, a write waits `, bold(`${ms} ms`), " for the network."],
  table: (placement: string) => `What else does ${placement} survive?`,
  menu: {
    title: "Members and sites",
    members: "Members per site",
    roundTrips: "Round trips in ms",
    apply: "Set the round trips",
    replaces: "A new cluster replaces this one.",
    slower: "At this distance it uses etcd’s timeouts.",
    learners: "2+2+1 is five members in three sites. 3+1L has a learner in the second.",
  },
};

export type SiteStrings = typeof sitesEn;
