<script lang="ts">
// An editable grid of logs. The keyboard and the term buttons write into the selected cell.
import { isChord, shortcutKey } from "../../kit/shortcuts.ts";
import { ENTRIES_MAX } from "#core/teaching/possible/picture.ts";
import type { Cell } from "#core/teaching/possible/contradictions.ts";
import type { Reason } from "#core/teaching/possible/verdict.ts";
import type { PossibleStrings } from "./en.ts";
import Icon from "../../kit/Icon.svelte";
import type { Drawing } from "./drawing.svelte.ts";

let {
  drawing,
  because,
  text,
  nameOf,
}: { drawing: Drawing; because: Reason | null; text: PossibleStrings; nameOf: (row: number) => string } =
  $props();

const logs = $derived(drawing.picture.logs);
const columns = $derived(Math.min(ENTRIES_MAX, Math.max(9, ...logs.map((log) => log.length + 1))));
/** Cells that contradict each other, and those that are the same although they should not be. */
const marked = $derived.by((): { readonly wrong: readonly Cell[]; readonly same: readonly Cell[] } => {
  switch (because?.kind) {
    case "hole":
      return { wrong: [because.at], same: [] };
    case "termFalls":
      return { wrong: [because.before, because.at], same: [] };
    case "logMatching":
      return { wrong: because.differ, same: because.same };
    case "electionSafety":
      return { wrong: because.begin, same: [] };
    case "electionRestriction":
      return { wrong: [because.first], same: because.newer };
    default:
      return { wrong: [], same: [] };
  }
});
const has = (cells: readonly Cell[], row: number, at: number): boolean =>
  cells.some(({ member, index }) => member === row && index === at + 1);

let grid: HTMLElement | undefined = $state();
const MOVES: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
};

function press(event: KeyboardEvent): void {
  const move = MOVES[event.key];
  if ((event.ctrlKey || event.metaKey) && shortcutKey(event) === "z") drawing.undo();
  else if (isChord(event)) return;
  else if (move !== undefined) drawing.choose(drawing.row + move[0], drawing.column + move[1]);
  else if (/^[1-9]$/.test(shortcutKey(event))) drawing.write(Number(shortcutKey(event)));
  else if (event.key === "Backspace" || event.key === "Delete") drawing.erase();
  else if (shortcutKey(event) === "l") drawing.toggle("leads");
  else if (shortcutKey(event) === "x") drawing.toggle("stopped");
  else if (shortcutKey(event) === "?") drawing.toggleHidden();
  else if (shortcutKey(event) === "_") drawing.leaveHole();
  else return;
  event.preventDefault();
  event.stopPropagation();
  queueMicrotask(() => grid?.querySelector<HTMLElement>("[data-chosen]")?.focus());
}
</script>

