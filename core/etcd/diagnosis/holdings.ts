// What a member's data directory holds, in the form that members tell each other.

import { crc32c } from "../../base/crc32c.ts";
import type { LogIndex, MemberId, Revision, Term } from "../../base/ids.ts";
import { parsedJson } from "../../base/json.ts";
import type { Member } from "../../member/member.ts";
import type { Entry } from "../../member/raft/types.ts";
import { decodeLogCommand } from "../../member/wire/request_codec.ts";

export interface Holdings {
  readonly revision: Revision;
  /** Null for etcd, whose peer port tells only the revision. */
  readonly details: Details | null;
}

interface Details {
  readonly id: MemberId;
  readonly keyCount: number;
  /**
   * Writes in the log that are not applied. The commit index on disk lags, so after a restart these include the
   * last acknowledged writes.
   */
  readonly pendingCount: number;
  /** 0 if no user or role was ever added. */
  readonly authRevision: number;
  readonly applied: LogIndex;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  readonly hasLeader: boolean;
  /** The log still begins at index 1, which the log of a restored cluster never does. */
  readonly hasFirstEntry: boolean;
  /** Of the snapshot that the member last loaded. `BLANK_REPORT` has none. */
  readonly loaded?: { readonly index: LogIndex; readonly revision: Revision };
  /** Of the newest committed entry, which may be a leader's empty one. `BLANK_REPORT` has none. */
  readonly commit?: Omit<Mark, "crc">;
  /** Of the newest committed entry that has data. */
  readonly committed: Mark | null;
  /** Of the newest write, committed or not. */
  readonly lastWrite: Mark | null;
}

/**
 * Identifies an entry. Index and term are not enough, because a cluster that is founded again counts both from
 * the beginning. The data has a random request ID.
 */
interface Mark {
  readonly index: LogIndex;
  readonly term: Term;
  readonly crc: number;
}

/** Which of another member's marks a log has. A "conflict" is another committed entry at that index. */
export interface Matches {
  readonly committed: "same" | "conflict" | "unknown";
  readonly hasLastWrite: boolean;
}

export type HoldingMember = Pick<
  Member,
  "id" | "machine" | "leader" | "commit" | "firstIndex" | "lastIndex" | "termAt" | "entryAt"
>;

/** Bounds the work for one probe. */
const SCANNED_COUNT_MAX = 256;
/** A larger entry is a write, and is not decoded. */
const DECODED_BYTES_MAX = 4_096;
const NOT_WRITES = ["publish", "clusterVersion", "alarm", "leaseCheckpoint", "downgradeInfo", "authenticate"];

export function holdingsOf(member: HoldingMember): Holdings {
  const { machine: { kv, auth, applied, loaded }, lastIndex } = member;
  const newest = entriesBefore(member, lastIndex);
  const lastWrite = newest.find(isWrite);
  const pending = newest.slice(0, Math.max(0, lastIndex - applied)).filter(isWrite);
  // All members of a new cluster write the entries of term 1 by themselves.
  const committed = entriesBefore(member, member.commit).find(({ term, data }) =>
    term > 1 && data.length > 0
  );
  const unscannedCount = Math.max(0, lastIndex - SCANNED_COUNT_MAX - applied);
  return {
    revision: kv.revision,
    details: {
      id: member.id,
      keyCount: kv.keyCount,
      pendingCount: pending.length + unscannedCount,
      authRevision: Math.max(0, auth.revision - 1),
      applied,
      lastIndex,
      loaded,
      lastTerm: member.termAt(lastIndex) ?? 0,
      hasLeader: member.leader !== null,
      hasFirstEntry: member.firstIndex === 1 && lastIndex > 0,
      commit: { index: member.commit, term: member.termAt(member.commit) ?? 0 },
      committed: committed ? markOf(committed) : null,
      lastWrite: lastWrite ? markOf(lastWrite) : null,
    },
  };
}

