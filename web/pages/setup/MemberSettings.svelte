<script lang="ts">
// The release, and the flags that all members share. Sizing chooses their values.
import { tuningFlags } from "#core/etcd/setup/flags.ts";
import { isSupported, SETUP_RELEASES } from "#core/etcd/setup/mod.ts";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { queryOf } from "../sizing/link.ts";
import { changedRequestOf } from "./changed_request.ts";
import type { SetupStrings } from "./en.ts";
import { getSetup } from "./setup.svelte.ts";
import WarningBar from "./WarningBar.svelte";

let { text }: { text: SetupStrings["settings"] } = $props();
const setup = getSetup();
const endOfSupport = $derived(text.support[setup.form.release]);
const page = getPage();
const changed = $derived(changedRequestOf(setup, page.language));
const flags = $derived(tuningFlags(setup.form).map(({ flag, value }) => `--${flag}=${value}`));
</script>

<div class="vstack gap-8 items-left">
  <span class="hstack wrap gap-12">
    <span class="sub">{text.release}</span>
    <span class="seg" role="group" aria-label={text.release}>
      {#each SETUP_RELEASES as release (release)}<button
          type="button"
          aria-pressed={release === setup.form.release}
          onclick={() => setup.change({ release })}>
          {isSupported(release) ? release : text.endOfLife(release)}
        </button>{/each}
    </span>
  </span>
  {#if endOfSupport}<WarningBar sentence={endOfSupport} />{/if}
  {#if changed}<WarningBar sentence={changed} />{/if}
  <ul class="plain-list mono text-code">
    {#each flags as flag (flag)}<li>{flag}</li>{/each}
  </ul>
  <p class="sub">
    {setup.origin === "" ? text.general : text.advised}
    <a href={hashOf("lab", queryOf(setup.description.stated, null), ["fit"])}>{text.change}</a>
  </p>
</div>
