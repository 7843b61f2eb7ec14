// Judges what a goal shows after a turn. Votes are predicted from the drawn logs alone. Every sentence must match a
// claim here, which is checked against the simulator's disks, links and clients, and never against the account.

import assert from "node:assert/strict";
import { fromUtf8 } from "#core/base/bytes.ts";
import { withLogOnDisk } from "#core/member/view/stopped_view.ts";
import { voteLabelOf } from "#web/pages/lessons/moves/votes.ts";
import { voteOf } from "#web/pages/lessons/picture/ballot.ts";
import type { PlayedGoal } from "./played_goal.ts";

/** The simulator's state. */
export function factsOf({ sim, runner }: PlayedGoal) {
  const members = runner.cluster!.members().map((id) => {
    const view = sim.view(id);
    const { log } = withLogOnDisk({ log: [], members: [], commit: 0 }, sim.member(id).disk.image());
    return { id, name: sim.member(id).info.name, view, disk: log };
  });
  const named = (name: string) => members.find((member) => member.name === name)!;
  const groupOf = (name: string) =>
    members.filter(({ id, view }) =>
      view !== null && !sim.network.isCut(named(name).id, id) && !sim.network.isCut(id, named(name).id)
    );
  const holdersOf = (write: string) =>
    members.filter(({ disk }) => disk.some(({ label }) => label === write));
  const requests = runner.cluster!.journal.history.operations;
  return { members, named, groupOf, holdersOf, requests, quorum: Math.floor(members.length / 2) + 1 };
}

type Facts = ReturnType<typeof factsOf>;

export function judge(goal: PlayedGoal, before: Facts): void {
  const now = factsOf(goal);
  const votes = goal.state.report?.ballot ? judgeVotes(goal, now) : null;
  if (votes === null && goal.step.shows.logs) judgeLogs(goal, now);
  const caption = goal.caption();
  assert.equal(caption.length > 0, goal.state.report !== null, "each move has a result");
  assert.equal(/^Solved/.test(caption[0]), ["reached", "sizeDone"].includes(goal.state.stage), "Solved");
  for (const sentence of caption.flatMap((part) => part.split(/(?<=\.) (?=[A-Zi])/))) {
    const claim = CLAIMS.find(([pattern]) => pattern.test(sentence));
    assert.ok(claim, `no claim is known for: ${sentence}`);
    const words = claim[0].exec(sentence)!.groups ?? {};
    assert.ok(claim[1](words, { now, before, votes, goal, caption }), `false: ${sentence}`);
  }
  assert.equal(goal.caption("zh").length, caption.length);
  assert.doesNotMatch(goal.caption("zh").join(""), /undefined|null|NaN|[0-9a-f]{16}/);
}

/** Each drawn log ends where its disk does, and has the disk's entries. */
function judgeLogs(goal: PlayedGoal, now: Facts): void {
  for (const { name, cells } of [2, 3, 4].flatMap((rowCount) => goal.drawnLogs(rowCount))) {
    const { disk } = now.named(name);
    assert.equal(cells.at(-1).index, disk.at(-1).index, name);
    for (const { index, term, label } of cells) {
      const stored = disk.find((entry) => entry.index === index);
      assert.deepEqual([term, label ?? stored.label], [stored.term, stored.label], name);
    }
  }
}

const DRAWN_VOTES = { itself: "itself", yes: "for", longer: "newerLog", laterTerm: "newerLog" };

