<script lang="ts">
// A thumbnail of one classroom cluster, with a short status.
import { type Scene, seatName } from "../../core/scene.ts";
import type { ClassStrings } from "./en.ts";
import ClusterRing from "../ClusterRing.svelte";
import type { BoardCluster } from "./board.ts";

interface Props {
  readonly cluster: BoardCluster;
  readonly scene: Scene;
  readonly isChosen: boolean;
  readonly words: ClassStrings;
  readonly onchoose: () => void;
}
let { cluster, scene, isChosen, words, onchoose }: Props = $props();
const thinkingCount = $derived(cluster.asked.filter(({ leftMs }) => leftMs !== null).length);
const status = $derived.by(() => {
  if (thinkingCount > 0) return words.status.thinking(thinkingCount);
  if (cluster.harm !== null) return words.status[cluster.harm.kind];
  const [leader] = scene.members.filter(({ role }) => role === "leader").sort((a, b) => b.term - a.term);
  if (leader !== undefined) return words.status.leads(seatName(leader.seat));
  return scene.members.some(({ role }) => role === "candidate")
    ? words.status.electing
    : words.status.noLeader;
});
</script>

<button
  class="columns"
  type="button"
  aria-label="{words.cluster(cluster.letter)}: {status}"
  aria-pressed={isChosen}
  data-once
  data-cluster={cluster.letter}
  data-thinking={thinkingCount}
  data-harm={cluster.harm?.kind}
  onclick={onchoose}>
  <svg class="fills-cell" viewBox="-142 -138 284 265" aria-hidden="true">
    <ClusterRing {scene} discRadius={31} isHarmed={cluster.harm !== null} letter={cluster.letter} />
  </svg>
  <span
    class={[
      "nowrap sub",
      { harmed: cluster.harm !== null && thinkingCount === 0, thinking: thinkingCount > 0 },
    ]}>
    {status}
  </span>
</button>

<style>
button {
  grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
  justify-items: center;
  padding: 0.1em;
  border: 2px solid transparent;
  border-radius: 0.6em;
  --disc-number: 42px;
}
button[aria-pressed="true"] {
  border-color: var(--accent);
  background: var(--accent-wash);
}
span {
  padding: 0 0.5em;
  border-radius: 1em;
  line-height: 1.25;
}
.thinking {
  background: var(--ink);
  color: var(--on-ink);
}
</style>
