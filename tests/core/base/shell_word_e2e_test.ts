// A command shown on the page has the same effect when it is pasted into a shell.

import assert from "node:assert/strict";
import { shellWord } from "#core/base/shell_word.ts";
import { bytesOfWord, splitWords } from "#core/etcd/ctl/words.ts";
import { equivalentCommand } from "#core/cluster/actions/action_rows.ts";
import { Prng } from "#core/base/prng.ts";
import { hostileText } from "#tests/support/hostile_text.ts";
import { has } from "#tests/support/programs.ts";

const EXAMPLES = [
  "",
  "/svc/api",
  "钥匙",
  "two words",
  "<b>",
  "a>b",
  "it's",
  'say "so"',
  "$HOME `id` $(id) \\x01",
  "*.txt",
  "~root",
  "=ls",
  "#1",
  "!42",
  "line\nbreak\ttab",
  "k\x01\\x01'",
  "\x7f\u0085é",
];

Deno.test("a quoted word is read back whole by dash, bash and the page's own command line", async () => {
  const random = new Prng(1);
  const WORDS = [...EXAMPLES, ...Array.from({ length: 500 }, () => hostileText(random))];
  const words = WORDS.map(shellWord).join(" ");

  assert.deepEqual(splitWords(`etcdctl ${words}`), { kind: "words", words: ["etcdctl", ...WORDS] });
  for (const shell of ["dash", "bash"].filter(has)) {
    const { stdout } = await new Deno.Command(shell, {
      args: ["-c", `printf '%s\\0' ${words}`],
      env: { LC_ALL: "C.UTF-8" },
    }).output();
    assert.deepEqual(new TextDecoder().decode(stdout).split("\0").slice(0, -1), WORDS);
  }
  assert.doesNotMatch(words, /[^\P{Cc}\n]/u);
});

Deno.test("bytes that are not text are quoted, too", async () => {
  const bytes = Uint8Array.of(0x6b, 0xff, 0x27, 0x5c, 0x20, 0x01, 0x80);

  const { stdout } = await new Deno.Command("bash", { args: ["-c", `printf %s ${shellWord(bytes)}`] })
    .output();

  assert.deepEqual(stdout, bytes);
  const split = splitWords(`etcdctl get ${shellWord(bytes)}`);
  assert(split.kind === "words");
  assert.deepEqual(bytesOfWord(split.words[2]!), bytes);
  assert.equal(shellWord(new TextEncoder().encode("钥匙")), "钥匙");
});

Deno.test("words that need no quotes get none", () => {
  for (const plain of ["x", "/svc/api", "http://127.0.0.1:2379", "infra1=http://10.0.0.1:2380,b", "钥匙"]) {
    assert.equal(shellWord(plain), plain);
  }
});

Deno.test("the command for a key quotes any key correctly", () => {
  assert.equal(equivalentCommand("put", ["a b", "<1>"]), "etcdctl put 'a b' '<1>'");
  assert.equal(equivalentCommand("put", ["x", ""]), "etcdctl put x ''");
  assert.equal(equivalentCommand("del", ["-x>y"]), "etcdctl del -- '-x>y'");
  assert.equal(equivalentCommand("put", ["x", "v".repeat(10_000)]).length < 60, true);
});
