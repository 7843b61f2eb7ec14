// The conditions that lesson.txt can use to decide when a step is done. Each is a generator that receives the
// cluster's events from the time it is opened, may yield its progress, and returns once it is met. It does
// not matter which button or command caused the events.

import type { LessonMoment } from "../lesson_events.ts";
import { suggestion } from "../scenario_error.ts";
import * as capacity from "../conditions/capacity.ts";
import * as challenges from "../conditions/challenges.ts";
import * as commits from "../conditions/commits.ts";
import * as disks from "../conditions/disks.ts";
import * as elections from "../conditions/elections.ts";
import * as membership from "../conditions/membership.ts";
import * as partitions from "../conditions/partitions.ts";
import * as retries from "../conditions/retries.ts";
import * as safety from "../conditions/safety.ts";
import * as sites from "../conditions/sites.ts";
import * as starting from "../conditions/starting.ts";
import * as watching from "../conditions/watching.ts";
import { type ConditionMonitor, eventOfKind, when } from "../conditions/parts.ts";

export type { ConditionMonitor };

/** Each key is a usage line, "name <argument>… : description". A "wall" is a network partition. */
const CONDITIONS: Readonly<Record<string, (words: readonly string[]) => ConditionMonitor>> = {
  // --- actions of the reader on the page
  "deed <word>… : the reader did exactly this": when((moment, words) =>
    eventOfKind(moment, "deed")?.words.join(" ") === words.join(" ")
  ),

  // --- elections
  "role <role> : some member takes this role": elections.role,
  "new-leader-after-crash": elections.newLeaderAfterCrash,
  "split-vote : two candidates share all the votes of a term, and neither has a majority":
    elections.splitVote,
  "elected-under <rules>… : a leader crashes and another follows, under each of these rules":
    elections.electedUnder,
  "returned-under <rules>… : a member that was cut off is back; its leader steps down (textbook) or stays (etcd)":
    elections.returnedUnder,

  // --- commit
  "commit-watched <disks> : an entry waits on so many disks, is committed, its client is answered after":
    commits.commitWatched,
  "write-via <role> : a member in this role is asked to write, and confirms it": commits.writeVia,
  "open-entry kept|replaced : what becomes of an entry that was uncommitted at its leader's crash":
    commits.openEntryEnds,
  "open-entry-erased : an entry that a leader left uncommitted is gone from every disk, stopped or not":
    commits.openEntryErased,
  "log-repaired : entries of a follower are replaced by its leader's": when((moment) =>
    eventOfKind(moment, "trace")?.event.kind === "overwritten"
  ),

  // --- why a committed entry stays
  "behind-refused : after the leader's crash, a member with a committed entry refuses a candidate without it":
    safety.staleCandidateRejected,
  "outlives <count> : a committed entry is in the logs of so many later leaders, each after an action":
    safety.survivesLeaderChanges,
  "old-entry-waits : an entry of an earlier term is on a majority of disks, and is not committed":
    safety.oldEntryWaits,
  "old-entry-replaced : such an entry is replaced": safety.oldEntryReplaced,
  "old-entry-committed : such an entry is committed, with a later one of the leader's own term":
    safety.oldEntryCommitted,

  // --- sizes
  "years <size> <hours> <percent> : measured over at least so many hours, within so much of the formula":
    commits.years,
  "write-fails": commits.writeFails,
  "falls-behind <size> : a cluster of this size cannot keep up with a load": commits.fallsBehind,

  // --- capacity
  "no-space : a write is refused because the database is full": capacity.noSpace,
  "no-space-after compact|defragment : the same, after such a request": capacity.noSpaceAfter,
  "write-takes under|over <milliseconds> : a write succeeds in this time": capacity.writeTakes,

  // --- partitions
  "wall <count>|<count>": partitions.partitioned,
  "writes-fail-on-both-sides": partitions.writesFailOnBothSides,
  "healed : a wall stood, all links are open, one leader has a quorum": partitions.healed,
  "write-under-wall <count>|<count> : a write succeeds": partitions.writeDuringPartition,

  // --- sites
  "write-without <site> : a write succeeds while this site is down": sites.writeWithout,
  "stops-without <site> : this site is down, no member leads, and none reaches a quorum": sites.stopsWithout,
  "leader-at <site>": sites.leaderAt,
  "read-gives <key> <value> : a linearizable read returns this": sites.readGives,
  "split-brain : two members acknowledge writes, and one does not count the other as a member":
    sites.splitBrain,
  "shut-out <site> : its links are open, a member there has stopped, and none leads": sites.shutOut,

  // --- stale leader
  "stale-read : a serializable read misses a write of its key that was confirmed before":
    partitions.staleRead,
  "read-refused : a linearizable read fails under a wall": partitions.readRefused,
  "minority-write-lost : a write under a wall is never confirmed, and its entry is replaced":
    partitions.minorityWriteLost,
  "stepped-down-under etcd": partitions.steppedDownUnder,
  "still-leads-under textbook : two members lead, of different terms": partitions.stillLeadsUnder,

  // --- client retries
  "written-twice <key> : a read shows that the key was written more than once": retries.writtenTwice,
  "served-once <key> : a transaction's compare fails, and then a read shows one write of the key":
    retries.servedOnce,
  "repeat-after-snapshot : a compare fails at a member that has installed a snapshot":
    retries.repeatAfterSnapshot,

  // --- crash and recovery
  "torn-tail : a restart finds term and vote as they were, and a tail that is gone": disks.tornTail,
  "kept-log : a restart reads the log back from its disk": disks.keptLog,
  "snapshot-installed": disks.snapshotInstalled,
  "wiped-refused : a member with an emptied disk is not let back in": disks.wipedRefused,
  "read-misses <key> : a linearizable read does not find it": disks.readMisses,

  // --- starting
  "started static|discovery|dns <count> : so many members of one cluster run": starting.started,
  "refusal <words>… : a start was refused, saying this": starting.refusal,
  "cured <count> : so many that were refused or strangers started afterwards": starting.startedAfterFix,
  "flags-ignored : a restart did not look at initial flags": starting.flagsIgnored,
  "start-result <result> [v2|today]": starting.startResult,
  "clusters-found <count> : discovery made so many clusters": starting.clustersFound,

  // --- membership changes
  "added-and-stuck : an added voter has not started, and there is no leader": membership.addedAndStuck,
  "refused-change <kind> <words>…": membership.refusedChange,
  "accepted-change <kind>": membership.acceptedChange,
  "replaced : with one stopped, it is removed, another added and started, a quorum kept throughout":
    membership.replaced,
  "two-majorities : two leaders of one term, or a committed entry that another leader contradicts":
    membership.twoMajorities,
  "joint-waits : the entry with both lists is on all disks of the old one, and on no majority of the new":
    membership.jointWaits,
  "led-by <members> : one of these leads, and they alone vote": membership.ledByNewConfig,

  // --- long-lived clients
  "gathered <count> : so many watches behind a proxy, few at the cluster": watching.watchesCoalesced,
  "proxy-killed : the proxy is gone and the cluster has its leader": watching.proxyKilled,
  "proxy-turned : the proxy turned from a failing member to another": watching.proxyFailedOver,
  "expired <prefix> : a watch is told of a deletion that no client asked for": watching.expired,
  "registered-again : a renewal finds its lease expired, and then a key is put with a lease":
    watching.registeredAgain,
  "compare-fails : a transaction's comparison does not hold": watching.compareFails,
  "replayed <count> : a watch is told so many changes that were made before it": watching.replayed,
  "watch-compacted : a watch from too far back is ended": watching.watchCompacted,
  "lease-outlives-leader : the leader changes, and a lease granted before is alive longer than its time":
    watching.leaseOutlivesLeader,

  // --- challenges
  "down-with-majority <timeouts> : a majority runs, for so long no leader has a quorum, and a write fails":
    challenges.downWithMajority,
  "outage-by-one-cut <milliseconds> : one wall, all running, and no leader with a quorum for so long":
    challenges.outageByOneCut,
  "committed-gone : an entry that was committed is gone; Raft does not let this happen":
    challenges.committedGone,
};
const BY_NAME = new Map(
  Object.entries(CONDITIONS).map(([usage, start]) => [usage.split(" ")[0]!, { usage, start }]),
);

