<script lang="ts">
// Clusters of several sizes side by side, each with what its client saw.
import type { SizeState } from "#core/teaching/lessons/course/size_comparison.ts";
import type { Outcome } from "#core/teaching/lessons/mod.ts";
import { toleratedFailures } from "#core/member/raft/quorum.ts";
import type { LearnStrings } from "../en.ts";
import type { RingShape } from "./ring_shapes.ts";
import SizeRing from "./SizeRing.svelte";

interface Props {
  readonly states: readonly SizeState[];
  readonly shape: RingShape;
  /** The leaders' copies of a write are drawn. */
  readonly showsCopies: boolean;
  /** Under load, the writes that wait in each cluster, and the most that ever do in any. */
  readonly load: { readonly waiting: readonly number[]; readonly waitingMax: number } | null;
  /** Each cluster is drawn with the fewest failures that stop it. */
  readonly showsOutage: boolean;
  readonly text: LearnStrings;
}
let { states, shape, showsCopies, load, showsOutage, text }: Props = $props();
const words = $derived(text.sizes);

function inOutage(state: SizeState): SizeState {
  const downCount = toleratedFailures(state.roles.length) + 1;
  // The last members, so that the failures are not all in one zone.
  const members = [...state.roles.keys()].slice(0, -downCount);
  const roles = state.roles.map((_, at) => (members.includes(at) ? "follower" : "stopped"));
  return { ...state, roles, sides: [{ members, isQuorum: false }], requests: [] };
}

function conditionOf({ sides }: SizeState): string {
  const counts = sides.map(({ members }) => members.length);
  return counts.length > 1 ? words.split(counts) : words.running(counts[0]!);
}

function zonesOf({ sites }: SizeState): [name: string, members: string[]][] {
  return [...new Set(sites)].map((name) => [name, sites.filter((site) => site === name)]);
}

function describe(state: SizeState): string {
  const leader = state.roles.indexOf("leader");
  return [
    ...zonesOf(state).map(([name, members]) => words.zone(name, members.length)),
    conditionOf(state),
    leader < 0 ? text.picture.timedOut : words.leader(leader + 1),
  ].join(text.comma);
}

/** @param side during a partition, the name of the side that got the request. */
function responseText(outcome: Outcome | null, side: string | undefined): string {
  if (outcome === null) return words.waiting;
  if (outcome.kind === "failed") return `✕ ${side ?? words.failed}`;
  return `✓ ${side ?? words.written}`;
}
</script>

{#each showsOutage ? states.map(inOutage) : states as state, at (at)}
  <div class="cluster text-center can-shrink" data-size={state.roles.length}>
    <p class="bold">{words.members(state.roles.length)}</p>
    <SizeRing {state} {shape} {showsCopies} label={describe(state)} />
    {#if showsCopies}<p data-copies>{words.copies(state.roles.length - 1)}</p>{/if}
    {#if load}
      <div class="backlog" style:--share={load.waiting[at]! / load.waitingMax}></div>
      <p class="bold">{words.backlog(load.waiting[at]!)}</p>
    {:else if showsOutage}<p class="bold">
        ✕ {words.outage(state.roles.length - state.sides[0]!.members.length)}
      </p>
    {:else}
      <p class="status">
        {#each state.requests as { member, outcome } (member)}
          {const side = $derived(
            state.sides.length > 1 ? state.sides.findIndex(({ members }) => members.includes(member)) : -1,
          )}
          <b class="nowrap">{responseText(outcome, words.sides[side])}</b>
        {:else}<span class="muted">
            {zonesOf(state)
              .map(([, members]) => members.length)
              .join("+") || conditionOf(state)}
          </span>{/each}
      </p>{/if}
  </div>
{/each}

<style>
.cluster {
  flex: 1;
  padding: 0.3em 0.2em;
  border: 1px solid var(--line-strong);
  border-radius: var(--r-md);
}
.backlog {
  height: var(--s-8);
  margin: var(--s-2) var(--s-4);
  background: linear-gradient(var(--ink) 0 0) left / calc(100% * var(--share)) no-repeat var(--sunken);
}
.status {
  display: flex;
  justify-content: space-evenly;
}
</style>
