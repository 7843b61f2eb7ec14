// Carries out the reader's moves on a lesson's simulated cluster, as commands of the scenario language. Each move
// runs until the cluster has come to rest, and no time passes between two moves.

import type { MemberId } from "#core/base/ids.ts";
import { siteOf } from "#core/cluster/sites/sites.ts";
import { lastViewOf } from "#core/cluster/timeline/last_view.ts";
import type { LogCell } from "#core/member/view/view.ts";
import { parseCommand } from "../parse.ts";
import type { ScenarioRunner } from "../scenario_runner.ts";
import type { ScriptCluster } from "../script_cluster.ts";
import type { Move, MoveRules } from "./moves.ts";
import { type MemberPosition, nextValueIn, type Position } from "./position.ts";

/** The key that the moves write and read. */
export const KEY = "x";

/** Enough for a vote, or for an append that is rejected, its repetition and the commit. */
const EXCHANGE_MS = 200;
/** Enough for a leader without a quorum to step down, and for a majority to elect another. */
const FAILOVER_MS = 1_500;
/** A tick interval so long that the member's clock is in effect stopped. */
const STOPPED_TICK_MS = 1e9;
/** With the first heartbeat a leader finds the followers to repair, and the second tells them of the commit. */
const SETTLING_HEARTBEAT_COUNT = 2;

export class TurnBasedCluster {
  readonly startMs: number;
  readonly #runner: ScenarioRunner;
  readonly #cluster: ScriptCluster;
  /** In a step where the reader starts the elections, no election timeout may start one first. */
  readonly #areClocksStopped: boolean;
  readonly #isolated = new Set<string>();
  /** Each log as last seen. The simulator reports none for a stopped member, and only the end of a long one. */
  readonly #logs = new Map<MemberId, readonly LogCell[]>();

  /** @param runner has played the step's set-up, on a replayable run. */
  constructor(runner: ScenarioRunner, { kinds }: MoveRules) {
    this.#runner = runner;
    this.#cluster = runner.cluster!;
    this.startMs = this.nowMs;
    this.#areClocksStopped = kinds.includes("campaign");
    if (this.#areClocksStopped) this.#stopClocks();
  }

  #stopClocks(): void {
    for (const member of this.#cluster.members()) {
      this.#cluster.act({ kind: "clock", member, tickEveryMs: STOPPED_TICK_MS });
    }
  }

  get nowMs(): number {
    return this.#cluster.sim.nowMs;
  }

  position(): Position {
    const { layout } = this.#cluster.sim.network;
    return {
      members: this.#cluster.members().map((id) => this.#positionOf(id)),
      isLinkCut: layout !== undefined && this.#cluster.sim.network.cuts().length > 0,
    };
  }

