<script lang="ts">
// Draws one square for each combination of failed members, and the line beyond which quorum is lost.
import { type FailureFinding } from "#core/teaching/sizing/mod.ts";
import { toleratedFailures } from "#core/member/raft/quorum.ts";
import { ROW_HEIGHT, stairPath, TRIANGLE_WIDTH, triangleRow } from "./geometry/triangle.ts";
import type { CostStrings } from "./en.ts";

let { size, findings, text }: { size: number; findings: readonly FailureFinding[]; text: CostStrings } =
  $props();
const row = $derived(triangleRow(size, findings));
const tried = $derived(findings.filter(({ works }) => works !== null).length);
const label = $derived(text.table.triangleLabel(size, toleratedFailures(size), tried, findings.length));
</script>

<svg
  class="triangle"
  data-figure
  data-tried={tried}
  width={TRIANGLE_WIDTH}
  height={ROW_HEIGHT}
  viewBox="0 0 {TRIANGLE_WIDTH} {ROW_HEIGHT}"
  role="img"
  aria-label={label}>
  <title>{label}</title>
  <path class="should-work" d={row.shouldWork} />
  <path class="should-fail" d={row.shouldFail} />
  <path class="worked" d={row.worked} />
  <path class="failed" d={row.failed} />
  {#if row.surprise}<path class="surprise" d={row.surprise} />{/if}
  <path class="stair" d={stairPath(size)} />
</svg>

<style>
svg {
  overflow: visible;
}
.worked {
  fill: var(--ink);
}
.failed {
  fill: none;
  stroke: var(--ink-4);
  stroke-width: 0.8;
}
.should-work {
  fill: var(--ink-2);
}
.should-fail {
  fill: none;
  stroke: var(--ink-4);
  stroke-width: 0.4;
}
.surprise {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
}
.stair {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2;
}
</style>
