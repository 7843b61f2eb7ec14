<script lang="ts">
// This page's part of the top bar: how many members of the quorum answer, the address that the page is
// attached to, and the way to detach.
import type { Attachment } from "../connection/attachment.svelte.ts";
import { hostOf } from "../connection/endpoints.ts";
import type { Words } from "../words.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";
import BarQuorum from "#web/watch/headline/BarQuorum.svelte";

let { attachment, words }: { readonly attachment: Attachment; readonly words: Words } = $props();
const page = getPage();
const text = $derived(words.text);
const quorum = $derived(attachment.quorum);
const voters = $derived(attachment.nodes.filter(({ id, isLearner }) => id !== null && !isLearner));
/** Counts the voters that respond but do not follow the leader. They add no fault tolerance. */
const apartCount = $derived(
  attachment.adviser.situation.absent.filter(({ status, isLearner }) => status !== null && !isLearner).length,
);
const where = $derived(hostOf(attachment.source?.endpoint ?? "").replace(/:\d+$/, ""));

const sentence = $derived.by(() => {
  const { answering, needed } = quorum;
  if (attachment.leader === null && answering >= needed) return text.answersWithoutLeader(answering);
  return apartCount > 0 ? text.answersApart(answering, apartCount) : text.quorumAnswers(answering, needed);
});
</script>

{#if !page.phone && voters.length > 0 && (quorum.answering > 0 || !attachment.loginProblem)}
  <BarQuorum
    pips={voters.map(({ state }) => (state === "answers" ? "up" : "unheard"))}
    quorum={text.quorum(quorum.needed, quorum.voters)}
    {sentence} />
{/if}
{#if !page.phone}<span class="grow"></span>{/if}
{#if attachment.source?.answers}<span class="chip dark no-shrink not-on-phone">
    {text.attachedTo(where)}
  </span>{/if}
<button type="button" class="btn sm" onclick={() => attachment.detach()}>{text.detach}</button>
