<script lang="ts">
// Each machine's value of a flag, right under the machine. A value that does not fit the others is marked.
import type { RowLayout } from "../picture/row_layout.ts";
import type { StartStrings } from "./en.ts";
import type { FlagRow } from "./scene.ts";

interface Props {
  readonly rows: readonly FlagRow[];
  /** By data directory. */
  readonly xs: ReadonlyMap<string, number>;
  readonly layout: RowLayout;
  readonly text: StartStrings;
}
let { rows, xs, layout, text }: Props = $props();
</script>

{#each rows as { flag, cells } (flag)}
  <dl data-flag={flag}>
    <dt class={["hstack gap-8 muted", { mono: flag !== "data-dir" }]}>
      {flag === "data-dir" ? text.data : `--${flag}`}
    </dt>
    {#each cells as { machine: { name, dataDir }, value, differs } (dataDir)}
      <dd
        class="text-center break-anywhere relative"
        style:width="{layout.slotWidth}px"
        style:margin-left="{xs.get(dataDir)! - layout.slotWidth / 2}px">
        <span class="visually-hidden">{name}{differs ? `, ${text.differs}` : ""}:</span>
        {#if differs}<mark class="bold">{value || text.empty}</mark>{:else}{value}{/if}
      </dd>
    {/each}
  </dl>
{/each}

<style>
dl {
  display: grid;
  margin: calc(var(--inset) / 2) 0 0;
  font-size: var(--note-size);
}
dt {
  font-size: min(var(--note-size), var(--t-xs));
  line-height: 1.3;
}
dt::after {
  content: "";
  flex: 1;
  border-top: 1px solid var(--line);
}
dd {
  grid-area: 2 / 1;
}
mark {
  display: inline-block;
  padding-inline: var(--s-8);
  border-radius: var(--r-sm);
  outline: 2px solid var(--accent);
  background: var(--accent-wash);
  color: var(--ink);
}
</style>
