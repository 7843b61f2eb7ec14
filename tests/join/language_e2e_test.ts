// What a reader of the Chinese tutorials sees at a terminal.

import assert from "node:assert/strict";
import { Laptop } from "./laptop.ts";
import { privateCases } from "./private_cases.ts";
import { keysAt, Terminal } from "./terminal.ts";

const CHINESE = { LANG: "zh_CN.UTF-8", LC_ALL: "", LC_MESSAGES: "" };
/** etcd's log, and what etcdctl prints. */
const ETCDS = /^(\S+ \S+ [IWE] \| (?!diagnosis).*|OK|[Ee]rror: .*|group \d+)$/gm;
const COMMAND = /\S*(flotilla|etcd|etcdctl|kill) [ -~]*|^ +--.*/gm;

/** The lines that still have three English words in a row. */
function englishIn(text: string): string[] {
  return text.replace(ETCDS, "").replace(COMMAND, "").split("\n").filter((line) =>
    /([a-z]+ ){2}[a-z]+/i.test(line)
  );
}

await privateCases(import.meta, {
  async "under a Chinese locale, the README's session has no English sentence of ours"(bench) {
    const open = (line: string, env = CHINESE) => new Terminal(bench, `flotilla ${line}`, undefined, env);
    const members: Terminal[] = [];
    for (const line of ["member", "member --join localhost:2379", "member --join localhost:2379"]) {
      members.push(open(line));
      await members.at(-1)!.says(/观察集群：/);
    }
    const [first, second] = members;
    await first!.says(/==> infra3 已加入。法定人数是 3 个中的 2 个/);
    const typed = async (line: string, env?: typeof CHINESE) => (await open(line, env).ended).text;

    const texts = [
      await typed("ctl put hello world"),
      await typed("cluster run isolate leader"),
      await typed("ctl put hello minority"),
      await typed("ctl --endpoints=localhost:2389 put hello majority"),
    ];
    await first!.says(/default 失去了多数派/);
    texts.push(await typed("cluster run heal"), await typed("cluster run isolate nobody"));
    await first!.says(/default 已凑齐多数派/);
    const twice = await typed("member --name other");
    const inEnglish = await typed("cluster run status --lang en");
    const piped = await typed("cluster run status | cat");
    const asked = await typed("cluster run status --lang zh", { ...CHINESE, LANG: "C" });
    await second!.signal("SIGINT");
    await first!.says(/infra2 无法访问/);

    assert.match(texts[1]!, /default +运行中，与 infra2 infra3 断开[^]*属于少数派/);
    assert.match(texts[2]!, /与集群断开了[^]*^Error: .*deadline exceeded/m);
    assert.match(
      twice,
      /^error: cannot listen on .*: the port is taken\s+无法监听[^]*^ +\S*flotilla member --join/m,
    );
    assert.deepEqual([...texts, twice, ...members.map(({ text }) => text)].flatMap(englishIn), []);
    assert.match(inEnglish, /The leader is/);
    assert.match(piped, /The leader is/);
    assert.match(asked, /领导者是/);
    await open("member --name infra2 --lang en").says(/==> Resuming infra2/);
  },

  async "under a Chinese locale, cluster start has no English sentence"(bench) {
    const terminal = new Terminal(bench, "flotilla cluster start --members 1", undefined, CHINESE);

    await terminal.says(/infra1 已启动[^]*集群已就绪[^]*观察集群：[^]*实时视图/);

    assert.deepEqual(englishIn(terminal.text.replace(/Waiting for .*/g, "")), []);
  },

  async "a member's log stays English in a pipe, and a wrong --lang is refused"(bench) {
    const laptop = new Laptop(bench);

    const member = await laptop.first("--lang zh");

    assert.doesNotMatch(member.output, /\p{Script=Han}/u);
    assert.doesNotMatch(Deno.readTextFileSync(`${bench.root}/home/default.etcd/member/start.json`), /lang/);
    assert.match((await laptop.member("--lang fr").ended).output, /invalid value "fr" for --lang/);
  },

  async "the commands that replace a tutorial's three addresses form a cluster on one machine"(bench) {
    const list = [0, 1, 2].map((at) => `etcd${at}=http://10.0.1.1${at}:2380`).join();
    const members = await Promise.all([0, 1, 2].map(async (at) => {
      const url = `http://10.0.1.1${at}`;
      const { text } = await new Terminal(
        bench,
        `flotilla member -name etcd${at} -initial-advertise-peer-urls ${url}:2380 -listen-peer-urls ${url}:2380 ` +
          `-listen-client-urls ${url}:2379,http://127.0.0.1:2379 -advertise-client-urls ${url}:2379 ` +
          `-initial-cluster-token my-etcd-cluster -initial-cluster ${list} -initial-cluster-state new`,
        undefined,
        at === 0 ? CHINESE : {},
      ).ended;
      if (at === 0) assert.deepEqual(englishIn(text), []);
      return await new Terminal(bench, /flotilla member --.*/.exec(text)![0]).serving();
    }));

    assert.deepEqual(await keysAt(2379), []);
    assert.match(
      (await new Terminal(bench, "flotilla cluster run isolate etcd1").ended).text,
      /cut off from/,
    );
    await members[1]!.says(/drops all messages to and from etcd0 and etcd2/);
  },
});
