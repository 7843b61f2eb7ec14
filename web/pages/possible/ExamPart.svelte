<script lang="ts">
// Questions for an exam: to print, with the solutions on a page of their own, and as files for course
// systems.
import {
  DIFFICULTIES,
  type Difficulty,
  type ExamQuestion,
  generateExam,
} from "#core/teaching/possible/exam.ts";
import {
  SHEET_EXTENSIONS,
  SHEET_FORMATS,
  type SheetFormat,
  sheetText,
  solutionOf,
} from "#core/teaching/possible/exam_files.ts";
import { SHEET_EN } from "#core/teaching/possible/sentences_en.ts";
import { SHEET_ZH } from "#core/teaching/possible/sentences_zh.ts";
import { saveFile } from "#web/kit/save_file.ts";
import type { PossibleStrings } from "./en.ts";
import SmallPicture from "./SmallPicture.svelte";
import { tick } from "svelte";
import { getPage } from "#web/app/page.svelte.ts";

let { text }: { text: PossibleStrings } = $props();
const COUNT = 10;
const FORMAT_NAMES: Readonly<Record<SheetFormat, string>> = {
  markdown: "Markdown",
  gift: "GIFT",
  moodle: "Moodle XML",
};
const page = getPage();
const words = $derived(page.language === "zh" ? SHEET_ZH : SHEET_EN);
let seed = $state(1);
let difficulty: Difficulty = $state("medium");
/** Made when the sheet is printed or saved. */
let questions: readonly ExamQuestion[] = $state.raw([]);
const make = (): readonly ExamQuestion[] => generateExam({ seed, count: COUNT, difficulty });

async function print(): Promise<void> {
  questions = make();
  await tick();
  globalThis.print();
}

function save(format: SheetFormat): void {
  saveFile(
    `raft-${difficulty}-${seed}.${SHEET_EXTENSIONS[format]}`,
    "text/plain;charset=utf-8",
    sheetText(make(), format, words),
  );
}
</script>

<section class="exam">
  <div class="asked mt-16 ruled-strong">
    <h2 class="hstack stretch spread text-md">{text.exam} <span class="sub">{text.sheet(seed)}</span></h2>
    <p class="sub">{text.examNote(COUNT)}</p>
    <label class="hstack gap-8 mt-12">
      <span class="sub">{text.difficulty}</span>
      <select class="field" bind:value={difficulty}>
        {#each DIFFICULTIES as one (one)}<option value={one}>{text.difficulties[one]}</option>{/each}
      </select>
    </label>
    <p class="acts hstack wrap gap-8 mt-12">
      <button type="button" class="btn primary" onclick={() => void print()}>{text.print}</button><button
        type="button"
        class="btn"
        onclick={() => (seed += 1)}>
        {text.others}
      </button>
    </p>
    <p class="acts hstack wrap gap-8 mt-12">
      <span class="sub">{text.save}</span>{#each SHEET_FORMATS as format (format)}<button
          type="button"
          class="btn sm"
          data-format={format}
          onclick={() => save(format)}>
          {FORMAT_NAMES[format]}
        </button>{/each}
    </p>
  </div>
  {#if questions.length > 0}
    <div class="sheet">
      <h1>{words.title}</h1>
      <p>{words.task}</p>
      {#each questions as { picture }, at (at)}
        <article>
          <h2 class="hstack stretch spread text-md">{words.question(at + 1)}</h2>
          <SmallPicture logs={picture.logs} names={picture.logs.map((_, row) => words.named(row))} />
          <p>☐ {words.yes} &nbsp; ☐ {words.no}</p>
        </article>
      {/each}
      <h1 class="solutions">{words.solutions}</h1>
      {#each questions as question, at (at)}
        <div class="solution">
          <b>
            {at + 1}. {question.verdict.kind === "possible" ? words.yes : words.no}
          </b>{#each solutionOf(question, words) as line (line)}<p>{line}</p>{/each}
        </div>
      {/each}
    </div>
  {/if}
</section>

<style>
h2 {
  padding: var(--s-12) 0 var(--s-6);
}
.sheet {
  display: none;
}
@media print {
  .asked {
    display: none;
  }
  .sheet {
    display: block;
    color: #000;
    font-size: 11pt;
  }
  h1 {
    font-size: 18pt;
    line-height: 1.3;
  }
  article {
    display: inline-block;
    width: 48%;
    margin: 12pt 0 0;
    break-inside: avoid;
    vertical-align: top;
  }
  .sheet h2 {
    display: block;
  }
  .solutions {
    break-before: page;
  }
  .solution {
    margin-top: 10pt;
    break-inside: avoid;
  }
  .solution p {
    margin: 2pt 0 0;
  }
}
</style>
