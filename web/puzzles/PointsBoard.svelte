<script lang="ts">
// The linearizability puzzle: the reader places each operation's point, or claims that no order is valid.
// Recreate the component when the history changes.
import { untrack } from "svelte";
import {
  conflictIn,
  findLinearization,
  invalidReads,
  type KeyHistory,
  type Points,
  spanOf,
} from "#core/teaching/puzzles/points.ts";
import { getPage } from "../app/page.svelte.ts";
import { boardStrings, conflictText, stateText } from "./board_words.ts";
import Verdict from "../kit/Verdict.svelte";
import PointsPicture from "./PointsPicture.svelte";

interface Props {
  readonly history: KeyHistory;
  /** Shows the answer, unless the reader has found it. */
  readonly isShown?: boolean;
  /** A lesson has its own buttons to show the answer and to start over. */
  readonly isInLesson?: boolean;
  readonly onsolved?: (answer: "fits" | "none") => void;
}
let { history, isShown = false, isInLesson = false, onsolved }: Props = $props();
const page = getPage();
const text = $derived(boardStrings(page.language).points);

const solution = $derived(findLinearization(history));
let moved: Points | null = $state.raw(null);
let hasClaimed = $state(false);
const points = $derived(
  moved ?? (isShown ? solution : null) ?? history.bars.map((bar) => spanOf(history, bar)[0]),
);
const [wrong] = $derived(invalidReads(history, points));
const conflict = $derived(solution === null && (hasClaimed || isShown) ? conflictIn(history) : null);

// Showing the answer replaces a wrong attempt.
$effect(() => {
  if (isShown && untrack(() => wrong) !== undefined) moved = null;
});

function place(next: Points): void {
  moved = next;
  hasClaimed &&= solution === null;
  if (wrong === undefined) onsolved?.("fits");
}

function claim(): void {
  hasClaimed = true;
  if (solution === null) onsolved?.("none");
}

function misfitText([at, there]: readonly [number, string | null]): string {
  const { client, value } = history.bars[at]!;
  return text.misfit(client, stateText(history, value, text), stateText(history, there, text));
}

const outcome = $derived.by(() => {
  if (conflict !== null) return "none";
  return wrong === undefined ? "fits" : "open";
});
const verdict = $derived.by(() => {
  if (conflict !== null)
    return { mark: "bad", title: text.none, note: conflictText(history, conflict, text) } as const;
  if (wrong === undefined) return { mark: "good", title: text.fits, note: text.fitsNote } as const;
  return { mark: null, title: text.notYet, note: hasClaimed ? text.wrongClaim : misfitText(wrong) };
});
</script>

<div data-board={outcome}>
  <PointsPicture
    {history}
    {points}
    marked={conflict?.reads ?? []}
    onmove={(at, to) => place(points.with(at, to))} />
  <Verdict {...verdict} />
  {#if !(isInLesson && isShown)}
    <p class="acts touch-targets hstack wrap gap-8 mb-8">
      <button type="button" class="btn" onclick={claim}>{text.claim}</button>
      {#if !isInLesson}
        <button type="button" class="btn" onclick={() => (solution === null ? claim() : place(solution))}>
          {text.show}
        </button>
        <button
          type="button"
          class="btn"
          onclick={() => ([moved, hasClaimed] = [history.bars.map((bar) => spanOf(history, bar)[0]), false])}>
          {text.again}
        </button>
      {/if}
    </p>
    <p class={["sub", { "not-on-phone": isInLesson }]}>{text.how}</p>
  {/if}
</div>
