// An operator who follows the members' advice to the letter, and an auditor who checks each step against the disks.
// The rule: every acknowledged write that a surviving disk holds is kept. A loss is allowed only if no disk holds
// them all, and the advice points to the part of the manual that announces it.

import assert from "node:assert/strict";
import type { DiskImage } from "#core/base/disk.ts";
import type { Prng } from "#core/base/prng.ts";
import type { Step } from "#core/etcd/diagnosis/evidence.ts";
import { type Advice, listOf, type Machine, readDisk, type Site, urlOf } from "./site.ts";

const ROUND_COUNT_MAX = 30;

export class Operator {
  readonly site: Site;
  readonly prng: Prng;
  readonly machines: Machine[] = [];
  /** What has happened, for the message of a failure. */
  readonly story: string[] = [];
  /** The kinds of the steps that were taken. */
  readonly taken = new Set<string>();
  /** Several mishaps can leave clusters of which not even the flags list each other. Each then has to keep its own writes. */
  maySplit = false;
  #owed = new Set<string>();
  /** Started since a data directory was last replaced. */
  readonly #informed = new Set<Machine>();
  /** The --initial-cluster of each last start. */
  readonly #startedWith = new Map<Machine, string>();
  #writeCount = 0;

  constructor(site: Site, prng: Prng) {
    this.site = site;
    this.prng = prng;
  }

  get alive(): Machine[] {
    return this.machines.filter(({ isGone }) => !isGone);
  }

  shuffled<T>(list: readonly T[]): T[] {
    const left = [...list];
    return list.map(() => left.splice(this.prng.below(left.length), 1)[0]!);
  }

  async start(machine: Machine): Promise<void> {
    if (machine.isGone || this.site.runs(machine)) return;
    if (this.site.diskOf(machine) === null) machine.firstFlags = { ...machine.flags };
    this.#informed.add(machine);
    this.#startedWith.set(machine, machine.flags["initial-cluster"]!);
    await this.site.start(machine);
    this.story.push(`  start ${machine.name}${this.site.runs(machine) ? "" : ": refused"}`);
  }

  async stop(...machines: Machine[]): Promise<void> {
    for (const machine of machines) await this.site.stop(machine);
  }

  setDisk(machine: Machine, image: DiskImage | null): void {
    this.#informed.clear();
    this.site.setDisk(machine, image);
  }

  async write(machine: Machine): Promise<boolean> {
    const key = `k${++this.#writeCount}`, isAcknowledged = await this.site.put(machine, key);
    if (isAcknowledged) {
      this.#owed.add(key);
      this.story.push(`  put ${key} on ${machine.name}`);
    }
    return isAcknowledged;
  }

  /** Call this after a mishap has destroyed disks. No advice can bring their writes back. */
  writeOff(): void {
    this.#owed = this.#owed.intersection(new Set(this.alive.flatMap((one) => this.#keysOn(one))));
  }

