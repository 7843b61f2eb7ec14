// A seeded walk over real members. Its operator starts a member only with a command that a terminal has shown. Each
// sentence about the quorum is checked by a write, and the walk must end with one cluster and every acknowledged key.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import type { Bench } from "../support/tools.ts";
import { privateCases } from "./private_cases.ts";
import { keysAt, put, Terminal, threeMembers } from "./terminal.ts";

const NAMES = ["default", "infra2", "infra3"];
/** The name of the member that a command has started. */
const STARTED = /==> (?:Resuming )?(\w+) (?:from|joins as a learner)/;
const QUORUM = /Quorum is \d of (\d)(?:, but this member counts only (\d)| and (\d) are up|, so)/g;
/** Far longer than a write with a quorum takes. */
const FAILED_WRITE_MS = 500;

interface Seat {
  readonly name: string;
  terminal: Terminal;
  port: number;
}

interface Typed {
  readonly line: string;
  readonly terminal: Terminal;
}

const joinAt = ({ port }: Seat) => `flotilla member --join localhost:${port}`;

const withoutAddress = (line: string) => line.replace(/--join \S+/, "--join");

class Walk {
  readonly steps: string[] = [];
  readonly #bench: Bench;
  readonly #prng: Prng;
  readonly #acknowledged = ["hello"];
  #seats: Seat[] = [];
  #isolated: Seat | null = null;
  #writeCount = 0;

  constructor(bench: Bench, seed: number) {
    this.#bench = bench;
    this.#prng = new Prng(seed);
  }

  get screens(): string {
    return this.#seats.map(({ name, terminal }) => `--- ${name}\n${terminal.text.slice(-2_500)}`).join("\n");
  }

