<script lang="ts">
// The messages on the arcs between a lesson's members. An entry or a vote says what it is.
import type { Flight } from "#core/cluster/frame/frame.ts";
import type { Scene } from "#core/teaching/lessons/scene/scene.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { isHollow, markOf, shapePath, signPath } from "#web/kit/geometry/marks.ts";
import { fitLabel, wordWidth } from "#web/kit/geometry/text_fit.ts";
import { getSession } from "#web/watch/state/session.ts";
import { bundleFlights, flightProgress } from "#web/kit/geometry/flight.ts";
import type { FilmPlayer } from "../film_player.svelte.ts";
import type { SceneStrings } from "./en.ts";
import { arcBetween } from "./row_layout.ts";
import type { SceneLayout } from "./scene_layout.ts";
import { cargoOf } from "./scene_words.ts";

interface Props {
  readonly scene: Scene;
  readonly film: FilmPlayer;
  /** The messages from before this virtual time belong to the step's set-up. */
  readonly startMs: number;
  /** The reader knows no votes or entries yet. */
  readonly isPlain: boolean;
  readonly layout: SceneLayout;
  readonly text: SceneStrings;
}
let { scene, film, startMs, isPlain, layout, text }: Props = $props();
const page = getPage();
const { display } = getSession();

/** A message that would take less of a film only flickers. */
const FLIGHT_BEATS_MIN = 0.3;
const LABEL_LENGTH_MAX = 14;

const scale = $derived(layout.isCompact ? 0.65 : 1);
/** Beside a write they only distract. A read waits for them. */
const showsHeartbeats = $derived(
  scene.clients.length === 0 ||
    scene.clients.some((one) => one.kind === "reader" && one.operation.response === null),
);
const flights = $derived(
  bundleFlights(scene.frame.flights.filter(isShown))
    .map((bundle, at, all) => ({
      ...bundle,
      // In a still picture, a candidate's requests lie on top of each other, so only one has a label.
      isCovered:
        !film.shot &&
        bundle.lead.kind === "vote" &&
        all.slice(0, at).some(({ lead }) => lead.kind === "vote" && lead.from === bundle.lead.from),
      cargo: isPlain ? null : cargoOf(bundle.lead, scene, { text, words: page.text.matrix.words }),
    }))
    .sort((a, b) => Number(a.cargo !== null && !a.isCovered) - Number(b.cargo !== null && !b.isCovered)),
);

function isShown({ kind, from, to, dropped, sentAtMs, deliverAtMs }: Flight): boolean {
  if (dropped || !layout.xs.has(from) || !layout.xs.has(to)) return false;
  if (isPlain && (markOf(kind).reply || /vote/i.test(kind))) return false;
  const { shot } = film;
  if (shot) {
    if (sentAtMs < startMs || (kind.startsWith("heartbeat") && !showsHeartbeats)) return false;
    const shotMs = shot.toMs - shot.fromMs;
    return shot.beats * (deliverAtMs - sentAtMs) >= FLIGHT_BEATS_MIN * shotMs;
  }
  // A step can stop the clock during an election, and then the requests and votes stay where they are.
  return scene.frame.clock.paused ? kind.startsWith("vote") : !display.still && !display.tooFast;
}

function arcOf({ from, to }: Flight) {
  return arcBetween(layout, layout.xs.get(from) ?? 0, layout.xs.get(to) ?? 0);
}

function follow(flight: Flight, node: SVGGElement): (() => void) | void {
  const place = (nowMs: number) => {
    const progress = Math.min(Math.max(flightProgress(flight, nowMs), 0), 1);
    const { x, y } = arcOf(flight).at(progress);
    node.setAttribute("transform", `translate(${x} ${y})`);
  };
  return film.shot ? place(film.nowMs) : display.ticker.flow(place);
}
</script>

{#each flights as { key, lead, cargo } (key)}
  {#if cargo}<path class="link active" d={arcOf(lead).path} />{/if}
{/each}
{#each flights as { key, lead, cargo, isCovered } (key)}
  {const { shape, reply } = $derived(markOf(lead.kind))}
  <g aria-hidden="true" data-flight={lead.kind} {@attach (node: SVGGElement) => follow(lead, node)}>
    {#if cargo && !isCovered}
      {const label = $derived(fitLabel(cargo.label, LABEL_LENGTH_MAX))}
      {const isLeftward = $derived(layout.xs.get(lead.to)! < layout.xs.get(lead.from)!)}
      {const half = $derived(wordWidth(label, 12) / 2 + 3)}
      <g class="cargo t{(cargo.term ?? 0) % 6}" transform="scale({layout.isCompact ? 1 : 1.25})">
        <!-- The tip points to the receiver. -->
        <path
          class={cargo.term === undefined ? "plain" : "cell disk"}
          transform="scale({isLeftward ? -1 : 1} 1)"
          d="M{-half - 1} -9H{half}l7 9l-7 9H{-half - 1}Z" />
        <text class="text-middle" y="4">{label}</text>
      </g>
    {:else}
      <path
        class="message {reply ? 'reply' : isHollow(shape) ? 'hollow' : 'solid'}"
        d={shapePath(shape, reply, scale)} />
      {#if reply}<path class="message-sign" d={signPath(shape, lead.reject, scale)} />{/if}
    {/if}
  </g>
{/each}

<style>
text {
  font-size: var(--t-xs);
}
.cargo .cell {
  stroke-width: 1;
  stroke-dasharray: none;
}
.plain {
  fill: var(--panel);
  stroke: var(--ink);
}
</style>
