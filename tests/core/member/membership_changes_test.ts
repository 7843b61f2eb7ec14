// A membership change is judged by a list that has every change acknowledged before it, at whichever member it arrives.

import assert from "node:assert/strict";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { Experiment } from "#core/cluster/experiment.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { ClientRequest, MemberInfo } from "#core/member/io.ts";

const UNHEALTHY = ETCD_ERRORS.unhealthy.message;
/** Undefined stands for the clusters of the page, which name no release. */
const RELEASE_MINORS = [undefined, 4] as const;

class Cluster extends Experiment {
  #seconds = 0;

  constructor(size: number, releaseMinor?: number, plan: Partial<ClusterPlan> = {}) {
    super({ size, limits: releaseMinor === undefined ? {} : { releaseMinor }, ...plan });
    this.runFor(3_000);
  }

  /** An added member can be named before it starts. */
  override idOf(member: unknown): MemberId {
    return member as MemberId;
  }

  get listed(): readonly MemberInfo[] {
    return this.member(this.leader()!).member!.machine.members.list();
  }

  /** The voters that run. */
  get voters(): MemberId[] {
    const running = this.ids.filter((id) => this.member(id).state === "running");
    return running.filter((id) => this.listed.some((one) => one.id === id && !one.isLearner));
  }

  get followers(): MemberId[] {
    return this.voters.filter((id) => id !== this.leader());
  }

  delay(follower: MemberId, delayMs: number): void {
    const settings = { delayMsMin: delayMs, delayMsMax: delayMs };
    this.act({ kind: "link", from: this.leader()!, to: follower, settings });
  }

  addition(host: string, isLearner: boolean): ClientRequest {
    return { kind: "memberAdd", peerUrls: [`http://${host}:2380`], isLearner, unixSeconds: ++this.#seconds };
  }

  /** @returns "ok", or the error. */
  outcomeAt(member: MemberId, request: ClientRequest): string {
    const response = this.call(member, request)!;
    return response.kind === "ok" ? "ok" : response.message;
  }

  /** @returns the member that it has added, updated or promoted. */
  change(member: MemberId, request: ClientRequest): MemberInfo {
    const response = this.call(member, request)!;
    assert.equal(response.kind, "ok", `${request.kind} at ${this.nameOf(member)}: ${response.message}`);
    return response.result.changed;
  }

  /** Starts an added member, and waits until the cluster has its name. */
  start(info: MemberInfo): void {
    const name = `infra${this.ids.length + 1}`;
    // As in etcd, a new member exits if the peer that it asks has not heard of it.
    this.runUntil(
      () => this.voters.every((id) => this.member(id).member!.machine.members.get(info.id)),
      10_000,
    );
    this.join({ ...info, name, clientUrls: [`http://${name}:2379`] }, this.listed);
    const hasName = () => this.listed.some((one) => one.name === name);
    assert(this.runUntil(hasName, 10_000));
  }
}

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
  const cluster = new Cluster(3, 4);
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
