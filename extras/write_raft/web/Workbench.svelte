<script lang="ts">
// The layout shared by the exercises and the whole algorithm: the editor and its verdict on the left, and a
// reference panel or the failing run on the right.
import { INVARIANT_NAMES } from "#web/watch/text/invariant_names.ts";
import { type Snippet, tick, untrack } from "svelte";
import {
  type ExerciseArgument,
  hintText,
  type MistakeTexts,
  type SolutionVerdict,
  type ViolationVerdict,
} from "../core/verdict.ts";
import { getSession } from "#web/watch/state/session.ts";
import type { WriteStrings } from "./en.ts";
import BreaksAnswer from "./BreaksAnswer.svelte";
import CodeEditor from "./CodeEditor.svelte";
import { marksOf } from "./answer_marks.ts";
import CodeOriginNote from "./CodeOriginNote.svelte";
import CodeTools from "./CodeTools.svelte";
import { Draft, type Subject } from "./draft.svelte.ts";
import type { KnownName } from "./editor.ts";
import EarlierVersions from "./EarlierVersions.svelte";
import FailsAnswer from "./FailsAnswer.svelte";
import HeldAnswer from "./HeldAnswer.svelte";
import type { SavedCode } from "./saved_code.svelte.ts";
import RunSide from "./RunSide.svelte";
import SearchBar from "./SearchBar.svelte";
import { type Searcher, Trial } from "./trial.svelte.ts";
import { type ShownRun, WatchedRun } from "./watched_run.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { StageHandle } from "#web/watch/state/stage_lock.svelte.ts";

interface Props {
  readonly subject: Subject;
  /** Which of the subject's stages the code is checked for. */
  readonly stage?: number;
  /** The name of the function or file. */
  readonly name: string;
  readonly searcher: Searcher;
  /** Names that the editor completes. */
  readonly names: readonly KnownName[];
  readonly known: readonly ExerciseArgument[];
  readonly mistakes: MistakeTexts;
  readonly next: { readonly href: string; readonly title: string } | null;
  readonly savedCode: SavedCode;
  /** The code has long lines. */
  readonly wide?: boolean;
  readonly text: WriteStrings;
  /** Above the code. While the editor shows a link's code, it receives that link's query. */
  readonly head: Snippet<[URLSearchParams | undefined]>;
  /** The side panel shown when no run is. It receives a callback that shows a run on the stage. */
  readonly sheet: Snippet<[(run: ShownRun) => void]>;
  readonly sheetName: string;
  /** Describes a failure other than an invariant violation. */
  explain?(found: ViolationVerdict): { readonly title: string | null; readonly message: string | null };
  /** Null when the verdict goes. */
  onverdict(verdict: SolutionVerdict | null): void;
}
let {
  subject,
  stage: checkedStage,
  name,
  searcher,
  names,
  known,
  mistakes,
  next,
  savedCode,
  text,
  head,
  sheet,
  sheetName,
  explain,
  onverdict,
  wide = false,
}: Props = $props();
/** The typing pause after which the syntax is checked. */
const PAUSE_MS = 700;
const page = getPage();
const session = getSession();
const { display, player, stageLock } = session;
const { router } = page;
const language = $derived(page.language);
const editorWords = $derived({ label: text.editor(name), empty: text.empty });

const trial = new Trial(untrack(() => searcher));
const draft = untrack(
  () =>
    new Draft(subject, savedCode, {
      known: names,
      text: editorWords,
      onRun: () => page.act(run()),
      onReplaced: dropVerdict,
    }),
);
let watched: WatchedRun | null = $state.raw(null);
let handle: StageHandle | null = null;
let side: "sheet" | "run" = $state("sheet");
let answer: HTMLElement | undefined = $state();
const follows = $derived.by(
  () =>
    watched?.consequences(
      untrack(() => display.frame),
      page.text,
    ) ?? [],
);

const isEdited = $derived(trial.verdict !== null && trial.code !== draft.code);

