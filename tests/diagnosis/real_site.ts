// Machines whose members are processes on loopback ports. Their advice is read from their logs.

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import type { DiskImage } from "#core/base/disk.ts";
import { fetchMembers } from "#workers/deno/peer/ask_peer.ts";
import { askMember, until } from "#workers/tools/local_cluster/client/gateway.ts";
import { freePorts, type MemberProcess } from "#workers/tools/local_members/member_process.ts";
import type { Bench } from "../support/tools.ts";
import { type Advice, type Change, type Machine, type Site, urlOf } from "./site.ts";

const SETTLE_MS_MAX = 30_000;
/** A member refuses a membership change until its peers have been connected for 5 s. */
const CHANGE_MS_MAX = 8_000;

interface Run {
  readonly process: MemberProcess;
  readonly clientUrl: string;
  hasEnded: boolean;
}

export class RealSite implements Site {
  readonly #bench: Bench;
  readonly #runs = new Map<Machine, Run>();

  constructor(bench: Bench) {
    this.#bench = bench;
  }

  newAddress(name: string) {
    const [client, peer] = freePorts(1)[0]!.map((port) => `http://127.0.0.1:${port}`) as [string, string];
    return {
      name,
      "log-format": "json",
      "log-level": "debug",
      "listen-client-urls": client,
      "advertise-client-urls": client,
      "listen-peer-urls": peer,
      "initial-advertise-peer-urls": peer,
    };
  }

  async start(machine: Machine): Promise<void> {
    const flags = Object.entries({ ...machine.flags, "data-dir": this.#dataDirOf(machine) });
    const process = this.#bench.member(flags.map(([name, value]) => `--${name}=${value}`));
    const run = { process, clientUrl: machine.flags["listen-client-urls"]!, hasEnded: false };
    this.#runs.set(machine, run);
    const ended = process.ended.then(() => run.hasEnded = true);
    await process.printed(/starting local member/).catch(() => ended);
  }

  async stop(machine: Machine): Promise<void> {
    await this.#runs.get(machine)?.process.kill();
    this.#runs.delete(machine);
  }

  runs(machine: Machine): boolean {
    return this.#runs.get(machine)?.hasEnded === false;
  }

  /** Until each member has come to the same result twice, and has either a leader or a reason for having none. */
  async settle(isBrief = false): Promise<void> {
    if (isBrief) return;
    const counts = new Map([...this.#runs.values()].map((run) => [run, checksOf(run).length]));
    await this.#until((run) => {
      // The first of them may have begun before.
      const [before, last] = checksOf(run).slice(counts.get(run)! + 1).slice(-2);
      const kindsIn = ({ findings }: typeof last) => findings.map(({ diagnosis }: Line) => diagnosis).join();
      const isExplained = /^(waiting|majorityLost|noLeader|noMembership)/;
      return last !== undefined && kindsIn(before) === kindsIn(last) &&
        (last.hasLeader
          ? before.hasLeader && run.process.output.includes("ready to serve")
          : isExplained.test(kindsIn(last)) || last.findings.some(({ mistake }: Line) => mistake));
    });
  }

  stall(): Promise<void> {
    return this.#until((run) => {
      const { hasLeader, findings } = checksOf(run).at(-1) ?? { findings: [] };
      return hasLeader ||
        findings.some(({ diagnosis, mistake }: Line) => diagnosis === "recovery" || mistake);
    });
  }

  async #until(isDone: (run: Run) => boolean): Promise<void> {
    const endMs = performance.now() + SETTLE_MS_MAX;
    await until(
      () => Promise.resolve([...this.#runs.values()].every((run) => run.hasEnded || isDone(run))),
      () => performance.now() > endMs,
    );
  }

  adviceOf(machine: Machine): Promise<readonly Advice[]> {
    const run = this.#runs.get(machine);
    if (run === undefined) return Promise.resolve([]);
    const lastWords = (line: Line) =>
      line.diagnosis?.startsWith("removed") || /^(error|fatal)$/.test(line.level);
    const lines: Line[] = run.hasEnded
      ? linesOf(run, /"diagnosis"|"fatal"/).filter(lastWords).slice(0, 1)
      : checksOf(run).at(-1)?.findings ?? [];
    return Promise.resolve(lines.map(({ diagnosis = "refused", mistake = true, msg, ways = [] }) => ({
      kind: diagnosis,
      isMistake: mistake,
      text: msg,
      ways,
    })));
  }

  put(machine: Machine, key: string): Promise<boolean> {
    return this.#ask(machine, "/v3/kv/put", { key: btoa(key) });
  }

  change(machine: Machine, change: Change): Promise<boolean> {
    return this.#ask(machine, `/v3/cluster/member/${change.kind}`, {
      ...("id" in change && { ID: String(BigInt(`0x${change.id}`)) }),
      ...("url" in change && { peerURLs: [change.url] }),
      ...("isLearner" in change && { isLearner: change.isLearner }),
    });
  }

  async #ask(machine: Machine, path: string, body: object): Promise<boolean> {
    const run = this.#runs.get(machine), endMs = performance.now() + CHANGE_MS_MAX;
    if (!run || run.hasEnded || !checksOf(run).at(-1)?.hasLeader) return false;
    let error: string | undefined;
    await until(async () => {
      ({ error } = await askMember(run.clientUrl, path, body, { timeoutMs: CHANGE_MS_MAX }));
      return !/unhealthy|leader changed/.test(error ?? "");
    }, () => performance.now() > endMs);
    return error === undefined;
  }

  async membersOf(machine: Machine) {
    return this.runs(machine)
      ? (await fetchMembers([urlOf(machine)], null, SETTLE_MS_MAX))?.members ?? []
      : [];
  }

  diskOf(machine: Machine): DiskImage | null {
    const folder = `${this.#dataDirOf(machine)}/member`;
    const names = ["wal", "snap"].filter((part) => existsSync(`${folder}/${part}`)).flatMap((part) =>
      readdirSync(`${folder}/${part}`).filter((name) => name.endsWith(`.${part}`)).map((name) =>
        `${part}/${name}`
      )
    );
    const files = names.map((name) => [name, new Uint8Array(readFileSync(`${folder}/${name}`))] as const);
    return files.some(([, bytes]) => bytes.length > 0) ? new Map(files) : null;
  }

  setDisk(machine: Machine, image: DiskImage | null): void {
    const dataDir = this.#dataDirOf(machine);
    rmSync(dataDir, { recursive: true, force: true });
    for (const [name, bytes] of image ?? []) {
      mkdirSync(`${dataDir}/member/${name.split("/")[0]}`, { recursive: true });
      writeFileSync(`${dataDir}/member/${name}`, bytes);
    }
  }

  #dataDirOf({ name }: Machine): string {
    return `${this.#bench.root}/${name}.etcd`;
  }
}

interface Line {
  readonly level: string;
  readonly msg: string;
  readonly diagnosis?: string;
  readonly mistake?: boolean;
  readonly ways?: Advice["ways"];
}

function linesOf({ process }: Run, pattern: RegExp) {
  return process.output.split("\n").slice(0, -1).filter((line) => pattern.test(line)).map((line) =>
    JSON.parse(line)
  );
}

/** At the debug level, a member logs the result of every check. */
function checksOf(run: Run) {
  return linesOf(run, /"msg":"checked"/);
}
