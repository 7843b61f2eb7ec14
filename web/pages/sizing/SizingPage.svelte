<script module lang="ts">
import { type Fold, FOLDS, setSizing, Sizing } from "./sizing.svelte.ts";

export { addressForm } from "./address_form.ts";

// The description is still there when the visitor comes back from another page.
const sizing = new Sizing();
</script>

<script lang="ts">
// Sizing: one description of a cluster beside its sheet. The address holds the description.
import { sheetOf } from "#core/teaching/sizing/answers/sheet.ts";
import { refusalOf } from "#core/teaching/sizing/answers/shortfall.ts";
import { tick, untrack } from "svelte";
import { MediaQuery } from "svelte/reactivity";
import { ESSAY_PATH, plainPath, TABLE_PATH } from "../../addresses/plain.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { announced } from "#web/kit/announced.ts";
import Dialog from "#web/kit/Dialog.svelte";
import Spoken from "#web/kit/Spoken.svelte";
import DescriptionCard from "./description/DescriptionCard.svelte";
import DescriptionForm from "./description/DescriptionForm.svelte";
import SetUpButton from "./description/SetUpButton.svelte";
import { sizingEn } from "./en.ts";
import Folds from "./Folds.svelte";
import { withPlannerSettings, withTableSettings } from "./link.ts";
import NoAnswer from "./NoAnswer.svelte";
import AnswerSheet from "./sheet/AnswerSheet.svelte";
import OtherSheetLink from "./sheet/OtherSheetLink.svelte";
import SheetBar from "./sheet/SheetBar.svelte";
import SizingNav from "./SizingNav.svelte";
import SizesSection from "./table/SizesSection.svelte";
import { hasZones, inZones } from "./zone_words.ts";
import { sizingZh } from "./zh.ts";

const page = getPage();
const { router } = page;
const strings = $derived(page.language === "zh" ? sizingZh : sizingEn);
const isZoned = $derived(hasZones(sizing.asked) && hasZones(sizing.compared ?? sizing.asked));
// The table's part explains what a site is.
const text = $derived(isZoned ? { ...inZones(strings), bySize: strings.bySize } : strings);
const guide = $derived(plainPath(ESSAY_PATH, page.language));
const narrow = new MediaQuery("max-width: 959.9px");
setSizing(sizing);

const { result } = $derived(sizing);
const sheet = $derived(result.kind === "placement" ? sheetOf(result, text) : null);
const refusal = $derived(result.kind === "impossible" ? refusalOf(result, text) : null);
const spoken = $derived(
  sheet ? [sheet.headline, sheet.lead, sheet.missed ?? ""] : [refusal!.title, refusal!.text],
);
let main: HTMLElement | undefined = $state();

$effect.pre(() => {
  const {
    path: [part],
    query,
  } = router.place;
  untrack(() => {
    const opened = query.has("sites") || query.has("choose") ? null : part;
    if (opened === "planner") sizing.open(withPlannerSettings(query));
    else if (query.size > 0) sizing.open(opened === "figures" ? withTableSettings(query) : query);
    else sizing.ignored = [];
    if (opened === "figures") sizing.change({ showsSizes: true });
    const fold = FOLDS.find((fold) => fold === part) ?? (query.has("vs") ? "survive" : null);
    if (part && ![...FOLDS, "figures", "planner"].includes(part)) page.reportUnknown();
    if (fold) void unfold(fold);
    // A link on this page has led to another sheet.
    else if (main && !sizing.said.showsSizes) void showSheet();
  });
});

// Browsers limit how often the address may change, so it follows typing with a delay.
const ADDRESS_MS = 250;
$effect(() => {
  const [{ query }, { scope }] = [sizing, router];
  const timer = setTimeout(() => scope.keepQuery(query), ADDRESS_MS);
  return () => clearTimeout(timer);
});

