<script lang="ts">
// What the members do not report.
import CodeText from "#web/kit/CodeText.svelte";
import { getAttachment } from "../attachment.svelte.ts";
import { getWords } from "../words.svelte.ts";

const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text);
/** A member that offers a trace has none for a moment, whenever its stream is opened again. */
const untraced = $derived(
  attachment.nodes.find((node) => node.state === "answers" && attachment.of(node)?.release?.trace === null),
);
</script>

{#if !attachment.loginProblem}
  <div class="small-label vstack gap-4 no-shrink">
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