/** No client has ever written to it. Unknown holdings are not empty. */
export function isEmpty(holdings: Holdings | undefined): boolean {
  return holdings !== undefined && holdings.revision <= 1 && !holdings.details?.pendingCount &&
    !holdings.details?.authRevision;
}

export function matchesIn(member: HoldingMember, { details }: Holdings): Matches {
  const has = (mark: Mark | null | undefined) => {
    if (!mark || mark.index < member.firstIndex || mark.index > member.lastIndex) return null;
    const { term, crc } = markOf(member.entryAt(mark.index));
    return term === mark.term && crc === mark.crc;
  };
  const hasCommitted = has(details?.committed);
  const conflicts = hasCommitted === false && details!.committed!.index <= member.commit;
  const { index = 0, term = 0 } = details?.commit ?? {};
  const hasOtherTerm = term > 0 && index <= member.commit && (member.termAt(index) ?? term) !== term;
  return {
    committed: conflicts || hasOtherTerm ? "conflict" : hasCommitted ? "same" : "unknown",
    hasLastWrite: has(details?.lastWrite) === true,
  };
}

/** What one member tells another. A response also has the matches of the request's marks. */
export interface Report {
  readonly holdings: Holdings;
  readonly matches: Matches | null;
  /** Of its data directory: a duration, because the two clocks may differ. */
  readonly ageMs?: number;
}

/** What a program without data sends, to get a member's report. */
export const BLANK_REPORT: Report = {
  holdings: {
    revision: 1,
    details: {
      id: "0".repeat(16) as MemberId,
      keyCount: 0,
      pendingCount: 0,
      authRevision: 0,
      applied: 0,
      lastIndex: 0,
      lastTerm: 0,
      hasLeader: false,
      hasFirstEntry: false,
      committed: null,
      lastWrite: null,
    },
  },
  matches: null,
};

/** A real report is under 500 characters. */
const REPORT_LENGTH_MAX = 2_048;

/** Null unless the text is the JSON of a report. Unknown fields are ignored. */
export function readReport(json: string): Report | null {
  if (json.length > REPORT_LENGTH_MAX) return null;
  const { holdings, matches, ageMs } = Object(parsedJson(json)), { revision } = Object(holdings);
  const details = Object(Object(holdings).details);
  const numbers = [
    revision,
    ...["keyCount", "pendingCount", "authRevision", "applied", "lastIndex", "lastTerm"].map((name) =>
      details[name]
    ),
    ...(details.loaded === undefined ? [] : [details.loaded?.index, details.loaded?.revision]),
    ...(details.commit === undefined ? [] : [details.commit?.index, details.commit?.term]),
    ...[details.committed, details.lastWrite].flatMap((mark) =>
      mark === null ? [] : [mark?.index, mark?.term, mark?.crc]
    ),
  ];
  if (!numbers.every((number) => Number.isSafeInteger(number) && number >= 0)) return null;
  const flags = [details.hasLeader, details.hasFirstEntry];
  if (typeof details.id !== "string" || !flags.every((flag) => typeof flag === "boolean")) return null;
  return {
    holdings: { revision, details },
    matches: ["same", "conflict", "unknown"].includes(matches?.committed)
      ? { committed: matches.committed, hasLastWrite: matches.hasLastWrite === true }
      : null,
    ...(Number.isSafeInteger(ageMs) && ageMs >= 0 && { ageMs }),
  };
}

/** Newest first, from `last` on. */
function entriesBefore(member: HoldingMember, last: LogIndex): readonly Entry[] {
  const first = Math.max(member.firstIndex, last - SCANNED_COUNT_MAX + 1);
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, at) => member.entryAt(last - at));
}

function isWrite({ kind, data }: Entry): boolean {
  if (kind !== "normal" || data.length === 0) return false;
  if (data.length > DECODED_BYTES_MAX) return true;
  const command = decodeLogCommand(data);
  return command.kind !== "malformed" && !NOT_WRITES.includes(command.request.kind);
}

function markOf({ index, term, data }: Entry): Mark {
  return { index, term, crc: crc32c(data) };
}
