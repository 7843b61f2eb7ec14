<script lang="ts">
// Draws one step of a simulated outage. Sites whose clients are served are shaded.
import type { Disc } from "#core/cluster/frame/reading.ts";
import { type Outage, reaches } from "#core/teaching/sizing/losses.ts";
import { writeLatencyMs } from "#core/teaching/sizing/model/client_view.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import { printMs } from "#core/teaching/sizing/model/quantities.ts";
import DiscFace from "#web/kit/DiscFace.svelte";
import type { SizingStrings } from "../en.ts";
import { BOX_HEIGHT, STAGE_WIDTH, stageLayout } from "./stage_layout.ts";

interface Props {
  readonly description: Description;
  /** Empty until the simulator has run. */
  readonly discs: readonly Disc[];
  readonly outage: Outage;
  /** The site of a leader that commits; null without one. */
  readonly leader: number | null;
  /** The leader is a new cluster of one. */
  readonly isForced: boolean;
  readonly text: SizingStrings;
}
let { description, discs, outage, leader, isForced, text }: Props = $props();
const { sites, roundTripsMs } = $derived(description.placement);
const { boxes, members, links, height } = $derived(stageLayout(description.placement));
const isDown = (site: number) =>
  members.every((member, i) => member.site !== site || discs[i]?.role === "stopped");
const NAME_LENGTH_MAX = 20;

function titleOf(name: string): string {
  if (name.length === 1) return text.answers.tolerance.losses.site(name);
  return name.length > NAME_LENGTH_MAX ? `…${name.slice(1 - NAME_LENGTH_MAX)}` : name;
}

function latencyMsIn(site: number): number | null {
  if (leader === null || isDown(site)) return null;
  return isForced ? description.fsyncMs : writeLatencyMs(description, { outage, leader, site });
}
</script>

<svg class="text-sm" viewBox="0 0 {STAGE_WIDTH} {height}" aria-hidden="true">
  {#each links as { a, b, path, x, y } (`${a}-${b}`)}
    {const isCut = $derived(!reaches(outage, a, b))}
    {#if sites.length <= 3 || isCut}
      <path class={["route", { idle: isCut || isDown(a) || isDown(b) }]} d={path} />
      {#if isCut}
        <circle class="badge" cx={x} cy={y} r="10" />
        <path class="cross" d="M{x - 4} {y - 4}l8 8m0 -8l-8 8" />
      {:else if !isDown(a) && !isDown(b)}
        <text class="trip text-xs" {x} y={b === 1 ? y - 8 : y + 4}>{printMs(roundTripsMs[a]![b]!)} ms</text>
      {/if}
    {/if}
  {/each}
  {#each boxes as { x, y, width }, site (site)}
    {const ms = $derived(latencyMsIn(site))}
    <rect class={{ down: isDown(site), served: ms !== null }} {x} {y} {width} height={BOX_HEIGHT} rx="12" />
    <text class="title bold" x={x + 14} y={y + 23}>{titleOf(sites[site]!.name)}</text>
    <text x={x + width / 2} y={y + BOX_HEIGHT - 14}>
      {#if ms !== null}{text.player.writesTake} <tspan class="bold">{printMs(ms)} ms</tspan>
      {:else}{text.answers.survival.service[isDown(site) ? "down" : "not-served"]}{/if}
    </text>
  {/each}
  {#each members as { x, y, radius, isLearner }, index (index)}
    {const { role, term } = $derived(discs[index] ?? { role: "follower" as const, term: null })}
    {const hasRoom = $derived(radius >= 20)}
    <g class="t{(term ?? 0) % 6}" data-role={role} transform="translate({x} {y})">
      <DiscFace
        {radius}
        outline={role}
        isStopped={role === "stopped" || term === null}
        isHatched={role === "stopped"} />
      {#if role !== "stopped" && term !== null}
        {#if hasRoom}<text class="disc-number word not-bold" y="-4">{text.player.term}</text>{/if}
        <text class="disc-number" font-size={Math.min(16, 1.3 * radius)} y={hasRoom ? 13 : 0.4 * radius}>
          {term}
        </text>
      {/if}
      {#if role === "leader" || isLearner}
        <g transform="translate({0.78 * radius} {-0.78 * radius}) scale({hasRoom ? 1 : 0.7})">
          <circle class="badge" r="10" />
          {#if isLearner}<path class="cross" d="M-2 -4.5v8.5h5.5" />
          {:else}<path class="crown" d="M-4.5 4l-1 -7l3 2.5l2.5 -4.5l2.5 4.5l3 -2.5l-1 7z" />{/if}
        </g>
      {/if}
    </g>
  {/each}
</svg>

<style>
svg {
  overflow: visible;
  text-anchor: middle;
}
svg > text {
  fill: var(--ink-2);
}
svg .bold {
  fill: var(--ink);
}
.title {
  text-anchor: start;
}
.trip {
  paint-order: stroke;
  stroke: var(--panel);
  stroke-width: 8;
  stroke-linejoin: round;
}
.word {
  font-size: var(--t-mark);
  font-weight: var(--w-regular);
}
.route {
  fill: none;
  stroke: var(--water-line);
  stroke-width: 3;
}
.idle {
  stroke: var(--link-active);
  stroke-width: 1.25;
  stroke-dasharray: 2 4;
}
rect {
  fill: var(--panel);
  stroke: var(--line-strong);
  transition: fill var(--d-base);
}
.down {
  fill: var(--page);
}
.served {
  fill: var(--water);
  stroke: var(--water-line);
}
.badge {
  fill: var(--ink);
  stroke: var(--panel);
  stroke-width: 1.5;
}
.cross {
  fill: none;
  stroke: var(--on-ink);
  stroke-width: 1.75;
}
.crown {
  fill: var(--on-ink);
}
</style>
