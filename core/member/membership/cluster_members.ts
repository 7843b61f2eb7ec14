// The member list of the cluster (etcd's membership.RaftCluster). Only applied entries change it, so every member has the
// same list at the same index. Raft's configuration holds which ids vote. This list holds their names and URLs, and the
// ids of removed members, which can never join again.

import { assert } from "../../base/assert.ts";
import { ETCD_ERRORS, type EtcdError } from "../../base/etcd_error.ts";
import { type MemberId, memberId } from "../../base/ids.ts";
import type { MemberInfo } from "../io.ts";

/** etcd 3.4 takes one learner at a time. */
export const LEARNER_COUNT_MAX = 1;

export type MembershipChange =
  | { readonly kind: "add"; readonly member: MemberInfo }
  | { readonly kind: "remove"; readonly id: MemberId }
  | { readonly kind: "promote"; readonly id: MemberId }
  | {
    readonly kind: "update";
    readonly id: MemberId;
    readonly peerUrls: readonly string[];
    readonly isLearner: boolean;
  };

export interface ClusterMembersState {
  readonly members: readonly MemberInfo[];
  readonly removed: readonly MemberId[];
}

export class ClusterMembers {
  #members: ReadonlyMap<MemberId, MemberInfo>;
  #removed: ReadonlySet<MemberId>;
  /** The members sorted by id; null after a change. */
  #sorted: readonly MemberInfo[] | null = null;

  constructor(state: ClusterMembersState = { members: [], removed: [] }) {
    this.#members = new Map(state.members.map((member) => [member.id, member]));
    this.#removed = new Set(state.removed);
  }

  /** Sorted by id, as etcdctl lists them. */
  list(): readonly MemberInfo[] {
    return this.#sorted ??= [...this.#members.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
  }

  get(id: MemberId): MemberInfo | undefined {
    return this.#members.get(id);
  }

  /** Ids of removed members, sorted. */
  get removed(): readonly MemberId[] {
    return [...this.#removed].sort();
  }

  isRemoved(id: MemberId): boolean {
    // This runs for each message, and mostly no member was removed.
    return this.#removed.size > 0 && this.#removed.has(id);
  }

  /** etcd's error if the change is not possible, or null. (ValidateConfigurationChange) */
  check(change: MembershipChange): EtcdError | null {
    switch (change.kind) {
      case "add": {
        const { id, peerUrls, isLearner } = change.member;
        // An id is a hash of the URLs and the second of the request. The same URLs in the same second would bring back the
        // id of a removed member.
        if (this.#removed.has(id)) return ETCD_ERRORS.memberNotFound;
        if (this.#members.has(id)) return ETCD_ERRORS.memberExists;
        if (this.#urlsTaken(peerUrls, null)) return ETCD_ERRORS.peerUrlExists;
        const learnerCount = this.list().filter((member) => member.isLearner).length;
        if (isLearner && learnerCount >= LEARNER_COUNT_MAX) return ETCD_ERRORS.tooManyLearners;
        return null;
      }
      case "remove": {
        if (!this.#members.has(change.id)) return ETCD_ERRORS.memberNotFound;
        // Without a voter the cluster could never elect a leader again, nor start from this log. (etcd allows it, and its
        // members end when they apply the entry.)
        const voters = this.list().filter((member) => !member.isLearner);
        return voters.length === 1 && voters[0]!.id === change.id ? ETCD_ERRORS.memberNotEnoughStarted : null;
      }
      case "promote":
        if (!this.#members.has(change.id)) return ETCD_ERRORS.memberNotFound;
        return this.#members.get(change.id)!.isLearner ? null : ETCD_ERRORS.memberNotLearner;
      case "update":
        if (!this.#members.has(change.id)) return ETCD_ERRORS.memberNotFound;
        return this.#urlsTaken(change.peerUrls, change.id) ? ETCD_ERRORS.peerUrlExists : null;
    }
  }

  /** Makes a change that `check` allows. @returns the member after the change; for a removal, before it. */
  apply(change: MembershipChange): MemberInfo {
    assert(this.check(change) === null, () => `membership change not allowed: ${JSON.stringify(change)}`);
    switch (change.kind) {
      case "add":
        return this.#set(change.member);
      case "remove": {
        const gone = this.#members.get(change.id)!;
        const members = new Map(this.#members);
        members.delete(change.id);
        this.#members = members;
        this.#sorted = null;
        this.#removed = new Set([...this.#removed, change.id].sort());
        return gone;
      }
      case "promote":
        return this.#set({ ...this.#members.get(change.id)!, isLearner: false });
      case "update":
        // An entry of etcd does not repeat that the member is a learner, and etcd then lists it as a voter. All members of a
        // cluster must agree on it, because the list decides whether a promotion is valid.
        return this.#set({
          ...this.#members.get(change.id)!,
          peerUrls: [...change.peerUrls].sort(),
          isLearner: change.isLearner,
        });
    }
  }

  /** All other members are voters. */
  setLearners(learners: readonly MemberId[]): void {
    for (const member of this.list()) this.#set({ ...member, isLearner: learners.includes(member.id) });
  }

  /** Sets the name and client URLs of a started member. An id that is not in the list is ignored. */
  publish(id: MemberId, name: string, clientUrls: readonly string[]): void {
    const member = this.#members.get(id);
    if (member) this.#set({ ...member, name, clientUrls });
  }

  /** Plain data with sorted lists, so that equal clusters give equal captures. */
  capture(): ClusterMembersState {
    return { members: this.list(), removed: this.removed };
  }

  #set(member: MemberInfo): MemberInfo {
    this.#members = new Map(this.#members).set(member.id, member);
    this.#sorted = null;
    return member;
  }

  #urlsTaken(urls: readonly string[], except: MemberId | null): boolean {
    return this.list().some((member) =>
      member.id !== except && member.peerUrls.some((url) => urls.includes(url))
    );
  }
}

/** Reads a capture from JSON text, which may have more fields. @returns null when the text holds no member list. */
export function decodeClusterMembers(text: string): ClusterMembers | null {
  try {
    const state = JSON.parse(text) as ClusterMembersState;
    const members = state.members.map((member): MemberInfo => ({
      id: memberId(member.id),
      name: String(member.name),
      peerUrls: member.peerUrls.map(String),
      clientUrls: member.clientUrls.map(String),
      isLearner: member.isLearner === true,
    }));
    return new ClusterMembers({ members, removed: state.removed.map(memberId) });
  } catch {
    return null;
  }
}
