<script module lang="ts">
import { setSizing, Sizing } from "./sizing.svelte.ts";

// The description is still there when the visitor comes back from another page.
const sizing = new Sizing();
</script>

<script lang="ts">
// Sizing: one description of a cluster beside three answers. The address holds the description.
import { fitAnswer } from "#core/teaching/sizing/answers/fit.ts";
import { speedAnswer } from "#core/teaching/sizing/answers/speed.ts";
import type { Part } from "#core/teaching/sizing/answers/summary.ts";
import { tick, untrack } from "svelte";
import { MediaQuery } from "svelte/reactivity";
import { ESSAY_PATH, plainPath, TABLE_PATH } from "../../addresses/plain.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { withTableSettings } from "./link.ts";
import Actions from "./description/Actions.svelte";
import DescriptionCard from "./description/DescriptionCard.svelte";
import DescriptionForm from "./description/DescriptionForm.svelte";
import HelpMeChoose from "./description/HelpMeChoose.svelte";
import Dialog from "#web/kit/Dialog.svelte";
import { sizingEn } from "./en.ts";
import FitSection from "./fit/FitSection.svelte";
import NoAnswer from "./NoAnswer.svelte";
import QuestionBar, { type Question, QUESTIONS } from "./QuestionBar.svelte";
import SizingNav from "./SizingNav.svelte";
import SpeedSection from "./speed/SpeedSection.svelte";
import SurviveSection from "./survive/SurviveSection.svelte";
import SizesSection from "./table/SizesSection.svelte";
import { hasZones, inZones } from "./zone_words.ts";
import { sizingZh } from "./zh.ts";
import { announced } from "#web/kit/announced.ts";

const page = getPage();
const { router } = page;
const strings = $derived(page.language === "zh" ? sizingZh : sizingEn);
const isZoned = $derived(hasZones(sizing.description) && hasZones(sizing.compared ?? sizing.description));
// These two parts explain what a site is.
const text = $derived(
  isZoned ? { ...inZones(strings), choose: strings.choose, bySize: strings.bySize } : strings,
);
const guide = $derived(plainPath(ESSAY_PATH, page.language));
const narrow = new MediaQuery("max-width: 959.9px");
setSizing(sizing);

const speed = $derived(speedAnswer(sizing.description, text.answers));
const fit = $derived(fitAnswer(sizing.description, text.answers));
let main: HTMLElement | undefined = $state();
let current: Question = $state("survive");

$effect.pre(() => {
  const {
    path: [part],
    query,
  } = router.place;
  untrack(() => {
    const opened = query.has("sites") ? null : part;
    if (query.size > 0) sizing.open(opened === "figures" ? withTableSettings(query) : query);
    else sizing.ignored = [];
    if (opened === "figures") sizing.showsSizes = true;
    sizing.dialog = opened === "planner" ? "choose" : null;
    const question = QUESTIONS.find((question) => question === part);
    if (question) void goTo(question, false);
    else if (part && !["figures", "planner"].includes(part)) page.reportUnknown(["lab", part]);
  });
});

// Browsers limit how often the address may change, so it follows typing with a delay.
const ADDRESS_MS = 250;
$effect(() => {
  const [{ query }, { scope }] = [sizing, router];
  const timer = setTimeout(() => scope.keepQuery(query), ADDRESS_MS);
  return () => clearTimeout(timer);
});

const sectionOf = (question: Question) => main?.querySelector(`[data-answer=${question}]`);

async function goTo(question: Question, isSmooth = !page.reducedMotion): Promise<void> {
  await tick();
  sectionOf(question)?.querySelector("h2")?.focus({ preventScroll: true });
  sectionOf(question)?.scrollIntoView({ behavior: isSmooth ? "smooth" : "auto" });
}

/** The workload changes only the last answer, so that answer comes into view with its editor. */
async function reveal(part: string): Promise<void> {
  await tick();
  if (part === "workload") {
    sectionOf("fit")?.scrollIntoView({ behavior: page.reducedMotion ? "auto" : "smooth" });
  }
}

