<script lang="ts">
// Draws groups of members in a row: sites as boxes, other groups as capsules. Groups that can commit are
// shaded.
import type { Group, GroupLink } from "#core/teaching/sizing/essay/figure.ts";
import SmallDisc from "#web/kit/SmallDisc.svelte";

let { groups, links }: { groups: readonly Group[]; links: readonly GroupLink[] } = $props();
</script>

{#snippet link({ state, label }: GroupLink, place: string)}
  <div class="way nowrap text-xs {state} {place}"><span>{state === "cut" ? "✕" : label}</span></div>
{/snippet}

{#if groups.length > 2}{@render link(links[2]!, "over")}{/if}
<div class="hstack stretch">
  {#each groups as { name, members, writes, outcome }, at (at)}
    {#if at > 0}{@render link(links[at - 1]!, "between")}{/if}
    <div
      class={["group card nowrap", { isSite: name !== "", wet: writes !== "stop" }]}
      style:flex-grow={members.length + 0.6}>
      <b>{name}</b>
      <div class="members hstack">
        {#each members as { disc, label, timeLeft }, place (place)}
          <div class="member sub">
            <svg viewBox="-32 -32 64 64" role="img" aria-label="{label}, {disc.term}">
              <SmallDisc {disc} x={0} y={0} radius={22} strong />
              <circle class="timer-arc" r="29" pathLength="1" stroke-dasharray="{timeLeft.toFixed(2)} 1" />
            </svg>
            {#key label}<span aria-hidden="true" class={{ bold: disc.role === "leader" }}>{label}</span>{/key}
          </div>
        {/each}
      </div>
      {#key outcome}<span
          class={["outcome text-sm", writes, { chip: writes === "stop", dark: writes === "stop" }]}>
          {outcome}
        </span>{/key}
    </div>
  {/each}
</div>

<style>
.group {
  position: relative;
  flex: 1 1 0;
  min-width: 0;
  margin-bottom: var(--s-32);
  padding: var(--s-8) var(--s-4);
  border-radius: var(--s-40);
  text-align: center;
}
.isSite {
  border-radius: var(--r-lg);
}
.wet {
  border-color: var(--water-line);
  background: var(--water);
}
.members {
  justify-content: center;
}
.member {
  flex: 0 1 min(68px, 13vw);
  min-width: 0;
  font-size: min(var(--t-xs), 2.8vw);
}
.timer-arc {
  stroke-width: 2.5;
  transform: rotate(-90deg);
}
.outcome {
  position: absolute;
  top: calc(100% + var(--s-8));
  left: 50%;
  translate: -50%;
}
.diverge {
  color: var(--violation-ink);
  font-weight: var(--w-bold);
}
.way {
  height: var(--s-16);
  border: 2px solid var(--link-active);
  border-bottom: 0;
  text-align: center;
}
.way span {
  position: relative;
  top: -1.6em;
}
.between {
  flex: 0 0 8%;
  align-self: center;
  margin-bottom: var(--s-12);
  border-inline: 0;
}
.over {
  margin: var(--s-32) 10% 0;
  border-radius: var(--r-lg) var(--r-lg) 0 0;
}
.cut {
  border-style: dotted;
}
.none {
  visibility: hidden;
}
</style>
