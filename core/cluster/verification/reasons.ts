// English messages for invariant violations. Members are named by their ids.

import { reasonsOf } from "../../base/reason.ts";

const ENGLISH = {
  leadsToo: (member: string, term: number, other: string) =>
    `${member} became the leader of term ${term}, which already had a leader: ${other}`,
  sendsAsLeaderToo: (member: string, term: number, other: string) =>
    `${member} acts as the leader of term ${term}, whose leader is ${other}`,
  leadsWithout: (member: string, term: number, index: number, entryTerm: number) =>
    `${member} is the leader in term ${term}, but lacks entry ${index} (term ${entryTerm})`,
  cutsCommitted: (member: string, index: number, term: number, other: string) =>
    `${member} deletes entry ${index} (term ${term}), which ${other} has committed`,
  logsDiffer: (index: number, term: number, a: string, b: string) =>
    `${a} and ${b} both have entry ${index} (term ${term}), but their logs differ at or before it`,
  committedTwice: (index: number, term: number, a: string, otherTerm: number, b: string) =>
    `index ${index} was committed with term ${term} on ${a}, but with term ${otherTerm} on ${b}`,
  entriesDiffer: (index: number, term: number, entry: string, otherEntry: string, other: string) =>
    `entry ${index} (term ${term}) is ${entry} here, but ${otherEntry} on ${other}`,
  termFell: (member: string, before: number, now: number) => `${member}'s term fell from ${before} to ${now}`,
  commitFell: (member: string, before: number, now: number) =>
    `${member}'s commit index fell from ${before} to ${now}`,
  voteChanged: (member: string, term: number, before: string, now: string) =>
    `${member} changed its vote in term ${term} from ${before} to ${now}`,
  cannotComeBack: (member: string, why: string) => `${member} cannot restart: ${why}`,
  termForgotten: (member: string, term: number, now: number) =>
    `${member} responded in term ${term}, but restarted in term ${now}`,
  voteForgotten: (member: string, vote: string, term: number, now: string) =>
    `${member} voted for ${vote} in term ${term}, but its vote is now ${now}`,
  entryForgotten: (member: string, index: number, term: number) =>
    `${member} acknowledged entry ${index} (term ${term}), but restarted without it`,
  staleResponse: (member: string, revision: number, newest: number) =>
    `${member} responded with revision ${revision}, but a client had already received revision ${newest} before the request was sent`,
  keysDiffer: (member: string, index: number, hash: string, other: string) =>
    `${member}'s keys at index ${index} hash to ${hash}, but another member's hash to ${other}`,
};

export const VIOLATION_REASONS = reasonsOf(ENGLISH);
export type ViolationPhrases = typeof ENGLISH;
