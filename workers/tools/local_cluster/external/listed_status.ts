// The status of members that this command knows only from their cluster's member list.

import { type MemberId, shortId } from "#core/base/ids.ts";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import type { MemberInfo } from "#core/member/io.ts";

/** Without faults. */
export function listedStatus(
  list: readonly MemberInfo[],
  { leader, runs }: { readonly leader: MemberId | undefined; readonly runs: (id: MemberId) => boolean },
): LocalStatus {
  const members = list.map(({ id, clientUrls, isLearner }) => ({
    name: nameIn(list, id),
    process: nameIn(list, id),
    site: "A",
    clientUrl: clientUrls[0] ?? "",
    running: runs(id),
    paused: false,
    isLearner,
  })).sort((a, b) => a.name < b.name ? -1 : 1);
  return {
    members,
    cuts: [],
    delays: [],
    layout: { sites: [{ name: "A", members: members.map(({ name }) => name) }], roundTrips: [] },
    hasRelays: false,
    isByHand: true,
    leader: leader === undefined ? null : nameIn(list, leader),
    nextName: null,
    wiped: [],
    unmanaged: [],
    ...(list.length === 0 && { lacksMemberList: true }),
  };
}

/** Commands and the status use names where the types say IDs. A member without a name of its own goes by its ID. */
export function nameIn(list: readonly MemberInfo[], id: MemberId): MemberId {
  const name = list.find((one) => one.id === id)?.name;
  const isUnique = list.filter((one) => one.name === name).length === 1;
  return (name && isUnique ? name : shortId(id)) as MemberId;
}
