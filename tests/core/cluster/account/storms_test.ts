// What the account and the headline say while elections keep failing, and what they leave alone.

import assert from "node:assert/strict";
import { stormAt } from "#core/cluster/account/storms.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { situationOf } from "#core/cluster/frame/situation.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { placedPlan } from "#core/cluster/sites/sites.ts";
import { parsePlacement } from "#core/cluster/sites/placement_text.ts";
import { read } from "#tests/support/account/reading.ts";
import { frameOf } from "#tests/web/stage/staged_runs.ts";
import { en } from "#web/text/en.ts";
import { plain } from "#web/text/rich.ts";
import { News } from "#web/watch/parts/account/news.ts";
import { coveredLineIds } from "#web/watch/parts/account/rows.ts";
import { accountEn } from "#web/watch/text/account/en.ts";
import { nameIn } from "#workers/browser/simulated/sim_events.ts";
import { AccountBuilder } from "#core/cluster/account/account.ts";
import { eventsOf } from "#workers/browser/simulated/sim_events.ts";
import { AccountedRun, put } from "./random_run.ts";

const NAMES = { one: String, all: String, reason: String };

function started(plan: Partial<ClusterPlan> = {}, settledMs = 1_000) {
  const { run, builder } = new AccountedRun({ behaviour: BEHAVIOUR, ...plan });
  run.advanceTo(settledMs);
  const pass = (ms: number) => {
    run.advanceTo(run.nowMs + ms);
    builder.passTo(run.nowMs);
  };
  const act = (...actions: ClusterAction[]) =>
    actions.forEach((action) => assert.equal(run.act(action), null));
  const setLinks = ({ delayMs = 0, lossPerMille = 0 }) => {
    const settings = { delayMsMin: 9 + delayMs, delayMsMax: 15 + delayMs, lossPerMille };
    for (const from of run.sim.ids) {
      for (const to of run.sim.ids) if (from !== to) act({ kind: "link", from, to, settings });
    }
  };
  /** The lines of the last chapter that the list shows at a moment. */
  const lines = (shownMs = Infinity) => {
    const { account } = builder, covered = coveredLineIds(account.sections, shownMs);
    const all = read(account, (id) => nameIn(run, id)).at(-1)!.lines;
    return all.filter(({ id, atMs }) => !covered.has(id) && atMs <= shownMs).map(({ text }) => text);
  };
  const headline = (ms = Infinity) => {
    const storm = stormAt(builder.account.storms, ms);
    return storm && accountEn.stormHeadline(storm).join(" ");
  };
  const crashLeader = () => act({ kind: "crash", member: run.sim.leader()! });
  return { run, builder, pass, act, setLinks, lines, headline, crashLeader };
}

for (const [size, rules] of [[3, "etcd"], [5, "etcd"], [3, "textbook"], [9, "textbook"]] as const) {
  Deno.test(`a slow network's elections are one line, with ${size} members and ${rules} rules`, () => {
    const { builder, pass, setLinks, lines, headline } = started({ size, rules });

    setLinks({ delayMs: 400 });
    pass(9_000);

    const [line, ...others] = lines().filter((text) => !/stepped down/.test(text));
    assert.match(
      line!,
      /^Elections have been failing for 8\.\d\d s, in terms 3 to \d+: votes arrive too late\.$/,
    );
    assert.deepEqual([others, builder.account.droppedCount], [[], 0]);
    assert.match(
      headline()!,
      /^No leader: votes arrive too late\. A round trip took 8[123]\d ms.* only 330 ms\.$/,
    );
  });
}

Deno.test("a cluster that starts with sites too far apart says why it never has a leader", () => {
  const { lines, headline } = started(placedPlan(parsePlacement("1+1+1", "2000").placement), 12_000);

  assert.match(lines().join("\n"), /^Elections have been failing for [^\n]*: votes arrive too late\.$/);
  assert.match(headline()!, /round trip took 200\d ms/);
});

