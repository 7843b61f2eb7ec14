import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { Prng } from "#core/base/prng.ts";
import { loadScenario } from "#workers/tools/run/scenario_source.ts";
import { played } from "./played.ts";

const NO_ETCD = { etcd: "./no-such-etcd" };

Deno.test("the scenario in the manual runs as printed, in any encoding and with any line ending", async () => {
  const manual = Deno.readTextFileSync(new URL("../../docs/simulator.md", import.meta.url));
  const text = /^```\n(cluster .*?)```/ms.exec(manual)![1]!;
  const plain = await played(text);
  assert.equal(plain.code, 0);
  assert.doesNotMatch(plain.output, /gave up|error/);

  const file = Deno.makeTempFileSync();
  try {
    for (const [encoding, end] of [["utf8", "\r\n"], ["utf16le", "\r\n"], ["utf8", "\r\t"]] as const) {
      Deno.writeFileSync(file, Buffer.from(`\ufeff${text.replaceAll("\n", end)}`, encoding));
      assert.deepEqual(await played(loadScenario(file)!.text), plain);
    }
  } finally {
    Deno.removeSync(file);
  }
});

Deno.test("expectations decide the exit code, with or without a block", async () => {
  const codeOf = async (lines: string) => (await played(`cluster\nrun until=converged\n${lines}`)).code;

  assert.equal(await codeOf("put x 1\n----\nok: revision 2\n\nexpect leader"), 0);
  assert.equal(await codeOf("put x 1\n----\nok: revision 3"), 1);
  assert.equal(await codeOf("expect no-leader"), 1);
});

Deno.test("mistakes and simulator-only lines are named before anything starts", async () => {
  const cases = [
    ["cluster\npin n1 deadline=1s\nslow-disk n2 1s", /^test.txt:2: .*"pin n1.*\ntest.txt:3: /],
    ["cluster rules=paper", /^test.txt:1: .*rules=paper/],
    ["cluster\ncrsh n1", /^test.txt:2: .*did you mean crash/],
    ["put x 1", /^test.txt:1: there is no cluster yet/],
    ["cluster\nrun for=2s\nmember add n4\nrestart n4", /^test.txt:4: .*first: start n4/],
    ["# nothing", /no commands/],
  ] as const;
  for (const [text, message] of cases) {
    const { code, output } = await played(text, NO_ETCD);

    assert.equal(code, 2);
    assert.match(output, message);
  }
});

Deno.test("a mistyped lesson or step gets the right names", () => {
  assert.throws(() => loadScenario("lesson:two-site/force"), /did you mean two-sites/);
  assert.throws(() => loadScenario("lesson:two-sites"), /lesson:two-sites\/larger/);
  assert.equal(loadScenario("Lesson:20-Two-Sites/three")!.text, loadScenario("lesson:two-sites/three")!.text);
});

Deno.test("random lines give an exit code, and never an exception", async () => {
  const prng = new Prng(1);
  const verbs =
    'crash,restart,wipe,pause,restore-snapshot,force-new-cluster,member remove,member add,start,get,constructor,----,"'
      .split(",");
  for (let round = 0; round < 150; round++) {
    const lines = Array.from({ length: 5 }, () => `${prng.pick(verbs)} n${prng.between(1, 4)}`);
    const text = ["cluster sites=2+1L", "run for=500ms", ...lines, "run for=500ms"].join("\n");

    await assert.doesNotReject(played(text), text);
  }
});
