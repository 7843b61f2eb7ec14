// Members that are stopped and started again, as their terminals advise or by the obvious command.

import assert from "node:assert/strict";
import { cpSync, existsSync } from "node:fs";
import { pathOf } from "#workers/command/project.js";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { eventually, taskArguments } from "#workers/tools/local_members/member_process.ts";
import { privateCases } from "./private_cases.ts";
import { keysAt, Terminal, threeMembers } from "./terminal.ts";

function remove(name: string, port: number): Promise<true> {
  const ask = (verb: string, body = {}) =>
    askMember(`http://127.0.0.1:${port}`, `/v3/cluster/member/${verb}`, body);
  return eventually(`the removal of ${name}`, async () => {
    const member = (await ask("list")).members.find((one) => one.name === name);
    if (member === undefined) return true;
    await ask("remove", { ID: member.ID });
    return null;
  });
}

await privateCases(import.meta, {
  async "a name resumes its member, and each parting command starts its own"(bench) {
    const members = await threeMembers(bench, "--cors http://localhost:8080");
    for (const member of members) await member.signal("SIGINT");
    const [first, , third] = members.map((member) => member.offers().at(-1)!);
    await members[2].says(/To start over.* here, default.etcd, infra2.joined.etcd and infra3.joined.etcd\./s);
    assert.deepEqual(first, { line: "flotilla member", folder: members[0].folder });

    const again = [third!.line, "flotilla member --name infra2"].map((line) => new Terminal(bench, line));

    await again[0]!.says(
      /Resuming infra3 from infra3.joined.etcd, with --cors=http:..localhost:8080 as before/,
    );
    assert.deepEqual(await keysAt(2389), ["hello"]);
    const fromPage = { method: "POST", body: "{}", headers: { origin: "http://localhost:3000" } };
    for (const port of [2389, 2399]) {
      assert.equal((await fetch(`http://127.0.0.1:${port}/v3/kv/range`, fromPage)).status, 403);
    }
    assert.match((await new Terminal(bench, "flotilla member --name infra2").ended).text, /already running/);
    const founder = new Terminal(bench, "flotilla member --join localhost:2389");
    await founder.says(/Resuming default from default.etcd/);
    assert.deepEqual(await keysAt(2379), ["hello"]);

    // No part of a name is laid out as a command.
    const name = `--name "$(printf '  echo one\\n  echo two')"`;
    const odd = await new Terminal(bench, `flotilla member --join localhost:2379 --data-dir odd ${name}`)
      .serving();
    const from = founder.text.length;
    await odd.signal("SIGINT");
    await founder.says(/remove it:/, from);
    assert.doesNotMatch(founder.text + odd.text, /^ {4}echo|^\s*echo two\s*$/m);
    await new Terminal(bench, founder.offers().at(-1)!.line).says(/Resuming .* from odd/);
  },

  async "advice on starting over names no data of another cluster, running or stopped"(bench) {
    const earlier = await new Terminal(bench, "flotilla member").serving();
    await earlier.signal("SIGINT");
    await new Terminal(bench, "flotilla member --name orders --host 127.0.0.1:4379").serving();
    await new Terminal(bench, "flotilla member --join 127.0.0.1:4379 --name infra2 --data-dir o2").serving();
    // It has the name, the address and the ID of the earlier one.
    await new Terminal(bench, "flotilla member", `${bench.root}/other`).serving();
    await new Terminal(bench, "flotilla member --join localhost:2379 --name infra2 --data-dir t2").serving();
    const trial = await new Terminal(bench, "flotilla member --join localhost:2379 --name trial").serving();

    await trial.signal("SIGINT");

    await trial.says(/To start over.* here, t2 and trial.joined.etcd\./s);
  },

  async "a removed member gives one calm instruction, and advice on starting over names its data"(bench) {
    const [first, second, third] = await threeMembers(bench);
    await first.signal("SIGINT");
    await remove("default", 2389);
    await remove("infra3", 2389);

    const words = (await third.ended).text.split("permanently removed")[1]!;
    assert.doesNotMatch(words.replace(/\s+/g, " "), /No member answers|last copy/);
    assert.equal(words.match(/flotilla .*/g)!.length, 1, words);

    await second.signal("SIGINT");

    await second.says(/To start over.* here, default.etcd, infra2.joined.etcd and infra3.joined.etcd\./s);
  },

  async "status says where it has looked, and does not advise starting a cluster"(bench) {
    const { text } = await new Terminal(bench, "flotilla cluster run status").ended;

    assert.match(text, /found no cluster at the usual ports on loopback.*ctl --endpoints HOST:2379/s);
    assert.doesNotMatch(text, /start one/);
  },

  async "the data of release 0.5.0 resumes, and a new cluster beside it warns"(bench) {
    cpSync(pathOf("tests/join/folder_0.5.0"), `${bench.root}/home`, { recursive: true });

    const other = await new Terminal(bench, "flotilla member --name other").serving();
    await other.says(/other founds a new, empty cluster in other.etcd, beside the stopped default.etcd,/);
    assert.equal(other.offers().length, 3);
    await other.signal("SIGKILL");
    const first = new Terminal(bench, "flotilla member");
    await first.says(/Start infra2 or infra3\.[^]*--name infra3\n/);
    for (const { line, folder } of first.offers().slice(0, 2)) new Terminal(bench, line, folder!);

    for (const port of [2379, 2389, 2399]) assert.deepEqual(await keysAt(port), ["hello"]);
  },

  async "without default.etcd, a person gets the choices, and a script gets a new cluster"(bench) {
    const home = `${bench.root}/home`;
    cpSync(pathOf("tests/join/folder_0.5.0"), home, { recursive: true });
    Deno.removeSync(`${home}/default.etcd`, { recursive: true });

    const asked = new Terminal(bench, "flotilla member");
    assert.equal((await asked.ended).code, 1);
    assert.deepEqual(asked.offers().map(({ line }) => line.split(" ").at(-1)), ["infra2", "infra3"]);
    assert(!existsSync(`${home}/default.etcd`));

    const script = await bench.run("env", ["-C", home, Deno.execPath(), ...taskArguments()]).ready();
    assert.match(script.output, /founds a new, empty cluster.* --name infra2/);
    const join = new Terminal(bench, "flotilla member --join localhost:2379");
    await join.says(/move infra2.joined.etcd and infra3.joined.etcd to another folder/);
  },

  async "--host and etcd's flags are remembered, but a command with etcd's flags stands alone"(bench) {
    const urls = "--listen-client-urls http://localhost:7001 --advertise-client-urls http://localhost:7001";
    const lines = [
      "--host localhost:7011 --data-dir disk",
      `--name n ${urls} --initial-cluster n=http://localhost:2380`,
    ];
    for (const line of lines) {
      const member = await new Terminal(bench, `flotilla member ${line}`).serving();
      const [address] = await member.says(/serves clients at \S+/);
      await member.signal("SIGINT");

      const again = await new Terminal(bench, member.offers().at(-1)!.line).serving();

      assert(again.text.includes(address), again.text);
      await again.signal("SIGKILL");
    }
    const plain = new Terminal(bench, "flotilla member --name n --initial-cluster n=http://localhost:2380");
    await plain.says(/serves clients at http:..localhost:2379/);
  },

  async "a member that belongs is resumed before one that was removed while it was stopped"(bench) {
    const [first, second, third] = await threeMembers(bench);
    await second.signal("SIGINT");
    for (const port of [2379, 2399]) await remove("infra2", port);
    await Promise.all([first, third].map((one) => one.signal("SIGINT")));
    await new Terminal(bench, "flotilla member").says(/Start infra3/);

    const resumed = await new Terminal(bench, "flotilla member --join localhost:2379").serving();

    assert.match(resumed.text, /Resuming infra3/);
    await resumed.signal("SIGKILL");
    const named = new Terminal(bench, "flotilla member --join localhost:2379 --name infra2");
    assert.match((await named.ended).text, /infra2 was removed, and only a cluster with a quorum/);
    assert.deepEqual(named.offers().map(({ line }) => line.split(" ").at(-1)), ["infra3"]);
    await new Terminal(bench, named.offers()[0]!.line).serving();
    // infra2 has never heard of this address.
    await new Terminal(bench, "flotilla member --join localhost:2399 --name infra2").says(
      /joins anew[^]*The voters are default, infra2 and infra3/,
    );
  },
});
