// Makes free moves on a lesson's cluster. Each move runs until the cluster has come to rest, and no time passes
// between two moves.

import type { MemberId } from "#core/base/ids.ts";
import { siteOf } from "#core/cluster/sites/sites.ts";
import { lastViewOf } from "#core/cluster/timeline/last_view.ts";
import type { LogCell } from "#core/member/view/view.ts";
import { parseCommand } from "../parse.ts";
import type { ScenarioRunner } from "../scenario_runner.ts";
import type { ScriptCluster } from "../script_cluster.ts";
import type { Move, MoveRules } from "./moves.ts";
import { type MemberPosition, newestWriteIn, type Position } from "./position.ts";

/** The key that the moves write and read. */
const KEY = "x";

/** Enough for a vote, or for an append that is rejected, its repetition and the commit. */
const EXCHANGE_MS = 200;
/** Enough for a leader without a quorum to step down, and for a majority to elect another. */
const FAILOVER_MS = 1_500;
const STOPPED_TICK_MS = 1e9;

export class TurnBasedCluster {
  readonly #runner: ScenarioRunner;
  readonly #cluster: ScriptCluster;
  /** Where the reader starts the elections, no timeout may take that move away. */
  readonly #areClocksStopped: boolean;
  readonly #isolated = new Set<string>();
  /** A stopped member has no view, and the view of a running one has only the end of a long log. */
  readonly #logs = new Map<MemberId, readonly LogCell[]>();

  /** @param runner has played the step's set-up, on a replayable run. */
  constructor(runner: ScenarioRunner, { kinds }: MoveRules) {
    this.#runner = runner;
    this.#cluster = runner.cluster!;
    this.#areClocksStopped = kinds.includes("campaign");
    for (const member of this.#areClocksStopped ? this.#cluster.members() : []) {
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
    const { sim, run } = this.#cluster;
    const { name } = sim.member(id).info;
    const view = sim.view(id);
    const known = this.#logs.get(id) ?? (view ?? lastViewOf(run.moment!(), id)!.view).log;
    const log = view ? [...known.filter(({ index }) => index < view.log[0]!.index), ...view.log] : known;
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
   * Raises the value by one.
   * @param member by default the leader or, without one, the first member that runs.
   */
  write(member?: string): void {
    const [, value = 0] = newestWriteIn(this.position())?.label.split("=") ?? [];
    this.#request(`put ${KEY} ${Number(value) + 1} ${member ? `at=${member}` : ""}`);
  }

  settle(): void {
    if (!this.#areClocksStopped) return this.#run(`run for=${FAILOVER_MS}ms`);
    // With the first heartbeat a leader finds the followers to repair, and the second tells them of the commit.
    const { sim } = this.#cluster;
    for (let beat = 0; beat < 2; beat++) {
      for (const member of this.#cluster.running().filter((id) => sim.view(id)!.role === "leader")) {
        this.#cluster.act({ kind: "leap", member, ticks: sim.plan.timing.heartbeatTicks });
      }
      this.#run(`run for=${EXCHANGE_MS}ms`);
    }
  }

  /**
   * A vote request with an old term is rejected regardless of the log. So the candidate first times out while cut
   * off, until its next term is higher than that of every running member. Then only the logs decide the votes.
   */
  #campaign(name: string): void {
    const { members } = this.position();
    const { id, term } = members.find((member) => member.name === name)!;
    const missedTermCount = Math.max(...members.map((member) => member.term)) - term;
    if (missedTermCount > 0) {
      this.#run(this.#partition(new Set([...this.#isolated, name])));
      for (let missed = 0; missed < missedTermCount; missed++) {
        this.#run(`elect ${name}`);
        this.#run(`run for=${EXCHANGE_MS}ms`);
      }
      this.#run(this.#partition(this.#isolated));
    }
    this.#run(`elect ${name}`);
    const { run, sim } = this.#cluster;
    run.runUntil(() => sim.view(id)!.role === "leader", EXCHANGE_MS);
  }

  /** The command that cuts these members off from all others, and connects the rest. */
  #partition(isolated: ReadonlySet<string>): string {
    if (isolated.size === 0) return "heal";
    const names = this.#cluster.members().map((id) => this.#cluster.sim.member(id).info.name);
    const connected = names.filter((name) => !isolated.has(name)).join(",");
    return `partition ${[...isolated, connected].filter(Boolean).join(" | ")}`;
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