  /** Follows advice until every machine is in one working cluster, and checks the rule. */
  async repair(): Promise<void> {
    for (let round = 0, quietCount = 0;; round++) {
      assert(round < ROUND_COUNT_MAX, "the advice goes in a circle");
      await this.site.settle();
      if (await this.#followOne()) continue;
      // Whatever has no advice of its own is started again, to hear what it says.
      const stopped = this.shuffled(this.alive.filter((one) => !this.site.runs(one)));
      for (const machine of stopped) await this.start(machine);
      await this.site.settle();
      if (stopped.some((one) => this.site.runs(one)) || await this.#followOne()) continue;
      await this.site.stall?.();
      if (!await this.#followOne("recovery") && ++quietCount > 1) break;
    }
    // A new cluster that waits for a machine has nothing to recover.
    const isUnused = (one: Machine) =>
      !this.site.diskOf(one) || readDisk(this.site.diskOf(one)!).lastTerm <= 1;
    if (this.#owed.size > 0 || !this.alive.every(isUnused) || this.alive.length === this.machines.length) {
      await this.assertWhole();
    }
  }

  async assertWhole(): Promise<void> {
    for (const machine of this.alive) {
      const advice = await this.site.adviceOf(machine), said = advice.map(({ text }) => text).join("\n");
      assert(await this.write(machine), `dead end: ${machine.name} takes no write, and says: ${said}`);
      assert(!advice.some(({ isMistake }) => isMistake), `dead end: ${machine.name} says: ${said}`);
    }
    await this.site.settle();
    const lists = await Promise.all(this.alive.map((one) => this.site.membersOf(one)));
    for (const [at, { name }] of this.alive.entries()) {
      const apart = this.alive.filter((other) =>
        this.#startedWith.get(this.alive[at]!)!.includes(urlOf(other)) &&
        !lists[at]!.some((member) => member.name === other.name)
      );
      assert(apart.length === 0, `split: ${name} says nothing of ${apart.map((one) => one.name)}`);
    }
    await this.stop(...this.alive);
    const disks = this.alive.map((machine, at) => ({
      name: machine.name,
      keys: new Set(this.#keysOn(machine)),
      cluster: this.maySplit ? lists[at]!.map(({ peerUrls }) => peerUrls).sort().join() : "",
    }));
    for (const { name, keys, cluster } of disks) {
      const isElsewhere = (key: string) =>
        disks.some((disk) => disk.keys.has(key)) &&
        !disks.some((disk) => disk.cluster === cluster && disk.keys.has(key));
      const lost = [...this.#owed.difference(keys)].filter((key) => !isElsewhere(key));
      assert(lost.length === 0, `harm: ${name} lacks ${lost}`);
    }
  }

  /** The recovery is for when a majority cannot return, so it is taken only when nothing else helps. */
  async #followOne(only?: "recovery"): Promise<boolean> {
    for (const machine of this.shuffled(this.alive)) {
      for (const advice of await this.site.adviceOf(machine)) {
        if (advice.kind === "recovery" !== (only === "recovery")) continue;
        if (await this.#follow(machine, advice)) return true;
      }
    }
    return false;
  }

  async #follow(adviser: Machine, { ways, text }: Advice): Promise<boolean> {
    if (/cannot fetch cluster info|error validating peerURLs/.test(text)) {
      return await this.#correctList(adviser);
    }
    if (ways.length > 0) this.story.push(`${adviser.name}: ${text}`);
    const choice = `${ways.find(({ loses }) => loses)?.loses}`;
    for (const { steps, loses = [] } of ways.filter(({ loses }) => !loses || `${loses}` === choice)) {
      const isAnnounced = loses.length > 0 || steps.some(({ kind }) => kind === "recover");
      if (isAnnounced) assert.match(text, /"(Two clusters|A lost majority)"/);
      const isAvoidable = isAnnounced &&
        this.alive.some((one) => this.#owed.isSubsetOf(new Set(this.#keysOn(one))));
      let doneCount = 0;
      for (const step of steps) {
        if (!await this.#take(step)) break;
        this.story.push(`  done: ${JSON.stringify(step)}`);
        this.taken.add(step.kind);
        doneCount += 1;
      }
      const before = this.#owed;
      if (doneCount === 0) continue;
      this.writeOff();
      const lost = [...before.difference(this.#owed)];
      assert(lost.length === 0 || (isAnnounced && !isAvoidable), `harm: no disk has ${lost} any more`);
      return true;
    }
    return false;
  }

  /** @returns false if that is not possible. */
  async #take(step: Step): Promise<boolean> {
    const { site } = this, named = (name: string) => this.alive.find((one) => one.name === name);
    const machine = "name" in step ? named(step.name) : undefined;
    if ("name" in step && machine === undefined) return false;
    switch (step.kind) {
      case "start": {
        const stopped = this.shuffled(
          step.names.flatMap((name) => named(name) ?? []).filter((one) => !site.runs(one)),
        );
        const started = () => stopped.filter((one) => site.runs(one));
        for (const one of stopped) if (started().length < step.count) await this.start(one);
        await site.settle();
        return started().length > 0;
      }
      case "recheck":
        if (this.#informed.has(machine!)) return false;
        await this.start(machine!);
        return true;
      case "startAfresh":
        return await this.#startAfresh(machine!, {});
      case "agree": {
        const model = this.prng.pick(this.alive), list = model.firstFlags["initial-cluster"];
        const flags = firstValues(model, step.flags);
        const odd = this.alive.filter((one) =>
          site.runs(one) && Object.entries(flags).some(([name, value]) => one.firstFlags[name] !== value) &&
          this.#keysOn(one).length === 0 && list!.includes(urlOf(one))
        );
        for (const one of odd) await this.#startAfresh(one, flags);
        return odd.length > 0;
      }
      case "join":
        return await this.#joinAsTold(machine!, step);
      case "grow": {
        const [host] = this.#at(step.endpoint) as [Machine];
        const others = step.names.flatMap((name) => named(name) ?? []).filter((one) => !site.runs(one));
        const withData = others.filter((one) => site.diskOf(one) !== null);
        for (const one of withData) await this.start(one);
        return withData.length > 0 || (others.length > 0 && await this.join(others[0]!, host, "add"));
      }
      case "updateUrl":
        for (const host of this.#at(step.endpoint)) {
          const url = step.peerUrls[0]!,
            entry = (await site.membersOf(host)).find(({ id }) => id === step.id);
          if (entry?.peerUrls[0] !== url && await site.change(host, { kind: "update", id: step.id, url })) {
            return true;
          }
        }
        return false;
      case "remove":
        for (const host of this.#at(step.endpoint)) {
          const entry = (await site.membersOf(host)).find(({ id }) => id === step.id);
          const owner = this.alive.find((one) =>
            entry?.name === one.name || entry?.peerUrls.includes(urlOf(one))
          );
          if (entry && !(owner && site.diskOf(owner)) && await site.change(host, step)) return true;
        }
        return false;
      case "dropForce":
        delete machine!.flags["force-new-cluster"];
        await this.stop(machine!);
        await this.start(machine!);
        return true;
      case "recover":
        return await this.#recover(step);
    }
  }

  async #joinAsTold(machine: Machine, step: Extract<Step, { kind: "join" }>): Promise<boolean> {
    if (step.how === "add") {
      assert.deepEqual(step.peerUrls, [urlOf(machine)], "the advice adds another URL");
      for (const host of this.#at(step.endpoint)) {
        assert(host !== machine, "the advice sends a request to the member that it stops");
        if (await this.join(machine, host, "add", step.replaces)) return true;
      }
      return false;
    }
    const host = this.alive.find(({ name }) => name === step.host);
    return host !== undefined && this.site.runs(host) &&
      await this.#startAfresh(
        machine,
        step.how === "sameFlags"
          ? firstValues(host, step.flags)
          : { "initial-cluster": step.initialCluster, "initial-cluster-state": "existing" },
      );
  }

  #at(endpoints: string): Machine[] {
    return this.alive.filter(({ flags }) => endpoints.split(",").includes(flags["advertise-client-urls"]!));
  }

  /** The remedy for a first start as "existing" with an outdated list: name the running members, or start anew. */
  async #correctList(machine: Machine): Promise<boolean> {
    for (const host of this.alive) {
      const entry = (await this.site.membersOf(host)).find(({ peerUrls }) => peerUrls[0] === urlOf(machine));
      if (entry?.clientUrls.length === 0) return await this.join(machine, host, "existing");
      if (!await this.write(host)) continue;
      await this.updateUrl(host, urlOf(host));
      if (await this.join(machine, host, "add", entry?.id)) return true;
    }
    return this.alive.every((one) => this.site.diskOf(one) === null) &&
      await this.#startAfresh(machine, {
        "initial-cluster-state": "new",
        "initial-cluster": listOf([machine]),
      });
  }

  async #startAfresh(machine: Machine, flags: Machine["flags"]): Promise<boolean> {
    await this.stop(machine);
    this.setDisk(machine, null);
    Object.assign(machine.flags, flags);
    await this.start(machine);
    await this.site.settle();
    return true;
  }

  async join(
    machine: Machine,
    host: Machine,
    how: "add" | "existing",
    replaces?: string,
  ): Promise<boolean> {
    const url = urlOf(machine);
    if (replaces && !await this.site.change(host, { kind: "remove", id: replaces })) return false;
    if (how !== "existing") {
      await this.site.settle();
      if (!await this.site.change(host, { kind: "add", url })) return replaces !== undefined;
    }
    const list = (await this.site.membersOf(host)).map(({ name, id, peerUrls: [one] }) =>
      `${one === url ? machine.name : name || id}=${one}`
    );
    return list.length > 0 &&
      await this.#startAfresh(machine, {
        "initial-cluster": list.join(),
        "initial-cluster-state": "existing",
      });
  }

  async updateUrl(machine: Machine, url: string): Promise<boolean> {
    for (const host of [machine, ...this.alive]) {
      const entry = (await this.site.membersOf(host)).find(({ name }) => name === machine.name);
      if (entry === undefined || entry.peerUrls[0] === url) continue;
      if (await this.site.change(host, { kind: "update", id: entry.id, url })) return true;
    }
    return false;
  }

  async #recover({ clusterId, revisionMin, except }: Extract<Step, { kind: "recover" }>): Promise<boolean> {
    const { site } = this;
    await this.stop(...this.alive);
    const disks = this.alive.filter((one) => !except.includes(one.name) && site.diskOf(one))
      .map((machine) => ({ machine, ...readDisk(site.diskOf(machine)!) }));
    const foreign = disks.filter((disk) => disk.clusterId !== clusterId && disk.keys.length > 0).map((
      { machine },
    ) => machine);
    const newest = disks.filter((disk) =>
      disk.clusterId === clusterId && disk.state.kv.revision >= revisionMin
    ).sort((a, b) =>
      Math.sign(b.keys.length) - Math.sign(a.keys.length) || b.lastTerm - a.lastTerm ||
      b.lastIndex - a.lastIndex
    )[0]?.machine;
    if (newest === undefined) return false;
    // The start for the comparison.
    delete newest.flags["force-new-cluster"];
    await this.start(newest);
    await this.stop(newest);
    newest.flags["force-new-cluster"] = "true";
    await this.start(newest);
    delete newest.flags["force-new-cluster"];
    await site.settle();
    await this.updateUrl(newest, urlOf(newest));
    for (const machine of this.alive.filter((one) => one !== newest)) {
      await (foreign.includes(machine) ? this.start(machine) : this.join(machine, newest, "add"));
    }
    return true;
  }

  #keysOn(machine: Machine): string[] {
    const image = this.site.diskOf(machine);
    return image === null ? [] : readDisk(image).keys;
  }
}

function firstValues({ firstFlags }: Machine, names: readonly string[]): Machine["flags"] {
  return Object.fromEntries(names.map((name) => [name, firstFlags[name]!]));
}
