// Passwords are set at Flotilla members while etcd 3.4 and 3.5 join, leave, lead and are down, and members restart.
// Afterwards each password works at each member, and neither its hash nor an empty one does. For many seeds:
//
//   deno test -A --no-check tests/tcp/credentials/mixed_passwords_e2e_test.ts -- --all

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { eventually, freePorts, type MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { programOf } from "../../support/etcd_releases.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { newerEtcdTest } from "../../support/newer_etcd.ts";
import { baseMemberFlags, type Bench, withBench } from "../../support/tools.ts";
import { assertLogins, hashesAt, logIn } from "./logins.ts";

const SEEDS = IS_LONG_FORM ? Array.from({ length: 24 }, (_, at) => at + 1) : [];
const STEP_COUNT = 16;
const SETTINGS = [
  "--heartbeat-interval=50",
  "--election-timeout=500",
  "--strict-reconfig-check=false",
  "--bcrypt-cost=4",
];
const ROOT_PASSWORD = "first-secret";

type Program = "flotilla" | "3.4" | "3.5";

class Node {
  readonly ports = freePorts(1)[0]!;
  readonly url = `http://127.0.0.1:${this.ports[0]}`;
  readonly peerUrl = `http://127.0.0.1:${this.ports[1]}`;
  /** Null while it is down. */
  process: MemberProcess | null = null;
  id = "";

  constructor(readonly name: string, readonly program: Program) {}
}

/** Three Flotilla members keep a quorum for up to two of etcd. */
class MixedCluster {
  readonly ours = ["f1", "f2", "f3"].map((name) => new Node(name, "flotilla"));
  etcds: Node[] = [];
  readonly passwords = new Map([["root", ROOT_PASSWORD]]);
  #count = 0;
  #hasAuth = false;

  constructor(readonly bench: Bench, readonly prng: Prng) {}

  get nodes(): Node[] {
    return [...this.ours, ...this.etcds];
  }

  async found(): Promise<void> {
    await Promise.all(this.ours.map((node) => this.start(node, "new")));
    const { members } = await this.call("cluster/member/list", {});
    for (const node of this.ours) node.id = members.find(({ name }) => name === node.name).ID;
    await this.call("auth/user/add", { name: "root", password: ROOT_PASSWORD }, /already exists/);
    await this.call("auth/user/grant", { user: "root", role: "root" });
    await this.call("auth/enable", {}, /user name is empty/);
    this.#hasAuth = true;
  }

  async start(node: Node, state = "existing"): Promise<void> {
    const list = this.nodes.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
    const flags = baseMemberFlags(this.bench, node.name, node.ports, ...SETTINGS);
    flags.push(`--initial-cluster=${list}`, `--initial-cluster-state=${state}`);
    node.process = node.program === "flotilla"
      ? this.bench.member(flags)
      : this.bench.run(programOf(node.program)!, flags);
    await node.process.printed(/ready to serve client requests/);
  }

  async stop(node: Node): Promise<void> {
    await node.process?.kill(node.program === "flotilla" && this.prng.chance(500) ? "SIGTERM" : "SIGKILL");
    node.process = null;
  }

  /** Repeats a call as root until it succeeds, or fails as it does when an earlier attempt has succeeded. */
  call(path: string, body: object, done?: RegExp, node = this.prng.pick(this.ours)) {
    return eventually(path, async () => {
      const token = this.#hasAuth ? await logIn(node.url, "root", ROOT_PASSWORD) : undefined;
      assert.notEqual(token, null, `root cannot log in at ${node.name}`);
      const answer = await callMember(node.url, `/v3/${path}`, body, { token });
      if (answer.error !== undefined && !done?.test(answer.error)) throw new Error(answer.error);
      return answer;
    });
  }

  async setPassword(): Promise<string> {
    const name = this.prng.pick(["ann", "bob", "小明"]), password = `secret 密码 ${++this.#count}`;
    if (this.passwords.has(name)) await this.call("auth/user/changepw", { name, password });
    else await this.call("auth/user/add", { name, password }, /already exists/);
    this.passwords.set(name, password);
    return `password of ${name}`;
  }

  async join(program: Program): Promise<string> {
    const node = new Node(`e${++this.#count}`, program);
    await this.call("cluster/member/add", { peerURLs: [node.peerUrl] }, /already exists/);
    node.id = await eventually("its ID", async () => {
      const { members } = await this.call("cluster/member/list", {});
      return members.find(({ peerURLs }) => peerURLs[0] === node.peerUrl)?.ID ?? null;
    });
    this.etcds.push(node);
    // etcd joins only if the first member that it asks has applied the change.
    for (const other of this.nodes.filter(({ process }) => process !== null)) await this.catchUp(other);
    await this.start(node);
    return `${node.name} of ${program} joins`;
  }

  async leave(node: Node): Promise<string> {
    await this.call("cluster/member/remove", { ID: node.id }, /member not found/);
    await this.stop(node);
    this.etcds = this.etcds.filter((other) => other !== node);
    return `${node.name} leaves`;
  }

  async lead(node: Node): Promise<string> {
    await eventually(`${node.name} as the leader`, async () => {
      const { leader } = await this.call("maintenance/status", {});
      const from = this.nodes.find(({ id, process }) => id === leader && process !== null);
      if (from === node) return true;
      if (from !== undefined) {
        await this.call("maintenance/transfer-leadership", { targetID: node.id }, /./, from);
      }
      return null;
    });
    return `${node.name} leads`;
  }

  async catchUp(node: Node): Promise<void> {
    await this.call("kv/range", { key: btoa("k") }, undefined, node);
  }

  async restart(node: Node): Promise<string> {
    const wasUp = node.process !== null;
    await this.stop(node);
    if (!wasUp || node.program === "flotilla") await this.start(node);
    return `${node.name} ${node.process === null ? "stops" : "starts"}`;
  }

  step(): Promise<string> {
    const { prng, etcds } = this, drawn = prng.below(10);
    if (drawn < 3) return this.setPassword();
    if (drawn < 6 && etcds.length < 2) return this.join(prng.pick(["3.4", "3.5"]));
    if (drawn < 4) return this.leave(prng.pick(etcds));
    if (drawn < 8) return this.restart(prng.pick([prng.pick(this.ours), ...etcds]));
    return this.lead(prng.pick([prng.pick(this.ours), ...etcds.filter(({ process }) => process !== null)]));
  }

  async check(): Promise<void> {
    for (const node of this.etcds) if (node.process === null) await this.start(node);
    for (const node of this.nodes) await this.catchUp(node);
    const hashes = await hashesAt(this.ours[0].url, ROOT_PASSWORD);
    for (const { url } of this.nodes) await assertLogins(url, { passwords: this.passwords, hashes });
  }
}

function mixedTest(
  name: string,
  seed: number,
  play: (cluster: MixedCluster, steps: string[]) => Promise<void>,
): void {
  newerEtcdTest(name, () =>
    withBench(async (bench) => {
      const cluster = new MixedCluster(bench, new Prng(seed)), steps: string[] = [];
      await cluster.found();
      try {
        await play(cluster, steps);
        await cluster.check();
      } catch (cause) {
        throw new Error(`after: ${steps.join("; ")}`, { cause });
      }
    }));
}

for (const seed of SEEDS) {
  mixedTest(
    `passwords work at every member while etcd members come and go, seed ${seed}`,
    seed,
    async (cluster, steps) => {
      steps.push(await cluster.join(seed % 2 === 1 ? "3.4" : "3.5"));
      while (steps.length < STEP_COUNT) steps.push(await cluster.step());
    },
  );
}

mixedTest(
  "each kind of password works at etcd 3.4 and 3.5, whoever leads, restarts or leaves",
  1,
  async (cluster, steps) => {
    const add = async (name: string, password: string, at?: Node) => {
      await cluster.call("auth/user/add", { name, password }, /already exists/, at);
      cluster.passwords.set(name, password);
    };
    // An etcd 3.5 that leads must not pass a password to etcd 3.4 as a hash alone.
    steps.push(await cluster.join("3.5"), await cluster.setPassword(), await cluster.lead(cluster.etcds[0]));
    steps.push(await cluster.join("3.4"));
    const [ours] = cluster.ours, [newer, older] = cluster.etcds;

    steps.push(await cluster.lead(ours));
    await add("set at 3.5", "secret", newer);
    steps.push(await cluster.lead(older));
    await add("empty", "");
    await add("like a hash", `$2a$04$${"a".repeat(53)}`);
    await cluster.check();

    // A member that restarts while etcd 3.4 is down must remember it.
    steps.push(await cluster.leave(newer), await cluster.lead(cluster.ours[1]));
    steps.push(await cluster.restart(older), await cluster.restart(ours));
    await cluster.call("auth/user/changepw", { name: "set at 3.5", password: "changed" }, undefined, ours);
    cluster.passwords.set("set at 3.5", "changed");
  },
);