<div class="scroll scrolls-x">
  <div
    class="grid vstack gap-12"
    role="grid"
    tabindex="-1"
    aria-label={text.grid}
    style:--columns={columns}
    bind:this={grid}
    onkeydown={press}>
    <div class="row heads columns middle gap-6 size-xs muted text-center" role="row">
      <span role="columnheader">{text.member}</span><span role="columnheader">{text.leads}</span><span
        role="columnheader">
        {text.stopped}
      </span>
      {#each { length: columns }, at}<span role="columnheader">{at + 1}</span>{/each}
    </div>
    {#each logs as log, row (row)}
      <div class="row columns middle gap-6" role="row">
        <b class="text-md" role="rowheader">{nameOf(row)}</b>
        {#each ["leads", "stopped"] as const as mark (mark)}
          <span role="gridcell">
            <button
              type="button"
              class="mark vstack"
              aria-pressed={drawing.picture[mark].includes(row)}
              aria-label={text.mark(nameOf(row), text[mark])}
              onclick={() => drawing.toggle(mark, row)}>
              {#if mark === "leads"}<svg width="18" height="14" viewBox="-9 -7 18 14" aria-hidden="true">
                  <path d="M-7 5.5h14L8-4 3.6-.6 0-6-3.600-.6-8-4z" />
                </svg>{:else}<Icon name="close" />{/if}
            </button>
          </span>
        {/each}
        {#each { length: columns }, at}
          {const term = $derived(log[at] || null)}
          {const isHidden = $derived(drawing.picture.hidden?.includes(row) ?? false)}
          {const chosen = $derived(drawing.row === row && Math.min(drawing.column, log.length) === at)}
          <span role="gridcell">
            <button
              type="button"
              class={[
                "cell",
                term === null ? "" : `t${term % 6}`,
                "full-width",
                {
                  later: term !== null && term > 6,
                  free: term === null,
                  next: term === null && at === log.length,
                  chosen,
                  wrong: has(marked.wrong, row, at),
                  same: has(marked.same, row, at),
                },
              ]}
              data-chosen={chosen || undefined}
              data-cell="{row} {at}"
              tabindex={chosen ? 0 : -1}
              aria-label={isHidden ? `${nameOf(row)}: ${text.hidden}` : text.cell(nameOf(row), at + 1, term)}
              onclick={() => drawing.choose(row, at)}>
              {isHidden ? "?" : (term ?? "")}
            </button>
          </span>
        {/each}
      </div>
    {/each}
  </div>
</div>
<div class="terms middle wrap gap-6 mt-16">
  <span class="sub">{text.term}</span>
  {#each { length: 9 }, at}<button
      type="button"
      class={["cell small", `t${(at + 1) % 6}`, "full-width", { later: at >= 6 }]}
      aria-label={text.write(at + 1)}
      onclick={() => drawing.write(at + 1)}>
      {at + 1}
    </button>{/each}
  <button
    type="button"
    class="btn"
    data-act="hide"
    aria-label={text.hidden}
    title={text.hidden}
    aria-pressed={drawing.picture.hidden?.includes(drawing.row) ?? false}
    onclick={() => drawing.toggleHidden()}>
    ?
  </button>
  <button
    type="button"
    class="btn"
    data-act="hole"
    aria-label={text.hole}
    title={text.hole}
    disabled={!drawing.canLeaveHole}
    onclick={() => drawing.leaveHole()}>
    _
  </button>
  <button
    type="button"
    class="btn"
    aria-label={text.erase}
    title={text.erase}
    onclick={() => drawing.erase()}>
    ⌫
  </button>
  <button
    type="button"
    class="btn"
    aria-label={text.undo}
    title={text.undo}
    disabled={!drawing.canUndo}
    onclick={() => drawing.undo()}>
    <Icon name="undo" />
  </button>
  <span class="note size-sm muted">{text.hint}</span>
</div>

<style>
.scroll {
  margin: 14px -8px 0;
  padding: 4px 8px;
}
.grid {
  min-width: min-content;
}
.row {
  grid-template-columns: 72px 44px 44px repeat(var(--columns), minmax(34px, 62px));
}
[role="gridcell"] {
  display: grid;
  justify-items: center;
}
.mark {
  place-items: center;
  width: 32px;
  height: 32px;
  border: 1px solid var(--line-strong);
  border-radius: var(--r-sm);
  color: var(--ink-4);
}
.mark path {
  fill: currentColor;
}
.mark[aria-pressed="true"] {
  border-color: var(--ink);
  background: var(--ink);
  color: var(--on-ink);
}
.cell {
  display: grid;
  place-items: center;
  height: 44px;
  border: 1.25px solid var(--ink);
  border-radius: var(--r-sm);
  background: var(--hue);
  color: var(--hue-ink);
  font: 700 var(--t-lg) var(--font-mono);
}
/* Hues repeat after six terms: the second time they are striped. */
.later {
  background: repeating-linear-gradient(
    135deg,
    var(--hue) 0 5px,
    color-mix(in srgb, var(--hue) 55%, white) 5px 9px
  );
}
.free {
  border: 1px solid var(--line);
  background: none;
}
.next {
  border: 1px dashed var(--line-strong);
}
.chosen {
  outline: 2px solid var(--focus);
  outline-offset: 2px;
}
.same {
  box-shadow:
    0 0 0 2px var(--panel),
    0 0 0 4.5px var(--ink);
}
.wrong {
  box-shadow:
    0 0 0 2px var(--panel),
    0 0 0 5px var(--violation);
}
.terms {
  display: flex;
}
.small {
  width: 32px;
  height: 32px;
  font-size: var(--t-sm);
}
.note {
  margin-left: var(--s-6);
}
/* The verdict is in sight under the grid. */
@media (min-width: 800px) and (max-height: 819.9px) {
  .scroll,
  .terms {
    margin-top: var(--s-6);
  }
  .grid {
    gap: var(--s-6);
  }
  .cell {
    height: 32px;
  }
}
@media (max-width: 799.9px) {
  .grid {
    gap: var(--s-8);
  }
  .row {
    grid-template-columns: 48px 40px 40px repeat(var(--columns), 32px);
    gap: var(--s-4);
  }
  .heads {
    white-space: nowrap;
  }
  .row b {
    position: sticky;
    left: 0;
    z-index: 1;
    background: var(--panel);
    font-size: var(--t-sm);
  }
  .cell {
    height: 40px;
    font-size: var(--t-md);
  }
  .small {
    width: 36px;
    height: 44px;
  }
  .terms .btn {
    height: 44px;
  }
  .note {
    flex-basis: 100%;
    margin: 0;
  }
}
@media (forced-colors: active) {
  .chosen {
    outline-color: Highlight;
  }
  .wrong {
    outline: 3px double;
  }
}
</style>