/** @returns each member's vote, as the drawn logs decide it. */
function judgeVotes(goal: PlayedGoal, now: Facts) {
  const { move, ballot } = goal.state.report!;
  const logs = goal.drawnLogs();
  const theirs = logs.find(({ name }) => name === move!.target)!.cells.at(-1);
  const reached = now.groupOf(move!.target).map(({ name }) => name);
  const votes = logs.map(({ id, name, cells, deciding }) => {
    const own = cells.at(-1);
    let vote = "yes";
    if (name === move!.target) vote = "itself";
    else if (!reached.includes(name)) vote = "silent";
    else if (own.term > theirs.term) vote = "laterTerm";
    else if (own.term === theirs.term && own.index > theirs.index) vote = "longer";

    const part = ballot!.outcome.tally.parts.find(({ member }) => member === id)!;
    assert.equal(voteLabelOf(part, ballot!.outcome), vote, `the vote of ${name}`);
    assert.equal(voteOf([ballot], id)?.kind, DRAWN_VOTES[vote], `the vote under ${name}`);
    assert.equal(deciding, vote === "longer" || vote === "laterTerm" ? own.index : undefined, "the outline");
    return { name, vote };
  });
  const by = (...kinds: string[]) => votes.filter(({ vote }) => kinds.includes(vote)).map(({ name }) => name);
  assert.equal(goal.state.stage === "vote", by("itself", "yes").length >= now.quorum, "a majority wins");
  return { by, candidate: move!.target };
}

const namesIn = (list: string) => list.match(/infra\d/g)!.join();
const namesOf = (members) => members.map(({ name }) => name).join();
const running = ({ members }: Facts) => members.filter(({ view }) => view !== null);
const leads = (facts: Facts, name: string) => facts.named(name).view?.role === "leader";
const isAlone = (facts: Facts, name: string) => facts.groupOf(name).every((member) => member.name === name);
const pairOf = ({ key, value }) => `${fromUtf8(key)}=${fromUtf8(value)}`;
const latest = ({ requests }: Facts) => requests.at(-1);
const newestWrite = ({ requests }: Facts) =>
  pairOf(requests.findLast(({ request, outcome }) => request.kind === "put" && outcome === "ok").request);
const valueRead = (facts: Facts) => pairOf(latest(facts).response.result.kvs[0]);
const inSite = (goal: PlayedGoal, site: string) =>
  goal.state.position.members.filter((one) => one.site === site);

