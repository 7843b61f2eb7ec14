<script lang="ts">
// "What happened": the chapters of an account, with their lines. It follows the playhead, unless the reader has
// scrolled away from it or opened one.
import type { Account } from "#core/cluster/account/account.ts";
import type { Line } from "#core/cluster/account/lines.ts";
import RichText from "#web/kit/RichText.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import { plain } from "#web/text/rich.ts";
import { closedByEscape } from "#web/kit/escape.ts";
import { afterLayout } from "#web/kit/after_layout.ts";
import FateMark from "./FateMark.svelte";
import { phrasing } from "#web/watch/text/account/phrasing.ts";
import { coveredLineIds, foldRequests, mainLines, seriesOf } from "./rows.ts";
import type { RunChapter } from "#web/watch/state/chapters.svelte.ts";
import Why from "./Why.svelte";
import type { Names } from "#web/watch/text/account/words.ts";

interface Props {
  readonly account: Account;
  readonly nameOf: Names["one"];
  readonly timeOf: ((atMs: number) => string) | undefined;
  readonly chapters: readonly RunChapter[];
  /** The index of the chapter at the playhead. */
  readonly current: number;
  /** Lines after this moment are dimmed. */
  readonly shownMs: number;
  readonly onchapter: (chapter: RunChapter) => void;
  /** Shows the newest line alone. */
  readonly isBrief: boolean;
}
let { account, nameOf, timeOf, chapters, current, shownMs, onchapter, isBrief }: Props = $props();

/** In a longer list, earlier chapters show only their main lines, so that more of the list is in view. */
const UNFOLDED_COUNT_MAX = 4;
/** The visitor's own chapters before the newest stay whole, so that the outcomes of quick presses can be compared. */
const RECENT_COUNT = 2;

const uid = $props.id();
const page = getPage();
const { display } = getSession();
const { words, names, title, chapterTitle } = $derived(phrasing(page, nameOf));
const { sections, newest, droppedCount } = $derived(account);

let isUnfolded = $state(false);
let unfoldedIds: readonly number[] = $state([]);
let openedId: number | null = $state(null);
let openedHeight = $state(0);
let hasScrolledAway = $state(false);
let hasScrolledSinceOpening = false;
let list = $state<HTMLElement | null>(null);
let height = $state(0);
let followedTop = 0;

const openedChapter = $derived(
  openedId === null
    ? undefined
    : chapters.find((one) => one.sections.some(({ lines }) => lines.some(({ id }) => id === openedId))),
);
const rows = $derived(
  isUnfolded ? chapters : foldRequests(chapters, chapters[current]?.id, openedChapter?.id),
);
const coveredIds = $derived(coveredLineIds(sections, shownMs));
const isOpened = $derived(sections.some(({ lines }) => lines.some(({ id }) => id === openedId)));
const last = $derived(sections.at(-1));
/** A link to a moment has a cluster that has held elections, and no events that lead to it. */
const lacksPast = $derived(display.frame.run && display.members.some(({ view }) => (view?.term ?? 0) > 1));
/** An action that has had no outcome yet is the newest thing to read. */
const endsInHeading = $derived(last?.lines.length === 0 && last.atMs >= (newest?.atMs ?? 0));
const newestText = $derived.by(() => {
  if (endsInHeading) return [title(titled(last!.id)!)];
  if (!newest) return [];
  // Alone, a request's outcome would not say what was requested.
  const asked = newest.isApart ? undefined : titled(newest.request?.section);
  return [...(asked ? [`${title(asked)} `] : []), ...words.line(newest, names)];
});

const titled = (id: number | undefined) =>
  chapters.flatMap((one) => one.sections).find((one) => one.id === id);

/** Null for all of its lines. A later chapter shows none, so that it gives nothing away. */
function shownLines(chapter: RunChapter): readonly Line[] | null {
  const { id, at, sections } = chapter;
  if (at === current || sections.some(({ lines }) => lines.some((line) => line.id === openedId))) return null;
  if (at > current) return [];
  const isRecent =
    current === chapters.length - 1 && at >= current - RECENT_COUNT && !sections[0]!.isScripted;
  const isFolded = !isRecent && chapters.length > UNFOLDED_COUNT_MAX && !unfoldedIds.includes(id);
  return isFolded ? mainLines(chapter) : null;
}

/** A line that is being read stays, even when a storm's line takes its place. */
const standing = (lines: readonly Line[]) => lines.filter(({ id }) => id === openedId || !coveredIds.has(id));

