<script lang="ts">
// A placement as text and as boxes whose members can be dragged, with its verdict and the nearest better placement.
import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import {
  memberCountOf,
  type PlacedMember,
  placedMembers,
  type Placement,
  SITE_COUNT_MAX,
  voterCountOf,
} from "#core/cluster/placement.ts";
import { printPlacement } from "#core/cluster/placement_text.ts";
import { quorumOf } from "#core/teaching/sizing/losses.ts";
import type { BetterPlacement } from "#core/teaching/sizing/nearest_better.ts";
import { changeSentence, verdictOf } from "#core/teaching/sizing/verdict.ts";
import Icon from "#web/kit/Icon.svelte";
import { getPage } from "#web/state/page.svelte.ts";
import type { Snippet } from "svelte";
import type { SizingStrings } from "../en.ts";
import { shortNames, withMemberIn } from "./edit_sites.ts";
import type { TypedSites } from "./typed_sites.svelte.ts";

interface Props {
  readonly title: string;
  readonly typed: TypedSites;
  /** Null while there is nothing to compare with. */
  readonly placement: Placement | null;
  readonly better: BetterPlacement | null;
  readonly text: SizingStrings;
  /** Shown beside the title. */
  readonly children: Snippet;
}
let { title, typed, placement, better, text, children }: Props = $props();
const page = getPage();
const id = $props.id();
const words = $derived(text.tolerance);
const shownText = $derived(placement ? printPlacement(placement) : "");
const heads = $derived(shortNames(placement?.sites.map(({ name }) => name) ?? []));
let dragged: PlacedMember | undefined = $state.raw();
let target: number | null = $state(null);

function dropTarget(site: number) {
  return {
    ondragover(event: DragEvent) {
      if (dragged === undefined) return;
      event.preventDefault();
      target = site;
    },
    ondragleave: () => (target = null),
    ondrop(event: DragEvent) {
      event.preventDefault();
      typed.set(withMemberIn(placement!.sites, site, dragged));
      endDrag();
    },
  };
}

function startDrag(event: DragEvent, member: PlacedMember): void {
  // Firefox starts no drag without data.
  event.dataTransfer?.setData("application/x-flotilla-member", "member");
  dragged = member;
}

function endDrag(): void {
  dragged = undefined;
  target = null;
}
</script>

<div class="editor region gap-4">
  <div class="head hstack spread wrap gap-8">
    <h2 class="text-lg"><label for={id}>{title}</label></h2>
    {@render children()}
  </div>
  <div class="sites hstack wrap gap-6">
    <input
      {id}
      class="field"
      class:long={(typed.text || shownText).length > 9}
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      aria-invalid={typed.error !== null}
      aria-describedby="{id}-verdict"
      placeholder={shownText}
      value={typed.text}
      oninput={(event) => typed.type(event.currentTarget.value)} />
    {#if placement}
      {@const { sites } = placement}
      {#each sites as { name }, site (site)}
        <div class="named vstack">
          <span class="small-label">{heads[site] === name ? name : `${heads[site]}: ${name}`}</span>
          <div class="site hstack gap-4" class:target={target === site} data-site={name} {...dropTarget(site)}>
            {#each placedMembers(placement).filter((member) => member.site === site) as member, i (i)}
              <span
                class="member text-xs bold"
                class:learner={member.isLearner}
                role="img"
                aria-label={member.isLearner ? text.editor.learner : text.editor.voter}
                title={text.editor.drag}
                draggable="true"
                ondragstart={(event) => startDrag(event, member)}
                ondragend={endDrag}>{member.isLearner ? "L" : ""}</span>
            {/each}
          </div>
        </div>
      {/each}
      {#if sites.length < SITE_COUNT_MAX}
        {@const isFull = memberCountOf(placement) === MEMBER_COUNT_MAX}
        <button
          type="button"
          class="site new"
          class:target={target === sites.length}
          aria-label={text.editor.addSite}
          aria-disabled={isFull}
          title={isFull ? text.editor.full : text.editor.addSite}
          onclick={() => isFull || typed.set(withMemberIn(sites, sites.length))}
          {...dropTarget(sites.length)}><Icon name="plus" /></button>
      {/if}
      <span class="vstack text-xs">
        <span class="muted">{words.quorum}</span>
        <b>{words.quorumOf(quorumOf(placement), voterCountOf(placement))}</b>
      </span>
    {/if}
  </div>
  <div class="verdict" id="{id}-verdict" aria-live="polite">
    {#if typed.error}
      <p class="warn break-anywhere">{page.text.reason(typed.error)}</p>
    {:else if placement}
      {@const { headline, detail } = verdictOf(placement, words)}
      <p class="text-md bold" data-verdict>{headline}</p>
      <p class="sub">{detail}</p>
      <p class="sub">
        {#if better}
          {@const isEnough = better.survives === "site+member"}
          {isEnough ? words.better.enough : words.better.nearest}<button
            type="button"
            class="in-text break-anywhere"
            onclick={() => typed.set(better.placement.sites)}><b>{printPlacement(better.placement)}</b></button
          >{words.better.period}{isEnough ? "" : changeSentence(placement, better, words)}
        {:else}{words.better.none}{/if}
      </p>
    {:else}
      <p class="sub">{text.editor.compareHint}</p>
    {/if}
  </div>
</div>

<style>
.editor {
  flex: 1;
  align-content: start;
}
.head {
  min-height: var(--hit);
  margin-bottom: calc(-1 * var(--s-4));
}
.sites {
  align-items: end;
}
.field {
  width: 7em;
  height: calc(var(--hit) + var(--s-4));
  font: var(--w-bold) var(--t-lg) var(--font-ui);
}
.field.long {
  width: 100%;
}
.site {
  justify-content: center;
  min-width: var(--hit);
  height: calc(var(--hit) + var(--s-4));
  padding: 0 var(--s-8);
  border: 1px solid var(--water-line);
  border-radius: var(--r-md);
  background: var(--water);
}
.site.new {
  display: grid;
  place-items: center;
  border: 1px dashed var(--ink-4);
  background: none;
  color: var(--ink-2);
}
.site.target {
  outline: 2px solid var(--accent);
}
.named {
  text-align: center;
}
.member {
  width: var(--s-16);
  height: var(--s-16);
  border-radius: 50%;
  background: var(--ink);
  text-align: center;
  cursor: grab;
}
.learner {
  background: var(--panel);
  box-shadow: 0 0 0 1px var(--ink);
}
.verdict {
  min-height: calc(var(--lh-md) + 2 * var(--lh-sm));
  margin-top: var(--s-4);
}
</style>
