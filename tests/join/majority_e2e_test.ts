// The README's two experiments, and what a newcomer is told when the default member fails.

import assert from "node:assert/strict";
import { pathOf } from "#workers/command/project.js";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { enableAuth } from "../local_cluster/terminal.ts";
import type { Bench } from "../support/tools.ts";
import { privateCases } from "./private_cases.ts";
import { keysAt, Terminal, threeMembers } from "./terminal.ts";

/** A busy machine may cause an election at any time, and the README takes the first member for the leader. */
async function makeFirstLeader(first: Terminal): Promise<void> {
  const status = async () =>
    await (await fetch("http://127.0.0.1:2379/v3/maintenance/status", { method: "POST" })).json();
  await eventually(`default as the leader\n${first.text}`, async () => {
    const { header, leader } = await status();
    if (leader === header.member_id) return true;
    for (const port of [2389, 2399]) {
      await askMember(`http://127.0.0.1:${port}`, "/v3/maintenance/transfer-leadership", {
        targetID: header.member_id,
      });
    }
    return null;
  });
}

function type(bench: Bench, line: string, folder?: string) {
  return new Terminal(bench, line, folder).ended;
}

function succeeds(bench: Bench, line: string): Promise<true> {
  return eventually(line, async () => /^OK$/m.test((await type(bench, line)).text) || null);
}

function commandsIn(text: string): string[] {
  return text.match(/flotilla ctl .*/g) ?? [];
}

await privateCases(import.meta, {
  async "the README's write succeeds only on the majority, and a crash is no hand-over"(bench) {
    const [english, chinese] = ["README.md", "README.zh.md"].map((name) =>
      /^\.\/flotilla cluster run isolate[^`]*/m.exec(Deno.readTextFileSync(pathOf(name)))![0].match(
        /flotilla .*/g,
      )!
    );
    assert.deepEqual(chinese, english);
    const [isolate, minority, majority, heal] = english!, [first, second, third] = await threeMembers(bench);
    await makeFirstLeader(first);

    const { text } = await type(bench, isolate!, `${bench.root}/any`);
    const failed = await type(bench, minority!);

    assert.match(
      text,
      /default is 1 of 3 voters, a minority[^]*infra2 and infra3 are 2 of 3 voters, a majority/,
    );
    assert.equal(commandsIn(text)[0], minority);
    await first.says(/Injected fault: this member drops all messages to and from infra2 and infra3\./);
    await first.says(/has lost its majority/);
    assert.doesNotMatch(first.text, /firewall|member remove/);
    assert.equal(failed.code, 1);
    assert.match(failed.text, /2379 is cut off from its cluster\.\nThe cluster still works: infra2 /);
    for (const line of [majority!, commandsIn(text)[1]!, commandsIn(failed.text)[0]!]) {
      await succeeds(bench, line);
    }
    assert.doesNotMatch((await type(bench, heal!)).text, /ctl|stopped|cut off/);
    assert.deepEqual(await keysAt(2379), ["hello"]);

    await makeFirstLeader(first);
    const from = second.text.length;
    await first.signal("SIGKILL");
    await second.says(/infra\d[^\n]* is the leader in term/, from);
    assert.doesNotMatch(second.text.slice(from), /default\s+handed\s+over/);

    const [remove] = commandsIn((await type(bench, "flotilla cluster run remove default")).text);
    await eventually("the removal", async () => (await type(bench, remove!)).code === 0 || null);
    await third.says(/default was removed/);
  },

  async "Ctrl-C on the leader is told as a hand-over, and ctl then names a member that works"(bench) {
    const [first, ...others] = await threeMembers(bench);
    await makeFirstLeader(first);

    await first.signal("SIGINT");

    const [, successor] = await first.says(/default handed over the leadership to (\w+) before stopping/);
    for (const other of others) {
      await other.says(new RegExp(`default handed over the leadership to ${successor}\\.`));
    }
    const piped = await new Deno.Command(pathOf("flotilla"), {
      args: ["ctl", "put", "a b", "1"],
      cwd: first.folder,
    }).output();
    const [stdout, stderr] = [piped.stdout, piped.stderr].map((bytes) => new TextDecoder().decode(bytes));
    assert.deepEqual([piped.code, stdout], [1, ""]);
    assert.match(
      stderr!,
      /^Nothing listens at \S+\nThe cluster still works.*\n.*:2389 put 'a b' 1\nError: context dead/,
    );
    assert.deepEqual(await keysAt(2389), ["hello"], "the write is not sent elsewhere");
    const quick = "flotilla ctl --command-timeout=1s";
    const elsewhere = await type(bench, `${quick} --user root:hunter2 get hello`, `${bench.root}/elsewhere`);
    assert.match(elsewhere.text, /Repeat the command with --endpoints=\S+:2389\./);
    assert.doesNotMatch(elsewhere.text, /hunter2/);
    assert.doesNotMatch(
      (await type(bench, `${quick} --endpoints=localhost:2379 get hello`)).text,
      /still works/,
    );
    await enableAuth("http://127.0.0.1:2389");
    assert.match((await type(bench, `${quick} get hello`)).text, /still works: infra2/, "without a login");
    await others[0].signal("SIGKILL");
    assert.doesNotMatch((await type(bench, `${quick} get hello`)).text, /still works/);
  },
});