/** The answer in a few words, for screen readers. */
const announcement = $derived.by(() => {
  const { verdict, stopped } = trial;
  if (verdict === null) return stopped ? text.stopped : "";
  if (verdict.kind === "held" && verdict.isCutShort) return text.heldSoFar;
  if (verdict.kind !== "breaks") return text[verdict.kind];
  return `${text.breaks} ${explain?.(verdict).title ?? INVARIANT_NAMES[page.language][verdict.promise] ?? ""}`;
});

$effect(() => {
  draft.relabel(names, editorWords);
  const { verdict } = trial;
  const isShown = verdict !== null && trial.code === untrack(() => draft.code);
  draft.mark("answer", isShown ? marksOf(verdict, text) : []);
});
$effect(() => {
  const { query } = router.place;
  untrack(() => page.act(draft.openLink(query)));
});
// An edit clears the link from the address. A link that opens later keeps its address, so that Back leaves it.
$effect(() => {
  if (draft.touched) untrack(() => router.scope.keepQuery(new URLSearchParams()));
});
$effect(() => {
  const { code } = draft;
  void text;
  const markSyntax = async () => {
    const { syntaxMarks } = await import("./syntax_marks.ts");
    if (code === draft.code && trial.progress === null && trial.verdict?.kind !== "fails") {
      draft.mark("syntax", syntaxMarks(code, { text, mistakes, language }));
    }
  };
  const timer = setTimeout(() => page.act(markSyntax()), PAUSE_MS);
  return () => clearTimeout(timer);
});
$effect(() => {
  void checkedStage;
  return () => untrack(dropVerdict);
});

/** A verdict is about one text and one stage, and so is a search that is under way. */
function dropVerdict(): void {
  trial.discard();
  leaveStage();
  onverdict(null);
}

async function run(): Promise<void> {
  if (trial.progress !== null) return;
  draft.adopt();
  leaveStage();
  draft.mark("syntax", []);
  const verdict = await trial.run(draft.code);
  if (verdict === null) return;
  onverdict(verdict);
  if (verdict.kind === "breaks") await watch(verdict);
  await tick();
  answer?.scrollIntoView({ block: "start" });
}

async function watch(found: ShownRun): Promise<void> {
  handle = stageLock.acquire(router.scope.signal);
  handle.signal.addEventListener("abort", () => {
    side = "sheet";
    watched = null;
  });
  watched = await WatchedRun.open(session, handle, found);
  side = "run";
}

/** Where there is no room beside the code, the run is above the sheet or in the answer. */
async function watchFromSheet(found: ShownRun): Promise<void> {
  await watch(found);
  await tick();
  if (page.narrow) document.querySelector("[data-run-side]")?.scrollIntoView({ block: "center" });
}

function leaveStage(): void {
  handle?.release();
}

function press(event: KeyboardEvent): void {
  if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey) || event.defaultPrevented) return;
  event.preventDefault();
  page.act(run());
}
</script>

<svelte:window onkeydown={press} />