function edit(part: Part): void {
  sizing.edited = part;
  if (narrow.current) sizing.dialog = "description";
}

function followScroll(): void {
  const hasBegun = (question: Question) =>
    (sectionOf(question)?.getBoundingClientRect().top ?? 0) < innerHeight / 2;
  current = QUESTIONS.findLast(hasBegun) ?? "survive";
}

async function toggleSizes(): Promise<void> {
  sizing.showsSizes = !sizing.showsSizes;
  await tick();
  if (sizing.showsSizes) main?.scrollTo(0, 0);
}
</script>

<div class="page-layout">
  <main class="page-main text-md" bind:this={main} onscroll={followScroll}>
    <h1 class="visually-hidden">{text.title}</h1>
    <div class="side">
      <div class="rail flex-column">
        <SizingNav current="cluster" language={page.language} />
        {#if narrow.current}
          <DescriptionCard {text} />
        {:else}
          <DescriptionForm onedit={reveal} {text} />
          <Actions {text} />
        {/if}
      </div>
    </div>
    <div class="answers">
      <QuestionBar {current} answers={{ fast: speed, fit }} {goTo} {toggleSizes} {text} />
      {#if sizing.refusal}<NoAnswer refusal={sizing.refusal} {text} />{/if}
      <div class:withdrawn={sizing.refusal}>
        {#if sizing.ignored.length > 0}
          <p class="warn break-anywhere mt-12" {@attach announced}>
            {text.editor.ignoredInLink(sizing.ignored)}
          </p>
        {/if}
        {#if sizing.showsSizes}<SizesSection onexample={() => goTo("survive")} {guide} {text} />{/if}
        <SurviveSection {text} />
        <SpeedSection answer={speed} {edit} {guide} {text} />
        <FitSection answer={fit} {edit} {guide} {text} />
      </div>
      {#if narrow.current}<Actions isPinned {text} />{/if}
      <footer class="hstack wrap ruled">
        <a class="quiet-link" href={guide}>{text.footer.guide}</a>
        <a class="quiet-link" href="{guide}#kubernetes">{text.footer.questions}</a>
        <a class="quiet-link" href={plainPath(TABLE_PATH, page.language)}>{text.footer.printable}</a>
        <button type="button" class="sizes quiet-link accent-text" onclick={toggleSizes}>
          {text.bySize.toggle}
        </button>
      </footer>
    </div>
    {#if sizing.dialog === "description"}
      <Dialog title={text.editor.title} close={() => (sizing.dialog = null)} {text}>
        <DescriptionForm {text} />
        <button type="button" class="btn primary big" onclick={() => (sizing.dialog = null)}>
          {text.editor.done}
        </button>
      </Dialog>
    {:else if sizing.dialog === "choose"}
      <Dialog title={text.choose.title} close={() => (sizing.dialog = null)} {text}>
        <HelpMeChoose {text} />
      </Dialog>
    {/if}
  </main>
</div>

<style>
main {
  --gutter: clamp(var(--s-16), 3.5vw, var(--s-48));
  --h-questions: 56px;
  display: grid;
  grid-template: max-content / max(280px, 50% - 460px) minmax(0, 1fr);
  padding: 0;
}
.side {
  border-right: 1px solid var(--line);
  background: var(--page);
}
.rail {
  position: sticky;
  top: 0;
  width: 279px;
  height: calc(100dvh - var(--h-top));
  margin-left: auto;
  padding: var(--s-6) var(--s-24) 0;
  overflow-y: auto;
}
.answers {
  container: answers / inline-size;
  max-width: 1200px;
  padding: 0 var(--gutter);
}
footer {
  gap: 0 var(--s-32);
  padding: var(--s-12) 0;
  line-height: 44px;
}
@container answers (min-width: 860px) {
  .sizes {
    display: none;
  }
}
@media (max-width: 959.9px) {
  main {
    --h-questions: 45px;
    scroll-padding-bottom: 64px;
    display: block;
  }
  .side {
    border: 0;
  }
  .rail {
    position: static;
    width: auto;
    height: auto;
    padding: 0 var(--gutter) var(--s-12);
  }
}
</style>
