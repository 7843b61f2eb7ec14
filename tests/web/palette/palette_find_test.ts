// Tests matching and ranking in the command palette.

import assert from "node:assert/strict";
import { find } from "#web/palette/find.ts";

Deno.test("entries that begin with the query come first, and every word of the query must match", () => {
  const things = [
    { title: "Leave no quorum", also: "iptables" },
    { title: "quorum", also: "法定人数" },
    { title: "infra1: Crash", also: "崩溃 kill -9" },
    { title: "infra2: Crash", also: "崩溃 kill -9" },
  ];
  const titles = (question: string) => find(things, question).map(({ title }) => title);
  assert.deepEqual(titles("quor"), ["quorum", "Leave no quorum"]);
  assert.deepEqual(titles("crash 2"), ["infra2: Crash"]);
  assert.deepEqual(titles("崩溃"), ["infra1: Crash", "infra2: Crash"]);
  assert.deepEqual(titles("kill infra1"), ["infra1: Crash"]);
  assert.deepEqual(titles("What is a quorum?"), ["quorum", "Leave no quorum"]);
  assert.deepEqual(titles("法定人数是什么？"), ["quorum"]);
  assert.deepEqual(titles("crash nobody"), []);
  assert.equal(titles(" ").length, 4);
});
