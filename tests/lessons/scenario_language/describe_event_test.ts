// Tests the sentences that describe trace events, in both languages.

import assert from "node:assert/strict";
import { memberIdOf } from "#core/base/ids.ts";
import { ENGLISH } from "#core/cluster/sentences/sentences_en.ts";
import { CHINESE } from "#core/cluster/sentences/sentences_zh.ts";
import {
  describeEvent,
  type EventContext,
  parseCommand,
  ScenarioRunner,
  sentenceOf,
} from "#core/teaching/lessons/mod.ts";
import type { TraceEvent } from "#core/member/trace.ts";

const NAMES = new Map([1, 2, 3].map((number) => [memberIdOf(number), `n${number}`]));
const context = (fields: Partial<EventContext> = {}): EventContext => ({
  member: memberIdOf(3),
  nameOf: (id) => NAMES.get(id) ?? "?",
  roleBefore: "follower",
  termBefore: 3,
  cause: "timer",
  ...fields,
});

Deno.test("events become sentences with the member, the cause and the effect, in both languages", () => {
  const one = memberIdOf(1);
  const cases: readonly (readonly [TraceEvent, Partial<EventContext>, en: string, zh: string])[] = [
    [
      { kind: "role", role: "candidate", term: 4, leader: null },
      {},
      "n3's election timeout fired. It requests votes in term 4.",
      "n3 的选举计时器到期。它在任期 4 请求投票。",
    ],
    [
      { kind: "role", role: "candidate", term: 4, leader: null },
      { cause: "transfer" },
      "The leader hands over to n3. It requests votes in term 4.",
      "领导者把领导权交给 n3。它在任期 4 请求投票。",
    ],
    [
      { kind: "role", role: "candidate", term: 5, leader: null },
      { roleBefore: "candidate", termBefore: 4 },
      "Term 4 had no winner. n3 requests votes in term 5.",
      "任期 4 没有候选者当选。n3 在任期 5 请求投票。",
    ],
    [
      { kind: "role", role: "leader", term: 4, leader: memberIdOf(3) },
      { roleBefore: "candidate" },
      "n3 is the leader in term 4. It appends an empty entry.",
      "任期 4 的领导者是 n3。它先写入一条空条目。",
    ],
    [
      { kind: "role", role: "follower", term: 4, leader: null },
      { roleBefore: "leader", termBefore: 3 },
      "n3 sees term 4 and steps down.",
      "n3 见到任期 4，于是退位。",
    ],
    [
      {
        kind: "voteCast",
        for: one,
        term: 4,
        pre: false,
        granted: false,
        reason: { kind: "votedFor", member: memberIdOf(2) },
      },
      {},
      "n3 rejects n1 in term 4: it voted for n2.",
      "n3 在任期 4 拒绝投票给 n1：它已投给 n2。",
    ],
    [
      {
        kind: "voteCast",
        for: one,
        term: 4,
        pre: false,
        granted: false,
        reason: { kind: "newerLog", own: { term: 3, index: 9 }, candidate: { term: 2, index: 12 } },
      },
      {},
      "n3 rejects n1 in term 4: its log ends at 3/9, the candidate's at 2/12.",
      "n3 在任期 4 拒绝投票给 n1：它的日志到 3/9，候选者的只到 2/12。",
    ],
    [
      { kind: "voteCounted", from: one, granted: true, granteds: 2, needed: 3 },
      { roleBefore: "candidate" },
      "n1 grants its vote. n3 has 2 of the 3 votes it needs.",
      "n1 同意。n3 需要 3 票，现在有 2 票。",
    ],
    [
      { kind: "overwritten", first: 18, last: 18 },
      {},
      "n3's entry 18 was never committed. The leader's entry replaces it.",
      "n3 的第 18 条从未提交，被领导者的日志覆盖。",
    ],
    [
      { kind: "recovered", entryCount: 18, snapshotIndex: 0, tornBytes: 7, term: 3 },
      {},
      "n3 is back. It read term 3 and 18 entries from disk. It cuts off a torn tail of 7 bytes.",
      "n3 恢复运行。任期 3 和 18 条日志都从磁盘读回。末尾不完整的 7 字节已截掉。",
    ],
    [
      { kind: "refused", what: "vote", why: { kind: "inLease", member: one, ticks: 2 } },
      {},
      "n3 ignores a vote request: it heard from its leader n1 2 ticks ago.",
      "n3 忽略投票请求：它在 2 个 tick 前收到过领导者 n1 的消息。",
    ],
  ];
  for (const [event, fields, en, zh] of cases) {
    const description = describeEvent(event, context(fields));
    assert.equal(sentenceOf(description, ENGLISH), en);
    assert.equal(sentenceOf(description, CHINESE), zh);
  }
});

Deno.test("no sentence of a run with many faults contains an id, a missing value, or too many words", () => {
  const runner = new ScenarioRunner();
  const commands = [
    "cluster members=5 seed=21 loss=10% duplicate=5% snapshot-count=8 catch-up=2",
    "run for=1s",
    "crash leader",
    "run for=1s",
    "put a 1",
    "member add n6 learner",
    "partition n1,n2 | n3,n4,n5",
    "run for=1s",
    "heal",
    "run for=1s",
    "member remove n2",
    "run for=2s",
  ];
  for (const command of commands) runner.run(parseCommand(command));
  const { journal, names } = runner.cluster!;
  const kinds = new Set<string>();
  for (const entry of journal.events) {
    kinds.add(entry.event.kind);
    const description = journal.describe(entry, (id) => names.shown(id));
    for (const language of [ENGLISH, CHINESE]) {
      const sentence = sentenceOf(description, language);
      assert(!/[0-9a-f]{16}|undefined|null|NaN|\?/.test(sentence), sentence);
    }
    const english = sentenceOf(description, ENGLISH);
    assert(english.split(" ").length <= 20, english);
  }
  assert(kinds.size >= 15, `only ${[...kinds].join(", ")}`);
});