const CLAIMS: readonly (readonly [RegExp, (words, scene) => unknown])[] = [
  // --- Achievements
  [
    /^Solved: the client read (?<old>\d+), although x is (?<newer>\d+)\.$/,
    ({ old, newer }, { now }) =>
      old !== newer && valueRead(now) === `x=${old}` && newestWrite(now) === `x=${newer}`,
  ],
  [
    /^Solved: (?<count>\d) crashes stop a cluster of (?<all>\d)\.$/,
    ({ count, all }, { now }) =>
      latest(now).outcome !== "ok" && now.members.length === Number(all) &&
      running(now).length === all - count,
  ],
  [
    /^Solved: losing site (?<site>\w) stops all writes\.$/,
    ({ site }, { now, goal }) =>
      running(now).length < now.quorum &&
      namesOf(inSite(goal, site)) === namesOf(now.members.filter(({ view }) => !view)),
  ],
  [
    /^Solved: (?<count>\d) members run without a leader, in groups of (?<sizes>.+)\.$/,
    ({ count, sizes }, { now }) => {
      const groups = new Set(running(now).map(({ name }) => namesOf(now.groupOf(name))));
      const found = [...groups].map((group) => group.split(",").length).sort().reverse();
      return running(now).length === Number(count) && count >= now.quorum &&
        !now.members.some(({ name }) => leads(now, name)) && found.join() === sizes.match(/\d/g).join();
    },
  ],
  [/^(?<solved>Solved: y|Y)our outage lasted (?<ms>\d+) ms\.$/, ({ solved, ms }, { goal }) => {
    const { actions, events } = goal.runner.cluster.run.moment();
    const elected = events.findLast(({ event }) => event.kind === "role" && event.role === "leader");
    return Math.abs(elected.atMs - actions.at(-1).atMs - ms) <= 1 && (solved !== "Y") === (ms >= 450);
  }],
  [
    /^No outage: the leader kept its quorum\.$/,
    (_, { now, before }) =>
      leads(now, "infra1") && now.named("infra1").view.term === before.named("infra1").view.term,
  ],

  // --- Moves
  [/^You dropped all messages (?<way>to|from) (?<name>\w+)\.$/, ({ way, name }, { now, goal }) => {
    const cuts = goal.sim.network.cuts();
    return cuts.length === 4 && cuts.every(([from, to]) => (way === "to" ? to : from) === now.named(name).id);
  }],
  [
    /^You crashed (?<name>\w+)\.$/,
    ({ name }, { now, before }) => before.named(name).view && !now.named(name).view,
  ],
  [
    /^You restarted (?<name>\w+)\.$/,
    ({ name }, { now, before }) => !before.named(name).view && now.named(name).view,
  ],
  [/^You cut off (?<name>\w+)\.$/, ({ name }, { now }) => isAlone(now, name)],
  [/^You reconnected (?<name>\w+)\.$/, ({ name }, { now, goal }) => {
    const connected = goal.state.position.members.filter(({ isIsolated, isRunning }) =>
      isRunning && !isIsolated
    );
    return namesOf(now.groupOf(name)) === namesOf(connected);
  }],
  [
    /^Site (?<site>\w) is (?<state>down|back)\.$/,
    ({ site, state }, { now, goal }) =>
      inSite(goal, site).every(({ name }) => (now.named(name).view === null) === (state === "down")),
  ],
  [/^The link is cut\.$/, (_, { now }) => now.groupOf("infra1").length === 3],
  [/^The link is repaired\.$/, (_, { now }) => now.groupOf("infra1").length === 5],
  [/^Choosing another failure undoes this one\.$/, (_, { now }) => now.groupOf("infra1").length < 5],

  // --- Elections
  [
    /^(?<name>\w+) won term (?<term>\d+) with (?<count>\d) of (?<all>\d) votes(?:, after .* leader)?\.$/,
    ({ name, term, count, all }, { now, votes, caption }) => {
      const hasSpareVotes = votes !== null && votes.by("itself", "yes").length > Number(count);
      return leads(now, name) && now.named(name).view.term === Number(term) && Number(count) === now.quorum &&
        Number(all) === now.members.length &&
        hasSpareVotes === caption.join().includes("did not have to wait");
    },
  ],
  [
    /^It did not have to wait for the other votes\.$/,
    (_, { now, votes }) => votes.by("itself", "yes").length > now.quorum,
  ],
  [
    /^(?<name>\w+) was still the leader of term (?<term>\d+)\.$/,
    ({ name, term }, { before }) => leads(before, name) && before.named(name).view.term === Number(term),
  ],
  [
    /^(?<name>\w+) campaigned in term (?<term>\d+), but got (?:no reply|only (?<count>\d) of 5 votes)\.$/,
    ({ name, term, count }, { now, votes }) =>
      !leads(now, name) && now.named(name).view.term === Number(term) &&
      (count ? votes.by("itself", "yes").length === Number(count) : votes.by("silent").length === 4),
  ],
  [/^Its log was behind\.$/, (_, { votes }) => votes.by("longer", "laterTerm").length > 0],
  [
    /^(?<voters>.+) refused: (?<name>\w+)’s log ends in (?<end>the same term, but is shorter|a lower term)\.$/,
    ({ voters, name, end }, { votes }) =>
      name === votes.candidate &&
      namesIn(voters) === votes.by(end === "a lower term" ? "laterTerm" : "longer").join(),
  ],
  [
    /^Its request did not reach (?<voters>.+)\.$/,
    ({ voters }, { votes }) => namesIn(voters) === votes.by("silent").join(),
  ],
  [
    /^A winner needs 3 votes, and only (?<count>\d) logs? lacks? (?<write>\S+)\.$/,
    ({ count, write }, { now }) => 5 - now.holdersOf(write).length === Number(count) && count < 3,
  ],
  [
    /^Next, (?<name>\w+) sends its log\.$/,
    ({ name }, { now }) => leads(now, name),
  ],
  [
    /^(?<name>\w+) (?:saw term \d+ and stepped down|stepped down: it had lost its (?<quorum>quorum))\.$/,
    ({ name, quorum }, { now, before }) =>
      leads(before, name) && !leads(now, name) && (!quorum || now.groupOf(name).length < now.quorum),
  ],

  // --- The fate of a write
  [/^(?<name>\w+) sent its log\.$/, ({ name }, { now }) => {
    const endOf = ({ disk }) => `${disk.at(-1).index} ${disk.at(-1).term}`;
    return leads(now, name) && now.groupOf(name).every((member) => endOf(member) === endOf(now.named(name)));
  }],
  [
    /^(?<name>\w+) discarded (?<write>\S+=\S+)\.$/,
    ({ name, write }, { now, before }) =>
      namesOf(before.holdersOf(write)).includes(name) && !namesOf(now.holdersOf(write)).includes(name),
  ],
  [
    /^(?<write>\S+) is still on (?<names>.+)\.$/,
    ({ write, names }, { now }) => namesIn(names) === namesOf(now.holdersOf(write)),
  ],
  [
    /^Solved: (?<write>\S+) is gone from every disk\.$/,
    ({ write }, { now }) => now.holdersOf(write).length === 0,
  ],
  [
    /^(?<write>\S+) is committed now, so it can no longer be erased\.$/,
    ({ write }, { now, before }) => before.holdersOf(write).length < 3 && now.holdersOf(write).length >= 3,
  ],
  [
    /^(?<name>\w+) had it when it won, and copied it to a majority\.$/,
    ({ name }, { now, before }) => leads(now, name) && namesOf(before.holdersOf("y=2")).includes(name),
  ],

  // --- Requests
  [
    /^The write (?<write>\S+) succeeded\.$/,
    ({ write }, { now }) => latest(now).outcome === "ok" && newestWrite(now) === write,
  ],
  [
    /^The write was committed once (?<count>\d) of (?<all>\d) disks had it\.$/,
    ({ count, all }, { now }) =>
      count >= now.quorum &&
      now.holdersOf(newestWrite(now)).length >= count && Number(all) === now.members.length,
  ],
  [
    /^Site (?<site>\w) is a majority by itself\.$/,
    ({ site }, { now, goal }) => inSite(goal, site).length >= now.quorum,
  ],
  [
    /^The (?<kind>write|read) timed out\.$/,
    ({ kind }, { now }) =>
      /timed out|deadline/.test(latest(now).response.message) &&
      (latest(now).request.kind === "put") === (kind === "write"),
  ],
  [
    /^(?<name>\w+) (?:reaches no other member|is in a group of only (?<count>\d)), and a quorum is (?<needed>\d) of (?<all>\d)\.$/,
    ({ name, count = 1, needed, all }, { now }) =>
      latest(now).member === now.named(name).id && now.groupOf(name).length === Number(count) &&
      count < needed &&
      Number(needed) === now.quorum && Number(all) === now.members.length,
  ],
  [
    /^Got (?<found>\S+)\.$/,
    ({ found }, { now, goal, caption }) => {
      const isStale = found !== newestWrite(now);
      return found === valueRead(now) && isStale === caption[0].includes("Stale") &&
        isStale === (goal.state.stage === "reached");
    },
  ],
  [
    /^(?<name>\w+) answered from its own store, without asking a quorum\.$/,
    ({ name }, { now }) => latest(now).request.serializable && latest(now).member === now.named(name).id,
  ],
  [
    /^(?<name>\w+) first confirmed with a quorum \(3 of 5\) that it was still the leader\.$/,
    ({ name }, { now }) =>
      leads(now, name) && now.groupOf(name).length >= 3 && !latest(now).request.serializable,
  ],
  [
    /^So the value includes every write that finished before the read began\.$/,
    (_, { now }) => valueRead(now) === newestWrite(now),
  ],
];
