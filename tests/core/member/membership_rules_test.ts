// When a member may be added while others are down, as etcd 3.4 and later releases decide it.

import assert from "node:assert/strict";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { initialMembers } from "#core/cluster/identity.ts";
import { ClusterMembers } from "#core/member/membership/cluster_members.ts";
import { refusalByConnections } from "#core/member/membership/membership_rules.ts";

function refusalWith(size: number, downCount: number, addsWithQuorum: boolean) {
  const members = initialMembers(size);
  const down = members.slice(1, 1 + downCount).map(({ id }) => id);
  const learner = {
    id: "00000000000000ff" as MemberId,
    name: "",
    peerUrls: ["http://10.0.0.12:2380"],
    clientUrls: [],
    isLearner: true,
  };
  return refusalByConnections(
    { kind: "add", member: learner },
    {
      members: new ClusterMembers({ members, removed: [] }),
      connected: members.map(({ id }) => id).filter((id) => !down.includes(id)),
      release: addsWithQuorum ? "3.5" : "3.4",
    },
  );
}

Deno.test("since 3.5, a member may be added if the running members would still form a quorum without it", () => {
  const cases = [
    [1, 0, null],
    [3, 0, null],
    [3, 1, "refused"],
    [4, 1, null],
    [5, 1, null],
    [5, 2, "refused"],
  ] as const;
  for (const [size, down, expected] of cases) {
    const refusal = refusalWith(size, down, true);
    assert.equal(refusal, expected === null ? null : ETCD_ERRORS.unhealthy, `${down} of ${size} down`);
  }
});

Deno.test("etcd 3.4 adds no member while a voter is down", () => {
  assert.equal(refusalWith(5, 0, false), null);
  assert.equal(refusalWith(5, 1, false), ETCD_ERRORS.unhealthy);
});
