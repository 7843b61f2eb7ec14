<script lang="ts">
// The description: a placement, and four parts that unfold into their editors.
import { type Part, summaryOf } from "#core/teaching/sizing/answers/summary.ts";
import { DISK_KINDS } from "#core/teaching/sizing/model/disk.ts";
import Icon from "#web/kit/Icon.svelte";
import Choice from "../Choice.svelte";
import type { SizingStrings } from "../en.ts";
import { getSizing } from "../sizing.svelte.ts";
import FieldInput from "./FieldInput.svelte";
import PlacementEditor from "./PlacementEditor.svelte";
import Problems from "./Problems.svelte";
import RoundTripsEditor from "./RoundTripsEditor.svelte";
import WorkloadEditor from "./WorkloadEditor.svelte";

interface Props {
  /** An editor has been opened. */
  readonly onedit?: (part: Part) => void;
  readonly text: SizingStrings;
}
let { onedit, text }: Props = $props();
const sizing = getSizing();
const words = $derived(text.answers.summary);
const {
  placement: { sites },
  leader,
  disk,
  fsyncMs,
} = $derived(sizing.description);
const opened = $derived(sizing.edited);

function toggle(part: Part): void {
  sizing.edited = opened === part ? null : part;
  if (opened !== null) onedit?.(part);
}
</script>

<div>
  <PlacementEditor {text} />
  {#each summaryOf(sizing.description, text.answers) as { part, lines, assumed } (part)}
    <div class="ruled" data-part={part}>
      <button
        type="button"
        class="part full-width vstack gap-2"
        aria-expanded={opened === part}
        onclick={() => toggle(part)}>
        <span class="hstack gap-6 text-sm muted">
          {words.parts[part]}
          {#if assumed}<span class="tag text-xs">{words.assumed[assumed]}</span>{/if}
          <span class="grow"></span>
          <Icon name="down" />
        </span>
        {#each opened === part ? [] : lines as line (line)}
          <span class="break-anywhere {assumed === 'all' ? 'sub' : 'bold'}">{line}</span>
        {/each}
      </button>
      {#if opened === part}
        <div class="fields region gap-6" {@attach (editor) => editor.scrollIntoView({ block: "nearest" })}>
          {#if part === "roundTrips"}
            <RoundTripsEditor {text} />
          {:else if part === "leader"}
            <Choice
              label={words.parts.leader}
              words={sites.filter(({ voters }) => voters > 0).map(({ name }) => name)}
              value={sites[leader]!.name}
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
          {:else}
            <WorkloadEditor {text} />
          {/if}
        </div>
      {/if}
    </div>
  {/each}
  {#if opened === null}<Problems {text} />{/if}
</div>

<style>
.part {
  padding: var(--s-12) 0;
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
