// Model-checks correct Raft. State counts are pinned, so that a search that covers less fails.

import assert from "node:assert/strict";
import { BARE_BOUNDS, explore, type ModelBounds } from "#core/cluster/verification/model_checker/mod.ts";
import { StateTable } from "#core/cluster/verification/model_checker/state_table.ts";
import {
  canonical,
  enabledActions,
  initialState,
  type ModelState,
  successorOf,
} from "#core/cluster/verification/model_checker/model_state.ts";
import { within } from "#workers/tools/simulator/model_bounds.ts";

/** By name, with their number of states. Each takes seconds. */
const SMALL_MODELS: Readonly<
  Record<string, { readonly bounds: ModelBounds; readonly states: number }>
> = {
  "two terms": { bounds: within({ termMax: 2 }), states: 52_081 },
  "a term, a proposal": { bounds: within({ termMax: 1, proposalsMax: 1 }), states: 74_120 },
  "a term, a crash on a slow disk": {
    bounds: within({ termMax: 1, crashesMax: 1, slowWrites: true }),
    states: 20_710,
  },
  "a term, a message twice": { bounds: within({ termMax: 1, duplicatesMax: 1 }), states: 14_350 },
  "two members, two proposals, a snapshot, a heartbeat": {
    bounds: within({ size: 2, termMax: 1, proposalsMax: 2, compactionsMax: 1, beatsMax: 1 }),
    states: 47_949,
  },
};

for (const [name, { bounds, states }] of Object.entries(SMALL_MODELS)) {
  Deno.test(`the paper's invariants hold in every state of a small model: ${name}`, () => {
    const report = explore(bounds);

    assert.equal(report.finding, null);
    assert(report.complete);
    assert.equal(report.states, states);
  });
}

Deno.test("no two states share a fingerprint, and renaming the members changes nothing else", () => {
  const bounds = { ...BARE_BOUNDS, termMax: 1 };
  const table = new StateTable(bounds);
  const named = new Map<string, ModelState>();
  const add = (state: ModelState) => {
    const text = JSON.stringify(state);
    if (!named.has(text)) named.set(text, state);
  };

  add(initialState(table));
  for (const state of named.values()) {
    for (const action of enabledActions(table, state)) {
      const successor = successorOf(table, state, action, () => true);
      if (successor.kind === "state") add(successor.state);
    }
  }
  const unnamed = new Set(
    [...named.values()].map((state) => JSON.stringify(canonical(table, state, true).state)),
  );

  assert.equal(explore(bounds, { symmetry: false }).states, named.size);
  assert.equal(explore(bounds).states, unnamed.size);
  assert(unnamed.size * 5 < named.size, `${unnamed.size} of ${named.size} states`);
});

Deno.test("a search that reaches a limit is reported as incomplete", () => {
  const cut = explore(BARE_BOUNDS, { statesMax: 1_000 });
  const shallow = explore(BARE_BOUNDS, { onDepth: ({ depth }) => depth < 3 });

  assert.deepEqual([cut.complete, cut.finding, cut.states >= 1_000], [false, null, true]);
  assert.deepEqual([shallow.complete, shallow.depth], [false, 3]);
});
