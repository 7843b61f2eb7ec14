// A membership change is judged by a list that has every change acknowledged before it, at whichever member it arrives.

import assert from "node:assert/strict";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { BEHAVIOUR } from "#core/member/behaviour.ts";
import { Cluster, RELEASE_MINORS, UNHEALTHY } from "./changing_cluster.ts";

/** Each is a series of valid changes. `at` draws a member to ask, other than the one that is given. */
const SERIES: readonly ((cluster: Cluster, at: (except?: MemberId) => MemberId, prng: Prng) => void)[] = [
  function learnerComesAndGoes(cluster, at) {
    for (let round = 0; round < 2; round++) {
      const { id } = cluster.change(at(), cluster.addition("learner", true));
      cluster.change(at(), { kind: "memberRemove", member: id });
    }
  },
  function learnerMovesAway(cluster, at) {
    const { id } = cluster.change(at(), cluster.addition("here", true));
    cluster.change(at(), { kind: "memberUpdate", member: id, peerUrls: ["http://there:2380"] });
    cluster.change(at(), { kind: "memberRemove", member: id });
  },
  function deadMemberIsReplaced(cluster, at, prng) {
    const dead = prng.pick(cluster.followers);
    cluster.act({ kind: "crash", member: dead });
    cluster.change(at(), { kind: "memberRemove", member: dead });
    cluster.start(cluster.change(at(), cluster.addition(`voter${cluster.ids.length}`, false)));
  },
  function learnerReplacesVoter(cluster, at, prng) {
    const learner = cluster.change(at(), cluster.addition(`voter${cluster.ids.length}`, true));
    cluster.start(learner);
    cluster.runFor(500);
    cluster.change(at(), { kind: "memberPromote", member: learner.id });
    // An update repeats whether the member is a learner.
    const { id: member, peerUrls } = learner;
    assert.equal(cluster.change(at(), { kind: "memberUpdate", member, peerUrls }).isLearner, false);
    const retired = prng.pick(cluster.followers);
    cluster.change(at(retired), { kind: "memberRemove", member: retired });
  },
];

function playSeries(seed: number): void {
  const prng = new Prng(seed);
  const cluster = new Cluster(prng.pick([3, 3, 4, 5]), RELEASE_MINORS[seed % 2], { seed });
  const at = (except?: MemberId) => prng.pick(cluster.voters.filter((id) => id !== except));
  for (let round = 0; round < 4; round++) {
    for (const member of cluster.followers) {
      cluster.delay(member, prng.pick([1, 1, 80, 300]));
      cluster.act({ kind: "slowDisk", member, delayMs: prng.pick([1, 1, 50]) });
    }
    prng.pick(SERIES)(cluster, at, prng);
  }
}

Deno.test("valid changes in a row, at random members with slow followers, are never refused", () => {
  for (let seed = 0; seed < 24; seed++) playSeries(seed);
});

Deno.test("in behaviour 4, a slow follower still refuses by its outdated list", () => {
  const cluster = new Cluster(3, undefined, { behaviour: 4 });
  const [slow, dead] = cluster.followers;
  cluster.delay(slow, 300);
  cluster.act({ kind: "crash", member: dead });

  cluster.change(cluster.leader()!, { kind: "memberRemove", member: dead });

  assert.equal(cluster.outcomeAt(slow, cluster.addition("new", false)), UNHEALTHY);
});

Deno.test("a slow follower refuses what an acknowledged change has made unsafe", () => {
  const cluster = new Cluster(5);
  const [slow, dead, first, second] = cluster.followers;
  cluster.act({ kind: "crash", member: dead });
  cluster.change(cluster.leader()!, { kind: "memberRemove", member: first });
  cluster.delay(slow, 300);

  cluster.change(cluster.leader()!, { kind: "memberRemove", member: second });

  assert.equal(cluster.outcomeAt(slow, { kind: "memberRemove", member: cluster.leader()! }), UNHEALTHY);
});

Deno.test("a leader that has been replaced does not call a new member missing", () => {
  const cluster = new Cluster(5);
  const former = cluster.leader()!, [next] = cluster.followers;
  cluster.act({ kind: "pause", member: former });
  cluster.runFor(3_000);
  const { id } = cluster.change(next, cluster.addition("learner", true));
  for (const from of cluster.ids.filter((id) => id !== former)) {
    cluster.act({ kind: "cut", from, to: former });
  }
  cluster.act({ kind: "resume", member: former });

  assert.notEqual(
    cluster.outcomeAt(former, { kind: "memberRemove", member: id }),
    ETCD_ERRORS.memberNotFound.message,
  );
});

