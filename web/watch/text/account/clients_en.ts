// The lines about a real cluster's clients in English, and their answers to "Why?".

import { byKind } from "#core/base/by_kind.ts";
import type { ClientFact, ExpiryCause, LeasesEnded } from "#core/cluster/clients/client_facts.ts";
import { bold, type Rich } from "#web/text/rich.ts";
import { plural } from "../situation_en.ts";
import { amountOf, type Names } from "./words.ts";

type Counted = Pick<ClientFact, "count" | "names">;

const REQUESTS = {
  renewals: ["renewal", "renewals"],
  watches: ["attempt to watch", "attempts to watch"],
  reads: ["read", "reads"],
  writes: ["write", "writes"],
} as const;

const REQUIRE_LEADER = "require a leader (WithRequireLeader in Go’s client)";
const PINGS = "send keepalive pings (DialKeepAliveTime in Go’s client)";
const REGISTER_AGAIN = "A program must register again whenever its lease has ended.";

function leases(fact: Counted & Pick<LeasesEnded, "namedBy">): string {
  if (fact.namedBy === "id") {
    return `${fact.count === 1 ? "A lease" : `${fact.count} leases`} without keys (${examples(fact)})`;
  }
  if (fact.namedBy === "formerKey") {
    return `${fact.count === 1 ? "An earlier lease" : `${fact.count} earlier leases`} of ${examples(fact)}`;
  }
  if (fact.names.length === 0) return fact.count === 1 ? "A lease" : `${fact.count} leases`;
  if (fact.count === 1) return `The lease of ${fact.names[0]}`;
  // One key can lose several leases in turn, so the names are not counted.
  return `${fact.count} leases (${examples(fact)})`;
}

function examples({ names, count }: Counted): string {
  return names.join(", ") + (names.length === 3 && count > 3 ? " and others" : "");
}

function watches({ count, names }: Counted): string {
  const counted = count === 1 ? "A watch" : `${count} watches`;
  return names.length === 0 ? counted : `${counted} on ${examples({ count, names })}`;
}

export function clientLine(fact: ClientFact, n: Names): Rich {
  const isOne = fact.count === 1;
  return byKind<ClientFact, [], Rich>({
    leasesEnded: (one) => leasesEnded(one, n),
    registered: (one) => [
      `${examples(one)} ${one.names.length === 1 ? "was" : "were"} registered again${
        one.count > one.names.length ? `, ${one.count} times in all` : ""
      }.`,
    ],
    moved: ({ from, to, isPartial, ...one }) => [
      `The renewals of ${isPartial ? "at least " : ""}${
        isOne && !isPartial ? one.names[0] : `${plural(one.count, "lease", "leases")} (${examples(one)})`
      } moved from ${n.one(from)} to ${n.one(to)}.`,
    ],
    silent: ({ member, evidence, revisionCount, ...one }) => [
      bold(`${watches(one)} ${evidence !== "changed" ? "may be" : isOne ? "is" : "are"} silent.`),
      {
        changed: ` ${n.one(member)} has not applied a change that ${isOne ? "it waits" : "they wait"} for.`,
        unresponsive: ` Watched keys changed after ${n.one(member)} stopped responding.`,
        behind: ` ${n.one(member)} fell ${plural(revisionCount, "revision", "revisions")} behind.`,
      }[evidence],
    ],
    resumed: (one) => [`${watches(one)} at ${n.one(one.member)} caught up.`],
    watchesEnded: (one) => [
      `${watches(one)} at ${n.one(one.member)} ${isOne ? "was" : "were"} ended, because ${
        one.why === "compacted"
          ? `the changes that ${isOne ? "it" : "they"} needed are compacted`
          : `${isOne ? "it requires" : "they require"} a leader`
      }.`,
    ],
    failed: ({ member, activity, count, abandonedCount }) => {
      const requests = `${count} ${REQUESTS[activity][isOne ? 0 : 1]} at ${n.one(member)}`;
      return [abandonedCount === count ? `Clients gave up on ${requests}.` : `${requests} failed.`];
    },
  }, fact);
}

