// The famous moments: each shows what its title states, continues as scripted, and can be saved as a run.

import assert from "node:assert/strict";
import type { MemberView } from "#core/member/view/view.ts";
import {
  BuildError,
  type Moment,
  MOMENTS,
  scriptedRun,
  STILL_CELLS_MAX,
  stillOf,
} from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { type RunEvent, SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf, openRun, readRunText, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { renderPictures, storedPicture } from "./embed_pictures.ts";

const RUNS = new Map(MOMENTS.map((moment) => [moment.slug, scriptedRun(moment)]));
const PICTURES = renderPictures(RUNS);

function momentRun(slug: string): SimRun {
  const run = RUNS.get(slug);
  assert.ok(run, `${slug} is not a known moment`);
  return run;
}

function view(run: SimRun, number: number): MemberView {
  const seen = run.sim.view(run.sim.idOf(`infra${number}`));
  assert.ok(seen, `infra${number} does not run`);
  return seen;
}

const roles = (run: SimRun) => memberNumbers(run).map((number) => roleOf(run, number));
const memberNumbers = (run: SimRun) => Array.from({ length: run.plan.size }, (_, index) => index + 1);
const roleOf = (run: SimRun, number: number) =>
  run.sim.view(run.sim.idOf(`infra${number}`))?.role ??
    run.sim.member(run.sim.idOf(`infra${number}`)).state;

/** All events of the run again, up to its current time: `at` only reports what it replayed. */
function allEvents(run: SimRun): readonly RunEvent[] {
  const again = new SimRun({ plan: run.plan, actions: run.actions });
  again.advanceTo(run.nowMs);
  assert.equal(again.hash, run.hash);
  return again.events;
}

const eventsOf = (run: SimRun, number: number) =>
  allEvents(run).filter(({ member }) => member === run.sim.idOf(`infra${number}`)).map(({ event }) => event);

Deno.test("every moment has its own name, breaks no invariant, and opens from its file at the same event", () => {
  assert.ok(MOMENTS.length >= 10);
  assert.equal(new Set(MOMENTS.map(({ slug }) => slug)).size, MOMENTS.length);
  for (const { slug } of MOMENTS) {
    assert.match(slug, /^[a-z0-9]+(-[a-z0-9]+)*$/);
    const run = momentRun(slug);
    assert.equal(run.violation, null, slug);

    const reading = readRunText(runFileToText(fileOf(run)));
    assert.ok(reading.kind === "run", slug);
    const opening = openRun(reading.file);
    assert.ok(opening.kind === "open" && opening.agrees, slug);

    // The actions scripted after the moment still follow, and break no invariant.
    const ahead = run.copy();
    ahead.advanceTo((ahead.actions.at(-1)?.atMs ?? ahead.nowMs) + 1_000);
    assert.equal(ahead.aheadCount, 0, slug);
    assert.equal(ahead.violation?.invariant, slug === "read-by-lease" ? "linearizable" : undefined, slug);
  }
});

Deno.test("a scripted run that never reaches its condition reports that condition", () => {
  const impossible: Moment = {
    ...MOMENTS[0]!,
    script: (builder) => {
      builder.settle(1);
      builder.until("two leaders of one term", () => builder.leads(1) && builder.leads(2));
    },
  };
  assert.throws(
    () => scriptedRun(impossible),
    (error) => error instanceof BuildError && error.message.includes("two leaders of one term"),
  );
});

Deno.test("split vote: two candidates of one term have two votes each, and there is no leader", () => {
  const run = momentRun("split-vote");
  for (const number of [2, 4]) {
    const { role, votes } = view(run, number);
    assert.equal(role, "candidate");
    assert.equal(votes.filter(({ granted }) => granted).length, 2);
  }
  assert.equal(view(run, 2).term, view(run, 4).term);
  assert.equal(run.sim.leader(), null);
});

Deno.test("stale leader: there are two leaders of different terms, and only the newer one commits", () => {
  const run = momentRun("stale-leader");
  assert.deepEqual(roles(run), ["leader", "follower", "leader", "follower", "follower"]);
  assert.ok(view(run, 3).term > view(run, 1).term);
  assert.ok(view(run, 1).commit < view(run, 1).lastIndex);
  assert.equal(view(run, 3).commit, view(run, 3).lastIndex);
});

Deno.test("clean cut of four: neither half has a leader", () => {
  const run = momentRun("clean-cut-of-four");
  assert.equal(run.sim.leader(), null);
  assert.ok(view(run, 1).lastIndex > view(run, 1).commit, "what was written before is not committed");
});

Deno.test("chained partition: the member in the middle keeps leading, and both ends ask for pre-votes without success", () => {
  const run = momentRun("chained-partition");
  assert.deepEqual(roles(run), ["preCandidate", "follower", "leader", "follower", "preCandidate"]);
  assert.deepEqual(memberNumbers(run).map((number) => view(run, number).revision), [1, 2, 2, 2, 1]);
});

Deno.test("pre-vote keeps the term, and without it the leader loses its term", () => {
  const saved = momentRun("pre-vote-saves-a-term");
  assert.deepEqual(roles(saved), ["leader", "follower", "preCandidate"]);
  assert.equal(view(saved, 3).term, view(saved, 1).term);

  const lost = momentRun("without-pre-vote");
  assert.equal(roleOf(lost, 1), "follower");
  assert.ok(view(lost, 1).term >= 6, "it stepped down for a higher term that has no leader");
  assert.equal(lost.sim.leader(), null);
});

Deno.test("leadership is transferred before any election timer runs out", () => {
  const run = momentRun("leadership-handed-over");
  assert.deepEqual(roles(run).slice(0, 2), ["leader", "candidate"]);
  assert.equal(view(run, 2).term, view(run, 1).term + 1);
});

Deno.test("discarded entry: it was on the leader's disk, but was never committed", () => {
  const run = momentRun("an-entry-given-up");
  run.advanceTo(run.nowMs + 1);
  const events = eventsOf(run, 1);
  const lost = events.findLast(({ kind }) => kind === "overwritten");
  assert.ok(lost?.kind === "overwritten");
  const before = events.slice(0, events.indexOf(lost));
  assert.ok(before.some((event) => event.kind === "writeDurable" && event.lastIndex >= lost.first));
  assert.ok(!before.some((event) => event.kind === "committed" && event.index >= lost.first));
  assert.equal(view(run, 1).log.at(-1)!.label, "x=3");
});

Deno.test("figure 7 of the paper, term for term", () => {
  const run = momentRun("figure-7");
  const figure = [
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    [1, 1, 1, 4, 4, 5, 5, 6, 6],
    [1, 1, 1, 4],
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    [1, 1, 1, 4, 4, 4, 4],
    [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
  ];
  // The cluster's own first entries come before the figure's, and its terms are counted from them.
  const base = view(run, 1).lastIndex - 10;
  const logs = memberNumbers(run).map((number) =>
    view(run, number).log.filter(({ index }) => index > base).map(({ term }) => term - 1)
  );
  assert.deepEqual(logs, figure);
  assert.equal(roleOf(run, 1), "candidate");
  assert.equal(view(run, 1).term - 1, 8);
});

Deno.test("figure 8: an entry on three of five members is overwritten, because it was never committed", () => {
  const run = momentRun("figure-8");
  const events = allEvents(run);
  const lost = events.findLast(({ event }) => event.kind === "overwritten")!.event;
  assert.ok(lost.kind === "overwritten");
  // S1, S2 and S3 had acknowledged it as durable, in the term in which it was written.
  const held = new Set(
    events.flatMap(({ member, event }) =>
      event.kind === "writeDurable" && event.lastIndex === lost.first ? [member] : []
    ),
  );
  assert.ok(held.size >= 3);
  for (const number of [1, 2, 3]) assert.ok(held.has(run.sim.idOf(`infra${number}`)), `infra${number}`);
  const committed = events.filter(({ event }) => event.kind === "committed" && event.index >= lost.first);
  assert.deepEqual(committed, []);
  assert.equal(roleOf(run, 5), "leader");
});

Deno.test("stale read: a serializable read returns the partitioned member's own data, a linearizable one waits", () => {
  const run = momentRun("stale-read");
  assert.ok(view(run, 3).revision < view(run, 1).revision);
  const answer = eventsOf(run, 3).findLast(({ kind }) => kind === "responded");
  assert.ok(answer?.kind === "responded" && answer.outcome === "ok");
  const ahead = run.copy();
  ahead.advanceTo(run.nowMs + 300);
  const later = ahead.events.filter(({ member, event, number }) =>
    number > run.eventNumber && member === run.sim.idOf("infra3") && event.kind === "responded"
  );
  assert.deepEqual(later, [], "nobody answers the linearizable read while the network is cut");
});

Deno.test("snapshot catch-up: the entries that a member lacks are compacted, and it gets a snapshot instead", () => {
  const run = momentRun("snapshot-catch-up");
  assert.ok(view(run, 3).lastIndex + 1 < view(run, 1).firstIndex);
  const ahead = run.copy();
  ahead.advanceTo(run.nowMs + 600);
  assert.ok(view(ahead, 3).snapshotIndex >= view(run, 1).firstIndex - 1);
  assert.equal(view(ahead, 3).kvHash, view(ahead, 1).kvHash);
});

Deno.test("torn write: the incomplete write is cut off and the member restarts", () => {
  const run = momentRun("torn-write");
  assert.ok(view(run, 3).recovered.tornBytes > 0);
});

Deno.test("disk rot: the member refuses to start with damaged data, and the others continue", () => {
  const run = momentRun("disk-rot");
  const { state, why } = run.sim.member(run.sim.idOf("infra3"));
  assert.equal(state, "refused");
  assert.ok(why && why.length > 20, `${why}`);
  const ahead = run.copy();
  ahead.advanceTo(run.nowMs + 200);
  assert.equal(view(ahead, 2).revision, view(run, 2).revision + 1);
});

Deno.test("removed leader: it leads until its own removal is committed, and its own vote does not count", () => {
  const run = momentRun("removed-leader");
  assert.equal(roleOf(run, 1), "leader");
  assert.ok(!view(run, 1).config.voters.includes(run.sim.idOf("infra1")));
  const ahead = run.copy();
  ahead.advanceTo(run.nowMs + 1_500);
  assert.equal(ahead.sim.member(run.sim.idOf("infra1")).state, "removed");
  assert.equal(roleOf(ahead, 2), "leader");
});

Deno.test("one-way link failure: a leader that can send but not receive steps down", () => {
  const run = momentRun("half-switch");
  assert.equal(roleOf(run, 1), "follower");
  assert.ok(eventsOf(run, 1).some((event) => event.kind === "refused" && event.what === "lead"));
});

Deno.test("a moment's preview shows each member's role, the cut links, and the ends of the logs", () => {
  const run = momentRun("chained-partition");
  const { members, cuts, firstIndex, eventNumber } = stillOf(run);

  assert.deepEqual(members.map(({ role }) => role), [
    "preCandidate",
    "follower",
    "leader",
    "follower",
    "preCandidate",
  ]);
  // Each member receives messages from its neighbours only.
  const apart = [[0, 2], [0, 3], [0, 4], [1, 3], [1, 4], [2, 4]];
  assert.deepEqual(cuts.toSorted(), [...apart, ...apart.map(([a, b]) => [b, a])].toSorted());
  const ends = members.map(({ cells }) => cells.at(-1)!);
  assert.deepEqual(
    ends.map(({ index }) => index),
    memberNumbers(run).map((number) => view(run, number).lastIndex),
  );
  assert.deepEqual(
    ends.map(({ committed }) => committed),
    memberNumbers(run).map((number) => {
      const { commit, lastIndex } = view(run, number);
      return commit === lastIndex;
    }),
  );
  assert(
    members.every(({ cells }) =>
      cells.length <= STILL_CELLS_MAX && cells.every(({ index }) => index >= firstIndex)
    ),
  );
  assert.equal(eventNumber, run.eventNumber);

  const rotten = stillOf(momentRun("disk-rot")).members.map(({ role }) => role);
  assert(rotten.includes("refused"), rotten.join());
});

Deno.test("a preview shows the disk of a stopped member", () => {
  const [first, , third] = stillOf(momentRun("figure-8")).members;

  assert.equal(first!.role, "stopped");
  // The entry of term 2 that a majority had, and that is being overwritten.
  const old = first!.cells.find(({ index }) => index === third!.cells.at(-1)!.index);
  assert.equal(old?.term, 2);
});

Deno.test("the stored pictures for embeds match what the simulator produces", async () => {
  for (const [name, picture] of PICTURES) {
    // See `embed_pictures.ts` for how to regenerate them.
    assert.equal(await storedPicture(name), picture, name);
  }
});
