<script lang="ts">
// One rule in the list: its number, its drawing, its text, and the violation that the hunter found without
// it.
import type { BrokenRule } from "#core/cluster/broken_rules.ts";
import type { GalleryRecord } from "#core/cluster/timeline/gallery/mod.ts";
import { hashOf } from "#web/addresses/place.ts";
import type { GalleryStrings } from "./en.ts";
import { GLYPHS } from "./glyphs.ts";
import Sign from "../../kit/Sign.svelte";

interface Props {
  readonly rule: BrokenRule;
  readonly record: GalleryRecord | null;
  readonly seen: boolean;
  readonly open: boolean;
  readonly text: GalleryStrings;
  readonly onchoose: () => void;
}
let { rule, record, seen, open, text, onchoose }: Props = $props();
const words = $derived(text.rules[rule.key]);
const seed = $derived(
  ((record?.run as { plan: { seed: number } } | undefined)?.plan.seed ?? 0).toString(16).padStart(4, "0"),
);
</script>

<li class={["catalog-row", { here: open }]} data-rule={rule.key} data-seen={seen}>
  <span class="n size-xs muted">{rule.number}</span>
  <Sign marks={GLYPHS[rule.key]} width={52} height={32} />
  <span class="words vstack">
    <a
      class="cover-link"
      href={hashOf("gallery", undefined, [rule.key])}
      onclick={onchoose}
      aria-current={open ? "true" : undefined}>
      {words.title}
    </a>
    <!-- What follows without the rule is the answer to its question. -->
    {#if seen}<small class="small-label">{words.otherwise}</small>{/if}
  </span>
  <span class="facts small-label nowrap vstack not-on-phone">
    {#if seen}<span class="seen sub">✓ {text.seen}</span>{/if}{#if record}<span>
        {text.seed(seed, record.events)}
      </span>{/if}
  </span>
</li>

<style>
li {
  grid-template-columns: 24px 62px minmax(0, 1fr) auto;
  gap: 0 var(--s-6);
  min-height: 47px;
  margin-left: -12px;
  padding: 4px 12px;
}
li:first-child {
  border-top-color: transparent;
}
li :global(.wall) {
  stroke-width: 2.5;
  stroke-dasharray: 3 2;
}
a {
  font-weight: 500;
  line-height: 19px;
}
.facts {
  justify-items: end;
}
.here,
.here:hover {
  border-top-color: transparent;
  padding-block: var(--s-4);
}
.here + :global(li) {
  border-top-color: transparent;
}
.here small,
.here .facts {
  color: var(--ink-2);
}
@media (max-width: 799.9px) {
  li {
    grid-template-columns: 20px 56px minmax(0, 1fr);
    min-height: 56px;
  }
}
</style>
