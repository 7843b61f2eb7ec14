// The fate beside a request's heading, against what the members' logs and stores hold.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { AccountBuilder } from "#core/cluster/account/account.ts";
import { fateAt } from "#core/cluster/account/fates.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { clientUrlsOf } from "#core/cluster/identity.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import { entryLabel } from "#core/member/facts/entry_labels.ts";
import { additionTo } from "#workers/browser/leader_requests.ts";
import { eventOf, nameIn } from "#workers/browser/simulated/sim_events.ts";
import { newcomersIn, placesIn } from "#workers/browser/simulated/sim_picture.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

/** A run with its account, and an oracle that reads the members' logs after every millisecond. */
function watchedRun(plan) {
  const events = [];
  const run = new SimRun(
    { plan: { profile: "teaching", rules: "etcd", seed: 1, behaviour: BEHAVIOUR, ...plan } },
    { onEvent: (one) => events.push(one) },
  );
  const { sim } = run;
  const members = () => sim.ids.flatMap((id) => sim.member(id).member ?? []);
  /** When each write was first below a member's commit index. */
  const committedMs = new Map();
  /** The committed membership changes, by entry. */
  const committedChanges = new Map();
  const readUpTo = new WeakMap();
  const readLogs = () => {
    for (const member of members()) {
      for (
        let index = Math.max(member.firstIndex, (readUpTo.get(member) ?? 0) + 1);
        index <= member.commit;
        index++
      ) {
        const { kind, term } = member.entryAt(index);
        if (kind !== "normal") {
          committedChanges.set(`${index} ${term}`, entryLabel(member.entryAt(index), [])[0]);
        }
        const [key] = entryLabel(member.entryAt(index), []).split("=");
        if (!committedMs.has(key)) committedMs.set(key, run.nowMs);
      }
      readUpTo.set(member, member.commit);
    }
  };
  const pass = (ms: number) => {
    for (let passed = 0; passed < ms; passed++) {
      run.advanceTo(run.nowMs + 1);
      readLogs();
    }
  };
  const requests = (...kinds) => {
    const builder = new AccountBuilder(run.plan);
    for (const one of events) builder.take(eventOf(one, (id) => nameIn(run, id)));
    return builder.account.sections.filter(({ heading }) => kinds.includes(heading.request?.kind));
  };
  const writes = () => requests("put");
  pass(900);
  return {
    run,
    members,
    committedMs,
    pass,
    writes,
    requests,
    committedChanges,
    leader: sim.leader(),
    followers: sim.ids.filter((id) => id !== sim.leader()),
    act: (member, ...kinds) => kinds.forEach((kind) => run.act({ kind, member })),
    put: (member, key: string) =>
      run.act({ kind: "request", member, request: putRequest({ key: utf8(key), value: utf8("v") }) }),
    isolate: (...side) =>
      run.act({ kind: "partition", groups: [side, sim.ids.filter((id) => !side.includes(id))] }),
    history: () => writes()[0].fates.map(({ fate }) => fate.kind).join(" "),
  };
}

const FAULTS = [
  "put",
  "put",
  "put",
  "put",
  "isolate",
  "heal",
  "crash",
  "restart",
  "pause",
  "resume",
  "resize",
];

/** Writes distinct keys between random faults, and repairs everything. */
function randomRun(seed: number) {
  const prng = new Prng(seed);
  const limits = seed % 5 === 0 ? { snapshotCount: 8, catchUpEntries: 4 } : {};
  const watched = watchedRun({
    size: [3, 5, 3][seed % 3],
    rules: seed % 7 < 4 ? "etcd" : "textbook",
    seed,
    limits,
  });
  const { run, run: { sim }, act, pass } = watched;
  const startNewcomers = () => {
    for (const { info, place, bootstrap } of newcomersIn(run, sim.views().map((view) => ({ view })))) {
      run.act({
        kind: "join",
        info: { ...info, clientUrls: clientUrlsOf(place) },
        members: bootstrap.members,
      });
    }
  };
  for (let step = 0; step < 30; step++) {
    const member = (prng.chance(500) ? sim.leader() : null) ?? prng.pick(sim.ids);
    const kind = seed % 2 === 0 && step === 12 ? "wipe" : prng.pick(FAULTS);
    if (kind === "put") watched.put(member, `k${step}`);
    else if (kind === "isolate") watched.isolate(member);
    else if (kind === "wipe") {
      // A wiped member starts only if no peer remembers it.
      for (const id of sim.ids) act(id, "crash");
      for (const id of sim.ids) if (prng.chance(700)) act(id, "wipe", "restart");
    } else if (kind === "resize") {
      const addition = () => additionTo(placesIn(run), { learner: false, unixSeconds: step }).request;
      const request = sim.ids.length < 5 ? addition() : { kind: "memberRemove", member: prng.pick(sim.ids) };
      run.act({ kind: "request", member, request });
    } else run.act({ kind, ...(kind !== "heal" && { member }) });
    pass(prng.pick([0, 5, 20, 400, 1_400]));
    startNewcomers();
  }
  run.act({ kind: "heal" });
  for (const member of sim.ids) act(member, "restart", "resume");
  pass(3_000);
  return watched;
}

