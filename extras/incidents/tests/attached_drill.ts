// Presents a drill to the live view's logic, and carries out its advice exactly.

import assert from "node:assert/strict";
import { shortId } from "#core/base/ids.ts";
import type { ClientRequest, ClientResult } from "#core/member/io.ts";
import type { Drill } from "../core/drill.ts";
import type { EtcdProcess } from "../core/machines/etcd_process.ts";
import { findDamagedMembers, type Findings, NO_FINDINGS } from "#web/pages/attach/advice/corruption.ts";
import { fetchHashes } from "#web/pages/attach/advice/data_hashes.ts";
import { collectAdvice } from "#web/pages/attach/advice/duties.ts";
import { type Reading, type Situation, situationOf } from "#web/pages/attach/advice/situation.ts";
import type { Advice, Step } from "#web/pages/attach/advice/steps.ts";
import { decimalOf, type Status } from "#web/pages/attach/connection/responses.ts";

/** Steps that the page offers in place of another one. */
const ALTERNATIVES: readonly Step["kind"][] = ["removeUnstarted"];
const ROUNDS_MAX = 6;

export class AttachedDrill {
  readonly drill: Drill;
  /** The machine on which commands are typed. */
  readonly #desk: string;
  readonly #names: readonly string[];
  readonly #statuses = new Map<string, Status>();
  #findings: Findings = NO_FINDINGS;
  readonly steps: Step[] = [];

  constructor(drill: Drill, desk: string) {
    this.drill = drill;
    this.#desk = desk;
    this.#names = drill.site.machines.map(({ name }) => name).filter((name) => name.startsWith("infra"));
    this.situation();
  }

  situation(): Situation {
    const machines = this.#names.map((name) => this.drill.site.machine(name)!);
    const readings = machines.map(({ address, etcd, diskSpeed }): Reading => {
      const endpoint = `http://${address}:2379`;
      const status = etcd?.isServing ? this.#statusOf(etcd) : null;
      if (status !== null) this.#statuses.set(endpoint, status);
      return {
        endpoint,
        status: this.#statuses.get(endpoint) ?? null,
        answers: status !== null,
        isBalanced: false,
        error: status === null ? { kind: "silent", why: "unreachable" } : null,
        figures: etcd &&
          {
            quotaBytes: etcd.config.quotaBackendBytes,
            syncMs: diskSpeed.syncMs,
            syncCount: 0,
            syncSeconds: 0,
          },
      };
    });
    const serving = machines.flatMap(({ etcd }) => etcd?.isServing ? [etcd.member] : []);
    const source = serving.find(({ leads }) => leads) ?? serving[0]!;
    const listed = source.machine.members.list().map((member) => ({ ...member, id: shortId(member.id) }));
    return situationOf({ listed, readings, foreign: [], user: null });
  }

  async duties(): Promise<readonly Advice[]> {
    const situation = this.situation();
    const hashes = await fetchHashes(situation, (endpoint) => {
      const { etcd } = this.drill.site.machine(new URL(endpoint).hostname)!;
      const { kv } = etcd!.member.machine;
      const { hash, compactRevision } = this.#ask(etcd!, { kind: "hashKv", revision: 0 }, "hashKv")!;
      const header = { member_id: decimalOf(shortId(etcd!.member.id)), revision: kv.revision };
      return Promise.resolve({ kind: "ok", value: { header, hash, compact_revision: compactRevision } });
    });
    this.#findings = { hashes, damaged: findDamagedMembers(situation, { ...this.#findings, hashes }) };
    return collectAdvice(situation, this.#findings);
  }

  /**
   * Repeatedly follows the most urgent advice until no command is left to type.
   * @param canBringBack whether stopped members can be started when the advice asks for it.
   */
  async follow({ canBringBack = true } = {}): Promise<readonly Advice[]> {
    for (let round = 0, before = ""; round < ROUNDS_MAX; round++) {
      const duties = await this.duties();
      const steps = duties[0]?.steps.filter(({ kind }) => !ALTERNATIVES.includes(kind)) ?? [];
      if (steps.length === 0 || JSON.stringify(steps) === before) return duties;
      before = JSON.stringify(steps);
      for (const step of steps) {
        this.steps.push(step);
        if (step.kind === "bringBack" && canBringBack) {
          for (const name of step.names) this.type(name, "systemctl start etcd");
          break;
        }
        this.#take(step);
      }
      // etcd changes its members only when all have been in touch for five seconds.
      this.drill.runFor(6_000);
    }
    assert.fail(`the advice does not end:\n${this.transcript}`);
  }

  #take(step: Step): void {
    if (step.kind === "keepData") this.type(step.name, "systemctl stop etcd; mv data data.damaged");
    else if (step.kind === "start") {
      const [, address] = /advertise-peer-urls=http:\/\/([\d.]+)/.exec(step.command!)!;
      const { name } = this.drill.site.machine(address!)!;
      const text = `[Service]\nWorkingDirectory=/srv/etcd\nExecStart=/usr/local/bin/${step.command}\n`;
      this.drill.act({ kind: "file", machine: name, path: "/srv/etcd/etcd.service", text });
      this.type(name, "systemctl daemon-reload && systemctl start etcd");
    } else if (step.command !== null) this.type(this.#desk, step.command);
  }

  /** The command must succeed. */
  type(machine: string, line: string): void {
    const { drill } = this;
    if (drill.machine.name !== machine) drill.type(`ssh ${machine}`);
    drill.type(line);
    for (let waited = 0; drill.isBusy && waited < 600; waited++) drill.runFor(100);
    assert.equal(drill.commands.at(-1)!.status, 0, this.transcript);
    drill.runFor(2_000);
  }

  get transcript(): string {
    return this.drill.lines.map(({ kind, text }) => `${kind === "typed" ? "$ " : ""}${text}`).join("\n");
  }

  #statusOf(etcd: EtcdProcess): Status | null {
    const status = this.#ask(etcd, { kind: "status" }, "status");
    const { member, clusterId } = etcd;
    return status && {
      header: {
        clusterId: shortId(clusterId),
        memberId: shortId(member.id),
        revision: member.machine.kv.revision,
        term: status.raftTerm,
      },
      version: status.version,
      dbBytes: status.dbSizeBytes,
      dbBytesInUse: status.dbSizeInUseBytes,
      term: status.raftTerm,
      index: status.raftIndex,
      applied: status.raftAppliedIndex,
      isLearner: status.isLearner,
      errors: status.errors,
      leader: status.leader === null ? null : shortId(status.leader),
    };
  }

  #ask<Kind extends ClientResult["kind"]>(etcd: EtcdProcess, request: ClientRequest, _kind: Kind) {
    let result: ClientResult | null = null;
    etcd.ask(request, (response) => result = response.kind === "ok" ? response.result : null);
    for (let waited = 0; result === null && waited < 2_500; waited++) this.drill.runFor(1);
    return result as Extract<ClientResult, { kind: Kind }> | null;
  }
}
