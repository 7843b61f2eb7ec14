// The account of seeded random runs is true, complete and lasting.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import type { Line } from "#core/cluster/account/lines.ts";
import { accountEn } from "#web/watch/text/account/en.ts";
import { partsOf } from "#web/watch/text/account/words.ts";
import { accountZh } from "#web/watch/text/account/zh.ts";
import { plain } from "#web/text/rich.ts";
import { AccountedRun, randomAction } from "./random_run.ts";
import { Witness } from "./witness.ts";

const SEED_COUNT = Number(Deno.env.get("FLOTILLA_ACCOUNT_SEEDS") ?? 36);
const NAMES = { one: String, all: String, reason: String };
const CLAIMS = [
  ...["won", "lost", "split", "yielded", "interrupted"].map((kind) => `election ${kind}`),
  ...["granted", "votedFor", "newerLog", "hasLeader", "replyLost", "cut", "down"].map((kind) =>
    `vote ${kind}`
  ),
  ...["stored", "unacknowledged", "writing", "cut", "down"].map((kind) => `disk ${kind}`),
  ...["noLeader", "forwarded", "replicating", "discarded", "unapplied"].map((kind) => `failed ${kind}`),
  ...["stepDown higherTerm", "stepDown noQuorum", "read confirmed", "read stale", "read local"],
  ...[
    "stillLeads",
    "noQuorum",
    "discard",
    "catchUp",
    "committed",
    "minority",
    "transferred",
    "commit indirect",
  ],
];

Deno.test("in random runs of 1 to 9 members, every line is true when written, and a finished one stays", () => {
  const checked = new Set<string>();

  for (let seed = 1; seed <= SEED_COUNT; seed++) checkRun(seed, new Witness(checked));

  assert.deepEqual(CLAIMS.filter((claim) => !checked.has(claim)), [], "claims that no run made");
});

function checkRun(seed: number, witness: Witness): void {
  const prng = new Prng(seed);
  const answers = new Map<number, boolean>();
  const accounted = new AccountedRun(
    { size: seed % 9 + 1, seed, rules: seed % 2 ? "etcd" : "textbook" },
    { onSend: witness.onSend, onResponse: (requestId, { kind }) => answers.set(requestId, kind === "ok") },
  );
  const { run, builder } = accounted;
  const [known, finished] = [new Map<number, Line>(), new Map<number, string>()];
  const [leaders, requestIds] = [new Set<string>(), [] as number[]];
  witness.run = run;
  accounted.afterEvent = () => {
    witness.look();
    for (const id of run.sim.ids) {
      const { member } = run.sim.member(id);
      if (member?.leads) leaders.add(`${id} ${member.term}`);
    }
    for (const section of builder.account.sections) {
      for (const line of section.lines.filter((one) => one !== known.get(one.id))) {
        try {
          assert(!finished.has(line.id), "a finished line changed");
          if (line.outcome !== known.get(line.id)?.outcome) witness.check(line);
          assert.doesNotMatch(wordsOf(line), /undefined|NaN|null|\[object/);
        } catch (cause) {
          throw new Error(`seed ${seed} at ${run.sim.nowMs} ms: ${JSON.stringify(line)}`, { cause });
        }
        known.set(line.id, line);
        if (!line.isOpen) finished.set(line.id, JSON.stringify(line));
      }
    }
  };

  while (run.nowMs < 6_000) {
    run.advanceTo(run.nowMs + prng.pick([5, 15, 60, 300]));
    witness.look();
    const [action, requestId] = [randomAction(run, prng), run.nextRequestId];
    if (run.act(action) === null && action.kind === "request") requestIds.push(requestId);
  }
  run.advanceTo(run.nowMs + 1_500);

  const { sections, droppedCount } = builder.account;
  const lines = sections.flatMap(({ lines }) => lines);
  assert.deepEqual([run.violation, droppedCount], [null, 0]);
  assert.deepEqual(
    new Map(lines.filter((one) => !one.isOpen).map((one) => [one.id, JSON.stringify(one)])),
    finished,
  );
  const wins = lines.flatMap(({ outcome: one }) =>
    one.kind === "election" && one.result.kind === "won" ? [`${one.member} ${one.term}`] : []
  );
  assert.deepEqual(wins, [...leaders], `seed ${seed}: every leader has its line`);
  assert.deepEqual(
    sections.filter(({ heading }) => heading.kind === "request")
      .map(({ id }) => lines.find(({ request }) => request?.section === id)!.outcome)
      .map(({ kind }) => ["committed", "read", "transferred"].includes(kind)),
    requestIds.map((id) => answers.get(id) ?? false),
    `seed ${seed}: every request has a line, with the answer that its client got`,
  );
}

function wordsOf(line: Line): string {
  return [accountEn, accountZh].flatMap((words) => [
    plain(words.line(line, NAMES)),
    words.why(line.outcome, NAMES),
    ...partsOf(line.outcome).map((part) => words.part(part, line.outcome, NAMES)),
  ]).join(" ");
}