  get #running(): Seat[] {
    return this.#seats.filter(({ terminal }) => !terminal.hasEnded);
  }

  /** Each round has every move once. */
  async run(roundCount: number): Promise<void> {
    const members = await threeMembers(
      this.#bench,
      "",
      `${this.#bench.root}/${this.#prng.pick(["home", "third"])}`,
    );
    this.#seats = members.map((terminal, at) => ({ name: NAMES[at]!, terminal, port: 2379 + 10 * at }));
    const moves = [
      this.#stopSome,
      this.#changeFolder,
      this.#isolate,
      this.#remove,
      this.#comeBackLater,
      this.#returnWithReadme,
    ];
    for (let round = 0; round < roundCount; round++) {
      for (const move of this.#shuffled(moves)) {
        await move.call(this);
        await this.#startAll();
      }
    }
    for (const { port } of this.#seats) {
      const keys = await keysAt(port);
      assert.deepEqual(this.#acknowledged.filter((key) => !keys.includes(key)), [], `lost at ${port}`);
      assert.deepEqual((await this.#members(port)).map(({ name }) => name).sort(), NAMES);
    }
  }

  async #stopSome(): Promise<void> {
    for (const seat of this.#shuffled(this.#seats).slice(1)) await this.#stop(seat);
  }

  async #changeFolder(): Promise<void> {
    const first = this.#seats.find(({ port }) => port === 2379);
    if (first === undefined) return;
    for (const seat of new Set([first, this.#prng.pick(this.#seats)])) await this.#stop(seat);
    const seen = this.#running.map(({ terminal }) => [terminal, terminal.text.length] as const);
    const stray = this.#type("flotilla member", `${this.#bench.root}/elsewhere${this.steps.length}`);
    await stray.says(/Another cluster is calling/);
    for (const [terminal, from] of seen) await terminal.says(/a cluster of its own/, from);
    await this.#check();
    await stray.signal("SIGINT");
  }

  async #isolate(): Promise<void> {
    const seat = this.#isolated = this.#prng.pick(this.#seats),
      { folder } = seat.terminal,
      from = seat.terminal.text.length;
    assert.equal((await this.#type(`flotilla cluster run isolate ${seat.name}`, folder).ended).code, 0);
    const [, heal] = await seat.terminal.says(
      /restart this member, or run this in its folder: (\S.*)\n/,
      from,
    );
    await this.#check();
    if (this.#prng.pick([true, false])) assert.equal((await this.#type(heal!, folder).ended).code, 0);
    else await this.#stop(seat);
    this.#isolated = null;
  }

  async #remove(): Promise<void> {
    const [seat, other] = this.#shuffled(this.#seats) as [Seat, Seat];
    await this.#removeFromList(seat, other);
    const [, line] = await seat.terminal.says(/run this in the same folder: (\S.*)\n/);
    await seat.terminal.ended;
    this.#seats = this.#seats.filter((one) => one !== seat);
    await this.#check();
    const terminal = await this.#type(line!, seat.terminal.folder).serving();
    this.#seats.push({
      ...seat,
      terminal,
      port: Number((await terminal.says(/serves clients at \S+:(\d+)/))[1]),
    });
  }

  /** Removes a member and stops everything. Then it types the README's lines, and whatever the terminals add. */
  async #returnWithReadme(): Promise<void> {
    const [lost, ...kept] = this.#shuffled(this.#seats) as [Seat, Seat, Seat];
    if (this.#prng.pick([true, false])) await this.#stop(lost);
    await this.#removeFromList(lost, kept[0]);
    await lost.terminal.ended;
    await Promise.all(kept.map(({ terminal }) => terminal.signal(this.#signal())));
    const lines = [
      "flotilla member",
      "flotilla member --join localhost:2379",
      "flotilla member --join localhost:2379",
    ];
    const typed: Typed[] = [];
    const run = async (line: string, folder: string) => {
      const terminal = this.#type(line, folder);
      typed.push({ line, terminal });
      await eventually(
        `${line} starting or ending`,
        async () => terminal.hasEnded || /starting member/.test(terminal.text) || null,
      );
    };
    const terminalOf = ({ name }: Seat) =>
      typed.find(({ terminal }) => !terminal.hasEnded && STARTED.exec(terminal.text)?.[1] === name)?.terminal;
    // Too early, it must be refused with another command.
    const early = `${joinAt(kept[0])} --name ${lost.name}`;
    if (/permanently removed/.test(lost.terminal.text)) await run(early, lost.terminal.folder);
    // In a folder without its member, `member` would found a cluster, which #changeFolder covers.
    for (const [at, seat] of [...this.#seats].sort((a, b) => a.port - b.port).entries()) {
      const isAlone = this.#seats.filter((one) => one.terminal.folder === seat.terminal.folder).length === 1;
      await run(lines[isAlone ? 1 : at]!, seat.terminal.folder);
    }
    for (const seat of kept.filter((one) => terminalOf(one) === undefined)) {
      const { line, folder } = await this.#offerFor(seat, typed.map(({ terminal }) => terminal));
      await run(line, folder ?? seat.terminal.folder);
    }
    for (const seat of kept) seat.terminal = await terminalOf(seat)!.serving();
    await keysAt(kept[0].port);
    // The removed member may have been resumed before any peer could tell it.
    const stale = typed.filter(({ terminal }) => new RegExp(`Resuming ${lost.name} `).test(terminal.text));
    await Promise.all(stale.map(({ terminal }) => terminal.ended));
    if (terminalOf(lost) === undefined) await run(early, lost.terminal.folder);
    for (const { line, terminal } of typed.filter(({ terminal }) => terminal.hasEnded)) {
      const printed = terminal.text.match(/flotilla member.*/g) ?? [];
      assert(
        !printed.map(withoutAddress).includes(withoutAddress(line)),
        `${line} leads to itself:\n${terminal.text}`,
      );
    }
    lost.terminal = await terminalOf(lost)!.serving();
    lost.port = Number((await lost.terminal.says(/serves clients at \S+:(\d+)/))[1]);
  }

  async #removeFromList(seat: Seat, other: Seat): Promise<void> {
    const { ID } = (await this.#members(other.port)).find(({ name }) => name === seat.name)!;
    this.steps.push(`remove ${seat.name}`);
    await eventually("the removal", async () => {
      await this.#post(other.port, "remove", { ID });
      return (await this.#members(other.port)).length === 2 || null;
    });
  }

  #offerFor({ name }: Seat, terminals: readonly Terminal[]) {
    return eventually(
      `a command that starts ${name}`,
      async () =>
        terminals.flatMap((terminal) => terminal.offers())
          .findLast(({ line }) => (/--name (\S+)/.exec(line)?.[1] ?? "default") === name) ?? null,
    );
  }

  async #comeBackLater(): Promise<void> {
    const [seat, ...others] = this.#shuffled(this.#seats) as [Seat, ...Seat[]];
    this.steps.push("stop all");
    await Promise.all([
      seat.terminal.signal("SIGINT"),
      ...others.map((one) => one.terminal.signal(this.#signal())),
    ]);
    const { line, folder } = seat.terminal.offers().at(-1)!;
    seat.terminal = this.#type(line, folder!);
  }

  async #stop(seat: Seat): Promise<void> {
    const signal = this.#signal();
    this.steps.push(`${signal} to ${seat.name}`);
    await seat.terminal.signal(signal);
    await this.#check();
  }

  /** Obeys the running members until none is missing. */
  async #startAll(): Promise<void> {
    for (const seat of this.#shuffled(this.#seats.filter(({ terminal }) => terminal.hasEnded))) {
      const { line, folder } = await this.#offerFor(seat, this.#running.map(({ terminal }) => terminal));
      seat.terminal = await this.#type(line, folder ?? seat.terminal.folder).serving();
    }
    assert.equal(this.#running.length, NAMES.length, "no member stops by itself");
    await this.#check();
  }

  /** Each member must come to count the voters that it can reach, and a write must bear its sentence out. */
  async #check(): Promise<void> {
    const running = this.#running;
    await Promise.all(running.map(async (seat) => {
      const upCount = running.filter((one) => one === seat || ![one, seat].includes(this.#isolated!)).length;
      const expected = `${upCount} of ${this.#seats.length}`;
      await eventually(`${seat.name} counting ${expected}`, async () => {
        const [, all, few, some] = [...seat.terminal.text.matchAll(QUORUM)].at(-1) ?? [];
        return `${few ?? some ?? all} of ${all}` === expected || null;
      });
      const key = `key${++this.#writeCount}`;
      if (2 * upCount <= this.#seats.length) {
        return assert(!await put(seat.port, key, FAILED_WRITE_MS), `${seat.name} wrote with ${expected}`);
      }
      await eventually(`a write at ${seat.name}`, async () => await put(seat.port, key) || null);
      this.#acknowledged.push(key);
    }));
  }

  #type(line: string, folder: string): Terminal {
    this.steps.push(`${folder.split("/").at(-1)}$ ${line}`);
    return new Terminal(this.#bench, line, folder);
  }

  async #members(port: number): Promise<{ readonly ID: string; readonly name: string }[]> {
    return (await this.#post(port, "list", {})).members;
  }

  async #post(port: number, verb: string, body: object) {
    const request = { method: "POST", body: JSON.stringify(body) };
    return await (await fetch(`http://127.0.0.1:${port}/v3/cluster/member/${verb}`, request)).json();
  }

  #signal(): Deno.Signal {
    return this.#prng.pick(["SIGINT", "SIGKILL"] as const);
  }

  #shuffled<Item>(items: readonly Item[]): Item[] {
    const left = [...items];
    return items.map(() => left.splice(this.#prng.below(left.length), 1)[0]!);
  }
}

const SEEDS = IS_LONG_FORM ? [2, 3, 4, 5, 6, 7] : [1];

await privateCases(
  import.meta,
  Object.fromEntries(SEEDS.map((seed) => [
    `obeying the terminals keeps one cluster and every key, seed ${seed}`,
    async (bench: Bench) => {
      const walk = new Walk(bench, seed);
      await walk.run(IS_LONG_FORM ? 3 : 1).catch((cause) => {
        throw new Error(`after\n${walk.steps.join("\n")}\n${walk.screens}`, { cause });
      });
    },
  ])),
);
