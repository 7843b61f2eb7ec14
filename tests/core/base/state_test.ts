// Tests state descriptions, from which initial values, serialization and deserialization are all derived.

import assert from "node:assert/strict";
import {
  copied,
  describeState,
  listOf,
  mapOf,
  omitIfDefault,
  orNull,
  plain,
  savedAs,
  setOf,
} from "#core/base/state.ts";

const ROUND = describeState({ ids: setOf<number>(), ticks: plain(0) });
const STATE = describeState({
  sent: savedAs("asks", mapOf<number, string>()),
  rounds: listOf(ROUND),
  current: orNull(ROUND),
  idle: copied(() => new Map<string, { count: number }>()),
  lastServed: omitIfDefault(plain(0)),
  nextNumber: plain(-1),
});

Deno.test("state round-trips under the field names that saved runs use", () => {
  const state = STATE.first();
  state.sent.set(7, "a");
  state.rounds.push({ ids: new Set([1, 2]), ticks: 3 });
  state.nextNumber = -2;

  const saved = STATE.save(state);

  assert.deepEqual(saved, {
    asks: [[7, "a"]],
    rounds: [{ ids: [1, 2], ticks: 3 }],
    current: null,
    idle: new Map(),
    nextNumber: -2,
  });
  assert.deepEqual(STATE.load(saved), state);
});

Deno.test("a saved state is unaffected by later changes to the original", () => {
  const state = STATE.first();
  state.current = ROUND.first();
  state.idle.set("x", { count: 1 });
  const saved = STATE.save(state);
  const before = structuredClone(saved);

  state.sent.set(1, "later");
  state.current.ids.add(9);
  state.idle.get("x")!.count = 2;

  assert.deepEqual(saved, before);
});

Deno.test("fields missing from a saved run get their initial values, and two new states share nothing", () => {
  const [one, other] = [STATE.load(undefined), STATE.first()];
  one.sent.set(1, "a");

  assert.equal(other.sent.size, 0);
  assert.equal(
    STATE.load({ ...STATE.save(other), nextNumber: undefined as unknown as number }).nextNumber,
    -1,
  );
});
