// A simulated cluster whose members a test changes through any of them.

import assert from "node:assert/strict";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { Experiment } from "#core/cluster/experiment.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { ClientRequest, MemberInfo } from "#core/member/io.ts";

export const UNHEALTHY = ETCD_ERRORS.unhealthy.message;
/** Undefined stands for the clusters of the page, which name no release. */
export const RELEASE_MINORS = [undefined, 4] as const;

export class Cluster extends Experiment {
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
