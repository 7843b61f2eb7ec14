<script lang="ts">
// Thousands of years of failures, simulated in a second, beside the formula.
import { MINUTES_PER_YEAR } from "#core/teaching/sizing/formulas.ts";
import SmallRing from "../../kit/SmallRing.svelte";
import type { LearnStrings } from "./en.ts";
import type { LessonSession } from "./lesson_session.svelte.ts";
import { getPage } from "../../state/page.svelte.ts";

let { lessonSession, text }: { readonly lessonSession: LessonSession; readonly text: LearnStrings } =
  $props();
const page = getPage();
const words = $derived(text.years);
/**
 * Percentage of the time that each machine is up. The rarer outages are, the more years are needed to observe
 * some.
 */
const CHOICES = [
  { up: 90, years: 400 },
  { up: 95, years: 1_000 },
  { up: 99, years: 4_000 },
  { up: 99.5, years: 10_000 },
] as const;
const SIZES = [3, 4] as const;
/** The share of time in which too many machines are down at once. */
const FORMULAS = { 3: "3·d²·(1−d) + d³", 4: "6·d²·(1−d)² + 4·d³·(1−d) + d⁴" } as const;

let chosen: (typeof CHOICES)[number] = $state.raw(CHOICES[2]);
let seed = $state(1);
const rows = $derived([...lessonSession.figures.years.values()]);
/** Bars are compared among the clusters with the same machines. */
const longest = (availability: number) =>
  Math.max(
    ...rows.filter((row) => row.memberAvailability === availability).flatMap((
      row,
    ) => [row.measuredDown, row.formulaDown]),
    1e-9,
  );
const awaitsPrediction = $derived(lessonSession.view.phase === "asking");
const minutes = (share: number) => Math.round(share * MINUTES_PER_YEAR).toLocaleString(page.language);

function simulate(size: number): void {
  page.act(lessonSession.run(`years ${size} up=${chosen.up}% years=${chosen.years} seed=${seed++}`));
}
</script>

{#snippet members(size: number)}
  <th scope="row">
  <span class="hstack gap-8">
      <svg class="not-on-phone" width="56" height="56" aria-hidden="true">
        <SmallRing members={Array(size).fill({ role: "follower" })} x={28} y={28} radius={19} dot={7} hasQuorum />
      </svg>{size}
    </span>
</th>
{/snippet}

<h2 class="text-xl mb-4 not-on-phone">{words.title}</h2>
<p class="sub text-sm mb-8">{words.how}</p>
{#if page.settings.allControls}
<div class="set hstack wrap">
  <span>{words.up}</span>
  <span class="seg" role="group" aria-label={words.up}>
    {#each CHOICES as choice (choice.up)}<button
        type="button"
        aria-pressed={chosen === choice}
        onclick={() => (chosen = choice)}>
        {choice.up}%
      </button>{/each}
  </span>
</div>
<div class="set hstack wrap">
  {#each SIZES as size (size)}<button
      type="button"
      class="btn"
      data-years={size}
      disabled={awaitsPrediction}
      onclick={() => simulate(size)}>
      {words.live(size, chosen.years)}
    </button>{/each}
</div>
{/if}
  <table class="data-table text-md">
  <thead>
    <tr>
      <th scope="col">{words.columns.members}</th>
      <th scope="col">{words.columns.up}</th>
      <th
        scope="col"
        class="wide">
          {words.columns.down}
        </th>
      <th scope="col">{words.columns.measured}</th>
      <th scope="col">{words.columns.formula}</th>
    </tr>
  </thead>
  <tbody>
      {#each rows as { size, memberAvailability, measuredDown, formulaDown }, at (`${size} ${memberAvailability}`)}
        {@const most = longest(memberAvailability)}
        <tr data-row={size} class:rescaled={at > 0 && rows[at - 1]!.memberAvailability !== memberAvailability}>
          {@render members(size)}<td>{+(memberAvailability * 100).toFixed(1)}%</td>
          <td>
            <span class="bar relative" aria-hidden="true">
              <i style:width="{(100 * formulaDown) / most}%"></i><b
                style:left="{(100 * measuredDown) / most}%"></b
              >
            </span>
          </td>
          <td><strong>{minutes(measuredDown)}</strong></td><td>{minutes(formulaDown)}</td>
        </tr>
      {/each}
      {#each SIZES.filter((size) => !rows.some((row) => row.size === size)) as size (size)}
        <tr>{@render members(size)}<td>{chosen.up}%</td><td><span class="bar unknown relative"></span></td><td>?</td><td>?</td></tr>
      {/each}
    </tbody>
</table>

{#if page.settings.allControls && !awaitsPrediction}<section class="mt-24">
    <h3 class="mb-4">{words.formulaTitle}</h3>
    {#each SIZES as size (size)}<p class="mb-4">
        {words.formulaFor(size)} <span class="mono nowrap">{FORMULAS[size]}</span>
      </p>{/each}
    <p class="sub mb-4">{words.formulaNote(String(+(100 - chosen.up).toFixed(1)))}</p>
  </section>{/if}

<style>
.set {
  gap: var(--s-8) var(--s-12);
  margin: var(--s-16) 0;
}
table {
  max-width: 760px;
}
th,
td {
  padding: var(--s-8) var(--s-16) var(--s-8) 0;
  white-space: nowrap;
}
th[scope="row"] {
  color: var(--ink);
  font-size: var(--t-lg);
  font-weight: var(--w-bold);
}
.rescaled {
  border-top: 2px solid var(--ink-3);
}
tbody :is(th, td) {
  vertical-align: middle;
}
.wide {
  width: 45%;
}
.bar {
  display: block;
  height: 14px;
  margin-right: var(--s-8);
}
.unknown {
  border: 1px dashed var(--line-strong);
}
.bar i {
  display: block;
  height: 100%;
  border: 1px solid var(--ink-3);
  border-radius: 2px;
  background: var(--sunken);
}
.bar b {
  position: absolute;
  top: 1px;
  width: 11px;
  height: 11px;
  margin-left: -6px;
  border: 2px solid var(--panel);
  border-radius: 50%;
  background: var(--accent);
}
@media (max-width: 799.9px) {
  th,
  td {
    padding: var(--s-4) var(--s-8) var(--s-4) 0;
  }
  th {
    white-space: normal;
    line-height: 18px;
    vertical-align: bottom;
  }
  .wide {
    width: 30%;
  }
}
</style>
