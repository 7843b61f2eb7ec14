// Performs a simulated scenario's lines on a temporary cluster.

import { setTimeout as delay } from "node:timers/promises";
import { SILENT_CONNECTION_MS } from "#core/cluster/network/peer_connections.ts";
import type { SimSettings } from "#core/cluster/sim/sim_settings.ts";
import { FINAL_STATE } from "#core/teaching/lessons/evidence/mod.ts";
import type { Comparison } from "./comparison.ts";
import { keyRangeWords } from "./etcdctl_words.ts";
import { knownDifferences } from "./known_differences.ts";
import { nameList } from "./observation.ts";
import { type RealResult, simulatedResults } from "./outcomes.ts";
import { performActions } from "./real_actions.ts";
import { ELECTION_MS, RealCluster, realMs, type RealOptions, waitFor } from "./real_cluster.ts";
import { RealRequests } from "./real_requests.ts";
import { RealState } from "./real_state.ts";
import { RealWatch } from "./real_watch.ts";
import type { Members } from "./replay.ts";
import type { SimulatedLine } from "./simulation.ts";

/** Long enough for every election timer to fire, and for a leader without a quorum to step down. */
const QUIET_MS_MAX = 2.5 * ELECTION_MS;

export class RealMembers implements Members {
  readonly #cluster: RealCluster;
  readonly #requests: RealRequests;
  readonly #state: RealState;
  readonly #watches = new Map<string, RealWatch>();
  /** Null for Flotilla's members. */
  readonly #version: string | null;
  #longestLeaseMs = 0;

  private constructor(cluster: RealCluster, version: string | null) {
    this.#cluster = cluster;
    this.#requests = new RealRequests(cluster);
    this.#state = new RealState(cluster);
    this.#version = version;
  }

  /** @throws ClusterError */
  static async start(plan: SimSettings, options: RealOptions): Promise<RealMembers> {
    const cluster = await RealCluster.start(plan, options);
    const { version = "of an unknown version" } = await cluster.status("infra1");
    return new RealMembers(cluster, options.etcd ? version : null);
  }

  async perform(line: SimulatedLine, comparison: Comparison): Promise<readonly RealResult[]> {
    if (line.command.name === "cluster") comparison.notes.push(...this.#setUpNotes(line.plan));
    for (const { request } of line.sent) {
      if (request.kind === "leaseGrant") {
        this.#longestLeaseMs = Math.max(this.#longestLeaseMs, 1000 * request.ttl);
      }
    }
    for (const { action } of line.attempts) {
      if (action.kind === "wipe") this.#state.forgetTermOf(line.nameOf(action.member));
    }
    const ofActions = await performActions(this.#cluster, line, comparison);
    await this.#requests.send(line, comparison);
    const ofWatch = await this.#playWatch(line, comparison);
    if (line.command.name === "run") await delay(this.#quietMs(line));
    return [...await this.#requests.receive(line, comparison), ...ofActions, ...ofWatch];
  }

  reach(...args: Parameters<Members["reach"]>): Promise<string> {
    return this.#state.reach(...args);
  }

  explainDifference(line: SimulatedLine): readonly string[] {
    const { local } = this.#cluster;
    const exited = local.members.map(({ name }) => name).filter((name) => local.exitOf(name) !== null);
    return [
      ...exited.map((name) => `${nameList([name])} exited: ${local.exitOf(name)!.cause}`),
      ...knownDifferences(line, this.#version),
    ];
  }

  close(): Promise<void> {
    for (const watch of this.#watches.values()) watch.close();
    this.#state.close();
    return this.#cluster.local.close();
  }

  #setUpNotes({ rules }: SimSettings): readonly string[] {
    const version = this.#version;
    const variables = Object.keys(Deno.env.toObject()).filter((name) => name.startsWith("ETCD_"));
    return [
      `${
        version ? `etcd ${version}` : "each member"
      } gets its name, data directory, URLs and initial cluster, and these flags:`,
      ...this.#cluster.local.template!.flags.map((flag) =>
        `  ${flag}${
          flag === "--pre-vote=true" && version?.startsWith("3.4.") ? " (off by default in 3.4)" : ""
        }`
      ),
      ...(variables.length > 0 ? [`your environment also sets ${variables.join(", ")}`] : []),
      ...(rules.checkQuorum
        ? []
        : ["real members always use CheckQuorum, so only leaders with a quorum are compared"]),
    ];
  }

  /** There is no state to wait for when a lease or a connection ages, or when the claim is that nothing happens. */
  #quietMs({ command, state, plan, elapsedMs }: SimulatedLine): number {
    if (command.text === FINAL_STATE) return QUIET_MS_MAX;
    const isTimed = command.words.some((word) => word.startsWith("for="));
    const silenceMs = this.#cluster.local.status.cuts.length > 0 && elapsedMs >= SILENT_CONNECTION_MS / 4
      ? SILENT_CONNECTION_MS
      : 0;
    const ageingMs = Math.max(this.#longestLeaseMs, silenceMs);
    if (isTimed && ageingMs > 0) return Math.min(elapsedMs, ageingMs + QUIET_MS_MAX);
    return isTimed || state?.leaders?.length === 0 ? Math.min(realMs(plan, elapsedMs), QUIET_MS_MAX) : 0;
  }

  async #playWatch(line: SimulatedLine, comparison: Comparison): Promise<RealResult[]> {
    const { command, watch, nameOf } = line;
    const name = command.words.find((word) => !/^(prefix$|require-leader$|from=|times=|at=)/.test(word)) ??
      "";
    if (watch !== null || command.name === "unwatch") this.#watches.get(name)?.close();
    if (watch !== null) {
      const member = nameOf(watch.member), { startRevision } = watch.create;
      const opened = new RealWatch(this.#cluster.local.member(member).clientUrl, watch);
      this.#watches.set(name, opened);
      const words = `watch ${startRevision > 0 ? `--rev=${startRevision} ` : ""}${
        keyRangeWords(watch.create)
      }`;
      comparison.commands.push(this.#cluster.etcdctl(member, words));
      await waitFor(() => opened.isAnswered);
    } else if (command.name === "heard") {
      const simulated = simulatedResults(line).at(-1);
      const heard = () => this.#watches.get(name)?.events.join("\n") || "nothing yet";
      await waitFor(() => heard() === simulated);
      return [{ text: heard() }];
    }
    return [];
  }
}