Deno.test("a storm names no cause before a vote has arrived, and ends with a repair", () => {
  const { run, pass, act, setLinks, lines, headline, crashLeader } = started({ rules: "textbook" });
  setLinks({ delayMs: 1_000 });
  crashLeader();
  pass(4_000);
  const healedAtMs = run.nowMs;

  assert.equal(headline(1_400), null);
  assert.match(lines(1_800).join(), /campaigned in/, "the past has its own lines");
  assert.equal(headline(2_150), "No leader: elections keep failing. ");
  act({ kind: "heal" });
  assert.equal(headline(), null);
  pass(2_000);

  assert.match(headline(healedAtMs - 1)!, /votes arrive too late/);
  assert.match(lines().join(), /won term \d+ with 2 of 3 votes, after 4\.\d\d s without a leader/);
});

Deno.test("the cause is what happened to the votes, whatever else the links are set to", () => {
  const causeOf = (quality: { delayMs?: number; lossPerMille?: number }, plan = {}) => {
    const { pass, setLinks, headline, crashLeader } = started({ size: 5, rules: "textbook", ...plan });
    setLinks(quality);
    crashLeader();
    pass(2_500);
    return headline()!;
  };

  assert.match(causeOf({ delayMs: 400, lossPerMille: 20 }), /votes arrive too late/);
  assert.match(causeOf({ delayMs: 20, lossPerMille: 850 }), /votes get lost\. Of \d+ requests/);
  assert.match(
    causeOf({ delayMs: 40, lossPerMille: 5 }, { broken: "randomTimeouts" }),
    /the timers run out together/,
  );
});

Deno.test("leaders that keep being replaced share one line, until one lasts", () => {
  const { pass, act, setLinks, lines, headline } = started({ rules: "textbook" });
  setLinks({ lossPerMille: 500 });
  pass(20_000);

  const told = lines().filter((text) => !/discarded/.test(text));
  assert.match(
    told[0]!,
    /^\d\d leaders have been replaced in 1\d\.\d s, in terms 2 to \d+: heartbeats get lost\.$/,
  );
  assert(told.length <= 2, told.join("\n"));
  act({ kind: "heal" });
  pass(1_000);
  assert.equal(headline(), null);
});

Deno.test("heartbeats that all arrive, but late, are not called lost", () => {
  const headlineUnder = (rules: "etcd" | "textbook") => {
    const { pass, setLinks, headline, crashLeader } = started({ rules, size: 5 });
    setLinks({ delayMs: 100 });
    crashLeader();
    for (let count = 0; count < 300 && !/No leader lasts:/.test(headline() ?? ""); count++) pass(100);
    return headline()!;
  };

  assert.match(
    headlineUnder("textbook"),
    /arrive too late\. A follower waited \d+ ms for a heartbeat, and the next came after 2\d\d ms/,
  );
  assert.match(headlineUnder("etcd"), /arrive too late\. A leader waited 180 ms for a quorum’s replies/);
});

Deno.test("a network that only just elects a leader fills no list, however often its storms alternate", () => {
  const { builder, pass, setLinks, lines } = started({ seed: 3 }, 2_000);

  setLinks({ delayMs: 130 });
  pass(20_000);

  assert(lines().length <= 10);
  assert.equal(builder.account.droppedCount, 0);
});

Deno.test("a storm of leaders ends by itself once one has lasted", () => {
  const { run, builder, pass, setLinks, lines, headline } = started({ rules: "textbook" });
  setLinks({ lossPerMille: 500 });
  while (!/No leader lasts/.test(headline() ?? "") || run.sim.leader() === null) pass(10);

  builder.passTo(run.nowMs + 3_600);

  assert.equal(headline(), null);
  assert.match(lines().join("\n"), /leaders were replaced in .*: heartbeats were lost\.\n(.*\n)*.* won term/);
});