async function unfold(fold: Fold): Promise<void> {
  sizing.change({ showsSizes: false });
  sizing.unfolded.add(fold);
  await tick();
  const head = main?.querySelector<HTMLElement>(`[data-fold=${fold}]`);
  head?.focus({ preventScroll: true });
  head?.scrollIntoView();
}

async function showSheet(): Promise<void> {
  await tick();
  main?.querySelector<HTMLElement>("[data-sheet] h2")?.focus();
}

function edit(part: Sizing["edited"]): void {
  sizing.edited = part;
  sizing.showsForm = narrow.current;
}
</script>

<div class="page-layout">
  <main class="page-main text-md" bind:this={main}>
    <h1 class="visually-hidden">{text.title}</h1>
    <div class="side not-printed">
      <div class="rail flex-column">
        <SizingNav current="cluster" language={page.language} />
        {#if narrow.current}
          <DescriptionCard {text} />
        {:else}
          <DescriptionForm {text} />
          <SetUpButton {text} />
        {/if}
      </div>
    </div>
    <div class="answers">
      <SheetBar {sheet} {text} />
      <Spoken text={sizing.refusal ? "" : text.answers.sentences(spoken)} onlyChanges />
      {#if sizing.refusal}<NoAnswer refusal={sizing.refusal} {text} />{/if}
      <div class={{ withdrawn: sizing.refusal }}>
        {#if sizing.ignored.length > 0}
          <p class="warn break-anywhere mb-12" {@attach announced}>
            {text.editor.ignoredInLink(sizing.ignored)}
          </p>
        {/if}
        {#if sizing.said.showsSizes}<SizesSection onexample={showSheet} {edit} {guide} {text} />{/if}
        {#if result.kind === "placement"}
          <AnswerSheet {result} sheet={sheet!} {text} />
          <Folds advice={result.advice} {edit} {guide} {text} />
        {:else}
          <section class="card break-anywhere" data-impossible>
            <h2 class="text-xl">{refusal!.title}</h2>
            <p class="text-lg sub mt-4">{refusal!.text}</p>
            <OtherSheetLink description={result.description} {text} />
          </section>
        {/if}
      </div>
      <footer class="hstack wrap not-printed">
        <a class="quiet-link" href={guide}>{text.footer.guide}</a>
        <a class="quiet-link" href="{guide}#kubernetes">{text.footer.questions}</a>
        <a class="quiet-link" href={plainPath(TABLE_PATH, page.language)}>{text.footer.printable}</a>
      </footer>
      {#if narrow.current}<SetUpButton isPinned {text} />{/if}
    </div>
    {#if sizing.showsForm}
      <Dialog title={text.editor.title} close={() => (sizing.showsForm = false)} {text}>
        <DescriptionForm {text} />
        <button type="button" class="btn primary big" onclick={() => (sizing.showsForm = false)}>
          {text.editor.done}
        </button>
      </Dialog>
    {/if}
  </main>
</div>

<style>
main {
  --gutter: clamp(var(--s-8), 2vw, var(--s-48));
  --sheet-side: clamp(var(--s-12), 3.5vw, var(--s-48));
  display: grid;
  grid-template: max-content / max(300px, 50% - 460px) minmax(0, 1fr);
  padding: 0;
  background: var(--sunken);
}
.side {
  border-right: 1px solid var(--line);
  background: var(--page);
}
.rail {
  position: sticky;
  top: 0;
  width: 299px;
  height: calc(100dvh - var(--h-top));
  margin-left: auto;
  padding: var(--s-6) var(--s-24) 0;
  overflow-y: auto;
  scroll-padding-bottom: 72px;
}
.answers {
  container: answers / inline-size;
  max-width: 1040px;
  padding: 0 var(--gutter);
}
footer {
  gap: 0 var(--s-32);
  padding: var(--s-12) 0;
  line-height: 44px;
}
@media (max-width: 959.9px) {
  main {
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
@media print {
  main {
    display: block;
    background: none;
  }
  .answers {
    container: none;
    padding: 0;
  }
}
</style>
