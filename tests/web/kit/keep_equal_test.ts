// Parts that a frame does not change keep their identity, so that nothing drawn from them is drawn again.

import assert from "node:assert/strict";
import { keepEqual, withStableIdentity } from "#workers/browser/keep_equal.ts";

Deno.test("equal parts keep their identity, changed ones and the objects that contain them are new", () => {
  const before = { members: [{ id: "a", log: [1, 2] }, { id: "b", log: [3] }], cuts: [] as string[] };

  const after = keepEqual(before, {
    members: [{ id: "a", log: [1, 2] }, { id: "b", log: [3, 4] }],
    cuts: [],
  });

  assert.notEqual(after, before);
  assert.equal(after.members[0], before.members[0]);
  assert.equal(after.cuts, before.cuts);
  assert.deepEqual(after.members[1], { id: "b", log: [3, 4] });
  assert.equal(keepEqual(after, structuredClone(after)), after);
});

Deno.test("fewer, more and other fields are differences, whatever their values", () => {
  const cases: readonly (readonly [unknown, unknown])[] = [
    [{ a: 1, b: undefined }, { a: 1 }],
    [{ a: 1 }, { a: 1, b: undefined }],
    [{ a: undefined }, { b: undefined }],
    [[1, 2], [1]],
    [[1], [1, undefined]],
    [{ 0: 1 }, [1]],
    [null, {}],
    [new Map([[1, 2]]), new Map([[1, 2]])],
  ];
  for (const [before, next] of cases) {
    assert.equal(keepEqual(before, next), next);
    assert.deepEqual(keepEqual(before, next), next);
  }
});

Deno.test("beyond the depth only identical objects count as equal", () => {
  const before = { near: { far: { x: 1 } } };

  assert.equal(keepEqual(before, structuredClone(before), 3), before);
  const next = structuredClone(before);
  assert.equal(keepEqual(before, next, 2), next);
});

Deno.test("a steady derivation returns its previous value until the result differs", () => {
  let from = 1;
  const layout = withStableIdentity(() => ({ places: [{ x: from }, { x: 7 }] }));

  const first = layout();
  assert.equal(layout(), first);
  from = 2;
  const second = layout();
  assert.equal(second.places[0]!.x, 2);
  assert.equal(second.places[1], first.places[1]);
});