/** Names and usages, for the checker and the guide. */
export function conditionUsages(): readonly string[] {
  return Object.keys(CONDITIONS);
}

/** Validates a condition's name and arguments. Returns the error message, or null. */
export function conditionError([name = "", ...words]: readonly string[]): string | null {
  const usage = BY_NAME.get(name)?.usage;
  if (usage === undefined) return `there is no condition "${name}"${suggestion(name, [...BY_NAME.keys()])}`;
  const wanted = usage.split(" : ")[0]!.split(" ").slice(1);
  const least = wanted.filter((word) => !word.startsWith("[")).length;
  const isOpen = wanted.some((word) => word.endsWith("…"));
  const fits = words.length >= least && (isOpen || words.length <= wanted.length);
  const numbers = wanted.every((word, i) => !NUMBER_WORDS.has(word) || /^\d+(\|\d+)?$/.test(words[i] ?? ""));
  return fits && numbers ? null : `usage: ${usage}`;
}

const NUMBER_WORDS = new Set([
  "<disks>",
  "<size>",
  "<hours>",
  "<percent>",
  "<count>",
  "<timeouts>",
  "<milliseconds>",
  "<count>|<count>",
]);

/** Starts evaluating a condition. Its name and arguments must have passed `conditionError`. */
export function openCondition([name = "", ...words]: readonly string[]): ConditionMonitor {
  const watch = BY_NAME.get(name)!.start(words);
  // The first call runs up to the first yield: only then can the generator receive moments.
  watch.next(NOTHING_YET);
  return watch;
}

const NOTHING_YET: LessonMoment = { number: 0, atMs: 0, cluster: null, what: { kind: "cluster" } };
