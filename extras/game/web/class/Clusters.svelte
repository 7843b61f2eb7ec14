<script lang="ts">
// A round on the projector: all clusters, one of them large, and the teacher's buttons.
import type { Classroom, ClassRound } from "../../core/class/classroom.ts";
import type { ClassStrings } from "./en.ts";
import type { PlayStrings } from "../en.ts";
import Icon from "#web/kit/Icon.svelte";
import { type Board, gridOf } from "./board.ts";
import ClusterTile from "./ClusterTile.svelte";
import JoinCode from "./JoinCode.svelte";
import LargeCluster from "./LargeCluster.svelte";
import { roundAfter } from "./lesson_plan.ts";
import type { Invitation } from "./projector.ts";

interface Props {
  readonly classroom: Classroom;
  readonly board: Board;
  readonly round: ClassRound;
  readonly invitation: Invitation;
  readonly titleOf: (round: ClassRound) => string;
  readonly text: PlayStrings;
  readonly words: ClassStrings;
  readonly ondiscuss: () => void;
}
let { classroom, board, round, invitation, titleOf, text, words, ondiscuss }: Props = $props();

const LARGE_UP_TO = 12;
let chosen = $state(0);
const { clusters, network } = $derived(board);
const large = $derived(clusters.length > LARGE_UP_TO ? null : (clusters[chosen] ?? clusters[0]!));
const { columns, rows } = $derived(gridOf(clusters.length));
const violations = $derived(clusters.flatMap(({ harm }) => harm ?? []));
/** All violations of the most severe kind that occurred. */
const worst = $derived(
  ["lost", "stale", "broken"]
    .map((worst) => violations.filter(({ kind }) => kind === worst))
    .find(({ length }) => length > 0) ?? [],
);
const asked = $derived(clusters.flatMap((cluster) => cluster.asked));
const answeredCount = $derived(asked.filter(({ leftMs }) => leftMs === null).length);
const following = $derived(roundAfter(round));
/** Stop only a sixth of the class, because those students have nothing to do meanwhile. */
const stopCount = $derived(Math.max(1, Math.round(board.phoneCount / 6)));
const headline = $derived(
  worst[0]
    ? words.headline(worst[0], worst.length, clusters.length)
    : board.isOver
      ? words.allKept(clusters.length)
      : titleOf(round),
);
/** A round's own text describes only its first moment. */
const lede = $derived.by(() => {
  if (board.isOver) return titleOf(round);
  return round === "open" || board.isReleased
    ? words.open.lede
    : words.startingPoint(text.rounds[round].lede);
});
</script>

<main class="columns">
  <header class="spread">
    <div>
      <h1>{headline}</h1>
      <p class="sub" data-lede>{lede}</p>
      <p class="now" role="status">
        {#if answeredCount < asked.length}
          <b data-answered={answeredCount}>{words.answered(answeredCount, asked.length)}</b>
          <button
            type="button"
            class="in-text"
            data-do="stopWaiting"
            data-once
            onclick={() => classroom.stopWaiting()}>
            {words.stopWaiting}
          </button>
        {:else if board.isOver}<b data-over>{words.over}</b>{/if}
        {#if violations.length > worst.length && answeredCount === asked.length}<span>
            {words.otherHarms(violations.length - worst.length)}
          </span>{/if}
        <span class="sub">{words.phones(board.phoneCount, board.raftCount)}</span>
      </p>
    </div>
    <JoinCode {invitation} {words} />
  </header>
  <div class={["hall columns", { wide: large === null }]}>
    <div
      class="tiles vstack"
      style:grid-template="repeat({rows}, minmax(0, 1fr)) / repeat({columns}, minmax(0, 1fr))">
      {#each clusters as cluster, at (cluster.letter)}
        {#if cluster.scene}
          <ClusterTile
            {cluster}
            scene={cluster.scene}
            isChosen={cluster === large && clusters.length > 1}
            {words}
            onchoose={() => (chosen = at)} />
        {/if}
      {/each}
    </div>
    {#if large?.scene}<LargeCluster
        cluster={large}
        scene={large.scene}
        showsLogs={board.isOver}
        {text}
        {words} />{/if}
  </div>
</main>
<footer>
  <button type="button" class="btn" data-do="rounds" onclick={() => classroom.start(null)}>
    {words.rounds}
  </button>
  {#if board.isOver}
    <button type="button" class="btn" data-do="again" onclick={() => classroom.start(round)}>
      <Icon name="undo" />{words.again}
    </button>
    {#if following}
      <button type="button" class="btn" data-do="next" onclick={() => classroom.start(following)}>
        <Icon name="play" />{words.next(titleOf(following))}
      </button>
    {/if}
  {:else}
    <button
      type="button"
      class="btn"
      data-do="cut"
      onclick={() => classroom.setNetwork({ isCut: !network.isCut })}>
      <Icon name={network.isCut ? "heal" : "wall"} />{network.isCut ? words.heal : words.cut}
    </button>
    <button
      type="button"
      class="btn"
      data-do="stopPhones"
      data-once
      onclick={() => classroom.stopPhones(stopCount)}>
      <Icon name="crash" />{words.stopPhones(stopCount)}
    </button>
    <button type="button" class="btn" data-do="stopLeaders" data-once onclick={() => classroom.stopLeaders()}>
      <Icon name="crash" />{words.stopLeaders}
    </button>
    <button
      type="button"
      class="btn"
      data-do="slow"
      onclick={() => classroom.setNetwork({ isSlow: !network.isSlow })}>
      <Icon name="timer" />{network.isSlow ? words.normal : words.slow}
    </button>
  {/if}
  <span class="grow"></span>
  <button type="button" class="btn primary" data-do="discuss" onclick={ondiscuss}>
    {#if board.isOver}{words.discuss}{:else}<Icon name="pause" />{words.pause}{/if}
  </button>
</footer>

<style>
main {
  grid-template: auto minmax(0, 1fr) / minmax(0, 1fr);
  gap: 0.3em;
}
header {
  display: flex;
  align-items: start;
  gap: 1.5em;
  min-height: 6.7em;
}
.now {
  display: flex;
  gap: 0.8em;
}
.hall {
  grid-template: minmax(0, 1fr) / minmax(0, 1fr) 22.5em;
  gap: 1em;
}
.wide {
  grid-template-columns: minmax(0, 1fr);
}
</style>
