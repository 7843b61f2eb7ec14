// Derives a member's role from its node on the ring and its endpoint's last response.

import type { EndpointWatch } from "./endpoint_watch.svelte.ts";
import type { AttachedNode } from "./attached_nodes.ts";

export type AttachedRole =
  | "leader"
  | "follower"
  | "learner"
  | "candidate"
  | "preCandidate"
  | "silent"
  | "needsLogin"
  | "asking"
  | "notAsked"
  | "unstarted";

/**
 * The role that the member reports, or the reason why it reports none. etcd does not distinguish candidates
 * from followers.
 */
export function roleOf(node: AttachedNode, watch: EndpointWatch | null): AttachedRole {
  if (node.state !== "answers" || watch?.status == null) {
    return node.state === "answers" ? "asking" : node.state;
  }
  const { status, trace } = watch;
  if (trace?.glance) return trace.glance.role;
  if (status.leader === status.header.memberId) return "leader";
  return status.isLearner || node.isLearner ? "learner" : "follower";
}

/** The word under a node's name. A removed member reports its old role until it exits. */
export function labelOf(node: AttachedNode, watch: EndpointWatch | null): AttachedRole | "unlisted" {
  return node.state === "answers" && node.id === null ? "unlisted" : roleOf(node, watch);
}