/** "Why?" is about one request, so it unfolds its series. The playhead divides a series, too. */
function foldedLines(lines: readonly Line[]): readonly (readonly Line[])[] {
  if (lines.length === 1) return [lines];
  const groups = seriesOf(lines, (line) => `${line.atMs > shownMs} ${plain(words.line(line, names))}`);
  return groups.flatMap((series) =>
    series.some(({ id }) => id === openedId) ? series.map((line) => [line]) : [series],
  );
}

/** How many headings and lines come before the playhead; null in the present. */
const passedCount = $derived(
  shownMs === Infinity
    ? null
    : sections.flatMap((one) => [one, ...one.lines]).filter(({ atMs }) => atMs <= shownMs).length,
);

$effect(() => {
  void [rows, height, passedCount, current, endsInHeading, newest?.id];
  if (!list || isOpened || hasScrolledAway) return;
  return afterLayout(list, () => follow(list!));
});

function follow(list: HTMLElement): void {
  const chapter = list.querySelector<HTMLElement>(".current");
  const line = endsInHeading
    ? null
    : list.querySelector<HTMLElement>(`[data-line="${newest?.id}"]:not([hidden])`);
  list.scrollTop = Math.min(list.scrollHeight, (line?.offsetTop ?? Infinity) - 32);
  if (chapter && (passedCount !== null || current < chapters.length - 1)) {
    // The current chapter is in the middle. If it is too long for that, the playhead's line is at the bottom.
    list.scrollTop = chapter.offsetTop - Math.max(0, (height - chapter.offsetHeight) / 2);
    const ahead = chapter.querySelector(".later") ?? chapter;
    list.scrollTop += Math.max(0, ahead.getBoundingClientRect().bottom - list.getBoundingClientRect().bottom);
  }
  followedTop = list.scrollTop;
}

// An open explanation stays in view while it grows, and while its replay folds and unfolds the lines above it.
$effect(() => {
  void [rows, height, passedCount, current, openedHeight];
  const line = list?.querySelector(`[data-line="${openedId}"]`);
  if (!list || !line || hasScrolledSinceOpening) return;
  line.scrollIntoView({ block: "nearest" });
  followedTop = list.scrollTop;
});

function toggleWhy({ id }: Line): void {
  hasScrolledSinceOpening = false;
  openedId = id === openedId ? null : id;
}

/** The focus must not vanish with the explanation. */
function closeWhy(): void {
  const line = list?.querySelector(`[data-line="${openedId}"]`);
  if (line?.contains(document.activeElement)) line.querySelector<HTMLElement>(".why")?.focus();
  openedId = null;
}

function noteScroll({
  currentTarget: { scrollTop, scrollHeight, clientHeight },
}: {
  currentTarget: HTMLElement;
}) {
  const isAway = Math.abs(scrollTop - followedTop) > 2 && scrollHeight - scrollTop - clientHeight > 4;
  if (isOpened) hasScrolledSinceOpening = isAway;
  else hasScrolledAway = isAway;
}
</script>

