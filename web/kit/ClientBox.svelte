<script module lang="ts">
export interface BoxRow {
  readonly what: string;
  readonly state: string;
  readonly isTroubled: boolean;
}
</script>

<script lang="ts">
// The clients of one member: what they do, and how it is going. Trouble has a dashed border and a word on a
// plate. It has no hue, since hues are terms.
import type { Snippet } from "svelte";
import type { HTMLAttributes } from "svelte/elements";

interface Props extends HTMLAttributes<HTMLDivElement> {
  readonly name: string;
  readonly rows: readonly BoxRow[];
  readonly isDashed?: boolean;
  /** It shows an earlier moment. */
  readonly isFaint?: boolean;
  /** Each state is under its activity, for a narrow box with large text. */
  readonly isStacked?: boolean;
  readonly children?: Snippet;
}
let {
  name,
  rows,
  isDashed = rows.some(({ isTroubled }) => isTroubled),
  isFaint = false,
  isStacked = false,
  children,
  ...attributes
}: Props = $props();
</script>

<div {...attributes} class={["box", { dashed: isDashed, faint: isFaint, stacked: isStacked }]}>
  <small class="muted nowrap">{name}</small>
  {#each rows as { what, state, isTroubled }, at (at)}
    <div class="row">
      <p class={{ bold: isStacked }}>{what}</p>
      <p class={["state", { troubled: isTroubled }]}>{state}</p>
    </div>
  {/each}
  {@render children?.()}
</div>

<style>
.box {
  position: absolute;
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-content: center;
  padding: var(--s-4) var(--s-6) 0;
  border: 1.5px solid var(--ink);
  border-radius: var(--r-md);
  background: var(--panel);
  line-height: 1.3;
}
.faint {
  border-color: var(--ink-4);
  color: var(--ink-2);
}
.dashed {
  border-style: dashed;
}
.dashed:has(.troubled) {
  border-width: 2px;
  border-color: var(--ink);
}
small {
  position: absolute;
  top: -0.65em;
  left: var(--s-6);
  padding-inline: var(--s-4);
  background: var(--panel);
  font-size: var(--client-name-size, var(--t-mark));
  line-height: 1;
}
.row {
  display: flex;
  justify-content: space-between;
  gap: var(--s-6);
  margin-block: 1px;
}
.stacked {
  padding-inline: var(--s-4);
}
.stacked .row {
  display: block;
  margin-block: 0;
  text-align: center;
}
p {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.state {
  flex: none;
  color: var(--ink-2);
}
.troubled {
  padding-inline: var(--s-4);
  border-radius: var(--r-sm);
  background: var(--ink-2);
  color: var(--panel);
}
</style>
