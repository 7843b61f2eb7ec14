<script lang="ts">
// Shows at most one card over the logs: a question's answer, the page's overlay card, or an entry's card.
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../state/session.ts";
import Lazy from "#web/kit/Lazy.svelte";

let { compact }: { compact: boolean } = $props();

const page = getPage();
const { questions, selection, stageLock } = getSession();
const { card } = $derived(stageLock.overlay);
</script>

{#if questions.asked && !page.phone}
  <Lazy load={() => import("../parts/what_if/AnswerCard.svelte")} onclose={() => questions.close()}>
    {#snippet children(AnswerCard)}
      <div class={["story", { compact }]}>
        <AnswerCard />
      </div>
    {/snippet}
  </Lazy>
{:else if card}
  <div class={["story", { compact }]}>
    <card.component {...card.props} />
  </div>
{:else if selection.followed}
  <Lazy load={() => import("../parts/log/EntryCard.svelte")} onclose={() => selection.follow(null)}>
    {#snippet children(EntryCard)}
      <div class={["story", { compact }]}>
        <EntryCard entry={selection.followed!} />
      </div>
    {/snippet}
  </Lazy>
{/if}

<style>
.story {
  position: absolute;
  z-index: 3;
  left: 20px;
  bottom: calc(100% + 12px);
  width: clamp(320px, 37%, 420px);
  max-width: calc(100% - 40px);
}
.story.compact {
  position: static;
  width: auto;
  margin: var(--s-8) var(--s-20) 0;
}
</style>
