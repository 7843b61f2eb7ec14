<script lang="ts">
// The steps that lead to a picture, beside the stage that plays them.
import type { Picture } from "#core/teaching/possible/picture.ts";
import { POSSIBLE_EN } from "#core/teaching/possible/sentences_en.ts";
import { POSSIBLE_ZH } from "#core/teaching/possible/sentences_zh.ts";
import { getSession } from "#web/watch/state/session.ts";
import { possibleEn } from "./en.ts";
import { possibleZh } from "./zh.ts";
import IconButton from "../../kit/IconButton.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import type { Act } from "#core/teaching/possible/story.ts";

interface Props {
  readonly picture: Picture;
  readonly acts: readonly Act[];
  /** When each step ends, in virtual milliseconds. */
  readonly actEndsMs: readonly number[];
  readonly backHash: string;
  readonly isFromExam: boolean;
  readonly onclose: () => void;
}
let { picture, acts, actEndsMs, backHash, isFromExam, onclose }: Props = $props();
const page = getPage();
const { display } = getSession();
const isChinese = $derived(page.language === "zh");
const text = $derived(isChinese ? possibleZh : possibleEn);
const words = $derived(isChinese ? POSSIBLE_ZH : POSSIBLE_EN);
/** The act that is played now. */
const now = $derived.by(() => {
  const at = actEndsMs.findIndex((endMs) => display.moment.nowMs <= endMs);
  return at === -1 ? acts.length : at;
});
</script>

<section class="float flex-column" aria-label={text.title}>
  <header class="hstack spread">
    <h2 class="text-md">{now === acts.length ? text.complete : text.playing}</h2>
    <IconButton icon="close" label={text.close} size={14} onclick={onclose} />
  </header>
  <ol class="step-list scrolls">
    {#each acts as act, at (at)}
      <li class={{ now: at === now, ahead: at > now }} aria-current={at === now ? "step" : undefined}>
        <span class="number step-number">{at + 1}</span><span>
          {words.step(act, picture.logs.length, (row) => `infra${row + 1}`)}
        </span>
      </li>
    {/each}
  </ol>
  <p class="sub">
    {text.network}
    <a href={backHash}>{isFromExam ? text.toExam : text.back}</a>
  </p>
</section>

<style>
section {
  max-height: min(560px, calc(100dvh - var(--log-height, 0px) - 200px));
  padding: var(--s-8) var(--s-16) var(--s-12);
}
header {
  margin-right: -6px;
}
ol {
  margin: var(--s-4) 0 var(--s-12);
}
@media (max-width: 799.9px) {
  section {
    max-height: none;
    padding: 0;
    border: 0;
    box-shadow: none;
  }
  header :global(.ibtn) {
    min-width: 44px;
    min-height: 44px;
  }
}
</style>
