// Trace conformance: the steps of the core are checked against a specification of Raft that shares no code
// with it.

import assert from "node:assert/strict";
import { drawBrokenPlan } from "#core/cluster/verification/gallery.ts";
import { drawHuntPlan, Hunt, type HuntPlan } from "#core/cluster/verification/hunt.ts";
import { checkRun, checkTrace } from "#workers/tools/simulator/spec/conformance.ts";
import { type StateEvent, StateEvents, traceLine } from "#workers/tools/simulator/spec/state_event.ts";
import { TEXTBOOK_RULES } from "#core/member/options.ts";
import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import { IS_LONG_FORM } from "#tests/support/long_form.ts";

const SEED_COUNT = IS_LONG_FORM ? 40 : 12;

/** For each rule in the specification, a seed whose run breaks it, and the event that shows it. */
const REFUSED: Partial<Record<BrokenRuleKey, readonly [seed: number, event: string]>> = {
  oneVotePerTerm: [6, "SendRequestVoteResponse"],
  voteOnDiskFirst: [1, "ReceiveRequestVoteRequest"],
  candidateNotBehind: [1, "SendRequestVoteResponse"],
  lastTermBeforeLength: [71, "SendRequestVoteResponse"],
  oneVotePerMember: [1, "BecomeLeader"],
  moreThanHalf: [1, "BecomeLeader"],
  higherTermEndsLeadership: [2, "Ready"],
  stepDownKeepsVote: [1, "BecomeLeader"],
  appendNamesPrevious: [29, "SendAppendEntriesResponse"],
  cutOnlyWhereTermsDiffer: [3, "SendAppendEntriesResponse"],
  countOnlyOwnTerm: [1, "Commit"],
  commitWhatWasCompared: [2, "SendAppendEntriesRequest"],
  onDiskBeforeAcknowledged: [1, "ReceiveAppendEntriesResponse"],
  oneChangeAtATime: [1, "ChangeConf"],
};

/** Three members, a few writes, no faults. */
function quietPlan(): HuntPlan {
  const plan = drawHuntPlan(1);
  return {
    ...plan,
    cluster: { ...plan.cluster, size: 3, rules: TEXTBOOK_RULES },
    faults: { ...plan.faults, kinds: [] },
    stormMs: 1_500,
  };
}

function recordEvents(plan: HuntPlan): StateEvent[] {
  const events: StateEvent[] = [];
  new Hunt(plan, { observers: [new StateEvents((event) => events.push(event))] }).storm();
  return events;
}

Deno.test(`traces of ${SEED_COUNT} clusters under random faults satisfy the Raft specification`, () => {
  let eventCount = 0;
  for (let seed = 1; seed <= SEED_COUNT; seed++) {
    const conformance = checkRun(drawHuntPlan(seed));
    assert.equal(conformance.refusal, null, `seed ${seed}`);
    eventCount += conformance.eventCount;
  }

  assert.ok(eventCount > 1_000 * SEED_COUNT, `only ${eventCount} events`);
});

for (const [rule, [seed, event]] of Object.entries(REFUSED)) {
  Deno.test(`the specification rejects traces of members that run without "${rule}"`, () => {
    const { refusal } = checkRun(drawBrokenPlan(rule as BrokenRuleKey, seed));

    assert.equal(refusal?.event.name, event, refusal?.message);
  });
}

Deno.test("a trace is read back as it was written, also without the events that etcd does not have", () => {
  const lines = recordEvents(quietPlan()).map(traceLine);
  const likeEtcd = lines.filter((line) => line.startsWith('{"tag":"trace"'));

  assert.equal(checkTrace(lines).refusal, null);
  assert.ok(likeEtcd.length < lines.length);
  assert.equal(checkTrace(likeEtcd).refusal, null);
});

Deno.test("one wrong value in a trace is detected, in any event and any field", () => {
  const events = recordEvents(quietPlan());
  const firstIndexByKind = new Map<string, number>();
  // From the middle of the run on, so that earlier events can contradict the wrong value.
  events.forEach(({ name, msg }, i) => {
    const kind = `${name} ${msg?.type}`;
    if (i > events.length / 2 || !firstIndexByKind.has(kind)) {
      firstIndexByKind.set(kind, firstIndexByKind.get(kind) ?? i);
    }
  });
  const passed: string[] = [];
  for (const [kind, at] of firstIndexByKind) {
    for (const [field, wrong] of Object.entries(corruptedEvents(events[at]!))) {
      const lines = events.with(at, wrong).map(traceLine);
      if (checkTrace(lines).refusal === null) passed.push(`${kind}: ${field}`);
    }
  }

  assert.deepEqual(passed, []);
  assert.ok(firstIndexByKind.size >= 18, `only ${[...firstIndexByKind.keys()]}`);
});

/** The event with one field made wrong, for each field that has a meaning. */
function corruptedEvents(event: StateEvent): Record<string, StateEvent> {
  const { state, msg, log, role } = event;
  return {
    term: { ...event, state: { ...state, term: state.term + 1 } },
    vote: { ...event, state: { ...state, vote: "1" } },
    commit: { ...event, state: { ...state, commit: state.commit + 1 } },
    log: { ...event, log: log + 1 },
    role: { ...event, role: role === "StateLeader" ? "StateFollower" : "StateLeader" },
    voters: { ...event, conf: [["1"], []] },
    server: { ...event, nid: "1" },
    ...(msg !== undefined && {
      messageTerm: { ...event, msg: { ...msg, term: msg.term + 1 } },
      messageFrom: { ...event, msg: { ...msg, from: "1" } },
      messageIndex: { ...event, msg: { ...msg, index: msg.index + 1 } },
    }),
  };
}