  #positionOf(id: MemberId): MemberPosition {
    const { sim } = this.#cluster;
    const { name } = sim.member(id).info;
    const view = sim.view(id);
    const log = this.#wholeLogOf(id);
    this.#logs.set(id, log);
    return {
      id,
      name,
      site: sim.network.layout ? siteOf(sim.network.layout, name) : null,
      isRunning: view !== null,
      isIsolated: this.#isolated.has(name),
      isLeader: view?.role === "leader",
      term: view?.term ?? 0,
      log,
    };
  }

  #wholeLogOf(id: MemberId): readonly LogCell[] {
    const { sim, run } = this.#cluster;
    const view = sim.view(id);
    const remembered = this.#logs.get(id);
    // A member that the set-up stopped has never been seen here, so its log comes from the run's history.
    if (view === null) return remembered ?? lastViewOf(run.moment!(), id)!.view.log;
    const beforeView = (remembered ?? []).filter(({ index }) => index < view.log[0]!.index);
    return [...beforeView, ...view.log];
  }

  /** A campaign that is won stops at the deciding vote. `settle` then plays what the new leader does. */
  make({ verb, target }: Move): void {
    switch (verb) {
      case "campaign":
        return this.#campaign(target);
      case "write":
        return this.write(target);
      case "read":
        return this.#request(`get ${KEY} at=${target}`);
      case "serializable-read":
        return this.#request(`get ${KEY} serializable at=${target}`);
      case "crash":
      case "restart":
        return this.#change(`${verb} ${target}`);
      case "isolate":
        this.#isolated.add(target);
        return this.#change(this.#partition(this.#isolated));
      case "rejoin":
        this.#isolated.delete(target);
        return this.#change(this.#partition(this.#isolated));
      case "drop-incoming":
      case "drop-outgoing":
        return this.#cutOneWay(target, verb === "drop-incoming");
      case "fail":
        return this.#change(`site fail ${target}`);
      case "repair":
        return this.#change(`site recover ${target}`);
      case "cut":
        return this.#change("site cut A B");
      case "mend":
        return this.#change("site heal A B");
    }
  }

  /**
   * Puts the next number into the key: x=2 after x=1.
   * @param member receives the request. By default it is the leader or, without one, the first member that runs.
   */
  write(member?: string): void {
    const destination = member ? `at=${member}` : "";
    this.#request(`put ${KEY} ${nextValueIn(this.position())} ${destination}`);
  }

  /** Runs the cluster until it has come to rest. */
  settle(): void {
    if (!this.#areClocksStopped) return this.#run(`run for=${FAILOVER_MS}ms`);
    // A leader whose clock is stopped sends no heartbeat, so its clock is moved forward by hand.
    const { sim } = this.#cluster;
    for (let heartbeat = 0; heartbeat < SETTLING_HEARTBEAT_COUNT; heartbeat++) {
      const leaders = this.#cluster.running().filter((id) => sim.view(id)!.role === "leader");
      for (const member of leaders) {
        this.#cluster.act({ kind: "leap", member, ticks: sim.timing.timers.heartbeatTicks });
      }
      this.#run(`run for=${EXCHANGE_MS}ms`);
    }
  }

  /**
   * A vote request with an old term is rejected regardless of the log. So the candidate first times out while cut
   * off, until its next term is higher than that of every running member. Then only the logs decide the votes.
   */
  prepareCampaign(name: string): void {
    const { members } = this.position();
    const { term } = members.find((member) => member.name === name)!;
    const newestTerm = Math.max(...members.map((member) => member.term));
    const missedTermCount = newestTerm - term;
    if (missedTermCount > 0) {
      this.#run(this.#partition(new Set([...this.#isolated, name])));
      for (let missed = 0; missed < missedTermCount; missed++) {
        this.#run(`elect ${name}`);
        this.#run(`run for=${EXCHANGE_MS}ms`);
      }
      this.#run(this.#partition(this.#isolated));
    }
  }

  #campaign(name: string): void {
    const { id } = this.position().members.find((member) => member.name === name)!;
    this.#run(`elect ${name}`);
    const { run, sim } = this.#cluster;
    run.runUntil(() => sim.view(id)!.role === "leader", EXCHANGE_MS);
  }

  #cutOneWay(name: string, isIncoming: boolean): void {
    for (const { name: peer } of this.position().members) {
      if (peer !== name) {
        this.#run(isIncoming ? `cut ${peer} ${name} one-way` : `cut ${name} ${peer} one-way`);
      }
    }
    this.settle();
  }

  /** The command that cuts each of these members off and connects the rest, such as "partition n1 | n2,n3". */
  #partition(isolated: ReadonlySet<string>): string {
    if (isolated.size === 0) return "heal";
    const names = this.#cluster.members().map((id) => this.#cluster.sim.member(id).info.name);
    const connected = names.filter((name) => !isolated.has(name)).join(",");
    const sides = [...isolated, connected].filter((side) => side !== "");
    return `partition ${sides.join(" | ")}`;
  }

  #change(command: string): void {
    this.#run(command);
    this.settle();
  }

  #request(command: string): void {
    this.#run(command);
    this.#run(`run for=${EXCHANGE_MS}ms`);
  }

  #run(command: string): void {
    this.#runner.run(parseCommand(command.trim()));
  }
}
