<script lang="ts">
// A question of the exam: the logs of a cluster, and what is asked about them.
import { ANSWERS_EN } from "#core/teaching/what_if/sentences_en.ts";
import { ANSWERS_ZH } from "#core/teaching/what_if/sentences_zh.ts";
import SmallPicture from "../../possible/SmallPicture.svelte";
import type { ExamStrings } from "./en.ts";
import { type LogsItem, memberName, questionText } from "./exam_words.ts";
import { getPage } from "#web/app/page.svelte.ts";

let {
  item,
  text,
  small = false,
}: { readonly item: LogsItem; readonly text: ExamStrings; readonly small?: boolean } = $props();
const page = getPage();
const words = $derived(page.language === "zh" ? ANSWERS_ZH : ANSWERS_EN);
const logs = $derived(item.picture.logs);
const stopped = $derived(item.picture.stopped.map(memberName));
/** The entry that is asked about, in each log that has it. */
const framed = $derived.by(() => {
  if (item.kind !== "future" || item.question.kind !== "lost") return [];
  const { index, term } = item.question;
  return logs.flatMap((log, member) => (log[index - 1] === term ? [[member, index - 1] as const] : []));
});
</script>

{#if !small}<p class="sub text-md">
    {text.rows}{text.space}{item.kind === "picture"
      ? text.asPossible
      : text.asFuture}{#if stopped.length > 0}{text.space}<b>
        {text.stopped(stopped.join(text.and), stopped.length)}
      </b>{/if}
  </p>{/if}
<div class="logs scrolls-x">
  <SmallPicture
    {logs}
    names={logs.map((_, member) => memberName(member))}
    changed={framed}
    size={small ? 18 : 32} />
</div>
{#if !small}<h2 class="text-xl balanced">{questionText(item, text, words)}</h2>
{:else if stopped.length > 0}<p class="sub text-md">
    {text.stopped(stopped.join(text.and), stopped.length)}
  </p>{/if}

<style>
.logs {
  margin: var(--s-16) 0;
}
</style>
