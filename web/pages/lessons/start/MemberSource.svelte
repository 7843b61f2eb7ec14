<script lang="ts">
// Where the machines get the member list: a flag, the slots of a discovery service, or DNS records. A line joins
// each entry to the machine that runs at its address.
import type { MachineView, MemberSource } from "#core/teaching/lessons/mod.ts";
import type { RowLayout } from "../picture/row_layout.ts";
import type { StartStrings } from "./en.ts";
import { isRunningMember, peerUrlOf, withoutScheme } from "./scene.ts";

interface Props {
  readonly source: MemberSource;
  readonly machines: readonly MachineView[];
  /** By data directory. */
  readonly xs: ReadonlyMap<string, number>;
  readonly layout: RowLayout;
  readonly text: StartStrings;
}
let { source, machines, xs, layout, text }: Props = $props();

const { flag, key } = $derived(source);
const detail = $derived(
  flag === "discovery-srv" ? key : `--${flag} ${flag === "discovery" ? "…/" : ""}${key}`,
);
/** The slots stand above the machines, unless there are more of them. */
const isAligned = $derived(source.slots.length <= xs.size);
const pitch = $derived(
  isAligned ? layout.slotWidth : (layout.boxes.at(-1)?.right ?? 0) / source.slots.length,
);
const gap = $derived(layout.isCompact ? 8 : 16);
const slots = $derived(
  source.slots.map((slot, at) => ({
    slot,
    x: isAligned ? [...xs.values()][at]! : (at + 0.5) * pitch,
    user: machines.find(
      (one) => peerUrlOf(one) === slot?.url && (isRunningMember(one) || one.state === "registered"),
    ),
    differs: machines.some((one) => one.name === slot?.name && peerUrlOf(one) !== slot.url),
  })),
);
const addressOf = (url: string) =>
  layout.isCompact ? withoutScheme(url).replace(/:2380$/, "") : withoutScheme(url);
</script>

<div class="source" data-source={flag}>
  <p class="hstack baseline gap-8">
    <b class="nowrap">{text.sources[flag]}</b><span class="note mono sub grow truncate">{detail}</span>
    {#if flag === "discovery" || flag === "discovery-token"}<span class="note sub nowrap">
        {text.size(source.slots.length)}
      </span>{/if}
  </p>
  <ol class="plain-list">
    {#each slots as { slot, x, differs }, at (at)}
      <li
        class={["note flex-column text-center", { free: slot === null, differs }]}
        style:width="{pitch - gap + 2}px"
        style:margin-left="{x - (pitch - gap) / 2 - 2}px">
        {#if slot === null}{text.free}
        {:else}<b class="truncate">{slot.name || text.record}</b>
          <span class="truncate">{addressOf(slot.url)}</span>{/if}
      </li>
    {/each}
  </ol>
</div>
<svg class="full-width no-shrink" height={gap} aria-hidden="true">
  {#each slots as { x, user }, at (at)}
    {#if user}<path class="arrow" d="M{x} {layout.isCompact ? -4 : -7}L{xs.get(user.dataDir)} {gap}" />{/if}
  {/each}
</svg>

<style>
.source {
  padding-bottom: calc(var(--inset) / 2);
  border: 1px solid var(--line-strong);
  border-radius: var(--r-lg);
  background: var(--page);
}
p {
  padding: calc(var(--inset) / 2) var(--inset);
}
.note {
  font-size: var(--note-size);
}
ol {
  display: grid;
}
li {
  grid-area: 1 / 1;
  justify-content: center;
  height: 2.9em;
  border: 1px solid var(--ink-3);
  border-radius: var(--r-md);
  background: var(--panel);
  line-height: 1.25;
}
.free {
  border-style: dashed;
  background: none;
  color: var(--ink-2);
}
.differs {
  border: 2px solid var(--accent);
  background: var(--accent-wash);
}
svg {
  overflow: visible;
}
</style>
