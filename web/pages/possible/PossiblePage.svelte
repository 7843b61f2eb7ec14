<script module lang="ts">
export { addressForm } from "./address_form.ts";
</script>

<script lang="ts">
// The "Can this happen?" page, which checks the entered logs after every edit. Example: `#/possible?logs=1 1
// 2/1 3/-`.
import { onDestroy, untrack } from "svelte";
import { MEMBERS_MAX, type Picture, pictureText } from "#core/teaching/possible/picture.ts";
import { POSSIBLE_EN } from "#core/teaching/possible/sentences_en.ts";
import { POSSIBLE_ZH } from "#core/teaching/possible/sentences_zh.ts";
import { valuesIn } from "#web/addresses/address_form.ts";
import { POSSIBLE_PARSERS } from "./address_form.ts";
import { examHash } from "../../addresses/exam.ts";
import { hashOf } from "#web/addresses/place.ts";
import { possibleEn } from "./en.ts";
import { possibleZh } from "./zh.ts";
import Icon from "../../kit/Icon.svelte";
import IconButton from "../../kit/IconButton.svelte";
import { Drawing, ROWS_MIN } from "./drawing.svelte.ts";
import ExamPart from "./ExamPart.svelte";
import { FIGURES } from "./figures.ts";
import LogGrid from "./LogGrid.svelte";
import PictureVerdict from "./PictureVerdict.svelte";
import SmallPicture from "./SmallPicture.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { copyText } from "../../kit/clipboard.ts";

const page = getPage();
const { router } = page;
const isChinese = $derived(page.language === "zh");
const text = $derived(isChinese ? possibleZh : possibleEn);
const words = $derived(isChinese ? POSSIBLE_ZH : POSSIBLE_EN);
const nameOf = (row: number): string => `infra${row + 1}`;
const drawing = new Drawing();
onDestroy(() => drawing.close());
let copied = $state(false);
const asked = $derived(valuesIn(router.place.query, POSSIBLE_PARSERS));
/** The seed of the exam that linked here. It stays in the URL for the link back. */
const exam = $derived(asked.exam?.toString() ?? null);
const address = (picture: Picture): string =>
  hashOf("possible", new URLSearchParams({ logs: pictureText(picture) }));

$effect(() => {
  const { logs } = asked;
  untrack(() => (logs ? drawing.show(logs) : drawing.open(FIGURES[0]!.picture)));
});
// The address always names the picture, so that it can be copied and reloaded.
$effect(() => {
  const query = new URLSearchParams({ logs: pictureText(drawing.picture), ...(exam && { exam }) });
  untrack(() => {
    router.scope.keepQuery(query);
    copied = false;
  });
});

async function copy(): Promise<void> {
  copied = await copyText(new URL(address(drawing.picture), location.href).href);
  if (!copied) page.notice = () => text.byHand;
}

function play(): void {
  const isSuggestion = drawing.verdict?.kind === "impossible";
  router.go(
    "run",
    new URLSearchParams({ logs: pictureText(drawing.picture), ...(isSuggestion && exam && { exam }) }),
  );
}
</script>

<div class="page page-layout">
  <main class="page-main columns pack-start">
    <div class="written">
      {#if exam !== null}<p><a href={examHash(exam)}>{text.toExam}</a></p>{/if}
      <h1 class="page-title">{text.title}</h1>
      <p class="lede">{text.lede}</p>
      <div class="tools hstack wrap gap-8 mt-12">
        <span class="sub">{text.members}</span>
        <IconButton
          icon="minus"
          label={text.fewer}
          disabled={drawing.picture.logs.length <= ROWS_MIN}
          onclick={() => drawing.resize(drawing.picture.logs.length - 1)} />
        <b>{drawing.picture.logs.length}</b>
        <IconButton
          icon="plus"
          label={text.more}
          disabled={drawing.picture.logs.length >= MEMBERS_MAX}
          onclick={() => drawing.resize(drawing.picture.logs.length + 1)} />
        <button type="button" class="btn" onclick={() => page.act(copy())}>
          <Icon name="link" />{copied ? text.copied : text.link}
        </button>
      </div>
      <LogGrid
        {drawing}
        because={drawing.verdict?.kind === "impossible" && !drawing.isSearching
          ? drawing.verdict.because
          : null}
        {text}
        {nameOf} />
      <PictureVerdict {drawing} {words} {text} {nameOf} onplay={play} />
    </div>
    <aside>
      <h2 class="hstack stretch wrap spread text-md">
        {text.figures} <span class="sub">{text.figureColumns}</span>
      </h2>
      <ul class="plain-list">
        {#each FIGURES as figure (figure.name)}
          <li>
            <button
              type="button"
              class="row-button columns middle touch-target"
              data-figure={figure.name}
              onclick={() => drawing.open(figure.picture)}>
              <b class="accent-text">{figure.name}</b><SmallPicture
                logs={figure.shown}
                size={13}
                plain /><span class="sub">
                {text.figureNotes[figure.name]}
              </span>
            </button>
          </li>
        {/each}
      </ul>
      <ExamPart {text} />
    </aside>
  </main>
</div>

<style>
main {
  grid-template-columns: minmax(0, 1fr) 392px;
  gap: var(--s-48);
}
.tools .btn {
  margin-left: var(--s-12);
}
aside h2 {
  gap: 0 var(--s-12);
  padding: var(--s-12) 0 var(--s-6);
}
li button {
  grid-template-columns: 34px 192px minmax(0, 1fr);
  padding: var(--s-6) var(--s-8);
  font-size: var(--t-sm);
}
@media (min-width: 800px) and (max-height: 819.9px) {
  main {
    padding-top: var(--s-12);
  }
  h1 {
    font-size: var(--t-2xl);
    line-height: var(--lh-2xl);
  }
  .lede,
  .tools {
    margin-top: 0;
  }
}
@media (max-width: 1199.9px) {
  main {
    grid-template-columns: minmax(0, 1fr);
  }
  aside {
    max-width: 560px;
  }
}
@media (max-width: 799.9px) {
  main {
    gap: var(--s-24);
  }
  li button {
    grid-template-columns: 30px 192px minmax(0, 1fr);
    padding: var(--s-6) 0;
  }
}
@media print {
  .written,
  aside > h2,
  ul {
    display: none;
  }
  main {
    display: block;
  }
  aside {
    max-width: none;
  }
}
</style>
