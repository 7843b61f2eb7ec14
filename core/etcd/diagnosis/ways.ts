// The ways out of a problem, as steps. step_sentences.ts phrases them.

import type { MemberId } from "../../base/ids.ts";
import type { Reason } from "../../base/reason.ts";
import type { MemberInfo } from "../../member/io.ts";
import {
  answerOf,
  type ClusterAnswer,
  type Evidence,
  hasServed,
  isOurs,
  listOf,
  type Way,
} from "./evidence.ts";
import { type Holdings, isEmpty } from "./holdings.ts";
import { SAY } from "./sentences.ts";
import { wayOf } from "./step_sentences.ts";

/** A member that advice is about. */
export interface Party {
  readonly name: string;
  /** Known only for the member that gives the advice. */
  readonly dataDir?: string;
  readonly peerUrls: readonly string[];
  readonly holdings: Holdings | undefined;
}

/** "5 keys at revision 6" */
export function contentsOf(holdings: Holdings | undefined): Reason {
  if (holdings === undefined) return SAY.unknownKeys();
  if (isEmpty(holdings)) return SAY.noKeys();
  const { revision, details } = holdings;
  return details === null
    ? SAY.keysAt(revision)
    : SAY.keyCountAt(details.keyCount, revision, details.pendingCount, +(details.authRevision > 0));
}

/** "5 keys" */
export function keysIn(holdings: Holdings | undefined): Reason {
  if (!holdings?.details || isEmpty(holdings)) return contentsOf(holdings);
  const { keyCount, pendingCount, authRevision } = holdings.details;
  return SAY.keyCount(keyCount, pendingCount, +(authRevision > 0));
}

/** "n1.etcd (no keys)". Every sentence that sets a directory aside names it like this. */
export function directoryOf({ dataDir, holdings }: Pick<Party, "dataDir" | "holdings">): Reason {
  return SAY.holding(dataDir ?? SAY.itsDataDir(), keysIn(holdings));
}

/** Sets a member's data aside, for a first start with the flags that it has. */
export function startAfresh(party: Party): Way {
  return wayOf({ kind: "startAfresh", name: party.name }, directoryOf(party));
}

/** The cluster to join, and one of its members. */
export interface Host extends ClusterAnswer {
  readonly name: string;
  readonly holdings: Holdings | undefined;
}

/**
 * Sets a member's data aside, and makes it a member of the host's cluster.
 * @param flags those that the two were first started with differently.
 */
export function join(party: Party, host: Host, flags: readonly string[] = []): Way {
  const { name } = party,
    entry = entryOf(party, host),
    step = { kind: "join", name, host: host.name } as const;
  // A member that has moved is still listed at its old address.
  const earlier = entry ?? host.members.find((member) => member.name === name && name !== host.name);
  if (earlier === undefined) return add(party, host);
  if (entry === undefined || hasServed(entry)) {
    return after(SAY.hadOtherData(name), add(party, host, earlier.id));
  }
  // As "new", it would not be sent the keys that a restore has put before the first entry.
  if (entry.name !== "" && flags.length > 0 && isEmpty(host.holdings)) {
    return wayOf({ ...step, how: "sameFlags", flags }, directoryOf(party));
  }
  const initialCluster = listOf(
    host.members.map((member) => member === entry ? { ...member, name } : member),
  );
  return wayOf({ ...step, how: "existing", initialCluster }, directoryOf(party));
}

/** Sets a member's data aside, and gives it a new ID in the host's cluster. */
export function add(party: Party, host: Host, replaces?: MemberId): Way {
  const { name, peerUrls } = party;
  const endpoint = endpointAmong(host.members.filter(({ id }) => id !== replaces), host.name);
  return wayOf(
    { kind: "join", name, host: host.name, how: "add", peerUrls, replaces, endpoint },
    directoryOf(party),
  );
}

/** The client URL of the named member, or else those of all voters. A learner takes no membership change. */
export function endpointAmong(members: readonly MemberInfo[], name?: string): string {
  const voters = members.filter((member) => !member.isLearner && hasServed(member));
  const named = voters.find((member) => member.name === name);
  return (named ? [named] : voters).map(({ clientUrls }) => clientUrls[0]).join() || "CLIENT_URL";
}

/** Where this member's own cluster takes a membership change. */
export function ownEndpoint(evidence: Evidence): string {
  const { id, flags, stored: { members }, leader } = evidence;
  const isVoter = members.some((member) => member.id === id && !member.isLearner);
  if (isVoter && (leader === "known" || members.length === 1)) return flags.advertiseClientUrls[0]!;
  const others = members.filter((member) => member.id !== id);
  const running = others.find((member) => {
    const answer = answerOf(member, evidence);
    return answer !== undefined && isOurs(answer, evidence);
  });
  return endpointAmong(others, running?.name);
}

/** A member that has stopped cannot take its advice back, and its log may be read much later. */
export function recheck(name: string): Way {
  return wayOf({ kind: "recheck", name });
}

export function entryOf({ peerUrls }: Pick<Party, "peerUrls">, { members }: ClusterAnswer) {
  return members.find((member) => member.peerUrls.some((url) => peerUrls.includes(url)));
}

/**
 * The way back from a lost majority, in the order of the guide's procedure.
 * @param holdings of one disk of the history to keep. A newer disk of that history has all its revisions, whereas
 * another history of the same cluster may have a higher term without them.
 * @param except members whose disks are known to belong to another history.
 */
export function recover(
  { clusterId, holdings }: Pick<ClusterAnswer, "clusterId"> & { readonly holdings?: Holdings },
  except: readonly string[] = [],
): Way {
  return wayOf({ kind: "recover", clusterId, revisionMin: holdings?.revision ?? 1, except });
}

/** The same, while the missing members may still return. That is the usual case, so this only points to the manual. */
export function recoverLater(...[cluster, except]: Parameters<typeof recover>): Way {
  return { ...recover(cluster, except), sentences: [SAY.ifNoMajority(cluster.holdings?.revision ?? 1)] };
}

export function dropForce(name: string): Way {
  return wayOf({ kind: "dropForce", name });
}

/** Puts a condition or a warning before a way. */
export function after(sentence: Reason, way: Way): Way {
  return { ...way, sentences: [sentence, ...way.sentences] };
}
