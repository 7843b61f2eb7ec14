// Computes the nodes on the ring: first the listed members, each matched to an endpoint, then the endpoints
// that belong to no listed member.

import { majorityOf } from "#core/member/raft/quorum.ts";
import { type Endpoint, hostOf, isSameEndpoint, readEndpoint } from "./endpoints.ts";
import type { NoResponse, Refused } from "./gateway.ts";
import { isAccessDenied } from "./login.ts";
import type { HexId, ListedMember, Status } from "./responses.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { ClusterFacts } from "#core/cluster/facts/cluster_facts.ts";
import type { LinkCut } from "#core/cluster/network/links.ts";

/** The state of an endpoint, as a plain value. */
export interface EndpointReading {
  readonly endpoint: Endpoint;
  readonly status: Status | null;
  readonly error: NoResponse | Refused | null;
  readonly answers: boolean;
}

export type NodeState =
  /** Its last request was answered. */
  | "answers"
  /** It does not answer requests: down, or only out of reach. */
  | "silent"
  /** It runs, but shows its status only after a login. */
  | "needsLogin"
  /** The first request is under way. */
  | "asking"
  /** On the list, at an address that the visitor did not name. */
  | "notAsked"
  /** Added, and never started: it has no name and no client URL yet. */
  | "unstarted";

export interface AttachedNode {
  /** Unique for each node, and stable over time. */
  readonly key: string;
  /** Null for an address that is not known to be a member's. Such a node does not count towards the quorum. */
  readonly id: HexId | null;
  readonly name: string;
  readonly isLearner: boolean;
  readonly peerUrls: readonly string[];
  /** The endpoint that is polled; null where none is. */
  readonly endpoint: Endpoint | null;
  /** The client URL that the member advertises, when it is not polled. */
  readonly offered: Endpoint | null;
  readonly state: NodeState;
}

/** Whether the page has no evidence that the member works, and none that it does not. */
export function isHealthUnknown({ state }: Pick<AttachedNode, "state">): boolean {
  return state === "notAsked" || state === "asking" || state === "needsLogin";
}

/** The largest number of nodes that fit on the ring. */
export const NODE_COUNT_MAX = 15;

/**
 * @param members null while the list is still being requested. Until then an address that answers has the
 * state "asking": its member and the member's place on the ring follow from the name, which is in the list.
 * @param endpoints those of this cluster, and those that have not reported their cluster yet.
 */
export function nodesOf(
  members: readonly ListedMember[] | null,
  endpoints: readonly EndpointReading[],
): readonly AttachedNode[] {
  const listedIds = new Set(members?.map(({ id }) => id));
  const isUnlisted = ({ status }: EndpointReading) =>
    listedIds.size > 0 && status !== null && !listedIds.has(status.header.memberId);
  // A removed member exits, and its address is then not drawn.
  const hasLeft = (reading: EndpointReading) => isUnlisted(reading) && !reading.answers;
  const free = new Set(endpoints);
  const claimEndpoint = (matches: (reading: EndpointReading) => boolean): EndpointReading | null => {
    const found = [...free].filter(matches);
    // Of several addresses of one member, one that answers is used.
    const best = found.find(({ answers }) => answers) ?? found[0] ?? null;
    for (const reading of found) if (reading.status !== null || reading === best) free.delete(reading);
    return best;
  };
  const listed = [...members ?? []].sort(byName).map((member): AttachedNode => {
    const urls = advertisedEndpoints(member);
    const reading = claimEndpoint(({ status }) => status?.header.memberId === member.id) ??
      claimEndpoint(({ endpoint, status }) =>
        status === null && urls.some((url) => isSameEndpoint(url, endpoint))
      );
    return {
      key: member.id,
      id: member.id,
      name: member.name || shortened(member.id),
      isLearner: member.isLearner,
      peerUrls: member.peerUrls,
      endpoint: reading?.endpoint ?? null,
      offered: reading === null ? urls[0] ?? null : null,
      state: reading !== null ? stateOf(reading) : member.name === "" ? "unstarted" : "notAsked",
    };
  });
  const others = [...free].filter((reading) => !hasLeft(reading)).map((reading): AttachedNode => ({
    key: reading.endpoint,
    id: isUnlisted(reading) ? null : reading.status?.header.memberId ?? null,
    name: hostOf(reading.endpoint),
    isLearner: false,
    peerUrls: [],
    endpoint: reading.endpoint,
    offered: null,
    state: members === null && reading.answers ? "asking" : stateOf(reading),
  }));
  return [...listed, ...others].slice(0, NODE_COUNT_MAX);
}