Deno.test("crashes and handovers that the visitor repeats are no storm, and nor is one split vote", () => {
  const { run, builder, pass, act, lines, crashLeader } = started({ size: 5, rules: "textbook" });

  for (let count = 0; count < 5; count++) {
    const target = run.sim.ids.find((id) => id !== run.sim.leader())!;
    act({ kind: "request", member: run.sim.leader()!, request: { kind: "moveLeader", target } });
    pass(150);
  }
  crashLeader();
  act(
    ...run.sim.ids.filter((id) => run.sim.member(id).member).map((member) =>
      ({ kind: "elect", member }) as const
    ),
  );
  pass(1_000);

  assert.deepEqual(builder.account.storms, []);
  assert.equal(lines().filter((text) => /in term 8: a split vote/.test(text)).length, 4);
});

Deno.test("a split vote promises a winner only where chance can bring one", () => {
  const promises = (delayMs: number, plan = {}) => {
    const { run, pass, act, setLinks } = started({ rules: "textbook", ...plan });
    setLinks({ delayMs });
    act(
      ...run.sim.ids.filter((id) => id !== run.sim.leader()).map((member) =>
        ({ kind: "elect", member }) as const
      ),
    );
    act({ kind: "crash", member: run.sim.leader()! });
    pass(5);
    const text = plain(en.situation(situationOf(frameOf(run))));
    assert.match(text, /^A split vote/);
    return text.includes("Random timeouts break the tie");
  };

  assert.deepEqual(
    [promises(0), promises(400), promises(0, { broken: "randomTimeouts" })],
    [true, false, false],
  );
});

Deno.test("a listener hears a storm begin, learns its cause, and hears it end", () => {
  const { builder, pass, act, setLinks, crashLeader } = started({ size: 5, rules: "textbook" });
  const news = new News(), heard: string[] = [];
  const phrasing = { words: accountEn, names: NAMES, title: () => "" };
  const listen = (ms: number) => {
    for (let passed = 0; passed < ms; passed += 50) {
      pass(50);
      heard.push(...news.phrase(news.take(builder.account.sections, Infinity), phrasing, 0));
    }
  };
  setLinks({ delayMs: 1_000 });
  crashLeader();

  listen(6_000);
  act({ kind: "heal" });
  listen(50);

  const storm = heard.slice(heard.findIndex((text) => /^Elections/.test(text))).filter(Boolean);
  assert.deepEqual(storm.map((text) => text.replace(/ for .*\d/, "")), [
    "Elections have been failing.",
    "Elections have been failing: votes arrive too late.",
    "Elections failed: votes arrived too late.",
  ]);
});

Deno.test("a branch states the same times as the run that it left", () => {
  const { run, builder, pass, setLinks, crashLeader } = started({ size: 5 });
  setLinks({ delayMs: 200 });
  crashLeader();
  // No event has reported the last heartbeats yet.
  pass(50);
  const branch = run.branch();

  pass(2_000);
  branch.advanceTo(run.nowMs);

  const replayed = new AccountBuilder(run.plan);
  for (const event of eventsOf(branch)) replayed.take(event);
  assert.deepEqual(replayed.account.storms, builder.account.storms);
  assert.deepEqual(read(replayed.account, String), read(builder.account, String));
});

Deno.test("a line for several writes names only its own", () => {
  const { run, builder, pass, act } = started();
  for (const value of ["0", "1", "2", "3", "4", "5", "6"]) {
    act({ kind: "request", member: run.sim.leader()!, request: put(value) });
    pass(60);
  }
  const writes = builder.account.sections.flatMap(({ lines }) => lines).filter(({ request }) => request);
  const textOf = (...places: number[]) => plain(accountEn.series(places.map((at) => writes[at]!), NAMES));

  assert.match(textOf(0, 1, 4), /^3 writes, x=0, x=1 and x=4: /);
  assert.match(textOf(0, 1, 4, 5, 6), /^5 writes, including x=0 and x=6: /);
});
