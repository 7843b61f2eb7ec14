<script lang="ts">
// Buttons that download the cost table as CSV or SVG.
import type { SizeRow } from "#core/teaching/sizing/mod.ts";
import type { CostStrings } from "./en.ts";
import { getCosts } from "./costs.svelte.ts";
import { saveFile } from "#web/state/save_file.ts";
import { failuresCsv, pictureSvg, tableCsv, yearsCsv } from "./take_away.ts";

let { rows, text, root }: { rows: readonly SizeRow[]; text: CostStrings; root: HTMLElement | undefined } =
  $props();
const costs = getCosts();
const CSV = "text/csv;charset=utf-8";
const hasYears = $derived(costs.years.some((years) => years !== null));
</script>

<section class="vstack gap-8" aria-labelledby="take-title">
  <h3 id="take-title" class="text-md">{text.exports.title}</h3>
  <div class="hstack wrap gap-8">
    <button type="button" class="btn" onclick={() => saveFile("flotilla-sizes.csv", CSV, tableCsv(rows))}>
      {text.exports.table}
    </button>
    <button
      type="button"
      class="btn"
      onclick={() => saveFile("flotilla-failures.csv", CSV, failuresCsv(costs.findings))}>
      {text.exports.failures}
    </button>
    <button
      type="button"
      class="btn"
      aria-disabled={!hasYears}
      title={hasYears ? undefined : text.exports.wait}
      onclick={() => hasYears && saveFile("flotilla-years.csv", CSV, yearsCsv(costs.years))}>
      {text.exports.years}
    </button>
    <button
      type="button"
      class="btn"
      onclick={() => root && saveFile("flotilla-sizes.svg", "image/svg+xml", pictureSvg(root))}>
      {text.exports.picture}
    </button>
  </div>
</section>
