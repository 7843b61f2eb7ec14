// What the texts of each classic scenario say about its run, and how the run bears it out.

import { quorumFact } from "#core/cluster/frame/situation.ts";
import type { Claims } from "../gallery/claims.ts";
import type { PlayedRun } from "../gallery/played_run.ts";

/** Each gets the run at the moment where it opens, and some time after its last action. */
export const MOMENT_CLAIMS: Readonly<Record<string, (now: PlayedRun, end: PlayedRun) => Claims>> = {
  "split-vote": (now, end) => ({
    "Two members requested votes in the same millisecond":
      now.roles("candidate", 2)[0]!.atMs === now.roles("candidate", 4)[0]!.atMs,
    "Each has two votes of five": now.votesFor(2, 3) === "3" && now.votesFor(4, 3) === "5" &&
      now.all.length === 5,
    "term 3 has no leader": end.roles("leader").every(({ term }) => term !== 3),
    "the next term has a leader": end.roles("leader").at(-1)!.term === 4,
  }),
  "stale-leader": (now, end) => ({
    "Two leaders at once": now.leaders === "1 3",
    "infra1 is cut off with one follower": now.hears(1) === "2",
    "infra3 has won a higher term, and commits": now.view(3).term > now.view(1).term &&
      now.view(3).shownValue === "3",
    "the entry that only infra1 and infra2 have": now.holders("x=2") === "1 2",
    "It was never acknowledged": end.putResponses(1).at(-1)!.outcome !== "ok",
    "it is overwritten": end.holders("x=2") === "",
  }),
  "clean-cut-of-four": (now, end) => ({
    "Four members, split in half": now.all.length === 4,
    "two members on each side": now.all.map((one) => now.hears(one)).join() === "2,1,4,3",
    "Neither half has three, so there is no leader": quorumOf(now) === "3 of 4" && now.leaders === "",
    "nothing can be committed": now.holders("x=2") === "1 2" && now.view(1).shownValue === "1",
    "The fourth member adds no fault tolerance": quorumFact(end.frame).spare === 1,
  }),
  "chained-partition": (now, end) => ({
    "A chain of five": now.all.map((one) => now.hears(one)).join() === "2,1 3,2 4,3 5,4",
    "infra3 in the middle has a quorum": now.leaders === "3" && now.view(3).shownValue === "1",
    "Both ends time out again and again": [1, 5].every((one) => end.roles("preCandidate", one).length > 1),
    "the term does not grow": end.who(({ term }) => term !== now.view(3).term) === "",
  }),
  "half-switch": (now) => ({
    "All members receive from infra1": [2, 3, 4, 5].every((one) => now.hears(one).includes("1")),
    "infra1 receives nothing": now.hears(1) === "",
    "It has just stepped down": now.at(now.run.nowMs - 1).leaders === "1" && now.leaders === "",
  }),
  "pre-vote-saves-a-term": (now, end) => ({
    "infra3 is cut off": now.hears(3) === "",
    "four times, and is still in term 2": now.roles("preCandidate", 3).length === 4 && now.view(3).term === 2,
    "it becomes a follower, and the leader stays": end.view(3).role === "follower" &&
      end.roles("leader").length === 1,
  }),
  "without-pre-vote": (now, end) => ({
    "infra3 was cut off and raised its term to 6": now.at(now.times("heal")[0]! - 1).hears(3) === "" &&
      now.view(3).term === 6,
    "a healthy leader steps down": now.at(now.run.nowMs - 1).leaders === "1" && now.leaders === "",
    "An unnecessary election follows": end.roles("leader").length === 2,
  }),
  "leadership-handed-over": (now, end) => ({
    "infra1 has asked infra2 to campaign immediately":
      now.roles("candidate", 2)[0]!.facts!.cause.kind === "transfer",
    "infra1 is still the leader while infra2 requests votes": now.leaders === "1" &&
      now.view(2).role === "candidate",
    "one round of votes": end.leaders === "2" && end.view(2).term === now.view(1).term + 1,
  }),
  "an-entry-given-up": (now, end) => ({
    "x=2 is only on the old leader's disk": now.holders("x=2") === "1",
    "The new leader's entries are about to replace it": end.at(now.run.nowMs + 1).holders("x=2") === "",
    "infra1's disk: the old record is still there": walOf(end, 1).length > walOf(now, 1).length &&
      walOf(end, 1).startsWith(walOf(now, 1)),
  }),
  "figure-7": (now, end) => ({
    // moments_slow_test.ts compares every entry with the figure.
    "Figure 7 of the Raft paper":
      now.view(1).log.slice(-10).map(({ term }) => term - 1).join("") === "1114455666",
    "seven logs, with each term one higher": now.all.length === 7 && now.view(1).term === 8 + 1,
    "just before the top member becomes leader": now.leaders === "" && end.leaders === "1",
    "Term 1 belongs to the cluster's first entries": now.termAt(1, 1) === 1,
    "replaces the rest":
      new Set(end.all.map((one) => end.view(one).log.map(({ term }) => term).join())).size === 1,
  }),
  "figure-8": (now, end) => {
    const [a, b, c] = now.times("crash").map((ms) => now.at(ms));
    const index = a!.view(1).lastIndex;
    const onDisk = (run: PlayedRun) => run.all.filter((one) => run.termAt(one, index) === 2).join(" ");
    return {
      "Figure 8: a majority had it, and it is lost": end.holders("x=old") === "",
      "Three of five members had the entry of term 2 on disk": onDisk(c!) === "1 2 3" && now.all.length === 5,
      "infra5 replaces it": now.leaders === "5" && now.events("overwritten").length === 1,
      "it was never committed": now.events("committed").every((one) => one.index < index),
      "Its four acts": now.roles("leader").length === 4,
      "(a) infra1 replicates its entry to infra2 only": onDisk(a!) === "1 2",
      "(b) infra5 is elected, and appends another entry":
        b!.termAt(5, index) === b!.roles("leader", 5)[0]!.term,
      "(c) infra1 returns": c!.roles("leader").at(-1)!.by === 1,
      "(d) infra5 returns": now.times("restart", 5).length === 1,
    };
  },
  "stale-read": (now, end) => ({
    "infra3 is cut off and has just returned x=old": now.hears(3) === "" && now.reads(3).join() === "old",
    "x=new is committed": now.view(1).shownValue === "new",
    "waits at infra3 until the partition heals": end.at(end.times("heal")[0]!).reads(3).length === 1 &&
      end.reads(3).join() === "old,new",
  }),
  "snapshot-catch-up": (now, end) => ({
    "infra3 was away too long": now.view(3).lastIndex + 1 < now.view(1).firstIndex,
    "The leader sends it a snapshot": now.isInFlight("snapshot", 1, 3),
    "infra3's log then begins after it": end.view(3).firstIndex === end.view(3).snapshotIndex + 1,
  }),
  "torn-write": (now, end) => ({
    "infra3 lost power during a write": now.at(now.times("crash", 3)[0]! - 1).view(3).disk.writeInFlight,
    "found the torn tail and truncated it": now.view(3).recovered.tornBytes > 0,
    "infra3 had not acknowledged the torn entry":
      now.view(1).progress.find(({ peer }) => now.numberOf(peer) === 3)!.match < now.view(1).lastIndex,
    "the leader sends it again": end.view(3).lastIndex === now.view(3).lastIndex + 1,
  }),
  "disk-rot": (now, end) => ({
    "One bit of infra3's log flipped while it was off":
      now.times("corruptDisk", 3)[0]! < now.times("restart", 3)[0]!,
    "The other two continue": end.who(({ shownValue }) => shownValue === "4") === "1 2",
    "To bring infra3 back": now.state(3) === "refused" && end.state(3) === "refused",
  }),
  "removed-leader": (now, end) => ({
    "infra1's own removal is committed": now.view(1).commit === now.view(1).lastIndex,
    "still considers itself the leader, but is no longer a voter": now.leaders === "1" &&
      now.voters(1) === "2 3",
    "infra2 becomes leader. Then infra1 steps down":
      end.roles("leader", 2)[0]!.atMs < end.roles("follower", 1).at(-1)!.atMs,
    "and shuts down": end.state(1) === "removed",
    "The quorum is now two of two": quorumOf(end) === "2 of 2",
  }),
  "commit-index-forgotten": (now, end) => ({
    "infra3 has restarted with its term, its vote and four entries": now.view(3).term === now.view(1).term &&
      now.view(3).votedFor !== null && now.view(3).lastIndex === 4,
    "Its commit index is 0, and it has no keys": now.view(3).commit === 0 && now.view(3).keyCount === 0,
    "infra3 applies all four again": end.view(3).applied === 4,
  }),
  "commit-index-kept": (now, end) => ({
    "infra3 has restarted with the commit index on its disk, and has its keys before any message arrives":
      now.times("restart", 3)[0] === now.run.nowMs && now.view(3).keyCount === 1,
    "here it lacks the last entry": now.view(3).commit === now.view(1).commit - 1,
    "brings the rest": end.view(3).commit === end.view(1).commit,
  }),
  "follower-refuses": (now, end) => ({
    "A client has sent x=2 to infra2": lastWriteTo(now, 2) === "x=2",
    "an error that names the leader, infra1": /infra1/.test(now.putResponses(2)[0]!.outcome),
    "No log has the write": end.holders("x=2") === "",
    "send it to infra1 itself": now.leaders === "1",
  }),
  "follower-forwards": (now, end) => ({
    "A client has sent x=2 to infra2": lastWriteTo(now, 2) === "x=2",
    "on its way to the leader, infra1": now.leaders === "1" && now.isInFlight("propose", 2, 1),
    "infra2 responds to the client when it has applied the entry":
      end.putResponses(2)[0]!.facts!.applied === end.view(2).lastIndex,
  }),
  "list-counts-at-once": (now, end) => ({
    "The entry that removes infra4 as a voter is not committed yet": now.voters(1) === "1 2 3" &&
      now.view(1).commit < now.view(1).lastIndex,
    "The quorum is already 2 of 3": quorumOf(now) === "2 of 3",
    "committed by a majority of the new configuration": lastCommitVoterCount(end) === 3,
  }),
  "list-counts-when-applied": (now, end) => ({
    "The entry that removes infra4 is on all disks, and not committed yet": end.voters(1) === "1 2 3" &&
      now.who(({ durableIndex }) => durableIndex > now.view(1).commit) === "1 2 3 4",
    "The quorum is still 3 of 4": quorumOf(now) === "3 of 4",
    "a majority of the old configuration commits the entry": lastCommitVoterCount(end) === 4,
    "Then the quorum is 2 of 3": quorumOf(end) === "2 of 3",
  }),
  "joint-consensus": (now, end) => {
    const index = now.view(1).lastIndex;
    const committedMs = (at: number) => end.events("committed", 1).find((one) => one.index === at)!.atMs;
    return {
      "all of the old voters, but only one of the new": now.voters(1) === "3 4 5" &&
        now.who(({ lastIndex }) => lastIndex === index) === "1 2 3",
      "It is not committed": now.view(1).commit < index,
      "Only then does infra1 append the new configuration":
        end.events("appended", 1).at(-1)!.atMs > now.run.nowMs &&
        end.events("appended", 1).find(({ last }) => last > index)!.atMs >= committedMs(index),
      "When that is committed, it steps down":
        end.roles("follower", 1).at(-1)!.atMs >= committedMs(index + 1),
    };
  },
  "empty-entry-commits": (now, end) => ({
    "infra2 has just become the leader": now.leaders === "2",
    "It cannot commit x=2 directly, which is from an earlier term": now.view(2).shownValue === "1" &&
      now.view(2).log.at(-2)!.label === "x=2" && now.view(2).log.at(-2)!.term < now.view(2).term,
    "the no-op entry is committed, and x=2 with it": end.view(2).shownValue === "2" &&
      end.events("committed", 2).filter(({ atMs }) => atMs > now.run.nowMs).length === 1,
  }),
  "read-waits-for-an-entry": (now, end) => ({
    "infra1 acknowledged x=2 and crashed": lastWriteTo(now, 1) === "x=2" &&
      now.putResponses(1).at(-1)!.outcome === "ok" && now.state(1) === "stopped",
    "The new leader, infra2, does not know that x=2 is committed": now.leaders === "2" &&
      now.view(2).commit < now.view(2).lastIndex,
    "A read of x waits": now.reads(2).length === 0,
    "an entry of infra2's own term is committed": end.termAt(2, end.view(2).commit) === end.view(2).term,
    "the read returns 2": end.reads(2).join() === "2",
    "it would have returned 1": now.view(2).shownValue === "1",
  }),
  "read-asks-a-majority": (now, end) => ({
    "infra1 is serving a read of x": now.reads(1).length === 0 && end.reads(1).join() === "1",
    "heartbeats are in flight": [2, 3].every((to) =>
      now.frame.flights.some((one) => now.numberOf(one.to) === to)
    ),
    "No entry is written": end.view(1).lastIndex === now.view(1).lastIndex,
  }),
  "read-by-lease": (now, end) => ({
    "infra1 is cut off, and has just served a read without a quorum": now.hears(1) === "" &&
      now.reads(1).length === 1,
    "infra2 is elected and commits x=2": end.leaders === "1 2" && end.view(2).shownValue === "2",
    "infra1 still returns x=1": end.reads(1).join() === "1,1",
  }),
  "pre-vote-refused": (now, end) => ({
    "infra3 cannot reach the leader": now.hears(1) === "2",
    "has asked infra2 for a pre-vote": now.view(3).role === "preCandidate",
    "infra2 hears from the leader, so it rejects the request":
      now.events("refused", 2).at(-1)!.facts!.kind === "inLease",
    "infra3 keeps retrying": end.roles("preCandidate", 3).length > 1,
    "The term does not change, and infra1 stays the leader": end.leaders === "1" &&
      end.who(({ term }) => term !== now.view(1).term) === "",
  }),
};

function quorumOf({ frame }: PlayedRun): string {
  const { needed, size } = quorumFact(frame);
  return `${needed} of ${size}`;
}

function lastWriteTo(run: PlayedRun, number: number): string {
  const summaries = run.events("requested", number).flatMap(({ facts }) => facts?.summary ?? []);
  const put = summaries.findLast((summary) => summary.kind === "put");
  return `${put?.key}=${put?.value}`;
}

function lastCommitVoterCount(run: PlayedRun): number {
  return run.events("committed", 1).at(-1)!.facts!.config.voters.length;
}

function walOf({ run: { sim } }: PlayedRun, number: number): string {
  const files = [...sim.member(sim.idOf(`infra${number}`)).disk.image()];
  return files.flatMap(([name, bytes]) => name.endsWith(".wal") ? bytes.toHex() : []).join("");
}
