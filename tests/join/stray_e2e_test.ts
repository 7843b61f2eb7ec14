// A second cluster at the first member's address, with joiners of its own. Both sides must name the newer one.

import assert from "node:assert/strict";
import { recordIn } from "#workers/deno/restart/start_file.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import type { Bench } from "../support/tools.ts";
import { privateCases } from "./private_cases.ts";
import { keysAt, put, Terminal, threeMembers } from "./terminal.ts";

const OLD_ADVICE = /another\s+history|Recover\s+cluster/;

/** It has more keys than the README's cluster, and after three restarts a higher term. */
async function strayCluster(bench: Bench, joinerCount: number, restartCount: number): Promise<Terminal[]> {
  const start = (line: string) => new Terminal(bench, line, `${bench.root}/elsewhere`).serving();
  for (let restart = 0; restart < restartCount; restart++) {
    await (await start("flotilla member")).signal("SIGKILL");
  }
  const members = [await start("flotilla member")];
  for (const key of ["a", "b", "c"]) await eventually("a write", async () => await put(2379, key) || null);
  while (members.length <= joinerCount) {
    members.push(await start("flotilla member --join localhost:2379"));
    await members[0]!.says(new RegExp(`infra${members.length} joined`));
  }
  return members;
}

/** They do when the real founder is back, although they have a majority. */
async function assertJoinersGiveWay(bench: Bench, first: Terminal, survivors: Terminal[]): Promise<void> {
  await first.signal("SIGINT");
  const [founder, ...joiners] = await strayCluster(bench, 2, IS_LONG_FORM ? 3 : 0);
  for (const one of survivors) {
    await one.says(/Stop default at \S+, infra2 at \S+2409 and infra3 at \S+2419,/);
  }
  await founder!.signal("SIGINT");

  const back = new Terminal(bench, first.offers().at(-1)!.line);

  for (const joiner of joiners) await joiner.says(/belongs to an older cluster[^]*stop this member/);
  assert.doesNotMatch(joiners[0]!.text, /also\s+default/, "that address is the real member's now");
  for (const port of [2379, 2389, 2399]) assert.deepEqual(await keysAt(port), ["hello"]);
  for (const member of [...joiners, back]) await member.signal("SIGINT");
  assert.match(joiners[0]!.text, /infra2.joined.etcd holds the separate cluster/);
  assert.equal(back.offers().at(-1)?.line, "flotilla member");
  for (const one of [back, ...survivors]) assert.doesNotMatch(one.text, /stop\s+this\s+member/);
  for (const one of [back, ...survivors, ...joiners]) assert.doesNotMatch(one.text, OLD_ADVICE);
}

await privateCases(import.meta, {
  async "a stray cluster does not stop the last survivor, whose advice leads back to the keys"(bench) {
    const [first, second, survivor] = await threeMembers(bench);
    await Promise.all([first.signal("SIGINT"), second.signal("SIGINT")]);

    const strays = await strayCluster(bench, 1, 3);

    await survivor.says(/Stop default at http:..localhost:2379 and infra2 at http:..localhost:2389,/);
    await strays[0]!.says(/stop this member, and also infra2 at http:..localhost:2389\./);
    const from = survivor.text.length;
    for (const stray of strays) await stray.signal("SIGINT");
    assert.match(strays[0]!.text, /default.etcd holds the separate cluster/);
    await survivor.says(/Start default or infra2[^]*?--name infra2\n/, from);
    for (const { line, folder } of survivor.offers(from).slice(-2)) new Terminal(bench, line, folder!);
    for (const port of [2379, 2389, 2399]) assert.deepEqual(await keysAt(port), ["hello"]);
    assert.doesNotMatch(survivor.text, OLD_ADVICE);
  },

  async "a lone founder gives way, even if its folder is the older one, and so do a stray one's joiners"(
    bench,
  ) {
    const startElsewhere = () => new Terminal(bench, "flotilla member", `${bench.root}/older`).serving();
    await (await startElsewhere()).signal("SIGINT");
    const [first, ...survivors] = await threeMembers(bench);
    await first.signal("SIGINT");

    const stray = await startElsewhere();

    await stray.says(/stop this member/);
    for (const one of survivors) await one.says(/has founded a cluster of its own, and does not count/);
    await stray.signal("SIGINT");
    const resumed = await new Terminal(bench, first.offers().at(-1)!.line).serving();
    for (const port of [2379, 2389, 2399]) assert.deepEqual(await keysAt(port), ["hello"]);
    for (const one of survivors) assert.doesNotMatch(one.text, /stop\s+this\s+member/);

    await assertJoinersGiveWay(bench, resumed, survivors);
  },

  async "a stray founder warns and is not counted, but one that was meant can be kept and resumed"(bench) {
    const [first, second, survivor] = await threeMembers(bench, "", `${bench.root}/third`);
    await Promise.all([first.signal("SIGINT"), second.signal("SIGINT")]);
    await survivor.says(/Start default or infra2/);

    const stray = new Terminal(bench, "flotilla member", survivor.folder);

    await stray.says(/Another cluster is calling default from http:..localhost:2400/);
    await survivor.says(/does not have default's data/);
    assert.doesNotMatch(survivor.text, /is back|Recover/);
    const seen = survivor.text.length;
    await stray.signal("SIGINT");
    await survivor.says(/Start default or infra2[^]*--name infra2\n/, seen);
    const { line, folder } = survivor.offers(seen)[0]!;
    assert.deepEqual([stray.offers(), folder], [[], null], "the stray's data is not offered");
    assert.match((await new Terminal(bench, line, `${bench.root}/wrong`).ended).text, /cannot join/);
    const back = await new Terminal(bench, line, first.folder).serving();
    assert.deepEqual(await keysAt(2399), ["hello"]);
    await back.signal("SIGINT");

    const fresh = await new Terminal(bench, "flotilla member", `${bench.root}/elsewhere`).serving();
    await fresh.says(/To keep this cluster instead, stop them/);

    await survivor.signal("SIGINT");
    await eventually("a write", async () => await put(2379, "new") || null);
    await fresh.says(/The problem is over/);
    assert.equal(recordIn(`${fresh.folder}/default.etcd`)!.isStray, false);
    const from = fresh.text.length;
    await fresh.signal("SIGINT");

    assert.doesNotMatch(fresh.text.slice(from), /separate\s+cluster|Delete\s+it/);
    new Terminal(bench, fresh.offers().at(-1)!.line, fresh.folder);
    assert.deepEqual(await keysAt(2379), ["new"]);
  },
});
