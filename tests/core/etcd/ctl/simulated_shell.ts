// An etcdctl shell connected to a simulated cluster. Commands run synchronously, in virtual time.

import { encodeSnapshotFile, type SnapshotStatus, snapshotStatus } from "#core/etcd/snapshot/mod.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import type { MemberView } from "#core/member/view/view.ts";
import { ETCD_RULES, TEACHING_TIMING } from "#core/member/options.ts";
import { Simulator } from "#core/cluster/sim/simulator.ts";
import { type CtlAnswer, type CtlResume, type CtlStep, runLine } from "#core/etcd/ctl/mod.ts";
import type { WatchUpdate } from "#core/etcd/ctl/step.ts";

/** The limit for any command. */
const ANSWER_MS_MAX = 60_000;
/** A watch without events for this long has sent all of them. */
const WATCH_IDLE_MS = 500;

export interface Transcript {
  readonly out: string;
  readonly error: string;
  readonly exitCode: number;
}

export class SimulatedShell {
  readonly sim: Simulator;
  readonly files = new Map<string, Uint8Array>();
  readonly #responses = new Map<number, ClientResponse[]>();
  readonly #stopped = new Set<string>();
  #watch = 0;
  /** For a test that acts while a command runs. */
  onPrint = () => {};

  constructor(size = 3) {
    this.sim = new Simulator({
      seed: 7,
      size,
      timing: TEACHING_TIMING,
      rules: ETCD_RULES,
      link: { delayMsMin: 3, delayMsMax: 5, lossPerMille: 0, duplicatePerMille: 0 },
      diskDelayMsMin: 1,
      diskDelayMsMax: 2,
      clockDriftPerMille: 0,
      snapshotCount: 1000,
      catchUpEntries: 100,
      segmentBytesMax: 1 << 20,
    }, [{
      onResponse: (requestId, response) => {
        this.#responses.set(requestId, [...(this.#responses.get(requestId) ?? []), response]);
      },
    }]);
    this.sim.runUntil((sim) => sim.leader() !== null, ANSWER_MS_MAX);
    // Every member has published its name and address.
    this.sim.runFor(2_000);
  }

  get leaderName(): string {
    return this.sim.view(this.sim.leader()!)!.name;
  }

  /** Enters a line; `input` is the text entered after it. */
  type(line: string, input: readonly string[] = []): Transcript {
    const names = this.sim.ids.map((_, at) => `infra${at + 1}`);
    const run = runLine(line, {
      endpoints: ["127.0.0.1:2379"],
      processes: names.map((name, at) => ({ name: `etcd${at + 1}`, isRunning: !this.#stopped.has(name) })),
      unixSeconds: 1_600_000_000,
    });
    const lines = { out: [] as string[], error: [] as string[] };
    const typed = [...input];
    let resume: CtlResume = undefined;
    for (;;) {
      const next = run.next(resume);
      if (next.done) {
        return { out: lines.out.join("\n"), error: lines.error.join("\n"), exitCode: next.value };
      }
      if (next.value.kind === "print") lines[next.value.stream].push(next.value.text);
      resume = this.#execute(next.value, typed);
    }
  }

  #execute(step: CtlStep, typed: string[]): CtlResume {
    switch (step.kind) {
      case "request":
        return this.#ask(step.endpoint, step.request);
      case "line":
        return typed.shift() ?? null;
      case "wait":
        this.sim.runFor(step.ms);
        return undefined;
      case "process": {
        const name = step.name.replace("etcd", "infra");
        if (step.verb === "stop") this.#stopped.add(name);
        else this.#stopped.delete(name);
        return this.sim.act({
          kind: step.verb === "stop" ? "crash" : "restart",
          member: this.sim.idOf(name),
        })?.text ?? null;
      }
      case "watch":
        this.#watch = this.sim.request(this.sim.idOf("infra1"), { kind: "watch", requireLeader: false });
        this.sim.streamMessage(this.sim.idOf("infra1"), this.#watch, { kind: "create", create: step.create });
        return this.#nextWatchUpdate();
      case "watchNext":
        return this.#nextWatchUpdate();
      case "keepSnapshot": {
        const member = this.#memberAt(step.endpoint);
        if (member === undefined) return { kind: "notKept", why: "context deadline exceeded" };
        this.files.set(step.file, encodeSnapshotFile(this.sim.member(member.id).member!.machine));
        return { kind: "kept" };
      }
      case "snapshotFigures": {
        const file = this.files.get(step.file);
        return file === undefined ? null : snapshotStatus(file) as SnapshotStatus;
      }
      case "print":
        return void this.onPrint();
    }
  }

  /** The events of the open watch; it ends after the last one. */
  #nextWatchUpdate(): WatchUpdate {
    this.sim.runFor(WATCH_IDLE_MS);
    const response = this.#responses.get(this.#watch)?.shift();
    return response === undefined ? { kind: "ended" } : { kind: "response", response };
  }

  /** The running member that serves clients at this address. */
  #memberAt(endpoint: string): MemberView | undefined {
    const address = endpoint.replace(/^https?:\/\//, "");
    return this.sim.views().find(({ id, name, members }) =>
      !this.#stopped.has(name) &&
      members.some((info) => info.id === id && info.clientUrls.some((url) => url.endsWith(address)))
    );
  }

  #ask(endpoint: string, request: ClientRequest): CtlAnswer {
    const member = this.#memberAt(endpoint);
    if (member === undefined) return { kind: "unreachable" };
    const beganMs = this.sim.nowMs;
    const requestId = this.sim.request(member.id, request);
    this.sim.runUntil(() => this.#responses.has(requestId), ANSWER_MS_MAX);
    const [response] = this.#responses.get(requestId) ?? [];
    if (response === undefined) return { kind: "unreachable" };
    // etcd's client tries another endpoint, or gives up, when a member has no leader.
    if (isEtcdError(response) && response.code === "deadlineExceeded") return { kind: "unreachable" };
    return { kind: "answered", response, tookMs: this.sim.nowMs - beganMs };
  }
}
