// The texts of the famous moments in English, loaded on demand. `zh.ts` has the same shape. Moments
// have the same names as in core/cluster/timeline/classic_scenarios. tests/classic_scenarios/moment_claims.ts checks
// each text against its run.

import type { ClusterPlan } from "#core/cluster/plan.ts";

export interface MomentWords {
  readonly title: string;
  /** One sentence about the scene on the stage. */
  readonly sentence: string;
  /** What to look at, and what happens next when time runs on. */
  readonly watch: string;
  /** The title of each act that its script begins. */
  readonly acts?: readonly string[];
}

export const momentsEn = {
  title: "Classic scenarios",
  lede:
    "Each scenario is a scripted simulator run, paused where it gets interesting. Step through it, rewind it, or intervene to start your own branch.",
  opening: "Preparing the run …",
  unknown: (slug: string) => `There is no scenario called “${slug}”. Here is the full list.`,
  all: "All scenarios",
  facts: ({ size, rules, broken }: ClusterPlan) =>
    `${size} members · ${
      broken
        ? "lease-based reads"
        : { etcd: "etcd rules", textbook: "textbook rules", paper: "the paper's rules" }[rules]
    }`,
  exam: {
    title: "From your exam",
    sentence: "This is the cluster from the question.",
    watch: "Let it run, and see the answer.",
    back: "Back to the exam",
  },
  still: (title: string) => `${title}: the members, their links, and the ends of their logs`,
  groups: {
    elections: "Elections",
    logs: "Logs",
    disks: "Disks and members",
    paper: "The paper versus etcd",
  },
  moments: {
    "split-vote": {
      title: "The split vote",
      sentence:
        "Two members requested votes in the same millisecond. Each has two votes of five, so term 3 has no leader.",
      watch: "Let it run: new random timeouts break the tie, and the next term has a leader.",
    },
    "stale-leader": {
      title: "Two leaders at once",
      sentence:
        "infra1 is cut off with one follower, and still considers itself the leader. infra3 has won a higher term, and commits.",
      watch:
        "Look at the entry that only infra1 and infra2 have. It was never acknowledged. When the partition heals, it is overwritten.",
    },
    "clean-cut-of-four": {
      title: "Four members, split in half",
      sentence:
        "The partition leaves two members on each side. Neither half has three, so there is no leader and nothing can be committed.",
      watch: "The fourth member adds no fault tolerance. Heal the partition and see the election.",
    },
    "chained-partition": {
      title: "A chain of five",
      sentence:
        "Each member reaches only its neighbours. infra3 in the middle has a quorum. Neither end can win.",
      watch: "Both ends time out again and again. With pre-vote, the term does not grow.",
    },
    "pre-vote-saves-a-term": {
      title: "Pre-vote saves a term",
      sentence: "infra3 is cut off. It has requested pre-votes four times, and is still in term 2.",
      watch:
        "Reconnect it: it becomes a follower, and the leader stays. Then compare with the next scenario.",
    },
    "without-pre-vote": {
      title: "The same without pre-vote",
      sentence: "infra3 was cut off and raised its term to 6. On its return, a healthy leader steps down.",
      watch:
        "An unnecessary election follows. This is why etcd requests pre-votes before it raises the term.",
    },
    "leadership-handed-over": {
      title: "Leadership transfer",
      sentence:
        "infra1 has asked infra2 to campaign immediately. infra1 is still the leader while infra2 requests votes.",
      watch: "No member had to time out: writes pause for one round of votes, not for an election timeout.",
    },
    "an-entry-given-up": {
      title: "An overwritten entry",
      sentence: "x=2 is only on the old leader's disk. The new leader's entries are about to replace it.",
      watch:
        "Let it run, and open infra1's disk: the old record is still there. A later record marks it as replaced.",
    },
    "figure-7": {
      title: "Figure 7 of the Raft paper",
      sentence:
        "The paper's seven logs, with each term one higher, just before the top member becomes leader.",
      watch:
        "Term 1 belongs to the cluster's first entries. Step forward: the leader finds where each log matches its own, and replaces the rest.",
    },
    "figure-8": {
      title: "Figure 8: a majority had it, and it is lost",
      sentence:
        "Three of five members had the entry of term 2 on disk. infra5 replaces it: it was never committed.",
      watch:
        "This is why a leader counts replicas only for entries from its current term. Its four acts are chapters: press one to go there.",
      acts: [
        "(a) infra1 replicates its entry to infra2 only.",
        "(b) infra5 is elected, and appends another entry.",
        "(c) infra1 returns, and its entry reaches a majority.",
        "(d) infra5 returns, and overwrites that entry.",
      ],
    },
    "stale-read": {
      title: "A stale read",
      sentence:
        "infra3 is cut off and has just returned x=old for a serializable read, while x=new is committed.",
      watch: "A linearizable read waits at infra3 until the partition heals.",
    },
    "snapshot-catch-up": {
      title: "A snapshot instead of a log",
      sentence:
        "infra3 was away too long: the entries it needs have been compacted. The leader sends it a snapshot.",
      watch: "See the snapshot arrive. infra3's log then begins after it.",
    },
    "torn-write": {
      title: "A torn write",
      sentence: "infra3 lost power during a write. It restarted, found the torn tail and truncated it.",
      watch: "infra3 had not acknowledged the torn entry, so nothing is lost: the leader sends it again.",
    },
    "disk-rot": {
      title: "A flipped bit",
      sentence:
        "One bit of infra3's log flipped while it was off. It refuses to start: this is not a torn tail.",
      watch: "The other two continue. To bring infra3 back, remove it and add it again with an empty disk.",
    },
    "removed-leader": {
      title: "The leader removes itself",
      sentence:
        "infra1's own removal is committed. It still considers itself the leader, but is no longer a voter.",
      watch:
        "Let it run: infra2 becomes leader. Then infra1 steps down, and shuts down. The quorum is now two of two.",
    },
    "half-switch": {
      title: "A one-way partition",
      sentence: "All members receive from infra1, and infra1 receives nothing. It has just stepped down.",
      watch:
        "Without CheckQuorum it would stay leader forever and commit nothing: its heartbeats would reset every election timer.",
    },
    "commit-index-forgotten": {
      title: "The paper: a crash loses the commit index",
      sentence:
        "infra3 has restarted with its term, its vote and four entries. Its commit index is 0, and it has no keys.",
      watch: "Let it run: the next heartbeat carries the commit index, and infra3 applies all four again.",
    },
    "commit-index-kept": {
      title: "etcd: the commit index is on disk",
      sentence:
        "infra3 has restarted with the commit index on its disk, and has its keys before any message arrives.",
      watch: "That index may be behind: here it lacks the last entry. The next heartbeat brings the rest.",
    },
    "follower-refuses": {
      title: "The paper: a follower redirects",
      sentence: "A client has sent x=2 to infra2. The response is an error that names the leader, infra1.",
      watch: "No log has the write. The client must send it to infra1 itself.",
    },
    "follower-forwards": {
      title: "etcd: a follower forwards",
      sentence: "A client has sent x=2 to infra2. The write is on its way to the leader, infra1.",
      watch: "Let it run: infra2 responds to the client when it has applied the entry.",
    },
    "list-counts-at-once": {
      title: "The paper: a configuration applies on append",
      sentence:
        "The entry that removes infra4 as a voter is not committed yet. The quorum is already 2 of 3.",
      watch:
        "The entry is committed by a majority of the new configuration. If it were overwritten, the old one would apply again.",
    },
    "list-counts-when-applied": {
      title: "etcd: a configuration applies after commit",
      sentence:
        "The entry that removes infra4 is on all disks, and not committed yet. The quorum is still 3 of 4.",
      watch: "Let it run: a majority of the old configuration commits the entry. Then the quorum is 2 of 3.",
    },
    "joint-consensus": {
      title: "Joint consensus",
      sentence:
        "The joint entry has reached all of the old voters, but only one of the new. It is not committed.",
      watch:
        "Let it run: the partition heals, and the entry is committed. Only then does infra1 append the new configuration. When that is committed, it steps down.",
    },
    "empty-entry-commits": {
      title: "etcd: the no-op entry",
      sentence:
        "infra2 has just become the leader. It cannot commit x=2 directly, which is from an earlier term, so it has appended a no-op entry.",
      watch: "Let it run: the no-op entry is committed, and x=2 with it.",
    },
    "read-waits-for-an-entry": {
      title: "A new leader cannot read yet",
      sentence:
        "infra1 acknowledged x=2 and crashed. The new leader, infra2, does not know that x=2 is committed. A read of x waits.",
      watch:
        "Let it run: an entry of infra2's own term is committed. Then the read returns 2. Before, it would have returned 1.",
    },
    "read-asks-a-majority": {
      title: "A linearizable read (ReadIndex)",
      sentence:
        "infra1 is serving a read of x. It has recorded its commit index, and heartbeats are in flight.",
      watch:
        "Let it run: the first response makes a majority, and the client gets its value. No entry is written.",
    },
    "read-by-lease": {
      title: "A lease-based read",
      sentence:
        "infra1 is cut off, and has just served a read without a quorum: by its clock, no other leader can exist yet.",
      watch:
        "Let it run: now its clock is slow. infra2 is elected and commits x=2, while infra1 still returns x=1.",
    },
    "pre-vote-refused": {
      title: "A pre-vote that fails",
      sentence:
        "infra3 cannot reach the leader, and has asked infra2 for a pre-vote. infra2 hears from the leader, so it rejects the request.",
      watch: "infra3 keeps retrying. The term does not change, and infra1 stays the leader.",
    },
  } as Readonly<Record<string, MomentWords>>,
};

export type MomentsStrings = typeof momentsEn;
