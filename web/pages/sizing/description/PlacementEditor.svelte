<script lang="ts">
// The placement, as text and as boxes whose members are moved by dragging, or by two clicks.
import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import {
  memberCountOf,
  type PlacedMember,
  placedMembers,
  SITE_COUNT_MAX,
} from "#core/cluster/sites/placement.ts";
import Icon from "#web/kit/Icon.svelte";
import type { SizingStrings } from "../en.ts";
import { isPair } from "../said.ts";
import { getSizing } from "../sizing.svelte.ts";
import { withMemberIn } from "./edit_sites.ts";
import PlacementInput from "./PlacementInput.svelte";

let { text }: { text: SizingStrings } = $props();
const sizing = getSizing();
const id = $props.id();
const { choosesCounts } = $derived(sizing.said);
/** Where Sizing chooses the counts, a site may get no member. */
const sites = $derived(
  sizing.said.sites.map((site) => {
    const chosen = sizing.description.placement.sites.find(({ name }) => name === site.name);
    return sizing.result.kind === "placement" && chosen ? chosen : { ...site, voters: 0 };
  }),
);
const isFull = $derived(!choosesCounts && memberCountOf({ sites }) === MEMBER_COUNT_MAX);
let dragged: PlacedMember | undefined = $state.raw();
/** The member that a first click has chosen. Any change of the placement lets it go. */
let picked: PlacedMember | undefined = $derived((void sites, undefined));
let target: number | null = $state(null);

/** Entered round trips and the leader's site go by name, so then a site keeps its letter. */
function move(moved: PlacedMember | undefined, to: number): void {
  const { roundTrips, guesses, fields } = sizing.said;
  const keepsNames = [...roundTrips.keys(), ...guesses.keys()].some(isPair) || Boolean(fields.leader);
  sizing.setSites(withMemberIn(sites, to, { moved, keepsNames }));
}

function addSite(): void {
  if (choosesCounts && !picked) sizing.setSites(withMemberIn(sizing.said.sites, sites.length), true);
  else if (picked || !isFull) move(picked, sites.length);
}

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
      move(dragged, site);
      endDrag();
    },
  };
}

function press({ target }: Event, site: number): void {
  if (picked === undefined) {
    const isLearner = target instanceof Element && target.matches(".learner");
    const members = placedMembers({ sites }).filter((member) => member.site === site);
    picked = members.find((member) => member.isLearner === isLearner) ?? members[0];
  } else if (picked.site === site) picked = undefined;
  else move(picked, site);
}

function pressByKey(event: KeyboardEvent, site: number): void {
  if (event.key !== "Enter" && event.key !== " ") return;
  event.preventDefault();
  press(event, site);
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

<div class="editor region gap-8 ruled">
  <label class="muted text-sm" for={id}>{text.editor.members}</label>
  <PlacementInput {id} field="sites" />
  <p class="small-label">{text.editor.membersHint}</p>
  <div class={["hstack wrap gap-6 can-shrink", { withdrawn: sizing.edits.refusalIn("sites")?.stands }]}>
    {#each sites as { name }, site (site)}
      <!-- Firefox drags nothing out of a real button. -->
      <div
        class={["site hstack gap-4 clickable", { target: (target ?? picked?.site) === site }]}
        role="button"
        tabindex="0"
        aria-pressed={picked?.site === site}
        aria-label={picked && picked.site !== site ? text.editor.moveTo(name) : text.editor.moveFrom(name)}
        onclick={(event) => press(event, site)}
        onkeydown={(event) => pressByKey(event, site)}
        data-site={name}
        {...dropTarget(site)}>
        <span class="text-sm truncate">{name}</span>
        {#each placedMembers({ sites }).filter((member) => member.site === site) as member, i (i)}
          <span
            class={["member no-shrink", { learner: member.isLearner }]}
            role="img"
            aria-label={member.isLearner ? text.editor.learner : text.editor.voter}
            title={text.editor.drag}
            draggable="true"
            ondragstart={(event) => startDrag(event, member)}
            ondragend={endDrag}></span>
        {/each}
      </div>
    {/each}
    {#if sites.length < SITE_COUNT_MAX}
      <button
        type="button"
        class={["site new centered accent-text", { target: target === sites.length }]}
        aria-label={text.editor.addSite}
        aria-disabled={isFull && !picked}
        title={isFull ? text.editor.full : text.editor.addSite}
        onclick={addSite}
        {...dropTarget(sites.length)}>
        <Icon name="plus" />
      </button>
    {/if}
  </div>
</div>

<style>
.editor {
  margin-top: 5px;
  padding: var(--s-12) 0;
}
.site {
  min-width: var(--hit);
  height: var(--hit);
  padding: 0 var(--s-8);
  border: 1px solid var(--water-line);
  border-radius: var(--r-md);
  background: var(--water);
}
.new {
  padding: 0;
  border-color: var(--line-strong);
  background: none;
}
.target {
  outline: 2px solid var(--accent);
}
.member {
  width: var(--s-12);
  height: var(--s-12);
  border: 1.5px solid var(--ink);
  border-radius: 50%;
  background: var(--ink);
  cursor: grab;
}
.learner {
  background: var(--panel);
}
@media (max-width: 959.9px) {
  .editor {
    margin: 0;
    padding-top: 0;
    border: 0;
  }
}
</style>
