<script lang="ts">
// The end of the path: its last lesson's answer, and the commands that repeat that lesson on real members.
import type { Block } from "#core/teaching/lessons/mod.ts";
import { lessonHash } from "#web/addresses/lessons.ts";
import { hashOf } from "#web/addresses/place.ts";
import type { LearnStrings } from "./en.ts";
import LessonAnswer from "./LessonAnswer.svelte";
import type { LessonSession } from "./lesson_session.svelte.ts";
import OwnCommands from "./OwnCommands.svelte";

let { lessonSession, text }: { readonly lessonSession: LessonSession; readonly text: LearnStrings } =
  $props();

const EXAMPLE = "docs/examples/service_discovery";
const { lesson } = $derived(lessonSession);
const words = $derived(text.ownService);
const blocks: readonly Block[] = $derived([
  { kind: "paragraph", text: [words.run] },
  { kind: "code", text: "./flotilla cluster start --open" },
  { kind: "paragraph", text: [words.node] },
  { kind: "code", text: `npm start --prefix ${EXAMPLE}` },
  { kind: "paragraph", text: [words.deno] },
  { kind: "code", text: `deno run -q -NER --no-lock --node-modules-dir=none ${EXAMPLE}/main.ts` },
  { kind: "paragraph", text: [words.cut] },
  { kind: "paragraph", text: [words.guide, { kind: "code", text: words.guideFile }, words.stop] },
]);
</script>

<LessonAnswer {lessonSession} {text} />
<div class="prose text-md mt-16"><OwnCommands {blocks} {text} /></div>
<p class="onward hstack wrap gap-20 on-panel">
  <a class="btn primary big" href={hashOf("learn")}>{text.beyond}</a>
  <a
    class="hstack text-md touch-target"
    href={lessonHash(lesson, lesson.steps[0]!.id)}
    onclick={() => lessonSession.progress?.resetLesson(lesson)}>
    {text.again}
  </a>
</p>

<style>
.onward {
  position: sticky;
  bottom: calc(-1 * var(--s-12));
  padding-block: var(--s-8) var(--s-12);
}
</style>