{#snippet stage()}{#if watched}<RunSide {text} />{/if}{/snippet}

<main class={["region relative", { wide }]}>
  <section class="draft region" aria-labelledby="task">
    <div class="body overflows">
      {@render head(draft.origin.kind === "link" ? router.place.query : undefined)}
      <CodeOriginNote {draft} {text} />
      <CodeEditor {draft} note="tab-note" />
      <CodeTools {draft} {name} {text} />
      <EarlierVersions {draft} {text} />
      <div class="answers" bind:this={answer}>
        <!-- A student corrects the code beside its failure, so only a pass goes with the first edit. -->
        {#if isEdited}<p class="sub mb-8" data-edited>{text.edited}</p>{/if}
        {#if trial.verdict?.kind === "breaks"}
          {const found = $derived(trial.verdict)}
          <BreaksAnswer
            answer={found}
            explained={explain?.(found) ?? null}
            stage={page.narrow ? stage : undefined}
            {known}
            mistake={mistakes[found.mistake ?? ""]?.[language] ?? null}
            {follows}
            {language}
            {text}
            strings={page.text}
            onseek={(atMs) => page.act(player.seek(atMs))}
            onwatch={() => page.act(watch(found))} />
        {:else if trial.verdict?.kind === "held" && !isEdited}<HeldAnswer
            answer={trial.verdict}
            {text}
            {next} />
        {:else if trial.verdict?.kind === "fails"}<FailsAnswer
            answer={trial.verdict}
            hint={hintText(trial.verdict.hint, mistakes, language)}
            {known}
            functionName={name}
            {language}
            {text} />
        {:else if trial.error !== null}<p class="warn">{text.failed(page.text.reason(trial.error))}</p>
        {:else if trial.stopped}<p class="sub">{text.stopped}</p>{/if}
      </div>
    </div>
    <p class="visually-hidden" role="status">{announcement}</p>
    <div class="foot on-panel">
      {#if savedCode.error}<p class="warn" role="alert" data-not-kept>
          {text.notKept(page.text.reason(savedCode.error))}
          <button type="button" class="in-text nowrap" onclick={() => savedCode.retry()}>
            {page.text.error.again}
          </button>
        </p>{/if}
      <SearchBar {trial} {text} onrun={() => page.act(run())} onstartover={() => draft.startOver()} />
    </div>
  </section>
  <section class="side region headed relative" aria-label={text.side}>
    {#if watched && !page.narrow}
      <div class={["seg", { over: side === "run" }]} role="group" aria-label={text.side}>
        <button type="button" aria-pressed={side === "run"} onclick={() => (side = "run")}>
          {text.sideRun}
        </button>
        <button type="button" aria-pressed={side === "sheet"} onclick={() => (side = "sheet")}>
          {sheetName}
        </button>
      </div>
    {/if}
    {#if watched && page.narrow && trial.verdict?.kind !== "breaks"}<div class="below">
        {@render stage()}
      </div>{/if}
    {#if side === "run" && !page.narrow}{@render stage()}{:else}<div class="sheet overflows">
        {@render sheet((found) => page.act(watchFromSheet(found)))}
      </div>{/if}
  </section>
</main>

<style>
main {
  grid-template: minmax(0, 1fr) / minmax(420px, 42%) minmax(0, 1fr);
}
.wide {
  grid-template-columns: minmax(420px, 50%) minmax(0, 1fr);
}
.draft {
  grid-template-rows: minmax(0, 1fr) auto;
  border-right: 1px solid var(--line-strong);
}
.body {
  padding: var(--s-20) var(--s-24) var(--s-24);
}
/* An answer comes into sight in the middle, with the code above it. */
.answers {
  margin-top: var(--s-16);
  scroll-margin-top: 46dvh;
}
.foot .warn {
  border-radius: 0;
  padding-inline: var(--s-24);
}
.side > :global(:last-child) {
  grid-row: 2;
  min-height: 0;
}
.seg {
  justify-self: start;
  margin: var(--s-8) var(--s-16);
}
/* In the row that names the moment from which the runs differ. */
.over {
  position: absolute;
  z-index: 2;
  left: 0;
  top: -1px;
}
.sheet > :global(*) {
  padding: var(--s-20) var(--s-24) var(--s-24);
}
.below {
  padding: 0 var(--s-16);
}
@media (max-width: 959.9px) {
  main {
    display: block;
    overflow: auto;
  }
  .sheet > :global(*) {
    padding: var(--s-16);
  }
  .draft {
    display: block;
    border: 0;
  }
  .foot {
    position: sticky;
    bottom: 0;
    z-index: 4;
  }
  .body {
    overflow: visible;
    padding: var(--s-16) var(--s-24);
  }
}
@media (max-width: 799.9px) {
  .body {
    padding: var(--s-12) var(--s-16) var(--s-16);
  }
}
</style>
