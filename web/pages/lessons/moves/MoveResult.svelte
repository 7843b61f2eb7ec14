<script lang="ts">
// What the reader's latest move did, and why.
import { getPage } from "#web/app/page.svelte.ts";
import { phrasing } from "#web/watch/text/account/phrasing.ts";
import type { LearnStrings } from "../en.ts";
import type { LessonSession } from "../lesson_session.svelte.ts";
import { explain } from "./explain.ts";
import { announcedOnChange } from "#web/kit/announced.ts";
import Spoken from "#web/kit/Spoken.svelte";

let { lessonSession, text }: { readonly lessonSession: LessonSession; readonly text: LearnStrings } =
  $props();
const page = getPage();

const attempt = $derived(lessonSession.view.attempt!);
const { position, stage } = $derived(attempt);
const isPlaying = $derived(lessonSession.film.shot !== null);
const isSolved = $derived(!isPlaying && (stage === "reached" || stage === "sizeDone"));
const [result, ...reasons] = $derived.by(() => {
  if (isPlaying) return [];
  const nameOf = (id: string) => position.members.find((member) => member.id === id)!.name;
  return explain(attempt, { ...phrasing(page, nameOf), text: text.moves });
});
const sentenceSeparator = $derived(page.language === "zh" ? "" : " ");
</script>

<Spoken text={attempt.report === null ? text.moves.unmoved(position.members.length) : ""} onlyChanges />
<p class={{ said: result, solved: isSolved }} {@attach announcedOnChange} aria-busy={isPlaying} data-caption>
  <b>
    {#if isSolved}<span class="tick" aria-hidden="true">✓</span>{/if}{result}
  </b>
  {reasons.join(sentenceSeparator)}
</p>

<style>
.solved {
  box-shadow: inset 0 0 0 2px var(--accent);
}
.tick {
  margin-right: var(--s-6);
}
.said {
  margin-top: var(--s-8);
  padding: var(--s-8) var(--s-12);
  border-radius: var(--r-md);
  background: var(--accent-wash);
  font-size: max(1em, var(--t-md));
  line-height: 1.35;
}
b {
  display: block;
}
</style>
