// The language of a member's terminal, and of `cluster run`.

import assert from "node:assert/strict";
import { verbatim } from "#core/base/reason.ts";
import { refusal, refusalFor } from "#core/base/refusal.ts";
import { explainTls } from "#core/etcd/diagnosis/certificates.ts";
import { LOG_SENTENCES_ZH } from "#core/etcd/diagnosis/log_sentences_zh.ts";
import { SAY } from "#core/etcd/diagnosis/sentences.ts";
import { SHARED_SENTENCES_ZH } from "#core/etcd/diagnosis/sentences_zh.ts";
import { TLS_SENTENCES_ZH } from "#core/etcd/diagnosis/tls_sentences_zh.ts";
import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import { readInitialCluster } from "#core/etcd/flags/initial_cluster.ts";
import { splitLangFlag } from "#core/etcd/flags/lang_flag.ts";
import { CANNOT_JOIN } from "#core/etcd/join/refusals.ts";
import { REFUSAL_SENTENCES_ZH } from "#core/etcd/refusal_sentences_zh.ts";
import { startInNewCluster, startInRunningCluster } from "#core/etcd/start/first_start.ts";
import { STORY_SENTENCES_ZH } from "#core/etcd/story_sentences_zh.ts";
import { lineIn, refusalInChinese, withCommandLines } from "#core/etcd/terminal_text.ts";
import { localeLanguage } from "#workers/deno/process/language.ts";
import { Log, terminalRows } from "#workers/deno/process/log.ts";
import { phraseIn, RUN_SENTENCES_ZH } from "#workers/tools/local_cluster/text/sentences_zh.ts";
import { CLUSTER_SENTENCES_ZH } from "#workers/tools/local_cluster/text/start_sentences_zh.ts";
import { describeChanges } from "#workers/tools/local_cluster/text/status_changes.ts";

/** Two English words in a row, outside commands. */
const ENGLISH =
  /^(?! {2}).*(?<![\w-])(?!member add|ctl member|member list|flotilla ctl|openssl )[a-z]+ [a-z]+/im;

Deno.test("tables that are phrased together share no kind", () => {
  const memberTables = [SHARED_SENTENCES_ZH, LOG_SENTENCES_ZH, TLS_SENTENCES_ZH, REFUSAL_SENTENCES_ZH];
  for (const tables of [memberTables, [SHARED_SENTENCES_ZH, RUN_SENTENCES_ZH, CLUSTER_SENTENCES_ZH]]) {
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

Deno.test("every cause of a refused certificate is told wholly in Chinese", () => {
  const kinds =
    ("v1 isAuthority weakKey missing notTls notPlain version timeout hungUp expired notYetValid " +
      "authorityExpired untrusted usage host revoked commonName allowedHost cipher refusedOurs other").split(
        " ",
      );
  for (const kind of kinds) {
    const { cause, remedy } = explainTls({ kind, detail: "X" }, { port: "peer", checker: "a" });

    for (const sentence of [SAY.refuses("a", "b", cause), remedy]) {
      assert.doesNotMatch(lineIn("zh", sentence), ENGLISH);
    }
  }
});

Deno.test("a refused join is told wholly in Chinese, and no name can add a command to it", () => {
  const url = "http://localhost:2379", lines = [SAY.start("a\n  rm")];
  const member = { id: "00000000000000ab", name: "", peerUrls: ["http://localhost:2380"] };
  const details = {
    nothingListens: [""],
    peerPort: [url, ""],
    noQuorum: [[member], lines],
    removed: ["a", lines],
    voterDown: [member, lines],
    nameTaken: ["a"],
    otherCluster: ["a.etcd", ["a.etcd", "b.etcd"]],
  };
  const { failed: _, ...refusals } = CANNOT_JOIN;
  for (const [kind, refuse] of Object.entries(refusals)) {
    const refused = refuse(url, ...details[kind] ?? [member]);

    assert.doesNotMatch(refusalInChinese(refused), ENGLISH);
    assert.doesNotMatch(refusalInChinese(refused) + refused.remedy, /\n +rm/);
  }
});

Deno.test("the mistakes of a first start are told wholly in Chinese", () => {
  const [a, b, c] = [1, 2, 3].map((at) => `http://127.0.0.1:${at}2380`);
  const configOf = (list: string, urls = a) =>
    parseCommandLine(
      ["--name=a", `--initial-advertise-peer-urls=${urls}`, `--initial-cluster=${list}`],
      new Map(),
    );
  const typos = [`b=${b}`, `x=${a}`, `a=${b}`, `a=${b},b=${a}`, `a=${a},b=${a}`, "a=127.0.0.1:12380"];
  const errors = [...typos.map((list) => configOf(list)), configOf(`a=${a}`, `${a},${b}`)]
    .map((config) => refusalFor(readInitialCluster(config).reasons[0], verbatim("")));
  const config = configOf(`a=${a},b=${b},c=${c}`), initial = readInitialCluster(config);
  const served = initial.members.map((member) => ({ ...member, clientUrls: ["http://127.0.0.1:2379"] }));
  const clusterOf = (members: object[]) => ({ clusterId: initial.clusterId, members });
  const [own] = served.filter(({ name }) => name === "a");
  const moved = served.map((member) => ({ ...member, peerUrls: ["http://127.0.0.1:1"] }));
  const refusals = [
    ...errors,
    ...[served, [own]].map((members) => startInNewCluster(config, initial, clusterOf(members))),
    ...[null, clusterOf([own]), clusterOf(moved), clusterOf(served)]
      .map((found) => startInRunningCluster(config, initial, found)),
  ];

  for (const refused of refusals) {
    // The parentheses hold etcd's words, for searching.
    assert.doesNotMatch(refusalInChinese(refused).replace(/（[a-z' ]+）|state new/g, ""), ENGLISH);
  }
});

Deno.test("a refusal without a Chinese cause stays wholly English", () => {
  assert.equal(refusalInChinese(refusal("the disk failed", "repair it")), null);
  assert.equal(refusalInChinese(refusalFor(verbatim("the disk failed"), SAY.start("a"))), null);
});

Deno.test("cluster start tells its events in either language", () => {
  const members = ["a", "b", "c"].map((name) => ({ name, running: true, paused: false, isLearner: false }));
  const before = { members, cuts: [], delays: [], wiped: [], unmanaged: [], leader: "a" };
  const cuts = ["b", "c"].flatMap((far) => [{ from: "a", to: far }, { from: far, to: "a" }]);
  const now = { ...before, members: members.with(2, { ...members[2], running: false }), cuts, leader: null };

  const lines = describeChanges(before, now, () => null);

  assert.deepEqual(lines.map(phraseIn("zh")), [
    "c 已停止。",
    "a 与 b 和 c 之间的网络已切断。",
    "集群在等待多数派：3 个成员中有 1 个可以访问，需要 2 个。",
  ]);
  assert.equal(lines[1].text, "The network is cut from a to b and c, in both directions.");
});
