import assert from "node:assert/strict";
import { overlap, STAGE_EDGES, type StageBox } from "#web/kit/geometry/ring_layout.ts";
import { siteLayout } from "#web/watch/drawings/sites/site_layout.ts";

const MILESTONES: readonly StageBox[] = [
  { form: "large", width: 700, height: 780, taken: STAGE_EDGES },
  { form: "large", width: 452, height: 430, taken: STAGE_EDGES },
  { form: "phone", width: 390, height: 400 },
  { form: "embed", width: 440, height: 340 },
  { form: "strip", width: 450, height: 150, taken: STAGE_EDGES },
  { form: "strip", width: 250, height: 150, taken: STAGE_EDGES },
  { form: "phone", width: 234, height: 220 },
];

/** Every way to put at most this many members into so many sites. */
function placements(siteCount: number, memberCount: number): number[][] {
  if (siteCount === 0) return [[]];
  return Array.from({ length: Math.max(0, memberCount - siteCount + 1) }, (_, at) => at + 1)
    .flatMap((first) => placements(siteCount - 1, memberCount - first).map((rest) => [first, ...rest]));
}

Deno.test("for every placement the boxes are apart and on the stage, each with its members inside", () => {
  for (const counts of [2, 3, 4, 5].flatMap((siteCount) => placements(siteCount, 9))) {
    let next = 0;
    const sites = counts.map((length, at) => ({
      name: `S${at}`,
      indexes: Array.from({ length }, () => next++),
    }));
    for (const stage of MILESTONES) {
      const { boxes, places, discRadius, trunks } = siteLayout(sites, stage);

      const name = `${counts.join("+")} on ${stage.width}×${stage.height}`;
      assert.equal(trunks.length, counts.length * (counts.length - 1) / 2);
      for (const box of boxes) {
        assert.ok(
          box.left >= 0 && box.top >= 0 && box.right <= stage.width && box.bottom <= stage.height,
          name,
        );
        assert.ok(boxes.every((other) => other === box || !overlap(box, other)), name);
        for (const { x, y } of box.indexes.map((index) => places[index]!)) {
          assert.ok(Math.min(x - box.left, box.right - x, y - box.top, box.bottom - y) > discRadius, name);
        }
      }
    }
  }
});
