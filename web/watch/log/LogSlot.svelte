<script lang="ts">
// One index of one member's log: its copy of an entry, or an empty place.
import type { LogCell as LogCellView } from "#core/member/view/view.ts";
import { axisWordWidth, type Slot } from "./log_window.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../session.svelte.ts";
import { getSelection } from "../selection.svelte.ts";
import type { entryWords } from "./entry_words.ts";
import LogCell from "./LogCell.svelte";

interface Props {
  /** Data and position are one object, so that Svelte skips an unchanged slot when the logs change. */
  slot: Slot & {
    /** The member's name. */
    readonly name: string;
    readonly x: number;
    readonly y: number;
    readonly width: number;
    readonly height: number;
    /** An append with its entry is on its way. */
    readonly isComing: boolean;
    readonly canFollow: boolean;
  };
  words: (cell: LogCellView) => ReturnType<typeof entryWords>;
  onfollow: (index: number, cell: LogCellView) => void;
}
let { slot, words, onfollow }: Props = $props();

const page = getPage();
const session = getSession();
const selection = getSelection();
const text = $derived(page.text.matrix);
const { name, index, x, y, width, height } = $derived(slot);
/** The entry that could be lost, according to the open answer. */
const threatened = $derived.by(() => {
  const { question, answer } = session.questions.asked ?? {};
  return question?.kind === "lost" && answer?.answer === "yes" ? question : null;
});
</script>

{#if slot.kind === "entry"}
  {@const cell = slot.cell}
  {@const labels = words(cell)}
  <LogCell
    {cell}
    label={labels.short}
    {x}
    {y}
    {width}
    {height}
    title={text.cellLabel({ name, index, term: cell.term, label: labels.long, safety: text[cell.safety] })}
    followed={[selection.followed, selection.highlighted?.entry].some(
      (one) => one?.index === index && one.term === cell.term,
    )}
    threatened={threatened?.index === index && threatened.term === cell.term}
    onfollow={slot.canFollow ? () => onfollow(index, cell) : undefined} />
{:else}
  <rect class="cell {slot.kind}" x={x + 0.5} y={y + 0.5} width={width - 1} height={height - 1} rx="3" />
  {#if slot.isComing}
    <text class="axis" x={x + width / 2} y={y + height / 2 + 4} text-anchor="middle">
      {axisWordWidth(text.onItsWay) < width + 4 ? text.onItsWay : "…"}
    </text>
  {/if}
{/if}
