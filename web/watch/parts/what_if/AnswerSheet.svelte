<script lang="ts">
// The answer on a phone: a sheet under the ring.
import { ANSWERS_EN } from "#core/teaching/what_if/sentences_en.ts";
import { ANSWERS_ZH } from "#core/teaching/what_if/sentences_zh.ts";
import { getSession } from "#web/watch/state/session.ts";
import AnswerCard from "./AnswerCard.svelte";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { questions } = getSession();
const words = $derived(page.language === "zh" ? ANSWERS_ZH : ANSWERS_EN);
const asked = $derived(questions.asked);
</script>

{#if asked}
  <div
    class={["sheet bottom-sheet", { playing: questions.shownOn !== null }]}
    role="dialog"
    aria-label={words.question(asked.question, questions.nameOf)}>
    <AnswerCard plain />
  </div>
{/if}

<style>
.sheet {
  z-index: 4;
  max-height: 56dvh;
  padding: var(--s-8) var(--s-20) var(--s-12);
}
/* The ring is what is looked at while the steps play. */
.playing {
  max-height: 34dvh;
}
</style>
