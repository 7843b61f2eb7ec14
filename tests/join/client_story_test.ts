// What a member's terminal says about its clients.

import assert from "node:assert/strict";
import { lineIn } from "#core/etcd/terminal_text.ts";
import { storyLines } from "#core/etcd/story.ts";
import { narrateExpiries } from "#workers/deno/narration.ts";

Deno.test("a member that loses its leader says what depends on it, if anything does", () => {
  const state = { self: "a", term: 2, members: [], unreachable: [], lagging: [] };
  const told = (dependents, language = "en") =>
    storyLines({ ...state, leader: "b" }, { ...state, leader: null, dependents }).slice(1)
      .map((line) => lineIn(language, line));

  assert.deepEqual(told({ leaseCount: 0, watchCount: 0 }), []);
  assert.deepEqual(told({ leaseCount: 3, watchCount: 1 }), [
    "Until then, 3 leases cannot be renewed here, and 1 watch gets no changes.",
  ]);
  assert.deepEqual(told({ leaseCount: 0, watchCount: 2 }, "zh"), ["在此之前，2 个监听收不到变更。"]);
});

function expiriesTold({ isTerminal, tracesKeys }) {
  const timers = [], realSetTimeout = setTimeout;
  let nowMs = 0;
  globalThis.setTimeout = (run, ms) => timers.push({ run, atMs: nowMs + ms });
  const pass = (ms) => {
    nowMs += ms;
    while (timers[0]?.atMs <= nowMs) timers.shift().run();
  };
  const clients = {}, lines = [];
  const tell = (line) => lines.push(lineIn("en", line));
  narrateExpiries({ services: { clients, tracesKeys } }, tell, { isTerminal, ending: new Promise(() => {}) });
  for (let count = 0; count < 30; count++) {
    clients.onExpired({ name: { key: `\x1b[2J${count}`, isPrefix: false } });
    pass(100);
  }
  pass(10_000);
  globalThis.setTimeout = realSetTimeout;
  return lines;
}

Deno.test("a leader tells of expiries every few seconds, with keys only at a terminal and where the trace has them", () => {
  assert.deepEqual(expiriesTold({ isTerminal: true, tracesKeys: true }), [
    String.raw`The lease of "\x1b[2J0" expired.`,
    String.raw`29 leases expired, among them those of "\x1b[2J1", "\x1b[2J2" and "\x1b[2J3".`,
  ]);
  for (const isTerminal of [true, false]) {
    assert.deepEqual(expiriesTold({ isTerminal, tracesKeys: !isTerminal }), [
      "A lease expired.",
      "29 leases expired.",
    ]);
  }
});
