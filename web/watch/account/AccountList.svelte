<script lang="ts">
// "What happened": the sections and lines of an account. It follows the playhead, unless the reader has
// scrolled away from it or opened one.
import type { Account } from "#core/cluster/account/account.ts";
import RichText from "#web/kit/RichText.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../session.svelte.ts";
import Spoken from "#web/kit/Spoken.svelte";
import { plain } from "#web/text/rich.ts";
import { phrasing } from "./phrasing.ts";
import { foldRequests } from "./rows.ts";
import Why from "./Why.svelte";
import type { Names } from "./words.ts";

interface Props {
  readonly account: Account;
  readonly nameOf: Names["one"];
  readonly timeOf: (atMs: number) => string;
  /** Shows the newest line alone. */
  readonly isBrief?: boolean;
}
let { account, nameOf, timeOf, isBrief = false }: Props = $props();

const uid = $props.id();
const page = getPage();
const session = getSession();
const { words, names, title } = $derived(phrasing(page, nameOf));
const { sections, newest, droppedCount } = $derived(account);
/** Lines after the moment on the stage are dimmed. */
const shownMs = $derived(session.player.pastMs ?? Infinity);

let isUnfolded = $state(false);
let openedId: number | null = $state(null);
let hasScrolledAway = $state(false);
let list = $state<HTMLElement | null>(null);
let height = $state(0);
let followedTop = 0;

const rows = $derived(isUnfolded ? sections : foldRequests(sections));
const isOpened = $derived(sections.some(({ lines }) => lines.some(({ id }) => id === openedId)));
const last = $derived(sections.at(-1));
/** A link to a moment has a cluster that has held elections, and no events that lead to it. */
const lacksPast = $derived(session.frame.run && session.members.some(({ view }) => (view?.term ?? 0) > 1));
/** An action that has had no outcome yet is the newest thing to read. */
const endsInHeading = $derived(last?.lines.length === 0 && last.atMs >= (newest?.atMs ?? 0));
const newestText = $derived.by(() => {
  if (endsInHeading) return [title(last!.heading)];
  if (!newest) return [];
  // Alone, a request's outcome would not say what was requested.
  const heading = newest.isApart
    ? undefined
    : sections.find(({ id }) => id === newest.request?.section)?.heading;
  return [...(heading ? [`${title(heading)} `] : []), ...words.line(newest, names)];
});

/** How many headings and lines come before the playhead; null in the present. */
const passedCount = $derived(
  shownMs === Infinity
    ? null
    : sections.flatMap((one) => [one, ...one.lines]).filter(({ atMs }) => atMs <= shownMs).length,
);

$effect(() => {
  void [rows, height, passedCount];
  if (!list || isOpened || hasScrolledAway) return;
  const line = endsInHeading ? null : list.querySelector<HTMLElement>(`[data-line="${newest?.id}"]`);
  list.scrollTop = Math.min(list.scrollHeight, (line?.offsetTop ?? Infinity) - 32);
  const ahead = passedCount === null ? null : list.querySelector(".later");
  if (ahead) list.scrollTop += ahead.getBoundingClientRect().bottom - list.getBoundingClientRect().bottom;
  followedTop = list.scrollTop;
});

function noteScroll({
  currentTarget: { scrollTop, scrollHeight, clientHeight },
}: {
  currentTarget: HTMLElement;
}) {
  if (!isOpened) {
    hasScrolledAway = Math.abs(scrollTop - followedTop) > 2 && scrollHeight - scrollTop - clientHeight > 4;
  }
}
</script>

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
        <div class="mb-8" data-section={row.heading.kind}>
          <p class="row" class:later={row.atMs > shownMs}>
            <b>{title(row.heading)}</b> <span class="small-label nowrap">{timeOf(row.atMs)}</span>
          </p>
          <ul class="plain-list">
            {#each row.lines as line (line.id)}
              {@const isShown = line.id === openedId}
              <li data-line={line.id} data-outcome={line.outcome.kind} data-open={line.isOpen}>
                <p class="row relative" class:later={line.atMs > shownMs}>
                  <span id="{uid}-{line.id}">
                    <RichText rich={words.line(line, names)} />
                  </span>
                  <button
                    type="button"
                    class="why quiet-link accent-text size-sm nowrap"
                    aria-expanded={isShown}
                    aria-describedby="{uid}-{line.id}"
                    onclick={() => (openedId = isShown ? null : line.id)}>
                    {isShown ? words.labels.hide : words.labels.why}
                  </button>
                </p>
                {#if isShown}<Why {line} {words} {names} />{/if}
              </li>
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
<Spoken
  text={newest?.isOpen && !endsInHeading && newest.outcome.kind === "election" ? "" : plain(newestText)} />

<style>
.account {
  flex: 1 1 auto;
  line-height: var(--lh-sm);
  overflow-wrap: anywhere;
  overflow-anchor: none;
  scrollbar-width: thin;
}
.row {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  align-items: baseline;
  gap: var(--s-8);
  padding: var(--s-2) var(--s-4) var(--s-2) 0;
}
.later {
  color: var(--ink-3);
  font-style: italic;
}
ul {
  margin-left: var(--s-4);
  padding-left: var(--s-12);
  border-left: 2px solid var(--line);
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
