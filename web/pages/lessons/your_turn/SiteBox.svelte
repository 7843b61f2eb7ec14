<script lang="ts">
// One site of a brief. Each circle is a machine: a member, the "+" that places one, or a spare.
import { siteLetter } from "#core/cluster/sites/placement.ts";
import { type Brief, roundTripMsOf, sizeOf } from "#core/teaching/sizing/briefs/brief.ts";
import { getPage } from "#web/app/page.svelte.ts";
import Icon from "#web/kit/Icon.svelte";
import { tick } from "svelte";
import MemberFace from "../picture/MemberFace.svelte";
import type { BriefPlay } from "./brief_play.svelte.ts";
import type { YourTurnStrings } from "./en.ts";
import { isFocusFree, moveFocus } from "#web/kit/focus_keeper.ts";

interface Props {
  readonly brief: Brief;
  readonly site: number;
  readonly play: BriefPlay;
  readonly text: YourTurnStrings;
}
let { brief, site, play, text }: Props = $props();
const page = getPage();
const WRENCH = "M-3.8-19a10 10 0 0 0 0 18.5V16a3.8 3.8 0 0 0 7.6 0V-.5a10 10 0 0 0 0-18.5V-10h-7.6z";

const { scene, design } = $derived(play);
const name = $derived(siteLetter(site));
const count = $derived(design[site]!);
const freeCount = $derived(brief.machines[site]! - count);
const step = $derived(scene?.recording.steps[scene.at]);
/** Only the loss of a site marks it, never the loss of its members. */
const isFailed = $derived.by(() => {
  if (scene === null || !("site" in scene.trial.loss)) return false;
  const { name: lost } = scene.description.placement.sites[scene.trial.loss.site]!;
  return lost === name && scene.at >= scene.recording.failedAt!;
});
const members = $derived(
  Array.from({ length: count }, (_, at) => memberAt(sizeOf(design.slice(0, site)) + at)),
);
const isServed = $derived(step?.write.latencyMs != null && count > 0 && !isFailed);
const distance = $derived.by(() => {
  const home = brief.latency?.home;
  if (home === undefined) return "";
  return site === home ? text.home : text.roundTrip(roundTripMsOf(brief, [home, site]), siteLetter(home));
});
let box: HTMLElement | undefined = $state();

/** Null while nothing is played. */
function memberAt(index: number) {
  if (scene === null) return null;
  const { role, term } = step!.discs[index]!;
  if (role === "stopped") {
    const isUpgraded = index === scene.trial.upgraded;
    return { role, term, isUpgraded, label: text.states[isUpgraded ? "upgraded" : "failed"] };
  }
  const isStranded = scene.trial.result === "stops" && scene.at === scene.recording.steps.length - 1;
  const label = isStranded
    ? text.states.stranded
    : role === "pre-candidate"
      ? text.states.electing
      : page.text.roles[role];
  return { role, term, isUpgraded: false, label };
}

async function change(by: 1 | -1): Promise<void> {
  play.change(site, by);
  await tick();
  // The pressed button is gone if it was the site's last member, or its last free machine.
  const lastButton = [...box!.querySelectorAll("button")].at(-1);
  if (lastButton && isFocusFree()) moveFocus(lastButton);
}
</script>

