// Keeps a local cluster in step with its membership, which etcdctl can change at any time.

import { type ClusterId, type MemberId, shortId } from "#core/base/ids.ts";
import type { MemberInfo } from "#core/member/io.ts";
import { exists } from "#workers/deno/disk/files.ts";
import { findForeign } from "./foreign_data.ts";
import type { LocalCluster } from "./local_cluster.ts";
import type { LocalMember } from "../processes/members.ts";
import { findContact } from "./membership_calls.ts";
import {
  clusterOf,
  hasIdIn,
  knownLeader,
  memberListOf,
  raftStatusOf,
  whyNotServing,
} from "../client/probes.ts";
import { saveRoster } from "./roster_file.ts";

export class MembershipWatch {
  /** The leader's name at the last refresh. */
  leader: string | null = null;
  readonly #cluster: LocalCluster;
  readonly #onRemoved: (member: LocalMember) => void;
  /** A member that is removed and added again keeps its URL, but not its ID. */
  readonly #ids = new WeakMap<LocalMember, MemberId>();
  readonly #clusterIds = new WeakMap<LocalMember, ClusterId | undefined>();
  #list: readonly MemberInfo[] = [];
  #latest: Promise<unknown> = Promise.resolve();

  constructor(cluster: LocalCluster, onRemoved: (member: LocalMember) => void) {
    this.#cluster = cluster;
    this.#onRemoved = onRemoved;
  }

  /** The members whose peer URL is not one of our relays. */
  get unmanaged(): readonly MemberInfo[] {
    const relays = this.#cluster.members.map(({ peerUrl }) => peerUrl);
    return this.#list.filter(({ peerUrls }) => !peerUrls.every((url) => relays.includes(url)));
  }

  /** Its entry in the member list. */
  find(name: string): MemberInfo | undefined {
    const member = this.#cluster.members.find((one) => one.name === name);
    return member ? this.#entryOf(member) : this.unmanaged.find((info) => labelOf(info) === name);
  }

  /** Drops a removed member now: the next refresh may find no leader. */
  forget(id: MemberId): void {
    this.#list = this.#list.filter((info) => info.id !== id);
  }

  /** Refreshes run one at a time, so that an older list never replaces a newer one. */
  refresh(): Promise<void> {
    const done = this.#latest.then(() => this.#refresh());
    this.#latest = done.catch(() => {});
    return done;
  }

  /** Records the members for the next `cluster start`. */
  save(): void {
    const { template, members, network, runner } = this.#cluster;
    if (!runner.isClosed) saveRoster(template!.folder, { members, layout: network.layout });
  }

  async #refresh(): Promise<void> {
    const cluster = this.#cluster;
    // Members that are about to join are not listed yet.
    const joined = cluster.members.filter((member) => this.#ids.has(member) || exists(member.dataDir));
    const contact = await findContact(cluster);
    const leader = contact && await knownLeader(contact);
    this.leader = leader ? labelOf(leader) : null;
    const list = contact && await this.#currentList(contact);
    if (contact === null || list === null) return;
    this.#list = list;
    let hasChanged = false;
    for (const member of cluster.members) {
      const entry = this.#entryOf(member);
      if (entry !== undefined) {
        this.#ids.set(member, entry.id);
        this.#clusterIds.set(member, this.#clusterIds.get(member) ?? (await clusterOf(contact))?.clusterId);
        hasChanged ||= member.isLearner !== entry.isLearner;
        member.isLearner = entry.isLearner;
      } else if (joined.includes(member) && await this.#wasListedBy(contact, member)) {
        await cluster.release(member.name);
        this.#onRemoved(member);
        hasChanged = true;
      }
    }
    if (hasChanged) this.save();
  }

  /** A member that is cut off or still replays its log has an old list, so a change is confirmed first. */
  async #currentList(contact: LocalMember): Promise<readonly MemberInfo[] | null> {
    const list = await memberListOf(contact);
    if (JSON.stringify(list) === JSON.stringify(this.#list)) return list;
    if (await whyNotServing(contact) !== null) return null;
    const [before, after] = [await raftStatusOf(contact), await raftStatusOf(contact)];
    if (typeof before === "string" || typeof after === "string" || after.applied < before.commit) return null;
    if ((await findForeign(this.#cluster)).foreign.some(({ member }) => member === contact)) return null;
    return await memberListOf(contact);
  }

  /** A member was removed only if it has belonged to the list's cluster, and the list lacks its ID. */
  async #wasListedBy(contact: LocalMember, member: LocalMember): Promise<boolean> {
    if (this.#cluster.exitOf(member.name)?.wasRemoved) return true;
    if (!this.#ids.has(member) && await hasIdIn(member, this.#list) !== false) return false;
    const theirs = this.#clusterIds.get(member) ?? (await clusterOf(member))?.clusterId;
    return theirs !== undefined && theirs === (await clusterOf(contact))?.clusterId;
  }

  #entryOf(member: LocalMember): MemberInfo | undefined {
    const known = this.#ids.get(member);
    return this.#list.find(({ id, peerUrls, clientUrls }) =>
      known === undefined
        ? peerUrls.includes(member.peerUrl) || clientUrls.includes(member.clientUrl)
        : id === known
    );
  }
}

/** A member has no name until it has started. */
export function labelOf({ id, name }: MemberInfo): string {
  return name || shortId(id);
}
