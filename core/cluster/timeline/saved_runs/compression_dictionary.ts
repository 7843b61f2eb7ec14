// The preset dictionary for compressing links: a word list, and a baseline state (an idle follower in a new
// cluster) against which members are delta-encoded. Existing links depend on these exact values: never change
// one, and add words only at the end.

import type { MemberId } from "#core/base/ids.ts";
import type { MemberInfo } from "#core/member/io.ts";

// deno-fmt-ignore
export const WORDS: readonly string[] = [
  "frame", "replicate", "probe", "snapshot", "from", "to", "window", "member", "start",
  "tick", "leader", "follower", "candidate", "preCandidate", "learner", "kind", "running", "paused",
  "stopped", "refused", "removed", "term", "commit", "index", "entries", "vote", "reject",
  "rejectHint", "context", "logTerm", "append", "appendReply", "heartbeat", "heartbeatReply", "voteReply", "preVote",
  "preVoteReply", "readIndex", "readIndexReply", "propose", "timeoutNow", "transferLeader", "request", "requestId", "written",
  "writeId", "refusedWrite", "say", "message", "taken", "count", "cancel", "lastIndex", "hardState",
  "receipt", "lastTerm", "snapshotIndex", "ownVote", "ready", "messages", "messagesAfterWrite", "committed", "reads",
  "softState", "mustSync", "put", "range", "deleteRange", "txn", "compact", "watch", "leaseGrant",
  "leaseRevoke", "key", "rangeEnd", "value", "lease", "prevKv", "ignoreValue", "ignoreLease", "credentials",
  "revision", "deadlineTick", "entryId", "payload", "leaderOnly", "id", "name", "peerUrls", "clientUrls",
  "isLearner", "join", "new", "members", "delayMsMin", "delayMsMax", "lossPerMille", "duplicatePerMille", "files",
  "pending", "newest", "bytes", "log", "data", "meta", "confState",
];

/** The baseline for a planned event, with the fields of several kinds. */
export const BASELINE_EVENT = {
  inMs: 9,
  kind: "frame",
  message: {
    kind: "heartbeat",
    from: "",
    to: "",
    term: 2,
    logTerm: 0,
    index: 0,
    entries: [],
    commit: 0,
    reject: false,
    rejectHint: 0,
    snapshot: null,
    context: new Uint8Array(),
  },
  member: "",
  start: 1,
};

/**
 * @param members the initial members.
 * @param ids their ids, in order.
 */
export function baselineSlot(members: readonly MemberInfo[], ids: readonly MemberId[]) {
  return {
    facts: {
      info: members[0]!,
      bootstrap: {
        kind: "new",
        members,
      },
      state: "running",
      why: null,
      start: 1,
      tickEveryMs: 30,
      diskDelayMs: { min: 1, max: 3 },
      held: [],
      firstRequestId: 1,
      startId: 1,
      wiped: false,
      damaged: false,
      full: false,
    },
    disk: {
      log: {
        hardState: { term: 2, vote: ids[0], commit: 5 },
        entries: [],
      },
      pending: null,
    },
    member: {
      service: {
        entryIdSuffix: 257,
        pending: [],
        reads: { waiting: [], asking: null, ready: [], nextRound: 1 },
        asks: { asks: [], askers: [], nextNumber: -1 },
        leases: { deadlines: [], queue: [], revoking: [], leads: false, term: 0 },
        watches: {
          hub: { heardRevision: 1, streams: [] },
          streams: [],
          tick: 167,
          leaderlessTicks: 0,
        },
        auth: { tokens: [], heldBack: [], startedAt: 3 },
        compactor: {
          seen: [],
          tick: 0,
          lookedAtTick: 0,
          compactedAtTick: 0,
          compactedTo: 0,
          hasWaited: false,
        },
        fileBytes: 20480,
        published: true,
        publishAgainAtTick: 18,
        alarmAgainAtTick: 0,
        versionAgainAtTick: 0,
      },
      recovered: { snapshotIndex: 0, entryCount: 0, tornBytes: 0 },
      consensus: {
        raft: {
          core: {
            log: {
              base: {
                index: 0,
                term: 0,
                confState: {
                  voters: [],
                  learners: [],
                  votersOutgoing: [],
                  learnersNext: [],
                  autoLeave: false,
                },
              },
              entries: [],
              commit: 8,
              applied: 8,
              handed: 8,
              durable: 8,
              nextUnwritten: 9,
              writingLast: 8,
              snapshot: null,
              snapshotState: "none",
              batches: [],
              applyPaused: false,
            },
            tracker: {
              config: {
                voters: ids,
                learners: [],
                votersOutgoing: [],
                learnersNext: [],
                autoLeave: false,
              },
              progress: new Map(ids.map((id) => [id, {
                match: 0,
                next: 4,
                sentCommit: 0,
                state: "probe",
                pendingSnapshot: 0,
                recentActive: false,
                flowPaused: false,
                inflights: [],
                inflightMax: 512,
              }])),
              votes: new Map(),
            },
            reads: {
              postponed: [],
              unconfirmed: [],
              confirmedCount: 0,
              acks: new Map(),
            },
            term: 2,
            vote: ids[0],
            role: "follower",
            leader: ids[0],
            transferee: null,
            pendingConfIndex: 0,
            uncommittedBytes: 0,
            electionElapsed: 1,
            heartbeatElapsed: 0,
            electionDeadline: 10,
            messages: [],
            voteRequests: [],
            replies: [],
            readStates: [],
            ownVote: null,
          },
          handedHardState: { term: 2, vote: ids[0], commit: 8 },
          handedSoftState: { leader: ids[0], role: "follower" },
          appliedConfig: {
            voters: ids,
            learners: [],
            votersOutgoing: [],
            learnersNext: [],
            autoLeave: false,
          },
          writing: null,
        },
        inFlight: null,
        nextWriteId: 8,
        written: { count: 7, bytes: 1_200 },
        housekeeping: [],
        latestSnapshot: null,
        snapshotToSave: null,
        snapshotSentAtTick: [],
        heardAtTick: [[ids[2] ?? ids[0], 10], [ids[0], 166]],
        tick: 167,
        tailKnownInTerm: 0,
        recovering: false,
        savedHardState: { term: 2, vote: ids[0], commit: 5 },
        hardStateToSave: { term: 2, vote: ids[0], commit: 8 },
        changeCommitted: 3,
        departure: null,
        applied: 8,
        wal: null,
        machine: null,
        proposals: { waiting: [], seen: [] },
      },
    },
  };
}
