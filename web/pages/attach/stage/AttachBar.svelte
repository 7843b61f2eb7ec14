<script lang="ts">
// This page's part of the top bar: how many members of the quorum answer, the address that the page is
// attached to, and the way to detach.
import type { Attachment } from "../attachment.svelte.ts";
import { hostOf } from "../connection/endpoints.ts";
import type { Words } from "../words.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";
import BarQuorum from "#web/kit/BarQuorum.svelte";
import type { ReportedQuorum } from "#core/cluster/frame/frame.ts";

interface Props {
  readonly attachment: Attachment;
  readonly words: Words;
  /** Of the moment on the stage, which may be in the past. */
  readonly quorum: ReportedQuorum | undefined;
}
let { attachment, words, quorum }: Props = $props();
const page = getPage();
const text = $derived(words.text);
const where = $derived(hostOf(attachment.source?.endpoint ?? "").replace(/:\d+$/, ""));
</script>

{#if !page.phone && quorum}<BarQuorum {...quorum} />{/if}
{#if !page.phone}<span class="grow"></span>{/if}
{#if attachment.source?.answers}<span class="chip dark no-shrink not-on-phone">
    {text.attachedTo(where)}
  </span>{/if}
<button type="button" class="btn sm" onclick={() => attachment.detach()}>{text.detach}</button>
