<script lang="ts" generics="Loaded">
// Shows a component that is downloaded when it is first needed, or a message if the download fails.
import type { Snippet } from "svelte";
import { download } from "../base/download.ts";
import { closedByEscape } from "./escape.ts";
import Boundary from "./Boundary.svelte";
import IconButton from "./IconButton.svelte";
import { getPage } from "../app/page.svelte.ts";
import LoadFailure from "./LoadFailure.svelte";

interface Props {
  /** Called once. Use `{#key}` to load another component. */
  readonly load: () => Promise<{ readonly default: Loaded }>;
  readonly children: Snippet<[Loaded]>;
  readonly pending?: Snippet;
  /** For a dialog or a popover: its message floats over the page, and can be closed. */
  readonly onclose?: () => void;
}
let { load, children, pending, onclose }: Props = $props();
const page = getPage();
let result = $state.raw<{ readonly default: Loaded } | { readonly error: unknown } | null>(null);

async function attempt(): Promise<void> {
  result = await download(load).catch((error: unknown) => ({ error }));
}
void attempt();
</script>

{#if result === null}{@render pending?.()}
{:else if "default" in result}<Boundary>{@render children(result.default)}</Boundary>
{:else}
  <div class={["failure", { float: onclose }]} {@attach onclose && closedByEscape(() => void onclose())}>
    <LoadFailure error={result.error} retry={attempt} />
    {#if onclose}<IconButton icon="close" label={page.text.error.dismiss} size={14} onclick={onclose} />{/if}
  </div>
{/if}

<style>
.failure {
  display: flex;
  align-items: start;
  padding: var(--s-12) var(--s-16);
}
.float {
  position: fixed;
  z-index: 30;
  inset: 20dvh var(--s-12) auto;
  max-width: 460px;
  margin-inline: auto;
}
</style>