Deno.test("each write's fate agrees with the members' logs, and none stays open once they agree", () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= (IS_LONG_FORM ? 2_000 : 44); seed++) {
    const { run: { sim }, members, committedMs, writes } = randomRun(seed);
    const areUp = sim.ids.every((id) => ["running", "removed"].includes(sim.member(id).state));
    const doAgree = areUp && sim.leader() &&
      new Set(members().map((one) => `${one.lastIndex} ${one.commit} ${one.kvHash}`)).size === 1;

    for (const write of writes()) {
      const { key } = write.heading.request;
      const last = fateAt(write, Infinity)!.kind;
      const history = write.fates.filter(({ fate, atMs }) => fateAt(write, atMs) === fate).map(({ fate }) =>
        fate.kind
      );
      const about = `seed ${seed}, ${key}: ${history}`;
      const toldMs = write.fates.find(({ fate }) => fate.kind === "committed")?.atMs;
      if (toldMs !== undefined) assert(toldMs >= committedMs.get(key) - 1, about);
      // After a wipe, a follower can take its own entry for the one that its leader committed at that index.
      if (sim.restartedEmpty.length === 0) {
        assert.equal(toldMs <= committedMs.get(key), committedMs.has(key), about);
        assert(!(committedMs.has(key) && /lost|destroyed/.test(`${history}`)), about);
      }
      assert.equal(fateAt(write, write.atMs - 1), null);
      assert.notEqual(fateAt(write, write.atMs), null);
      if (!doAgree) continue;
      const isStored = members()[0].read(rangeRequest({ key: utf8(key) })).kvs.length > 0;
      assert.equal(last === "committed", isStored, about);
      if (write.appended) assert.match(last, /committed|lost|destroyed/, about);
      seen.add(last);
    }
  }

  for (const fate of ["committed", "destroyed", "lost", "unanswered"]) assert(seen.has(fate), fate);
});

Deno.test("a write that a deposed leader appends after its successor's commit is lost", () => {
  const { leader, followers, act, put, pass, history } = watchedRun({ size: 3 });

  act(leader, "pause");
  put(followers[0], "x");
  pass(3_000);
  act(leader, "resume");
  pass(500);

  assert.equal(history(), "open unanswered lost");
});

Deno.test("a write is lost once a later leader commits without it, although a copy remains", () => {
  const { leader, isolate, put, pass, history } = watchedRun({ size: 3 });

  isolate(leader);
  put(leader, "x");
  pass(3_000);

  assert.equal(history(), "open lost");
});

Deno.test("a forced restart destroys a committed write only if its member lacks it", () => {
  for (const [forced, expected] of [[0, "open committed destroyed"], [1, "open committed"]]) {
    const { leader, followers, isolate, act, put, pass, history } = watchedRun({ size: 3 });
    isolate(followers[0]);
    put(leader, "x");
    pass(200);

    act(followers[forced], "force");
    pass(1_000);

    assert.equal(history(), expected);
  }
});

Deno.test("a write that a member got in a long append, which does not list it, is not called lost", () => {
  const { run, leader, followers: [absent], act, put, pass, history } = watchedRun({ size: 3 });
  act(absent, "crash");
  for (let count = 0; count < 180; count++) put(leader, `k${count}`);
  pass(500);
  act(absent, "restart");
  pass(1_000);

  act(absent, "force");
  pass(1_000);

  assert.equal(run.sim.view(absent).keyCount, 180);
  assert.equal(history(), "open committed");
});

Deno.test("a change of the members is called committed exactly if a member's log says so", () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= (IS_LONG_FORM ? 1_000 : 40); seed++) {
    const prng = new Prng(seed);
    const { run, leader, followers, act, isolate, pass, requests, committedChanges } = watchedRun({
      size: 5,
      seed,
    });
    pass(600);
    const countBefore = committedChanges.size;
    const member = prng.pick([leader, followers[0]]);
    const addition = additionTo(placesIn(run), { learner: seed % 2 === 0, unixSeconds: 1 }).request;
    const request = seed % 3 === 0 ? addition : { kind: "memberRemove", member: followers[3] };

    run.act({ kind: "request", member, request });
    pass(prng.below(member === leader ? 50 : 130));
    const victim = prng.pick([leader, member]);
    if (prng.chance(500)) act(victim, "crash");
    else isolate(victim);
    pass(3_000);
    run.act({ kind: "heal" });
    act(victim, "restart");
    pass(1_500);

    const [section] = requests("add", "remove");
    const fate = fateAt(section, Infinity).kind;
    assert.equal(
      ["committed", "done"].includes(fate),
      committedChanges.size > countBefore,
      `seed ${seed}: ${fate}`,
    );
    assert.notEqual(fate, "open", `seed ${seed}`);
    seen.add(`${fate} at ${member === leader ? "the leader" : "a follower"}`);
  }

  for (const one of ["committed at the leader", "committed at a follower", "lost at the leader"]) {
    assert(seen.has(one), one);
  }
});

Deno.test("a handover that times out names what held it up", () => {
  const holdUpAfter = (disturb) => {
    const watched = watchedRun({ size: 3 });
    const { run, leader, followers: [target], pass, requests } = watched;
    disturb(watched, target);
    run.act({ kind: "request", member: leader, request: { kind: "moveLeader", target } });
    pass(6_000);
    const { outcome } = requests("transfer")[0].lines.find(({ request }) => request);
    assert.equal(outcome.how, "timeout");
    return outcome.progress.holdUp;
  };

  const slow = holdUpAfter(({ run, leader, put, pass }, member) => {
    run.act({ kind: "slowDisk", member, delayMs: 2_000 });
    put(leader, "x");
    pass(60);
  });
  const down = holdUpAfter(({ act }, member) => act(member, "crash"));
  const mute = holdUpAfter(({ run, leader, followers: [, other] }, from) => {
    for (const to of [leader, other]) run.act({ kind: "link", from, to, settings: { lossPerMille: 1_000 } });
  });

  assert.deepEqual(mute, { kind: "told" });
  assert.deepEqual(slow, { kind: "behind", match: 8, last: 9 });
  assert.deepEqual(down, { kind: "unreachable", obstacle: "down" });
});
