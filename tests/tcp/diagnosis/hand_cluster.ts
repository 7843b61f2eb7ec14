// Members that a person starts by hand, and an operator who does what their logs advise and knows nothing else.

import assert from "node:assert/strict";
import type { Prng } from "#core/base/prng.ts";
import { eventually, freePorts, type MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { CTL, run } from "../../ctl/programs.ts";
import { retryRequest, writes } from "../../local_cluster/terminal.ts";
import type { Bench } from "../../support/tools.ts";

interface Line {
  readonly msg: string;
  readonly diagnosis?: string;
  readonly mistake?: boolean;
}

export class HandMember {
  readonly name: string;
  readonly clientUrl: string;
  readonly peerUrl: string;
  /** For the next start. */
  readonly flags: Record<string, string>;
  readonly #bench: Bench;
  readonly #runs: MemberProcess[] = [];

  constructor(bench: Bench, name: string, scheme: string) {
    const [clientPort, peerPort] = freePorts(1)[0]!;
    this.#bench = bench;
    this.name = name;
    this.clientUrl = `http://127.0.0.1:${clientPort}`;
    this.peerUrl = `${scheme}://127.0.0.1:${peerPort}`;
    this.flags = {
      name,
      "data-dir": `${bench.root}/${name}.etcd`,
      "listen-client-urls": this.clientUrl,
      "advertise-client-urls": this.clientUrl,
      "listen-peer-urls": this.peerUrl,
      "initial-advertise-peer-urls": this.peerUrl,
      "initial-cluster-token": "ours",
      "log-format": "json",
    };
  }

  get process(): MemberProcess {
    return this.#runs.at(-1)!;
  }

  /** Of all its starts. Fails if a line is not JSON. */
  get lines(): Line[] {
    return this.#runs.flatMap(({ output }) => output.split("\n").slice(0, -1)).map((line) =>
      JSON.parse(line)
    );
  }

  /** Stops it first if it runs. */
  async start(once: Record<string, string> = {}): Promise<void> {
    await this.stop();
    this.#runs.push(
      this.#bench.member(
        Object.entries({ ...this.flags, ...once }).map(([name, value]) => `--${name}=${value}`),
      ),
    );
    await this.process.printed(/starting local member|"fatal"/);
  }

  async stop(): Promise<void> {
    await this.#runs.at(-1)?.kill();
  }

  /** Waits for a diagnosis of this kind since its last start. @returns its text. */
  async says(kind: string, words = /./): Promise<string> {
    await this.process.printed(new RegExp(`${words.source}.*"diagnosis":"${kind}".*\\n`));
    return this.lines.findLast(({ diagnosis, msg }) => diagnosis === kind && words.test(msg))!.msg;
  }
}

export const listOf = (members: readonly HandMember[]): string =>
  members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();

export class HandCluster {
  readonly bench: Bench;
  readonly members: readonly HandMember[];
  /** The member with the mistake, and the other two. */
  readonly odd: HandMember;
  readonly others: readonly [HandMember, HandMember];
  readonly #prng: Prng;

  constructor(bench: Bench, prng: Prng, scheme = "http") {
    this.bench = bench;
    this.#prng = prng;
    this.members = [1, 2, 3].map((number) => new HandMember(bench, `infra${number}`, scheme));
    for (const { flags } of this.members) flags["initial-cluster"] = listOf(this.members);
    const [odd, ...others] = this.shuffled() as [HandMember, HandMember, HandMember];
    this.odd = odd;
    this.others = others;
  }

  shuffled(members = this.members): HandMember[] {
    const left = [...members];
    return members.map(() => left.splice(this.#prng.below(left.length), 1)[0]!);
  }

  async start(members = this.members): Promise<void> {
    for (const member of this.shuffled(members)) await member.start();
  }

  async assertWorks(): Promise<void> {
    const ids = await Promise.all(this.members.map(async ({ clientUrl }) => {
      await writes(clientUrl);
      const list = await askMember<{ header: { cluster_id: string }; members: object[] }>(
        clientUrl,
        "/v3/cluster/member/list",
        {},
        { timeoutMs: 30_000 },
      );
      assert.equal(list.members?.length, 3);
      return list.header!.cluster_id;
    }));
    assert.equal(new Set(ids).size, 1);
  }

  async changeMembers(call: "add" | "remove" | "update", body: object): Promise<void> {
    await retryRequest(
      this.others[0].clientUrl,
      `/v3/cluster/member/${call}`,
      body,
      /already exist|not found/,
    );
  }

  /** Carries out the steps that the text names, for the member that it names or else the odd one. */
  async follow(advice: string): Promise<void> {
    assert.doesNotMatch(advice, /delete/i);
    const find = (pattern: RegExp) => pattern.exec(advice)?.[1];
    const named = (name?: string) => this.members.find((member) => member.name === name);
    const member = named(find(/(?:[Ss]top|Start|[Rr]estart) (infra\d)/)) ?? this.odd, { flags } = member;
    await member.stop();
    for (const [, words] of advice.matchAll(/ ctl (--endpoints=\S+ member (?:remove \w+|add \S+ \S+))/g)) {
      // A cluster refuses changes until its members have been connected for a while.
      await eventually(words!, async () => {
        const { code, error } = await run(CTL, words!.split(" "));
        assert(code === 0 || /already exist|not found/.test(error), error);
        return true;
      });
    }
    const renamed = find(/rename (\S+\.etcd|its data directory)/)?.replace(
      "its data directory",
      flags["data-dir"]!,
    );
    if (renamed) Deno.renameSync(renamed, `${renamed}.old`);
    for (const [, flag] of find(/with the (--.*) that infra/)?.matchAll(/--(\S+)/g) ?? []) {
      flags[flag!] = named(find(/that (infra\d) was first/))!.flags[flag!]!;
    }
    for (
      const [, flag, value] of advice.matchAll(/start \S+ (?:there )?with --(\S+) (existing|http\S+\d)/gi)
    ) flags[flag!] = value!;
    if (advice.includes("with the settings from")) flags["initial-cluster-state"] = "existing";
    const [, one, other] = /with --(\S+) and --(\S+) swapped/.exec(advice) ?? [];
    if (one && other) [flags[one], flags[other]] = [flags[other]!, flags[one]!];
    await member.start();
  }
}
