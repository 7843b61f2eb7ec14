// Repeats the steps of a bootstrap lesson with real processes on loopback, and compares them with the lesson's model
// after every start.

import assert from "node:assert/strict";
import { shortId } from "#core/base/ids.ts";
import {
  flagIn,
  type LessonStep,
  type MachineView,
  parseCommand,
  type ParsedCommand,
  parseScenario,
  ScenarioRunner,
} from "#core/teaching/lessons/mod.ts";
import { isRunningMember, peerUrlOf } from "#web/pages/lessons/start/scene.ts";
import { eventually, freePorts, type MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { etcdctl } from "../../support/etcdctl.ts";
import { DOMAIN, startDns } from "../../support/name_server.ts";
import { type Bench, singleMemberFlags } from "../../support/tools.ts";

/** Gives each address a free port of its own, the same one each time. */
export function portMap(): (address: string) => number {
  const ports = new Map<string, number>();
  return (address) => {
    if (!ports.has(address)) ports.set(address, freePorts(1)[0]![0]);
    return ports.get(address)!;
  };
}

export class StartReplay {
  readonly #bench: Bench;
  readonly #etcd: string | null;
  readonly #runner = new ScenarioRunner();
  readonly #portOf = portMap();
  /** By data directory. */
  readonly #processes = new Map<string, MemberProcess>();
  readonly #records: string[] = [];
  #env: Record<string, string> = {};

  /** @param etcd the program to start. Null starts Flotilla, whose log is compared too. */
  constructor(bench: Bench, etcd: string | null) {
    this.#bench = bench;
    this.#etcd = etcd;
  }

  async play({ setUp, solution }: LessonStep): Promise<void> {
    for (const { command: { text } } of parseScenario(`${setUp}\n\n${solution}`)) {
      const command = parseCommand(this.#onLoopback(text));
      this.#runner.run(command);
      await this.#perform(command);
      if (command.name !== "etcd") continue;
      for (const machine of this.#runner.starts.view().machines) await this.#compare(machine);
    }
  }

  #onLoopback(text: string): string {
    return text
      .replace(/\b10(\.\d+){3}:\d+/g, (address) => `127.0.0.1:${this.#portOf(address)}`)
      .replace(/etcd(\d)\.example\.com:2380/g, (_, at) => `localhost:${this.#portOf(`10.0.1.1${at}:2380`)}`)
      .replaceAll("example.com", DOMAIN)
      .replace(/ \/\S+/g, (path) => ` ${this.#bench.root}/${path.slice(2).replaceAll("/", "-")}`);
  }

  async #perform({ name, words }: ParsedCommand): Promise<void> {
    const [first = "", second = ""] = words;
    switch (name) {
      case "etcd":
        this.#processes.set(flagIn(words, "data-dir")!, this.#start(words));
        break;
      case "kill":
        await this.#processes.get(first)!.kill();
        break;
      case "rm":
        await Deno.rename(second, `${second}.old`);
        break;
      case "registry": {
        const service = await this.#startService();
        await eventually(
          "the size",
          () => etcdctl(service, "put", `/_etcd/registry/${first}/_config/size`, second.replace("size=", "")),
        );
        break;
      }
      case "curl": {
        await this.#startService("--enable-v2");
        const response = await fetch(words[2]!, { method: second, body: new URLSearchParams(words.at(-1)) });
        assert(response.ok, await response.text());
        break;
      }
      case "dns":
        // dnsmasq reads its records only when it starts.
        this.#records.push(`--srv-host=${first},${second.replace(":", ",")}`);
        this.#env = await startDns(this.#bench, freePorts(1)[0]![0], this.#records);
    }
  }

  #start(flags: readonly string[]): MemberProcess {
    return this.#etcd === null ? this.#bench.member(flags, this.#env) : this.#bench.run(this.#etcd, flags);
  }

  async #startService(...flags: string[]): Promise<string> {
    const ports = [this.#portOf("10.0.0.5:2379"), this.#portOf("10.0.0.5:2380")] as const;
    await this.#start([...singleMemberFlags(this.#bench, "service", ports), ...flags]).ready();
    return `127.0.0.1:${ports[0]}`;
  }

  async #compare(machine: MachineView): Promise<void> {
    const { state, log, stored } = machine, process = this.#processes.get(machine.dataDir)!;
    if (state === "ready" || state === "stopped") return;
    await process.printed(SIGNS[state]);
    if (state === "refused") assert.notEqual((await process.ended).code, 0);
    if (isRunningMember(machine)) {
      const response = await eventually("the peer port", () => fetch(`${peerUrlOf(machine)}/members`));
      await response.body?.cancel();
      assert.equal(response.headers.get("X-Etcd-Cluster-ID"), shortId(stored!.clusterId));
    }
    if (this.#etcd === null) {
      for (const { sentences, advice } of log) {
        await process.printed(
          new RegExp([...sentences, ...advice].map(({ text }) => patternOf(text)).join(";? ")),
        );
      }
    }
    if (state === "waiting" || state === "registered") assert.doesNotMatch(process.output, SERVES);
  }
}

const SERVES = /ready to serve client requests/;
/** What etcd or Flotilla logs in each state. Any member may win the election. */
const SIGNS = {
  leader: SERVES,
  follower: SERVES,
  waiting: /is starting a new election|is waiting for a majority/,
  registered: /waiting for (\d+ )?more/,
  refused: /but missing from|cluster is full|cannot find local etcd member/,
  proxy: /falling back to proxy/,
};

/** The exact text, apart from the election's winner and the order of SRV records. */
function patternOf(text: string): string {
  return text.split(/\S+(?= is the leader)|(?<=SRV records )\S+/).map((part) => RegExp.escape(part)).join(
    "\\S+",
  );
}
