<script lang="ts">
// Draws the cluster from one member's point of view: its own state, and the last message from each peer.
import type { Question } from "../core/question.ts";
import { type Heard, type Scene, type Seat, SEATS } from "../core/scene.ts";
import type { PlayStrings } from "./en.ts";
import Disc from "./Disc.svelte";
import Flights from "./Flights.svelte";
import { seatPosition } from "./ring.ts";
import SeatLabel from "./SeatLabel.svelte";

interface Props {
  readonly scene: Scene;
  readonly aheadMs: number;
  readonly seat: Seat;
  readonly heard: ReadonlyMap<Seat, Heard>;
  readonly question: Question | null;
  readonly text: PlayStrings;
}
let { scene, aheadMs, seat, heard, question, text }: Props = $props();

const RADIUS = 21;
/** Longer than two heartbeats. */
const SILENT_MS = 130;
const own = $derived(scene.members[seat - 1]!);
const centre = $derived(seatPosition(seat));
const flights = $derived(scene.flights.filter(({ from, to }) => from === seat || to === seat));
/** The message that the question is about has arrived. */
const arrived = $derived.by((): readonly [Seat, Heard] | null => {
  if (question === null || !("from" in question)) return null;
  const flight = flights.find(({ from, leftMs }) => from === question.from && leftMs <= 1);
  const term =
    "answerTerm" in question
      ? question.answerTerm
      : "messageTerm" in question
        ? question.messageTerm
        : question.term;
  return flight
    ? [question.from, { kind: flight.kind, reject: flight.reject, term, atMs: scene.atMs }]
    : null;
});
const others = $derived(
  SEATS.filter((other) => other !== seat).map((other) => {
    const last = arrived?.[0] === other ? arrived[1] : heard.get(other);
    const silentMs = scene.atMs - (last?.atMs ?? scene.atMs);
    const isLeader = last?.kind === "append" || last?.kind === "heartbeat";
    const role =
      last?.kind === "vote" ? ("candidate" as const) : isLeader ? ("leader" as const) : ("follower" as const);
    return { other, last, role, silentMs, ...seatPosition(other) };
  }),
);

function noteOf({ other, last, silentMs }: (typeof others)[number]): string {
  if (last === undefined) return text.unheard;
  if (arrived?.[0] === other) return text.asksNow;
  return silentMs > SILENT_MS ? text.silent((silentMs / 1000).toFixed(1)) : text.heard(last);
}
</script>

<svg class="fills-cell" viewBox="-175 -157 350 299" role="img" aria-label={text.ring}>
  {#each others as { other, last, x, y } (other)}
    <path class={{ unheard: last === undefined }} d="M{centre.x} {centre.y}L{x} {y}" />
  {/each}
  <circle class="selected-halo" cx={centre.x} cy={centre.y} r={RADIUS + 8} />
  {#each others as each (each.other)}
    <circle class="backing" cx={each.x} cy={each.y} r={RADIUS} />
    <g opacity={each.silentMs > SILENT_MS ? 0.5 : 1}>
      <Disc seat={each.other} radius={RADIUS} term={each.last?.term ?? null} role={each.role} />
    </g>
    <SeatLabel seat={each.other} gap={RADIUS + 5} size={8} note={noteOf(each)} />
  {/each}
  <Disc
    {seat}
    radius={RADIUS}
    term={question?.term ?? own.term}
    role={question && question.term > own.term ? "follower" : own.role} />
  <SeatLabel
    {seat}
    gap={RADIUS + 10}
    size={8}
    tag={text.you}
    note={text.roles[question && question.term > own.term ? "follower" : own.role]} />
  <Flights {flights} {aheadMs} discRadius={RADIUS + 2} scale={0.7} />
</svg>

<style>
path {
  stroke: var(--link-active);
  stroke-width: 0.5;
}
.unheard {
  stroke: var(--line-strong);
  stroke-dasharray: 1 3;
}
.selected-halo {
  stroke-width: 0.7;
}
.backing {
  fill: var(--panel);
}
</style>
