<script lang="ts">
// The card of the selected entry: its whole command, and what is known of its copies. The entry's cells and
// messages are highlighted elsewhere on the page.
import { getPage } from "#web/app/page.svelte.ts";
import IconButton from "#web/kit/IconButton.svelte";
import TermChip from "#web/kit/TermChip.svelte";
import { panelStrings } from "#web/text/panels.ts";
import { getSession } from "#web/watch/state/session.ts";
import { describeCommand } from "#web/watch/drawings/log/entry_words.ts";
import EntryCopies from "./EntryCopies.svelte";
import EntryHistory from "./EntryHistory.svelte";
import { copyAt, type FollowedEntry } from "#web/watch/model/followed_entry.ts";
import { type Command, commandOf } from "#web/watch/model/entry_command.ts";

let { entry }: { entry: FollowedEntry } = $props();
const page = getPage();
const { display, selection } = getSession();
const text = $derived(panelStrings(page.language).entry);
const { command } = $derived(entry);
const purposes: Readonly<Record<string, string | undefined>> = $derived(text.purposes);
const isWithheld = (one: Command) => one.kind === "label" && ["put", "del"].includes(one.label);
const note = $derived.by(() => {
  if (!display.isReal) return purposes[command.kind];
  const copies = display.members.map((member) => copyAt(member, entry));
  const isDiscarded =
    copies.includes("another") && copies.every((copy) => copy === "another" || copy === "missing");
  if (isDiscarded) return text.discarded;
  return isWithheld(command) ? text.withheld : purposes[command.kind];
});

// A real member reveals an entry's key once it has applied it. The card keeps that after the entry has left the reports.
$effect(() => {
  if (!isWithheld(command)) return;
  const revealed = display.members
    .flatMap(
      ({ view }) => view?.log.find(({ index, term }) => index === entry.index && term === entry.term) ?? [],
    )
    .map((cell) => commandOf(cell, display.frame))
    .find((one) => !isWithheld(one));
  if (revealed) selection.follow({ ...entry, command: revealed });
});
</script>

<section class="story float" aria-label={text.title(entry.index)} data-followed={entry.index}>
  <div class="head hstack spread gap-8">
    <h2 class="hstack gap-8 text-md nowrap can-shrink">
      {text.title(entry.index)}
      <TermChip term={entry.term} text={page.text.termWord(entry.term)} />
    </h2>
    <IconButton icon="close" label={text.close} size={14} onclick={() => selection.follow(null)} />
  </div>
  <p class={["command", { mono: command.kind === "put" }]}>{describeCommand(command, page.text.matrix)}</p>
  {#if note}<p class="sub">{note}</p>{/if}
  {#if display.isReal}<EntryCopies {entry} />{:else}<EntryHistory {entry} />{/if}
</section>

<style>
.story {
  padding: var(--s-6) var(--s-12) var(--s-8);
}
.command {
  overflow-wrap: anywhere;
}
</style>