<div
  class={["site", { isFailed, isServed }]}
  role="group"
  aria-label={page.text.about(text.site(name), text.machines(brief.machines[site]!, count))}
  style:--machine-count={Math.max(...brief.machines)}
  bind:this={box}>
  <p class="title">
    <b>{isFailed ? text.siteFailed(name) : text.site(name)}</b>
    <span class="sub">{distance}</span>
  </p>
  <div class="machines">
    {#each members as member, at (at)}
      <button
        type="button"
        data-state={member?.role === "stopped" ? (member.isUpgraded ? "upgraded" : "failed") : undefined}
        onclick={() => change(-1)}>
        <span class="visually-hidden">{text.remove(name)}</span>
        {#if member === null}<span class="circle placed centered"><Icon name="minus" size={22} /></span>
        {:else if member.isUpgraded}
          <svg class="wrench" viewBox="-30 -30 60 60" aria-hidden="true">
            <circle r="28" /><path transform="scale(0.85) rotate(45)" d={WRENCH} />
          </svg>
        {:else}<MemberFace role={member.role} term={member.term!} />{/if}
        {#if member !== null}<span class="remove centered"><Icon name="minus" size={14} /></span>{/if}
        <span class="label {member?.role === 'stopped' ? 'bold' : 'sub'}">{member?.label}</span>
      </button>
    {/each}
    {#if freeCount > 0}
      <button type="button" aria-label={text.add(name)} onclick={() => change(1)}>
        <span class="circle free centered accent-text"><Icon name="plus" size={22} /></span>
      </button>
    {/if}
    {#each { length: Math.max(0, freeCount - 1) }}<span class="circle spare"></span>{/each}
  </div>
</div>

<style>
.site {
  --face: clamp(44px, 17vw / var(--site-count), 76px);
  padding: var(--s-12) var(--s-6) var(--s-4);
  border: 1px solid var(--line-strong);
  border-radius: var(--r-lg);
  touch-action: manipulation;
}
.isServed {
  border-color: var(--water-line);
  background: var(--water);
}
.isFailed {
  border-color: var(--ink-4);
  background: repeating-linear-gradient(135deg, var(--line) 0 1.5px, transparent 0 6px) var(--page);
}
.title {
  display: grid;
  margin: 0 var(--s-8) var(--s-12);
  font-size: var(--t-sm);
}
b {
  font-size: var(--t-lead);
}
.machines {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(max(var(--face), min(34%, 110px)), 1fr));
  grid-auto-rows: calc(var(--face) + 48px);
  justify-items: center;
  min-height: calc(2 * (var(--face) + 48px));
}
button {
  position: relative;
  display: grid;
  align-content: start;
  justify-items: center;
  width: 100%;
  border-radius: var(--r-md);
}
.circle {
  box-sizing: border-box;
  width: calc(0.76 * var(--face));
  height: calc(0.76 * var(--face));
  margin-block: calc(0.12 * var(--face));
  border: 1px dashed var(--ink-4);
  border-radius: 50%;
}
.spare {
  opacity: 0.6;
}
.placed {
  border: 0;
  color: var(--on-ink);
  background: var(--ink);
}
button:hover .free {
  background: var(--accent-wash);
}
.remove {
  position: absolute;
  top: -2px;
  left: calc(50% - var(--face) / 2 - 8px);
  width: 20px;
  height: 20px;
  border: 1px solid var(--accent);
  border-radius: 50%;
  color: var(--accent);
  background: var(--panel);
}
.wrench {
  width: var(--face);
  fill: var(--ink-2);
}
.wrench circle {
  fill: var(--panel);
  stroke: var(--ink-4);
}
.label {
  margin-top: var(--s-4);
  font-size: var(--t-md);
  line-height: 1.25;
  text-align: center;
}
@media (max-width: 1099.9px) {
  .site {
    --face: 48px;
    display: grid;
    grid-template-columns: 78px minmax(0, 1fr);
    padding: var(--s-6) var(--s-4) 0 var(--s-8);
  }
  .title {
    align-content: center;
    margin: 0 0 var(--s-6);
    font-size: var(--t-xs);
    line-height: 1.3;
  }
  b {
    font-size: var(--t-md);
  }
  .machines {
    grid-template-columns: repeat(var(--machine-count), minmax(0, 66px));
    grid-auto-rows: calc(var(--face) + 28px);
    min-height: 0;
  }
  .label {
    margin-top: var(--s-2);
    font-size: var(--t-mark);
    line-height: 1.1;
  }
}
</style>
