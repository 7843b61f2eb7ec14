<script lang="ts">
// A preset, and each of its assumptions.
import { isSupported, SETUP_RELEASES } from "#core/etcd/setup/form.ts";
import { PRESET_FIELDS } from "#core/teaching/sizing/model/description.ts";
import { snapshotCountOf } from "#core/teaching/sizing/model/footprint.ts";
import { printBytes, printCount } from "#core/teaching/sizing/model/quantities.ts";
import { PRESETS } from "#core/teaching/sizing/model/workload.ts";
import type { SizingStrings } from "../en.ts";
import { getSizing } from "../sizing.svelte.ts";
import FieldInput from "./FieldInput.svelte";

let { text }: { text: SizingStrings } = $props();
const sizing = getSizing();
const workload = $derived(sizing.description.workload);
const { preset, retention } = $derived(workload);

function choose(preset: string): void {
  const cleared = Object.fromEntries(PRESET_FIELDS.map((name) => [name, null]));
  sizing.set({ ...cleared, workload: preset === "general" ? null : preset });
}

const assumedRetention = $derived.by(() => {
  if (typeof retention === "number") return text.answers.time(retention);
  return typeof retention === "string" ? retention : "";
});
</script>

<select
  class="field"
  aria-label={text.workload.preset}
  value={preset}
  onchange={(event) => choose(event.currentTarget.value)}>
  {#each PRESETS as name (name)}<option value={name}>{text.workload.presets[name]}</option>{/each}
</select>
{#if preset !== "general"}
  <p class="small-label">{text.workload.notes[preset]}</p>
  <FieldInput name="scale" label={text.workload.scales[preset]} assumed={printCount(workload.scale)} {text} />
{/if}
<FieldInput
  name="keys"
  label={preset === "kubernetes" ? text.workload.objects : text.fields.keys}
  assumed={printCount(workload.keys)}
  {text} />
<FieldInput
  name="db-size"
  label={preset === "kubernetes" ? text.workload.orSize : text.fields["db-size"]}
  assumed={text.workload.unknown}
  {text} />
<FieldInput name="key-bytes" assumed={printBytes(workload.keyBytes)} {text} />
<FieldInput name="value-bytes" assumed={printBytes(workload.valueBytes)} {text} />
<FieldInput name="writes" assumed={printCount(workload.writesPerSecond)} {text} />
<FieldInput name="retention" assumed={assumedRetention} {text} />
<FieldInput name="quota" assumed={printBytes(workload.quotaBytes)} {text} />
<FieldInput name="clients" assumed={text.workload.unknown} {text} />
<FieldInput name="watchers" assumed="0" {text} />
<FieldInput name="snapshot-count" assumed={printCount(snapshotCountOf(workload))} {text} />
<label class="hstack spread text-sm">
  {text.workload.release}
  <select
    class="field"
    value={workload.release}
    onchange={(event) => sizing.set({ release: event.currentTarget.value })}>
    {#each SETUP_RELEASES as release (release)}<option value={release}>
        {isSupported(release) ? release : text.workload.unsupported(release)}
      </option>{/each}
  </select>
</label>
<p class="small-label">{text.workload.hint}</p>