{#snippet item(series: readonly Line[], isHidden: boolean)}
  {const line = $derived(series[0]!)}
  {const isShown = $derived(line.id === openedId)}
  <li data-line={line.id} data-outcome={line.outcome.kind} data-open={line.isOpen} hidden={isHidden}>
    <p class={["row relative", { later: line.atMs > shownMs }]}>
      <span id="{uid}-{line.id}">
        <RichText rich={series.length > 1 ? words.series(series, names) : words.line(line, names)} />
      </span>
      <button
        type="button"
        class="why quiet-link accent-text size-sm nowrap"
        aria-expanded={isShown}
        aria-describedby="{uid}-{line.id}"
        onclick={() => toggleWhy(line)}>
        {isShown ? words.labels.hide : words.labels.why}
      </button>
    </p>
    {#if isShown}<div bind:clientHeight={openedHeight} {@attach closedByEscape(closeWhy)}>
        <Why {line} {words} {names} />
      </div>{/if}
  </li>
{/snippet}

{#if isBrief}
  {#if shownMs === Infinity}<p class="sub phrases" data-newest>
      <RichText rich={newestText} />
    </p>{/if}
{:else}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <section
    class="account phrases scrolls relative size-md"
    aria-label={page.text.watch.account}
    tabindex="0"
    bind:this={list}
    bind:clientHeight={height}
    onscroll={noteScroll}>
    {#if droppedCount > 0}<p class="small-label mb-8">{words.labels.dropped(droppedCount)}</p>{/if}
    {#each rows as row (row.id)}
      {#if "foldedCount" in row}
        <button type="button" class="quiet-link accent-text mb-8" onclick={() => (isUnfolded = true)}>
          {words.labels.moreRequests(row.foldedCount)}
        </button>
      {:else}
        {const shown = $derived(shownLines(row))}
        {const hiddenCount = $derived(
          shown ? standing(row.sections.flatMap(({ lines }) => lines)).length - standing(shown).length : 0,
        )}
        <div
          class={[
            "chapter",
            {
              current: row.at === current,
              marked: row.at === current && chapters.length > 1,
              ahead: row.at > current,
            },
          ]}
          data-section={row.act === null ? row.sections[0]!.heading.kind : "act"}>
          <p class="row heading">
            <button
              type="button"
              class="title"
              aria-current={row.at === current ? "step" : undefined}
              data-chapter={row.at + 1}
              onclick={() => {
                hasScrolledAway = false;
                openedId = null;
                onchapter(row);
              }}>
              <span class="number">{row.at + 1}</span>
              <span>
                <b>{chapterTitle(row)}</b>
                {#if row.act === null}<FateMark section={row.sections[0]!} {shownMs} {words} />{/if}
              </span>
            </button>

            {#if timeOf}<span class="small-label nowrap">{timeOf(row.atMs)}</span>{/if}
            {#if hiddenCount > 0 && row.at < current}<button
                type="button"
                class="more accent-text size-sm"
                aria-label={words.labels.moreLines(hiddenCount)}
                title={words.labels.moreLines(hiddenCount)}
                onclick={() => (unfoldedIds = [...unfoldedIds, row.id])}>
                +{hiddenCount}
              </button>{/if}
          </p>
          <ul class="plain-list">
            {#each row.sections as section (section.id)}
              {#if row.act !== null || section.id !== row.id}
                <li
                  class={["row muted", { later: section.atMs > shownMs || section.id > last!.id }]}
                  hidden={shown !== null}>
                  <span>{title(section)} <FateMark {section} {shownMs} {words} /></span>
                </li>
              {/if}
              {#each foldedLines(standing(section.lines)) as series (series[0]!.id)}
                {@render item(series, shown?.includes(series[0]!) === false)}
              {/each}
            {/each}
          </ul>
        </div>
      {/if}
    {:else}
      <p class="muted">{lacksPast ? words.labels.noPast : words.labels.empty}</p>
    {/each}
    {#if hasScrolledAway && !isOpened}
      <p class="resume text-center">
        <button type="button" class="btn sm" onclick={() => (hasScrolledAway = false)}>
          {words.labels.newest}
        </button>
      </p>
    {/if}
  </section>
{/if}

<style>
.account {
  flex: 1 1 auto;
  line-height: var(--lh-sm);
  overflow-wrap: anywhere;
  overflow-anchor: none;
  scrollbar-width: thin;
}
.chapter {
  --number-width: 22px;
  margin-bottom: var(--s-2);
  padding: var(--s-2) var(--s-4) var(--s-2) var(--s-6);
  border: 1px solid transparent;
  border-radius: var(--r-md);
}
/* Chapters that have scrolled out of view cost no layout. The last ones decide where the list scrolls to. */
.chapter:not(.current):nth-last-child(n + 16) {
  content-visibility: auto;
  contain-intrinsic-block-size: auto 30px;
}
.marked {
  border-color: var(--accent);
  background: var(--accent-wash);
}
.row {
  display: flex;
  align-items: baseline;
  gap: var(--s-6);
  padding: var(--s-2) 0;
}
.row > :first-child {
  flex: 1;
  min-width: 0;
}
[hidden] {
  display: none;
}
.title {
  display: flex;
  min-height: 24px;
  line-height: inherit;
  text-align: left;
}
button.title:hover b {
  text-decoration: underline;
}
.number {
  flex: none;
  min-width: var(--number-width);
  padding-right: var(--s-4);
  color: var(--accent);
  font-weight: var(--w-bold);
}
.ahead :is(b, .number) {
  color: var(--ink-3);
  font-weight: var(--w-regular);
}
.later {
  color: var(--ink-3);
  font-style: italic;
}
ul {
  padding-left: var(--number-width);
}
/* An explanation needs the whole width. */
li :global([data-why]) {
  margin-left: calc(-1 * var(--number-width));
}
.marked :global([data-why]) {
  background: var(--panel);
}
.more {
  min-width: 24px;
  min-height: 24px;
}
.why {
  min-height: 24px;
}
/* A finger can press anywhere on the line. */
@media (pointer: coarse) {
  .why::after {
    content: "";
    position: absolute;
    inset: 0;
  }
  .title,
  .more {
    min-height: 32px;
  }
  .more {
    min-width: var(--hit);
  }
}
.resume {
  position: sticky;
  bottom: 0;
  height: 0;
}
.resume button {
  translate: 0 -110%;
}
</style>