Deno.test("just after one of five has crashed, each member refuses an addition only as release 3.4", () => {
  for (const releaseMinor of RELEASE_MINORS) {
    for (const place of [0, 1]) {
      const cluster = new Cluster(5, releaseMinor);
      const [follower, dead] = cluster.followers;
      cluster.act({ kind: "crash", member: dead });

      const outcome = cluster.outcomeAt([cluster.leader()!, follower][place], cluster.addition("new", false));

      assert.equal(outcome, releaseMinor === 4 ? UNHEALTHY : "ok");
    }
  }
});

Deno.test("just after one of three has crashed, be it the leader, an addition is refused and its removal is not", () => {
  for (const releaseMinor of RELEASE_MINORS) {
    for (const place of [0, 1]) {
      const cluster = new Cluster(3, releaseMinor);
      const [asked, other] = cluster.followers, dead = [cluster.leader()!, other][place];
      cluster.act({ kind: "crash", member: dead });

      assert.equal(cluster.outcomeAt(asked, cluster.addition("new", true)), UNHEALTHY);
      assert(cluster.runUntil(() => cluster.leader() !== null, 10_000));
      cluster.runFor(100);
      assert.equal(cluster.outcomeAt(asked, { kind: "memberRemove", member: dead }), "ok");
    }
  }
});

Deno.test("the last of three members refuses an addition and a removal at once", () => {
  for (const leads of [true, false]) {
    const cluster = new Cluster(3, 4);
    const last = leads ? cluster.leader()! : cluster.followers[0];
    const dead = cluster.ids.filter((id) => id !== last);
    for (const member of dead) cluster.act({ kind: "crash", member });
    const beforeMs = cluster.nowMs;

    assert.equal(cluster.outcomeAt(last, cluster.addition("new", true)), UNHEALTHY);
    assert.equal(cluster.outcomeAt(last, { kind: "memberRemove", member: dead[0] }), UNHEALTHY);
    assert(cluster.nowMs - beforeMs < 100);
  }
});

Deno.test("a follower whose leader has lost its quorum refuses before its client's five seconds are over", () => {
  const cluster = new Cluster(5, 4);
  const [asked, ...dead] = cluster.followers;
  for (const member of dead) cluster.act({ kind: "crash", member });
  const beforeMs = cluster.nowMs;

  assert.equal(cluster.outcomeAt(asked, cluster.addition("new", true)), UNHEALTHY);
  assert(cluster.nowMs - beforeMs < 5_000);
});

Deno.test("behind a silent partition, a change times out as in etcd, and is unhealthy on a server", () => {
  const outcomes = RELEASE_MINORS.map((releaseMinor) => {
    const cluster = new Cluster(3, releaseMinor);
    const [asked] = cluster.followers;
    for (const to of cluster.ids.filter((id) => id !== asked)) cluster.act({ kind: "cut", from: asked, to });
    return cluster.outcomeAt(asked, cluster.addition("new", true));
  });

  assert.deepEqual(outcomes, [ETCD_ERRORS.timeout.message, UNHEALTHY]);
});

// The new leader's log has the first removal, which it has not applied. Raft would drop a second one until then.
Deno.test("a new leader that is asked at once applies its predecessor's change before it judges another", () => {
  for (const behaviour of [5, BEHAVIOUR]) {
    for (let seed = 0; seed < 4; seed++) {
      const cluster = new Cluster(5, undefined, { seed, behaviour });
      const former = cluster.leader()!, [first, ...others] = cluster.followers;
      const { lastIndex } = cluster.view(former)!;
      cluster.request(former, { kind: "memberRemove", member: first });
      cluster.act({ kind: "crash", member: first });
      assert(cluster.runUntil(() => others.every((id) => cluster.view(id)!.lastIndex > lastIndex), 1_000));
      cluster.act({ kind: "crash", member: former });
      assert(cluster.runUntil(() => cluster.leader() !== null, 10_000));

      const outcome = cluster.outcomeAt(cluster.leader()!, { kind: "memberRemove", member: former });

      assert.equal(outcome, "ok", `behaviour ${behaviour}, seed ${seed}`);
    }
  }
});
