// The language of a member's terminal, and of `cluster run`.

import assert from "node:assert/strict";
import { LOG_SENTENCES_ZH } from "#core/etcd/diagnosis/log_sentences_zh.ts";
import { SAY } from "#core/etcd/diagnosis/sentences.ts";
import { SHARED_SENTENCES_ZH } from "#core/etcd/diagnosis/sentences_zh.ts";
import { splitLangFlag } from "#core/etcd/flags/lang_flag.ts";
import { STORY_SENTENCES_ZH } from "#core/etcd/story_sentences_zh.ts";
import { lineIn, withCommandLines } from "#core/etcd/terminal_text.ts";
import { localeLanguage } from "#workers/deno/process/language.ts";
import { Log, terminalRows } from "#workers/deno/process/log.ts";
import { RUN_SENTENCES_ZH } from "#workers/tools/local_cluster/sentences_zh.ts";

Deno.test("tables that are phrased together share no kind", () => {
  for (const tables of [[SHARED_SENTENCES_ZH, LOG_SENTENCES_ZH], [RUN_SENTENCES_ZH]]) {
    const kinds = [...tables, STORY_SENTENCES_ZH].flatMap(Object.keys);

    assert.deepEqual(kinds.filter((kind, at) => kinds.indexOf(kind) !== at), []);
  }
});

Deno.test("the most specific locale variable decides", () => {
  const languageOf = (env: object) => localeLanguage(new Map(Object.entries(env)));

  assert.equal(languageOf({ LANG: "zh_CN.UTF-8" }), "zh");
  assert.equal(languageOf({ LANG: "zh_TW", LC_ALL: "C" }), "en");
  assert.equal(languageOf({ LANG: "de_DE", LC_MESSAGES: "zh_CN", LC_ALL: "" }), "zh");
});

Deno.test("--lang leaves the command line, unless it is another flag's value", () => {
  assert.deepEqual(splitLangFlag(["--debug", "-lang", "zh", "--name=a"]), {
    lang: "zh",
    args: ["--debug", "--name=a"],
  });
  assert.deepEqual(splitLangFlag(["--name", "--lang"]), { lang: null, args: ["--name", "--lang"] });
  assert.deepEqual(splitLangFlag(["--lang"]), { lang: "", args: [] });
});

Deno.test("a diagnosis is in Chinese on the terminal, and in English in a file of the same log", () => {
  const written = ["", ""];
  const outputs = [true, false].map((isTerminal, at) => ({
    isTerminal: () => isTerminal,
    writeSync: (bytes: Uint8Array) => (written[at] += new TextDecoder().decode(bytes), bytes.length),
  }));
  const log = Object.assign(new Log("info", "text", outputs), { language: "zh" });

  log.write("warn", "diagnosis", (language) => lineIn(language, SAY.removed("a")));

  assert.match(written[0]!, /a 已被移出集群/);
  assert.match(written[1]!, /diagnosis: a was removed/);
});

Deno.test("in Chinese too, a command has its own line, a name cannot make one, and rows fit", () => {
  const sentence = SAY.moveUrl("a\n  rm", SAY.command("ctl member update"));

  assert.deepEqual(withCommandLines(sentence, "zh").split("\n").slice(1), ["  ctl member update"]);
  const text = "请停止这个成员，".repeat(20), rows = terminalRows(text, 2);
  assert.equal(rows.join(""), text);
  assert(rows.every((row) => 2 * row.length < 100));
});
