// `--host NAME` on a machine with two networks. Each case has a network and an /etc/hosts of its own.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import type { Bench } from "../support/tools.ts";
import { failure, Laptop, serving } from "./laptop.ts";
import { privateCases } from "./private_cases.ts";

const [VPN, CAFE] = ["10.8.0.2", "192.168.50.7"];

/** @returns a function that changes what the name "laptop" stands for. */
function setUp({ root }: Bench, address: string): (address: string) => void {
  const name = (address: string) =>
    Deno.writeTextFileSync(`${root}/hosts`, `127.0.0.1 localhost\n${address} laptop\n`);
  name(address);
  const addresses = [VPN, CAFE].map((one) => `ip address add ${one}/32 dev lo`).join(" && ");
  execFileSync("sh", ["-c", `PATH=$PATH:/usr/sbin; ${addresses} && mount --bind ${root}/hosts /etc/hosts`]);
  return name;
}

/** The addresses at which the port is open. */
async function openAt(port: number): Promise<string[]> {
  const isOpen = (hostname: string) =>
    Deno.connect({ hostname, port }).then((one) => (one.close(), true), () => false);
  const hosts = ["127.0.0.1", VPN, CAFE], open = await Promise.all(hosts.map(isOpen));
  return hosts.filter((_, at) => open[at]);
}

await privateCases(import.meta, {
  async "a founder and a joiner listen at their name's address, also when they resume"(bench) {
    const rename = setUp(bench, VPN), laptop = new Laptop(bench);
    const commands = ["--host laptop", "--join laptop --host laptop"];
    for (const [founder, joiner] of [commands, commands, ["--host laptop", "--join laptop"]]) {
      const first = laptop.member(founder);
      await first.printed(/With etcd, you would run/);
      const members = await Promise.all([first, laptop.member(joiner)].map(serving));

      for (const port of [2379, 2389]) {
        assert.deepEqual([await openAt(port), await openAt(port + 1)], [["127.0.0.1", VPN], [VPN]]);
      }
      await Promise.all(members.map((member) => member.kill()));
    }

    rename("127.0.1.1");
    assert.match((await failure(laptop.member("--host laptop"))).output, /only this machine can reach/);
  },

  async "a name without an address on a network is refused, with a command that works"(bench) {
    const rename = setUp(bench, VPN), laptop = new Laptop(bench);
    for (const address of ["127.0.1.1", "203.0.113.9"]) {
      rename(address);

      const output = await laptop.refused("--host laptop --name a");

      assert(output.includes(`the name laptop is ${address}`), output);
      const member = await serving(laptop.member(/run:\s+\S.* member (.*)/.exec(output)![1], address));
      assert.deepEqual(await openAt(2379), ["127.0.0.1", VPN, CAFE]);
      await member.kill();
    }
  },

  async "a member that release 0.11.0 has started under a name keeps its addresses"(bench) {
    const rename = setUp(bench, VPN), laptop = new Laptop(bench);
    await (await serving(laptop.member("--host laptop"))).kill();
    Deno.copyFileSync(
      new URL("start_format_2.json", import.meta.url),
      `${bench.root}/home/default.etcd/member/start.json`,
    );
    rename("127.0.1.1");

    for (let start = 0; start < 2; start++) {
      const member = await serving(laptop.member("--host laptop"));

      assert.deepEqual(await openAt(2379), ["127.0.0.1", VPN, CAFE]);
      await member.kill();
    }
  },
});
