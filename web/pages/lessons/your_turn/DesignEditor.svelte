<script lang="ts">
// The brief's sites, each with its machines and buttons that add and remove a member.
import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { siteLetter } from "#core/cluster/sites/placement.ts";
import {
  type Brief,
  type Design,
  leastDesign,
  roundTripMsOf,
  sizeOf,
} from "#core/teaching/sizing/briefs/brief.ts";
import Icon from "#web/kit/Icon.svelte";
import type { YourTurnStrings } from "./en.ts";

interface Props {
  readonly brief: Brief;
  readonly design: Design;
  readonly change: (design: Design) => void;
  /** Why the last press changed nothing. */
  refusal: keyof YourTurnStrings["refusals"] | null;
  readonly text: YourTurnStrings;
}
let { brief, design, change, refusal = $bindable(), text }: Props = $props();

function refusalOf(site: number, step: number): Props["refusal"] {
  const count = design[site]! + step;
  if (count < leastDesign(brief)[site]!) return count < 0 ? "empty" : "leader";
  if (count > brief.machines[site]!) return "siteFull";
  return sizeOf(design) + step > MEMBER_COUNT_MAX ? "clusterFull" : null;
}

function press(site: number, step: number): void {
  refusal = refusalOf(site, step);
  if (refusal === null) change(design.map((count, at) => (at === site ? count + step : count)));
}

function distanceOf(site: number): string {
  const home = brief.latency?.home;
  if (home === undefined) return "";
  return site === home ? text.home : text.roundTrip(roundTripMsOf(brief, [home, site]), siteLetter(home));
}
</script>

<div class="vstack gap-6">
  {#each brief.machines as machineCount, site (site)}
    {@const name = siteLetter(site)}
    <div class="site hstack gap-6" class:used={design[site]! > 0} role="group" aria-label={text.site(name)}>
      <div class="grow text-sm sub">
        <b class="size-md ink-text">{text.site(name)}</b>
        <span class="nowrap">{text.machines(machineCount)}</span>
        <div>{distanceOf(site)}</div>
      </div>
      <!-- A shortcut for pointers: the buttons do the same. -->
      <div class="hstack no-shrink" aria-hidden="true">
        {#each { length: machineCount }, at}
          {@const isMember = at < design[site]!}
          <i
            class="machine centered clickable"
            class:isMember
            role="presentation"
            onclick={() => press(site, isMember ? -1 : 1)}></i>
        {/each}
      </div>
      {#each [-1, 1] as step (step)}
        <button
          type="button"
          class="btn no-shrink"
          class:spent={refusalOf(site, step) !== null}
          aria-label={step < 0 ? text.remove(name) : text.add(name)}
          onclick={() => press(site, step)}>
          <Icon name={step < 0 ? "minus" : "plus"} />
        </button>
      {/each}
    </div>
  {/each}
  <p class={refusal ? "bold" : "sub"} role="status">
    {refusal || sizeOf(design) === 0
      ? text.refusals[refusal ?? "empty"]
      : text.placed(sizeOf(design), design.join("+"))}
  </p>
</div>

<style>
.site {
  padding: var(--s-6) var(--s-6) var(--s-6) var(--s-12);
  border: 1px solid var(--line-strong);
  border-radius: var(--r-lg);
  touch-action: manipulation;
}
b {
  margin-right: var(--s-6);
}
.used {
  border-color: var(--water-line);
  background: var(--water);
}
.machine {
  width: var(--s-24);
  height: 44px;
}
.machine::before {
  content: "";
  box-sizing: border-box;
  width: var(--s-20);
  height: var(--s-20);
  border: 1.5px dashed var(--ink-4);
  border-radius: 50%;
}
.isMember::before {
  border: 0;
  background: var(--ink);
}
.btn {
  justify-content: center;
  width: 44px;
  height: 44px;
  padding: 0;
}
.spent {
  opacity: 0.45;
}
</style>
