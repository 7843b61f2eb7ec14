<script lang="ts">
// What happened since the page attached.
import AccountList from "#web/watch/account/AccountList.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/session.svelte.ts";
import { getAttachment } from "./connection/attachment.svelte.ts";
import { observedAccount } from "./stage/observed_archive.ts";
import { getWords } from "./words.svelte.ts";

const page = getPage();
const attachment = getAttachment();
const words = getWords();
const { plan } = getSession().frame;
const account = $derived(observedAccount(plan, attachment.events));
</script>

<div class="flex-column ruled ruled-left on-panel">
  <h2 class="size-md muted mt-8">{page.text.watch.account}</h2>
  <AccountList {account} nameOf={String} timeOf={(ms) => words.clock(ms)} />
</div>

<style>
div {
  max-height: max(160px, 28dvh);
  padding: 0 var(--s-16);
}
</style>
