<script lang="ts">
// The selected cluster, with its messages and each pending answer's countdown. After the round, it shows the
// logs.
import { ANSWER_MS } from "../../core/class/classroom.ts";
import type { Scene, SceneMember } from "../../core/scene.ts";
import type { ClassStrings } from "./en.ts";
import type { PlayStrings } from "../en.ts";
import ClusterRing from "../ClusterRing.svelte";
import Flights from "../Flights.svelte";
import LogRows from "../LogRows.svelte";
import { seatPosition } from "../ring.ts";
import SeatLabel from "../SeatLabel.svelte";
import type { BoardCluster } from "./board.ts";

interface Props {
  readonly cluster: BoardCluster;
  readonly scene: Scene;
  readonly showsLogs: boolean;
  readonly text: PlayStrings;
  readonly words: ClassStrings;
}
let { cluster, scene, showsLogs, text, words }: Props = $props();
const RADIUS = 25;

function noteOf({ seat, role }: SceneMember): string {
  const asked = cluster.asked.findLast((each) => each.seat === seat);
  if (asked !== undefined) return asked.leftMs === null ? words.seat.answered : words.seat.thinks;
  return role === "follower" && !cluster.taken.includes(seat) ? words.seat.raft : text.roles[role];
}
</script>

{#if showsLogs}
  <div class="vstack">
    <h2>{words.cluster(cluster.letter)}</h2>
    <p class={{ harmed: cluster.harm !== null }}>{text.outcome(cluster.harm)}</p>
    <LogRows
      rows={scene.members.map(({ seat, log }) => ({ seat, cells: log }))}
      own={null}
      lost={cluster.harm?.kind === "lost" ? cluster.harm : null}
      {text} />
  </div>
{:else}
  <svg class="fills-cell" viewBox="-165 -172 330 326" role="img" aria-label={words.cluster(cluster.letter)}>
    <ClusterRing {scene} discRadius={RADIUS} isHarmed={cluster.harm !== null} letter={cluster.letter} />
    {#each scene.members as member (member.seat)}
      <SeatLabel seat={member.seat} gap={RADIUS + 9} size={14} note={noteOf(member)} />
    {/each}
    <Flights flights={scene.flights} discRadius={RADIUS} scale={0.9} />
    {#each cluster.asked as { seat, leftMs }, at (at)}
      {#if leftMs !== null}
        {const { x, y } = $derived(seatPosition(seat))}
        <g transform="translate({x + (x < 0 ? -46 : 46)} {y + 4})">
          <circle class="track" r="13" />
          <circle
            class="arc"
            r="13"
            pathLength={ANSWER_MS}
            stroke-dasharray="{leftMs} {ANSWER_MS}"
            transform="rotate(-90)" />
          <text class="extra-bold" font-size="14" text-anchor="middle" dy="0.35em">
            {Math.ceil(leftMs / 1000)}
          </text>
        </g>
      {/if}
    {/each}
  </svg>
{/if}

<style>
h2 {
  font-size: 1.5em;
  line-height: inherit;
}
div {
  align-content: center;
  gap: 0.4em;
}
svg {
  --disc-number: 32px;
}
circle {
  fill: var(--panel);
  stroke: var(--line);
  stroke-width: 3;
}
.arc {
  fill: none;
  stroke: var(--ink);
}
</style>
