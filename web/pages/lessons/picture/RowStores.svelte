<script lang="ts">
// What each running member's store holds: a row for each key of the step, and one for its lease or its revisions.
import { fromUtf8 } from "#core/base/bytes.ts";
import type { HostedMember } from "#core/cluster/frame/frame.ts";
import type { LessonStep } from "#core/teaching/lessons/mod.ts";
import type { Scene, Store } from "#core/teaching/lessons/scene/scene.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { SceneStrings } from "./en.ts";
import type { SceneLayout } from "./scene_layout.ts";
import { withoutFolder } from "./scene_words.ts";

interface Props {
  readonly scene: Scene;
  readonly step: LessonStep;
  readonly layout: SceneLayout;
  readonly text: SceneStrings;
}
let { scene, step, layout, text }: Props = $props();
const page = getPage();

interface Fact {
  readonly words: string;
  readonly isAbsent?: boolean;
  /** The latest request has read it. */
  readonly isRead?: boolean;
  /** How much of it is left, from 0 to 1. */
  readonly share?: number;
}

function valueOf({ id }: HostedMember, { values }: Store, row: number): Fact {
  const key = step.shows.keys[row]!;
  const value = values[row];
  const client = scene.clients.at(-1);
  const read = client?.kind === "reader" && client.member === id ? client.operation : null;
  const isRead =
    read?.outcome === "ok" && read.request.kind === "range" && fromUtf8(read.request.key) === key;
  if (!value) return { words: text.noValue(withoutFolder(key)), isAbsent: true, isRead };
  const count = step.showsVersion && row === 0 ? ` ×${value.version}` : "";
  return { words: text.value(withoutFolder(key), value.text) + count, isRead };
}

function leaseOf({ view }: HostedMember, { lease }: Store): Fact | null {
  if (lease === null) return view?.role === "leader" ? { words: text.noLease, isAbsent: true } : null;
  return { words: text.secondsLeft(lease.secondsLeft), share: lease.secondsLeft / lease.grantedSeconds };
}

function revisionsOf({ view }: HostedMember): Fact | null {
  return view && { words: text.kept(Math.max(1, view.compactRevision), view.revision) };
}
</script>

{#snippet row(heading: string, factOf: (member: HostedMember, store: Store) => Fact | null)}
  <div class={["row relative no-shrink", { compact: layout.isCompact }]}>
    <span class="heading muted" style:width="{layout.firstSlotLeft - 3}px">{heading}</span>
    {#each scene.frame.members as member (member.id)}
      {const store = $derived(scene.stores.get(member.id))}
      {const fact = $derived(store && factOf(member, store))}
      {#if fact}
        <span
          class={["fact nowrap text-center", { absent: fact.isAbsent, read: fact.isRead }]}
          role="img"
          aria-label={page.text.about(member.name, fact.words)}
          data-store={member.name}
          style:left="{layout.xs.get(member.id)}px"
          style:--room="{layout.slotWidth - 2}px"
          style:--share={fact.share ?? 0}>
          {fact.words}
        </span>
      {/if}
    {/each}
  </div>
{/snippet}

{#each step.shows.keys as key, at (key)}
  {@render row(at === 0 ? text.store : "", (member, store) => valueOf(member, store, at))}
{/each}
{#if step.shows.gauge === "lease"}{@render row(text.lease, leaseOf)}{/if}
{#if step.shows.gauge === "revisions"}{@render row(text.revisions, revisionsOf)}{/if}

<style>
.row {
  height: 1.7em;
  margin-top: 0.3em;
  line-height: calc(1.7em - 2px);
}
.compact {
  font-size: var(--t-xs);
}
span {
  position: absolute;
}
.heading {
  font-size: 0.92em;
  text-align: right;
}
.fact {
  min-width: calc(0.7 * var(--room));
  max-width: var(--room);
  padding-inline: 0.3em;
  overflow: hidden;
  border: 1px solid var(--ink-3);
  border-radius: 1em;
  background: linear-gradient(var(--water-line) 0 0) left / calc(100% * var(--share)) no-repeat;
  font-weight: var(--w-bold);
  text-overflow: ellipsis;
  translate: -50%;
}
.absent {
  border-color: var(--line-strong);
  color: var(--ink-2);
  font-weight: var(--w-regular);
}
.read {
  border-color: var(--accent);
  box-shadow: 0 0 0 2px var(--accent);
}
</style>
