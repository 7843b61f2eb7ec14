<script lang="ts">
// Loads the account of the run, which a first visit does not need yet.
import Lazy from "../shell/Lazy.svelte";

let { isBrief = false }: { readonly isBrief?: boolean } = $props();
</script>

<Lazy load={() => import("../../account/RunAccount.svelte")}>
  {#snippet children(RunAccount)}<RunAccount {isBrief} />{/snippet}
</Lazy>