export function advertisedEndpoints({ clientUrls }: ListedMember): readonly Endpoint[] {
  return clientUrls.map(readEndpoint).filter((one) => typeof one === "string");
}

/** A listed member has no name until it has started, and is shown by its ID. */
export function isUnnamed({ id, name }: AttachedNode): boolean {
  return id !== null && name === shortened(id);
}

/** Shortens an ID so that it fits on the ring and is still distinctive. */
function shortened(id: HexId): string {
  return id.length > 8 ? `${id.slice(0, 7)}…` : id;
}

function stateOf({ answers, error }: EndpointReading): NodeState {
  if (answers) return "answers";
  if (error === null) return "asking";
  return isAccessDenied(error) ? "needsLogin" : "silent";
}

/** infra2 before infra10; those without a name last. */
function byName(a: ListedMember, b: ListedMember): number {
  if ((a.name === "") !== (b.name === "")) return a.name === "" ? 1 : -1;
  return a.name.localeCompare(b.name, "en", { numeric: true }) || (a.id < b.id ? -1 : 1);
}

export interface Leadership {
  readonly id: HexId;
  readonly term: number;
}

/**
 * The leader that is reported with the newest term; null where no member reports one.
 * @param quorum the number of voters that a commit needs.
 */
export function leadershipOf(statuses: readonly Status[], quorum: number): Leadership | null {
  let newest: Leadership | null = null;
  for (const { leader, term } of statuses) {
    if (leader !== null && (newest === null || term > newest.term)) newest = { id: leader, term };
  }
  if (newest === null) return null;
  const { id, term } = newest;
  // Without PreVote, a member that is cut off raises its term, while the others keep their leader.
  const following = statuses.filter((status) =>
    status.leader === id && status.term === term && !status.isLearner
  );
  const followerIds = new Set(following.map(({ header }) => header.memberId));
  if (followerIds.has(id) && followerIds.size >= quorum) return newest;

  const leaderless = statuses.filter((status) => status.leader === null && status.term >= term);
  // A learner has no election timer, so it keeps naming a leader that is long gone.
  const isNamedByVoter = statuses.some(({ leader, isLearner }) => leader === id && !isLearner);
  // The leadership is over when a newer term has begun, or when the leader has stepped down.
  const isOver = leaderless.some((status) =>
    status.term > term || status.header.memberId === id || (!isNamedByVoter && !status.isLearner)
  );
  return isOver ? null : newest;
}

/** What a set of replies says of a cluster. */
export interface Standing {
  readonly nodes: readonly AttachedNode[];
  readonly statuses: readonly Status[];
  readonly leader: Leadership | null;
  /** The replies prove neither that there is a leader, nor that there is none. */
  readonly isChanging: boolean;
}

export function standingOf(
  members: readonly ListedMember[] | null,
  readings: readonly EndpointReading[],
): Standing {
  const nodes = nodesOf(members, readings);
  const statuses = readings.flatMap(({ answers, status }) => answers ? [status!] : []);
  const leader = leadershipOf(statuses, countVoters(nodes).needed);
  const askedAgain = readings.flatMap(({ answers, error, status }) =>
    !answers && !error && status ? status.header.memberId : []
  );
  const isChanging = leader === null
    ? askedAgain.length > 0 || statuses.some((status) => status.leader === status.header.memberId)
    : askedAgain.includes(leader.id);
  return { nodes, statuses, leader, isChanging };
}

/**
 * The listed members and the known cuts, which name their members.
 * @param isUp a silent member may be silent only to this page, so the caller decides what that proves.
 */
export function factsOfNodes(
  { nodes, cuts = [] }: {
    readonly nodes: readonly AttachedNode[];
    readonly cuts?: readonly LinkCut[] | undefined;
  },
  isUp: (node: AttachedNode) => boolean,
): ClusterFacts {
  const members = nodes.filter(({ id, isLearner }) => id !== null && !isLearner)
    .map((node) => ({ id: node.name as MemberId, isUp: isUp(node) }));
  return { members, config: { voters: members.map(({ id }) => id), votersOutgoing: [] }, cuts };
}

/** Voters, how many of them make a quorum, and how many answer. */
export function countVoters(
  nodes: readonly AttachedNode[],
): { voters: number; needed: number; answering: number } {
  const voters = nodes.filter(({ id, isLearner }) => id !== null && !isLearner);
  return {
    voters: voters.length,
    needed: majorityOf(voters.length),
    answering: voters.filter(({ state }) => state === "answers").length,
  };
}
