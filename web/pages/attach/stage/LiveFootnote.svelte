<script lang="ts">
// What the members do not report, and what the page cannot do.
import CodeText from "#web/kit/CodeText.svelte";
import { getAttachment } from "../attachment.svelte.ts";
import { isLoopback } from "../connection/endpoints.ts";
import { getWords } from "../words.svelte.ts";

const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text);
/** A member that offers a trace has none for a moment, whenever its stream is opened again. */
const untraced = $derived(
  attachment.nodes.find((node) => node.state === "answers" && attachment.of(node)?.release?.trace === null),
);
/** No page may inject a fault without the secret in the address that a command prints. */
const lacksButtons = $derived(
  attachment.control === null &&
    attachment.own.some(({ endpoint, release }) => release?.trace && isLoopback(new URL(endpoint).hostname)),
);
</script>

{#if !attachment.loginProblem}
  <div class="small-label vstack gap-4 no-shrink">
    {#if lacksButtons}<p><CodeText text={text.forFaults} /></p>{/if}
    {#if untraced}
      <details>
        <summary>{text.log.notDrawn}</summary>
        <p>
          {text.log.reports(untraced.name)}
          <CodeText text={attachment.of(untraced)?.release?.flotilla ? text.log.untraced : text.log.never} />
        </p>
      </details>
    {/if}
  </div>
{/if}

<style>
div {
  padding: 0 var(--s-6);
}
summary {
  min-height: 24px;
}
</style>
