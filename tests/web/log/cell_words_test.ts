// How cells and cards display real commands.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { deleteRangeRequest, prefixEnd, putRequest, txnRequest } from "#core/member/kv/requests.ts";
import { requestCaption } from "#core/member/facts/entry_labels.ts";
import { cellText, cellUnits } from "#web/watch/drawings/log/cell_words.ts";
import { logEn } from "#web/watch/drawings/log/en.ts";
import { commandOf } from "#web/watch/model/entry_command.ts";
import { describeCommand } from "#web/watch/drawings/log/entry_words.ts";

const POD = "/registry/pods/default/web-1";
const put = (key, value, more = {}) => putRequest({ key: utf8(key), value: utf8(value), ...more });
const commandFor = (request) => commandOf(request.kind ? requestCaption(request) : request, { members: [] });

/** The texts of neighbouring cells, in wide and in narrow columns. */
function cells(...requests) {
  const neighbours = requests.map(commandFor);
  return neighbours.map((command) => {
    const cell = { command, neighbours, words: logEn.matrix.cells };
    const { wide, narrow } = cellUnits(cell);
    return `${cellText(cell, wide)} | ${cellText(cell, narrow)}`;
  });
}

Deno.test("a put is cut at a slash, or in its value, and stays different from its neighbours", () => {
  assert.deepEqual(cells(put(POD, "v".repeat(100_000))), ["…/web-1 | …/web-1"]);
  assert.deepEqual(cells(put("greeting", "good morning")), ["greeting=good… | greetin…"]);
  assert.deepEqual(cells(put("name", "alice"), put("name", "robert")), [
    "name=alice | …=alice",
    "name=robert | …=robert",
  ]);
  assert.deepEqual(cells(put("/a/b/leader", "n1"), put("/a/c/leader", "n1")), [
    "/a/b/leader=n1 | /a/b…=n1",
    "/a/c/leader=n1 | /a/c…=n1",
  ]);
});

Deno.test("a request that is no put has a whole word, also from a member that reports only labels", () => {
  const prefix = deleteRangeRequest({ key: utf8("/jobs/"), rangeEnd: prefixEnd(utf8("/jobs/")) });

  assert.deepEqual(cells(prefix), ["del /jobs/* | del /jo…"]);
  assert.deepEqual(cells(txnRequest({ success: [put(POD, "v")] })), ["txn …/web-1 | txn"]);
  assert.deepEqual(cells({ kind: "leaseRevoke", id: "01" }), ["revoke | revoke"]);
  assert.deepEqual(cells({ kind: "compact", revision: 1200 }), ["compact 1200 | compact"]);
  assert.deepEqual(cells({ label: "leaseGrant" }), ["lease | lease"]);
  assert.deepEqual(cells({ label: "userGrantRole" }), ["auth | auth"]);
});

Deno.test("a card has the whole key, and a value's size if it is cut off", () => {
  const card = (request) => describeCommand(commandFor(request), logEn.matrix);

  assert.equal(card(put(POD, "v".repeat(102_400))), `${POD}=${"v".repeat(48)}… (100.0 KiB)`);
  assert.equal(card(put("a=b", "c", { lease: "01" })), "a=b=c, with a lease");
  assert.equal(card(put("del x", "\n")), "del x=\\x0a");
});