function leasesEnded(fact: Counted & LeasesEnded, n: Names): Rich {
  const { how, count, keyCount, cause } = fact, isOne = count === 1;
  const oneKey = isOne ? "its key was" : "one key was";
  const manyKeys = `${isOne ? "its" : "their"} ${keyCount} keys were`;
  const keys = keyCount === 0 ? "." : `, and ${keyCount === 1 ? oneKey : manyKeys} deleted.`;
  if (how === "revoked") return [`${leases(fact)} ${isOne ? "was" : "were"} revoked${keys}`];
  if (how === "unknown") return [`${leases(fact)} ended${keys}`];
  const because = cause?.kind === "noRenewal"
    ? " No renewal arrived in time."
    : cause?.kind !== "stuck"
    ? ""
    : ` ${isOne ? "Its" : "Their"} renewals went to ${n.one(cause.member)}, which ${
      cause.wasLeaderless ? "had no leader" : "could not confirm them"
    }.`;
  const what = `${leases(fact)} expired`;
  return [fact.namedBy === "id" ? what : bold(what), keys + because];
}

export function clientWhy(fact: ClientFact, n: Names): string {
  return byKind({
    leasesEnded: ({ how, ttl, cause }) =>
      how === "revoked"
        ? "A client asked for it. Revoking a lease deletes its keys at once."
        : how === "unknown"
        ? "Only the leader knows whether a lease has expired or was revoked, and it has not reported this one."
        : `The leader revokes a lease when it has confirmed no renewal for its whole TTL${
          ttl > 0 ? `, here ${ttl} s` : ""
        }. ${expiryWhy(cause!, n)}`,
    registered: () => "After its lease had expired, a client wrote the key again, with a new lease.",
    moved: ({ from, to }) =>
      `${n.one(from)} could not confirm renewals, and the client sent them to ${
        n.one(to)
      } before the lease expired.`,
    silent: ({ member, ahead, revisionCount, evidence }) =>
      `A member serves watches from its own store, and reports no error when that falls behind. ${
        n.one(ahead)
      } was ${plural(revisionCount, "revision", "revisions")} ahead of ${
        n.one(member)
      }, and the gap lasted over 2 s. ` +
      {
        changed:
          `To be told of a partition, let the watch ${REQUIRE_LEADER}, and watch again at another member.`,
        unresponsive: `A frozen member cannot end a watch. To notice it, the client must ${PINGS}.`,
        behind: `The traces do not show whether a watched key changed. A watch should ${REQUIRE_LEADER}.`,
      }[evidence],
    resumed: ({ member }) =>
      `${n.one(member)} applied the changes that it had missed, and sent them on in order.`,
    watchesEnded: ({ member, why }) =>
      why === "compacted"
        ? "A compaction removed the history that the watch had yet to get. Read the keys again, and watch from the revision after that read."
        : `${
          n.one(member)
        } had no leader for two to three election timeouts. The client should watch again at another member, from the revision after its last event.`,
    failed: ({ member, activity, count, abandonedCount, wasLeaderless }) =>
      [
        abandonedCount < count && `${n.one(member)} returned an error for ${count - abandonedCount}.`,
        abandonedCount > 0 && `${abandonedCount} timed out at the client, or the client went away.`,
        wasLeaderless
          ? `${
            n.one(member)
          } had no leader. Give clients every endpoint and a deadline, and let them ${REQUIRE_LEADER}, so that they fail fast and try another member.`
          : `${n.one(member)} knew a leader.`,
        activity === "writes" && "A write without a response may still take effect.",
      ].filter(Boolean).join(" "),
  }, fact);
}

function expiryWhy(cause: ExpiryCause, n: Names): string {
  return byKind({
    stuck: ({ member, stuckForMs }) =>
      `A renewal reached ${n.one(member)} ${
        amountOf(stuckForMs, true).number
      } s before the first expiry, and no leader confirmed it. To move to another member in time, renewals must ${REQUIRE_LEADER}. ${REGISTER_AGAIN}`,
    noRenewal: () =>
      `No member had a renewal waiting in that time: the program had stopped, could not connect, or had given up. ${REGISTER_AGAIN}`,
    unreported: ({ members, lastAt }) =>
      `The page has no whole trace of ${n.all(members)} for that time, so it gives no cause.${
        lastAt === null ? "" : ` The last known renewal went through ${n.one(lastAt)}.`
      } To notice a frozen member, a client must ${PINGS}. ${REGISTER_AGAIN}`,
    unlisted: () =>
      `Renewals were stuck or refused, but the members have not said for which leases, so the page gives no cause. ${REGISTER_AGAIN}`,
  }, cause);
}
