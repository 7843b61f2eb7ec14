// Follows printed steps literally and in order. It knows no procedure: it runs each block where the text says,
// and takes the variables from earlier output, as a person would.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { type Machine, succeeded } from "../machines.ts";
import type { ReadStep } from "./printed.ts";
import { ask, QUOTA_BYTES, type RepairedCluster } from "./repaired_cluster.ts";

export interface Circumstances {
  /** The survivor or the new member, unless a step chooses it. */
  readonly subject?: Machine;
  /** A machine that the reader cannot reach. */
  readonly away?: Machine;
}

export async function follow(
  cluster: RepairedCluster,
  steps: readonly ReadStep[],
  circumstances: Circumstances = {},
): Promise<void> {
  assert(steps.length > 0);
  const reader = new Reader(cluster, circumstances);
  for (const step of steps) await reader.take(step);
}

class Reader {
  readonly #cluster: RepairedCluster;
  readonly #away: Machine | undefined;
  #subject: Machine;
  /** Copied from the output of earlier steps. */
  readonly #noted: Record<string, string> = {};

  constructor(cluster: RepairedCluster, { subject = cluster.voters[0], away }: Circumstances) {
    this.#cluster = cluster;
    this.#subject = subject;
    this.#away = away;
  }

  async take({ text, blocks }: ReadStep): Promise<void> {
    for (const machine of (await this.#machinesFor(text)).filter((one) => one !== this.#away)) {
      if (blocks.length > 1) await this.#configure(machine, blocks[0]!);
      // The machines have no systemd, so its commands are carried out here.
      for (const part of this.#adapted(blocks.at(-1)!, text).split(/^(systemctl .*)$/m)) {
        if (part.startsWith("systemctl")) await systemctl(machine, part);
        else if (part.trim() !== "") this.#note(await this.#type(machine, part, text), text);
      }
    }
  }

  async #machinesFor(text: string): Promise<readonly Machine[]> {
    const { voters, learner, members } = this.#cluster;
    const place = text.split(".")[0]!;
    // The learner's files would count it as a fourth voter.
    if (/any machine/.test(place) && this.#subject === learner) return [voters[0]];
    if (/any machine|the survivor|the new member/.test(place)) return [this.#subject];
    if (/each learner/.test(place)) return [learner];
    assert.match(place, /(each|every) (voter|(old )?member)/);
    const all = /voter/.test(place) ? voters : members;
    if (!/leader last/.test(place)) return all;
    const statuses = await Promise.all(all.map((machine) => ask(machine, "endpoint status")));
    const leads = (machine: Machine) => Number(statuses[all.indexOf(machine)]!.includes("true, false"));
    return all.toSorted((a, b) => leads(a) - leads(b));
  }

  /** Makes the changes that the text asks for with Debian's etcd 3.4.23. */
  #adapted(command: string, text: string): string {
    if (this.#cluster.release !== "3.4") return command;
    const named = /In etcd 3.4, use/.test(text) ? command.replaceAll("etcdutl", "etcdctl") : command;
    return /Before 3.4.27/.test(text) ? named.replace(/--bump-revision \d+ --mark-compacted/, "") : named;
  }

  async #configure(machine: Machine, settings: string): Promise<void> {
    const expanded = await succeeded(machine.run(`echo "${settings}"`, this.#variables(machine)));
    const variables = expanded.replace(/^Environment=/gm, "")
      .replace(/^--([\w-]+)/gm, (_, flag: string) => `ETCD_${flag.toUpperCase().replaceAll("-", "_")}`);
    Deno.writeTextFileSync(`${machine.root}/etc/etcd/etcd.env`, variables, { append: true });
    // Only the production files guard against an empty start, and their own script lifts the guard.
    if (!existsSync(`${machine.root}/var/lib/etcd/member`)) machine.allowEmptyStart();
  }

  async #type(machine: Machine, command: string, text: string): Promise<string> {
    const certificates = machine.clientUrl.startsWith("https:")
      ? "--cacert=clients/ca.crt --cert=clients/client.crt --key=clients/client.key"
      : "";
    const run = () =>
      machine.run(
        `set -u; PATH=$ROOT/usr/local/bin:$PATH; etcdctl() { command etcdctl ${certificates} "$@"; }\n` +
          command.replace(/\/(usr\/local|var\/lib)\//g, `${machine.root}$&`),
        this.#variables(machine),
      );
    if (/Errors .* are expected/.test(text) || (this.#away && /is healthy/.test(text))) {
      return (await run().ended).output;
    }
    if (/retry|a few seconds|answers again/.test(text)) {
      return await eventually(command, () => succeeded(run()));
    }
    const output = await succeeded(run());
    const [, asked] = /^asked: (systemctl .*)/m.exec(output) ?? [];
    if (asked) await systemctl(machine, asked);
    return output;
  }

  #variables({ name, peerUrl, clientUrl, root }: Machine): Record<string, string> {
    const { voters } = this.#cluster;
    return {
      VOTERS: voters.map((voter) => voter.clientUrl).join(),
      MEMBERS: voters.map((voter) => `${voter.name}=${voter.peerUrl}`).join(),
      SURVIVOR: this.#subject.clientUrl,
      NAME: name,
      PEER_URL: peerUrl,
      CLIENT_URL: clientUrl,
      DATA_DIR: `${root}/var/lib/etcd`,
      QUOTA: `${2 * QUOTA_BYTES}`,
      PAUSE_SECONDS: "0",
      ...this.#noted,
    };
  }

  #note(output: string, text: string): void {
    for (const [, name, value] of output.matchAll(/^(TOKEN|ETCD_INITIAL_CLUSTER)="?([^"\n]*)/gm)) {
      this.#noted[name!] = value!;
    }
    const [head = [], ...rows] = (output.match(/^[|│].*/gm) ?? []).map((row) => row.split(/ *[|│] */));
    const id = /Member +(\w+) added/.exec(output)?.[1] ??
      rows.find((row) => row.includes(this.#subject.name))?.[1];
    if (id) this.#noted["ID"] = id;
    if (!text.includes("highest RAFT INDEX")) return;
    const column = head.indexOf("RAFT INDEX");
    const [best] = rows.filter((row) => row[1] !== "").sort((a, b) => Number(b[column]) - Number(a[column]));
    assert(best, `no survivor answers:\n${output}`);
    this.#subject = this.#cluster.voters.find(({ clientUrl }) =>
      clientUrl.toLowerCase() === best[1]!.toLowerCase()
    )!;
  }
}

async function systemctl(machine: Machine, command: string): Promise<void> {
  if (command === "systemctl daemon-reload") return;
  assert.match(command, /^systemctl (stop|start|restart|enable --now( --no-block)?) etcd$/);
  if (/stop|restart/.test(command)) await machine.stop("SIGTERM");
  if (/--no-block/.test(command)) machine.launch();
  else if (!/stop/.test(command)) await machine.start();
}
