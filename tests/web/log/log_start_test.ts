// Tests the labels of internal log entries, and which of them count as the cluster's bootstrap.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { memberId } from "#core/base/ids.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { entryCaption } from "#core/member/facts/entry_labels.ts";
import { encodeLogCommand, type LogRequest } from "#core/member/wire/request_codec.ts";
import type { LogCell } from "#core/member/view/view.ts";
import { lastBootstrapIndex } from "#core/member/view/setup.ts";
import { logEn } from "#web/watch/drawings/log/en.ts";
import { logZh } from "#web/watch/drawings/log/zh.ts";
import { commandOf } from "#web/watch/model/entry_command.ts";
import { describeCommand, shortCommand } from "#web/watch/drawings/log/entry_words.ts";

const describeEntry = (caption, text) => describeCommand(commandOf(caption, { members: [] }), text);

const ID = "0000000000000001";

/** A label with "=" is a put, whatever its key. */
function captionOf(label: string) {
  const [key, value] = label.split("=").map(utf8);
  const request: LogRequest = value
    ? putRequest({ key: key!, value })
    : label === "clusterVersion"
    ? { kind: "clusterVersion", version: "3.4.0" }
    : { kind: "publish", member: memberId(ID), name: label.split(" ")[1]!, clientUrls: [] };
  const data = label === "no-op" ? new Uint8Array() : encodeLogCommand(ID, request);
  return entryCaption({ index: 1, term: 1, kind: "normal", data }, []);
}

function logOf(...labels: readonly string[]): readonly LogCell[] {
  return labels.map((label, at) => ({
    index: at + 1,
    term: 1,
    kind: label.startsWith("+") ? "confChange" : "normal",
    ...label.startsWith("+") ? { label } : captionOf(label),
    safety: "applied",
  }));
}

const START = ["+infra1", "+infra2", "no-op", "hello infra1", "clusterVersion", "hello infra2"];

Deno.test("the start of a log ends before the first write and before the next leader's entry", () => {
  assert.equal(lastBootstrapIndex(logOf(...START)), 6);
  assert.equal(lastBootstrapIndex(logOf(...START, "x=1", "hello infra3")), 6);
  assert.equal(lastBootstrapIndex(logOf(...START, "no-op")), 6);
  assert.equal(lastBootstrapIndex(logOf(...START, "+infra3", "hello infra3")), 6);
  assert.equal(lastBootstrapIndex(logOf(...START).slice(2)), 0, "the first entries are in a snapshot");
  assert.equal(lastBootstrapIndex([]), 0);
});

Deno.test("an entry says what it is, in both languages; a client's entry is its own text", () => {
  assert.equal(describeEntry(captionOf("hello infra3"), logEn.matrix), "infra3 publishes its client address");
  assert.equal(describeEntry(captionOf("clusterVersion"), logZh.matrix), "领导者设定集群版本");
  assert.equal(describeEntry(captionOf("x=7"), logEn.matrix), "x=7");
});

Deno.test("a key that reads like an internal entry is still a client's write", () => {
  assert.equal(describeEntry(captionOf("hello world=1"), logEn.matrix), "hello world=1");
  assert.equal(lastBootstrapIndex(logOf(...START, "hello world=1")), 6);
});

Deno.test("a long command keeps the part that tells it from its neighbours", () => {
  const shorten = (...commands) => commands.map((command) => shortCommand(command, commands, 5));

  assert.deepEqual(shorten("x=299", "x=300"), ["x=299", "x=300"]);
  assert.deepEqual(shorten("x=1299", "x=1300"), ["…1299", "…1300"]);
  assert.deepEqual(shorten("user/17=on", "user/18=on"), ["…r/17", "…r/18"]);
  assert.deepEqual(shorten("colour=red", "shape=round"), ["colo…", "shap…"]);
  assert.deepEqual(shorten("城市=北京", "城市=上海"), ["…=北…", "…=上…"]);
  assert.deepEqual(shorten("+infra4"), ["+in…4"]);
});
