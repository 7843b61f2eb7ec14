// Tests the labels of internal log entries, and which of them count as the cluster's bootstrap.

import assert from "node:assert/strict";
import type { LogCell } from "#core/member/view/view.ts";
import { lastBootstrapIndex } from "#web/watch/log/log_window.ts";
import { entryWords } from "#web/watch/log/entry_words.ts";

function logOf(...labels: readonly string[]): readonly LogCell[] {
  return labels.map((label, at) => ({
    index: at + 1,
    term: 1,
    kind: label.startsWith("+") ? "confChange" : "normal",
    label,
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
  assert.equal(entryWords("hello infra3", "en").long, "infra3 publishes its client address");
  assert.equal(entryWords("clusterVersion", "zh").short, "版本");
  assert.equal(entryWords("x=7", "en").short, "x=7");
});
