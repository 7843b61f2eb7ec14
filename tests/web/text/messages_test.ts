import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { BboltFile } from "#core/etcd/snapshot/bbolt_reader.ts";
import type { InvalidFile } from "#core/etcd/snapshot/mod.ts";
import { RECORD_RULES, SNAPSHOT_RULES } from "#core/member/wal/recovery_rules.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { learnEn } from "#web/pages/lessons/en.ts";
import { logsEn } from "#extras/graders/web/en.ts";
import { panelsEn } from "#web/text/panels_en.ts";
import { zh } from "#web/text/zh.ts";
import { reasonOf } from "#core/base/reason.ts";
import { REASONS } from "#core/cluster/reasons.ts";
import { TAB_REASONS } from "#workers/browser/reasons.ts";
import { WAL_REASONS } from "#core/member/wal/reasons.ts";
import { FILE_REASONS } from "#core/etcd/snapshot/reasons.ts";
import { VIOLATION_REASONS } from "#core/cluster/verification/reasons.ts";

// The message tables share one Chinese table, so a duplicate kind would get the wrong translation.
Deno.test("each reason has a kind of its own, and a Chinese sentence with all its values", () => {
  const makers = [WAL_REASONS, FILE_REASONS, REASONS, VIOLATION_REASONS, TAB_REASONS].flatMap(Object.entries);
  assert.equal(new Set(makers.map(([kind]) => kind)).size, makers.length);

  for (const [kind, make] of makers) {
    const reason = structuredClone(make(101, 202, 303, 404, 505));
    const chinese = zh.reason(reason);

    assert.deepEqual(chinese.match(/(\d)0\1/g)?.sort(), reason.text.match(/(\d)0\1/g)?.sort(), kind);
    assert.doesNotMatch(
      chinese.replace(/Raft|JSON|Worker|Flotilla|SHA|bbolt|etcd|key|meta/g, ""),
      /[a-z]/i,
      kind,
    );
  }
});

Deno.test("nested reasons are translated, and system messages are left unchanged", () => {
  assert.equal(zh.reason(TAB_REASONS.diskFailed(REASONS.noSpace())), "磁盘出错：磁盘已满。");
  assert.equal(zh.reason(TAB_REASONS.diskFailed(reasonOf(new Error("EIO")))), "磁盘出错：EIO。");
  assert.equal(zh.reason((BboltFile.open(utf8("a picture")) as InvalidFile).why), "它不是 bbolt 数据库");
});

Deno.test("each kind of damage to a log has its cause as data", () => {
  const rules = [...RECORD_RULES, ...SNAPSHOT_RULES].filter(({ verdict }) => verdict === "rot");

  assert.deepEqual(rules.filter(({ because }) => typeof because === "string"), []);
});

// Saved states hold only the English sentence.
Deno.test("the reason for rejecting a disk is translated into Chinese, also in a copy of the run", () => {
  const run = new SimRun({ plan: { size: 3, profile: "teaching", rules: "etcd", seed: 1 } });
  run.advanceTo(2_000);
  const member = run.sim.ids[0]!;
  run.act({ kind: "crash", member });
  for (const draw of [1, 2, 3]) run.act({ kind: "corruptDisk", member, how: "rot", draw });

  run.act({ kind: "restart", member });

  const why = run.sim.member(member).refusal!;
  assert.match(zh.reason(why), /^[^a-z]+。$/i);
  assert.deepEqual(run.copy({}).sim.member(member).refusal, why);
});

Deno.test("a part of the page that could not be loaded is named in Chinese, not as a fault of code or file", async () => {
  const workers: EventTarget[] = [];
  const { Worker } = globalThis;
  globalThis.Worker = class extends EventTarget {
    constructor() {
      super();
      workers.push(this);
    }
    postMessage() {}
    terminate() {}
  } as unknown as typeof Worker;
  try {
    const { searcherFor } = await import("#extras/write_raft/web/searcher.ts");
    const search = searcherFor((source) => ({ kind: "whole", source, stage: 1 })).search("", () => {});
    workers[0]!.dispatchEvent(new Event("error"));
    const why = await search.then(() => "", (error) => zh.reason(reasonOf(error)));
    assert.equal(why, "这一部分没能加载");
  } finally {
    globalThis.Worker = Worker;
  }
});

Deno.test("a count of one uses the singular", () => {
  const { entry } = panelsEn;
  const crowd = learnEn.crowd;
  const texts = [
    ...[logsEn.unread(1), logsEn.hidden(1), entry.held(1, 2, true), entry.open(1)],
    ...[learnEn.picture.values(1), crowd.direct(1), crowd.through(1, 1)],
    ANSWER_EN.speed.ruledOut(500, 1),
  ];
  for (const text of texts) {
    assert.doesNotMatch(text, /\b1 (more )?(lines|servers|disks|members|clients|watches|minutes)\b/);
    assert.match(text, /\b1 (more )?(line was|server is|disk|member|client|minute|value)\b/);
  }
});
