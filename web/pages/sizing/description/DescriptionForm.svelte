<script lang="ts">
// The description: the sites, what they must survive, and the parts that unfold into their editors.
import { summaryOf } from "#core/teaching/sizing/answers/summary.ts";
import { GOALS } from "#core/teaching/sizing/losses.ts";
import { DISK_KINDS } from "#core/teaching/sizing/model/disk.ts";
import { rounded } from "#core/teaching/sizing/model/quantities.ts";
import Icon from "#web/kit/Icon.svelte";
import Choice from "../Choice.svelte";
import type { SizingStrings } from "../en.ts";
import { getSizing } from "../sizing.svelte.ts";
import FieldInput from "./FieldInput.svelte";
import PlacementEditor from "./PlacementEditor.svelte";
import RoundTripsEditor from "./RoundTripsEditor.svelte";
import WorkloadEditor from "./WorkloadEditor.svelte";

let { text }: { text: SizingStrings } = $props();
const sizing = getSizing();
const id = $props.id();
const words = $derived(text.answers.summary);
const { asked, description, edited: opened } = $derived(sizing);
const { needs } = $derived(sizing.result);
const { disk, fsyncMs, uptime } = $derived(asked);
const percent = (share: number) => `${rounded(100 * share, 10)}%`;
const leaderName = $derived(description.placement.sites[description.leader]!.name);
const parts = $derived([
  ...summaryOf(asked, text.answers).map((summary) => ({
    ...summary,
    title: words.parts[summary.part],
    lines: summary.part === "leader" ? [words.leader(leaderName)] : summary.lines,
  })),
  {
    part: "limits" as const,
    title: text.editor.limits,
    lines: [
      text.editor.limitsLine(needs.availability === null ? null : percent(needs.availability), needs.latency),
    ],
    assumed: null,
  },
]);
</script>

<div>
  <PlacementEditor {text} />
  {#each parts as { part, title, lines, assumed } (part)}
    <div class="ruled" data-part={part}>
      <button
        type="button"
        class="part full-width vstack gap-2"
        aria-expanded={opened === part}
        onclick={() => (sizing.edited = opened === part ? null : part)}>
        <span class="hstack gap-6 text-sm muted">
          {title}
          {#if assumed}<span class="tag text-xs">{words.assumed[assumed]}</span>{/if}
          <span class="grow"></span>
          <Icon name="down" />
        </span>
        {#each opened === part ? [] : lines as line (line)}
          <span class="break-anywhere {assumed === 'all' || part === 'limits' ? 'sub' : 'bold'}">{line}</span>
        {/each}
      </button>
      {#if opened === part}
        <div class="fields region gap-6" {@attach (editor) => editor.scrollIntoView({ block: "nearest" })}>
          {#if part === "roundTrips"}
            <RoundTripsEditor {text} />
          {:else if part === "leader"}
            <Choice
              label={words.parts.leader}
              words={asked.placement.sites.filter(({ voters }) => voters > 0).map(({ name }) => name)}
              value={leaderName}
              choose={(leader) => sizing.set({ leader })} />
            <p class="small-label">{text.editor.leaderHint}</p>
          {:else if part === "disk"}
            <Choice
              label={words.parts.disk}
              words={DISK_KINDS}
              names={words.disks}
              value={disk}
              choose={(disk) => sizing.set({ disk, fsync: null })} />
            <FieldInput name="fsync" assumed="{fsyncMs} ms" {text} />
          {:else if part === "limits"}
            <FieldInput name="availability" assumed={text.editor.any} {text} />
            <FieldInput name="latency" assumed={text.editor.any} {text} />
            <p class="small-label">{text.editor.latencyHint}</p>
            <FieldInput name="up" assumed={percent(uptime.member)} {text} />
            <FieldInput name="zoneUp" assumed={percent(uptime.site)} {text} />
          {:else}
            <WorkloadEditor {text} />
          {/if}
        </div>
      {/if}
    </div>
    {#if part === "roundTrips"}
      <div class="goals ruled columns text-sm" role="radiogroup" aria-labelledby={id}>
        <span {id} class="muted">{text.editor.survive}</span>
        {#each GOALS as { kind } (kind)}
          <label class={["hstack gap-6 touch-target", { bold: needs.survive === kind }]}>
            <input
              type="radio"
              name={id}
              checked={needs.survive === kind}
              onclick={() => sizing.set({ survive: kind })} />
            {text.editor.goals[kind]}
          </label>
        {/each}
      </div>
    {/if}
  {/each}
</div>

<style>
.part {
  min-height: var(--hit);
  padding: var(--s-8) 0;
}
.goals {
  grid-auto-flow: column;
  grid-template: repeat(3, auto) / auto auto;
  gap: var(--s-4) var(--s-8);
  padding: var(--s-8) 0 var(--s-12);
}
.goals > span {
  grid-column: 1 / -1;
}
.goals input {
  flex: none;
  margin: 0;
  accent-color: var(--accent);
}
.part :global(.icon) {
  color: var(--accent);
}
[aria-expanded="false"] :global(.icon) {
  rotate: -90deg;
}
.tag {
  padding: 0 var(--s-6);
  border: 1px dashed var(--ink-4);
  border-radius: var(--r-lg);
}
.fields {
  padding-bottom: var(--s-16);
}
.fields :global(.seg button) {
  flex: auto;
  padding-inline: var(--s-4);
}
</style>
