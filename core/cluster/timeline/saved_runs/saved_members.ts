// The parts of a captured member that Raft's safety and the page rest on, as every release has written them.
// Damage that passes here ends the run when it shows: see `../unverified_state.ts`.

import * as v from "valibot";
import { COUNT } from "#core/base/schema.ts";
import { MEMBER_ID } from "./saved_requests.ts";

const BYTES = v.instance(Uint8Array);
const IDS = v.array(MEMBER_ID);
const TEXTS = v.array(v.string());
const ID_OR_NONE = v.nullable(MEMBER_ID);
const POSITION = { index: COUNT, term: COUNT };
const HARD_STATE = v.object({ term: COUNT, vote: ID_OR_NONE, commit: COUNT });
const CONFIG = v.object({ voters: IDS, votersOutgoing: IDS, learners: IDS, learnersNext: IDS });

export const MEMBER_LIST = v.array(
  v.object({ id: MEMBER_ID, name: v.string(), peerUrls: TEXTS, clientUrls: TEXTS }),
);

export const DISK = v.object({ files: v.map(v.string(), v.array(BYTES)) });

const LOG = v.pipe(
  v.object({
    base: v.object(POSITION),
    entries: v.array(v.object({ ...POSITION, kind: v.string(), data: BYTES })),
    commit: COUNT,
    applied: COUNT,
    durable: COUNT,
  }),
  v.forward(
    v.check(({ base, entries }) => entries.every(({ index }, at) => index === base.index + 1 + at)),
    ["entries"],
  ),
  v.forward(v.check(({ base, entries, commit }) => commit <= base.index + entries.length), ["commit"]),
  v.forward(v.check(({ applied, commit }) => applied <= commit), ["applied"]),
);

const RAFT_CORE = v.pipe(
  v.object({
    term: COUNT,
    vote: ID_OR_NONE,
    leader: ID_OR_NONE,
    role: v.picklist(["follower", "preCandidate", "candidate", "leader"]),
    log: LOG,
    tracker: v.object({
      config: CONFIG,
      progress: v.map(MEMBER_ID, v.object({ match: COUNT, next: COUNT, inflights: v.array(COUNT) })),
      votes: v.map(MEMBER_ID, v.boolean()),
    }),
  }),
  v.forward(v.check(({ term, log }) => log.entries.every((entry) => entry.term <= term)), ["term"]),
);

const MEMBER = v.object({
  recovered: v.object({ tornBytes: COUNT }),
  consensus: v.object({
    raft: v.object({ core: RAFT_CORE, appliedConfig: CONFIG, handedHardState: HARD_STATE }),
    savedHardState: HARD_STATE,
    tick: COUNT,
    machine: v.object({ applied: COUNT, members: v.object({ members: MEMBER_LIST, removed: IDS }) }),
  }),
});

/** For members with all of Raft's rules. Others can reach any state, and students' code has states of its own. */
export const CORRECT_MEMBERS = v.object({ slots: v.array(v.object({ member: v.nullable(MEMBER) })) });
