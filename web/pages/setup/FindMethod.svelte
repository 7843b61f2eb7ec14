<script lang="ts">
// How members find each other, and the one field that the chosen method needs.
import type { SetupStrings } from "./en.ts";
import { FIELD_LENGTH_MAX, METHODS } from "./form.ts";
import { getSetup } from "./setup.svelte.ts";
import { type SetupWarningKey } from "#core/etcd/setup/mod.ts";

let { text }: { text: SetupStrings } = $props();
const setup = getSetup();
const form = $derived(setup.form);
const keys = $derived(new Set(setup.plan.warnings.map(({ key }) => key)));
</script>

<div class="seg" role="group" aria-label={text.find}>
  {#each METHODS as method (method)}
    <button type="button" aria-pressed={method === form.method} onclick={() => setup.change({ method })}>
      {text.methods[method]}
    </button>
  {/each}
</div>
<p class="small-label mt-6">{text.methodNotes[form.method](form.machines.length)}</p>
{#snippet field(
  name: "discoveryUrl" | "domain" | "token",
  id: string,
  missing: SetupWarningKey,
  placeholder?: string,
)}
  <label class="sub" for={id}>{text[name]}</label>
  <input
    {id}
    class={["field", { wide: name === "discoveryUrl" }]}
    aria-invalid={keys.has(missing)}
    maxlength={FIELD_LENGTH_MAX}
    {placeholder}
    spellcheck="false"
    value={form[name]}
    oninput={(event) => setup.change({ [name]: event.currentTarget.value.trim() })} />
{/snippet}
<div class="rows columns middle gap-8 mt-12">
  {#if form.method === "discovery"}
    {@render field("discoveryUrl", "setup-discovery", "discovery.none", "http://127.0.0.1:8087/…")}
    <span class="small-label how wide mt-6">{text.discoveryHow(form.machines.length)}</span>
  {:else}
    {#if form.method === "dns"}
      {@render field("domain", "setup-domain", "dns.none", "example.com")}
      <span class="how"></span>
    {/if}
    {@render field("token", "setup-token", "token.none")}
    <span class="small-label how mt-6" data-cluster-id={setup.plan.clusterId}>
      {#if setup.plan.clusterId}{text.clusterId}
        <span class="mono sub">{setup.plan.clusterId}</span>{:else}{text.noClusterId}{/if}
    </span>
  {/if}
</div>

<style>
.rows {
  grid-template-columns: 92px minmax(0, 1fr) auto;
}
.how {
  margin: 0;
}
/* The address of a service is long, and so are the instructions for getting one. */
.wide {
  grid-column: 2 / -1;
}
@media (max-width: 1199.9px) {
  .rows {
    grid-template-columns: 92px minmax(0, 1fr);
  }
  .how {
    grid-column: 2;
  }
  .how:empty {
    display: none;
  }
}
</style>
