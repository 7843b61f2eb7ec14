// A member's worker sends only the changes to its view. The page must reconstruct exactly the same view.

import assert from "node:assert/strict";
import type { EntrySafety, MemberView } from "#core/member/view/view.ts";
import { applyViewChange, diffView } from "#workers/browser/live/view_change.ts";

/** A view whose log begins at `first`, with a term for each entry, committed up to `commit`. */
function viewOf(first: number, terms: readonly number[], commit: number): MemberView {
  const log = terms.map((term, at) => {
    const safety: EntrySafety = first + at <= commit ? "committed" : "disk";
    return { index: first + at, term, kind: "normal", label: `x=${term}`, safety };
  });
  return {
    commit,
    config: { voters: ["a", "b"] },
    leader: commit > 2 ? null : "a",
    log,
  } as unknown as MemberView;
}

Deno.test("a view is reconstructed after its log is extended, truncated, overwritten, compacted or emptied", () => {
  const views = [
    viewOf(1, [], 0),
    viewOf(1, [1, 1], 0),
    viewOf(1, [1, 1, 1, 1], 2),
    viewOf(1, [1, 1, 2], 2),
    viewOf(3, [2, 2, 2], 4),
    viewOf(9, [3], 9),
  ];
  for (const before of [null, ...views]) {
    for (const view of views) {
      assert.deepEqual(applyViewChange(before, structuredClone(diffView(before, view))), view);
    }
  }
});

Deno.test("entries and fields that are as before are not sent again", () => {
  const { fields } = diffView(viewOf(1, [1, 1, 1, 1], 3), viewOf(2, [1, 1, 1, 1], 4));

  assert.deepEqual(Object.keys(fields), ["commit", "log"]);
  assert.deepEqual(fields.log!.map(({ index }) => index), [4, 5]);
});
