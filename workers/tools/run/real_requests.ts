// Sends a scenario's requests to real members.

import { setTimeout as delay } from "node:timers/promises";
import { nameAt } from "#core/cluster/identity.ts";
import type { ClientRequest } from "#core/member/io.ts";
import type { Comparison } from "./comparison.ts";
import { etcdctlWords } from "./etcdctl_words.ts";
import type { RealResponse, RealResult } from "./outcomes.ts";
import { type RealCluster, waitFor } from "./real_cluster.ts";
import type { SimulatedLine } from "./simulation.ts";

/** etcd counts a peer as healthy after five seconds of contact. No API reports that state. */
const HEALTH_INTERVAL_MS = 5_500;
const NOT_YET = /unhealthy cluster|in sync with leader/;

export class RealRequests {
  readonly #cluster: RealCluster;
  readonly #pending = new Map<number, Promise<RealResponse>>();

  constructor(cluster: RealCluster) {
    this.#cluster = cluster;
  }

  async send({ sent, nameOf }: SimulatedLine, { commands }: Comparison): Promise<void> {
    for (const { requestId, member, request, outcome } of sent) {
      const call = await this.#callFor(request, nameOf);
      commands.push(this.#cluster.etcdctl(nameOf(member), call.words));
      // Otherwise a refusal would say nothing about the scenario, only about the age of the cluster.
      if (request.kind === "memberAdd" || request.kind === "memberRemove") {
        await delay(Math.max(0, this.#cluster.connectedAtMs + HEALTH_INTERVAL_MS - performance.now()));
      }
      const { local } = this.#cluster, name = nameOf(member);
      const isPaused = local.isRunning(name) && !local.awake.some((one) => one.name === name);
      let response: RealResponse;
      const answered = waitFor(async () => {
        response = await this.#cluster.call(nameOf(member), call.request);
        // As in etcd's client, a read that was interrupted by an election is repeated.
        if (request.kind === "range" && response.error?.includes("leader changed")) return false;
        // A renewal has no deadline there, so it waits for a paused member.
        if (request.kind === "leaseKeepAlive" && isPaused && response.error !== undefined) return false;
        return outcome !== "ok" || !NOT_YET.test(response.error ?? "");
      });
      this.#pending.set(requestId, answered.then(() => response));
    }
  }

  /** Waits for the responses that the simulated clients have received by the end of this line. */
  async receive({ answered }: SimulatedLine, { notes }: Comparison): Promise<RealResult[]> {
    const results: RealResult[] = [];
    for (const { requestId } of answered) {
      const received = await this.#pending.get(requestId)!;
      this.#pending.delete(requestId);
      results.push({ text: this.#cluster.outcomeOf(received), response: received });
      if (received.error !== undefined) notes.push(`real error: ${received.error}`);
    }
    return results;
  }

  /** The request with real IDs and addresses, and as the arguments of etcdctl. */
  async #callFor(
    request: ClientRequest,
    nameOf: SimulatedLine["nameOf"],
  ): Promise<{ readonly request: ClientRequest; readonly words: string }> {
    const cluster = this.#cluster;
    if (request.kind === "memberRemove" || request.kind === "memberPromote") {
      const [verb, name] = [request.kind === "memberRemove" ? "remove" : "promote", nameOf(request.member)];
      return {
        request: { ...request, member: cluster.idOf(name) },
        words: `member ${verb} ${cluster.hexIdOf(name)}`,
      };
    }
    if (request.kind !== "memberAdd") return { request, words: etcdctlWords(request) };
    const name = nameAt(request.peerUrls), { isLearner } = request;
    if (!cluster.local.members.some((member) => member.name === name)) {
      await cluster.local.reserve({ name, isLearner });
      cluster.unstarted.add(name);
    }
    const { peerUrl } = cluster.local.member(name);
    const words = `member add ${name}${isLearner ? " --learner" : ""} --peer-urls=${peerUrl}`;
    return { request: { ...request, peerUrls: [peerUrl] }, words };
  }
}
