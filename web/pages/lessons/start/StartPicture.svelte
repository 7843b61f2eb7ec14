<script lang="ts">
// The picture of a bootstrap step. From the top: where the member list comes from, the machines in their clusters,
// their flags, the next action or the evidence, and their logs.
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "../en.ts";
import GoalButton from "../GoalButton.svelte";
import type { LessonSession } from "../lesson_session.svelte.ts";
import Pointer from "../picture/Pointer.svelte";
import { labelColumns, rowLayout, type Span } from "../picture/row_layout.ts";
import FlagEditor from "./FlagEditor.svelte";
import FlagRows from "./FlagRows.svelte";
import MachineLogs from "./MachineLogs.svelte";
import MachineRow from "./MachineRow.svelte";
import MemberSource from "./MemberSource.svelte";
import { captionOf, flagRowsOf, groupsOf, hasDifference, PEER_URL_FLAG } from "./scene.ts";
import { announcedOnChange } from "#web/kit/announced.ts";

let { lessonSession, text }: { readonly lessonSession: LessonSession; readonly text: LearnStrings } =
  $props();
const page = getPage();

const WIDE_WIDTH_MIN = 520;
/** Lower than the row of other lessons, which has nothing above it and no logs below. */
const WIDE_ROW = { radius: 34, y: 80, lineHeight: 20, height: 170 };
const COMPACT_ROW = { y: 52, height: 111 };
let width = $state(0);

const words = $derived(text.machines);
const { starts } = $derived(lessonSession.figures);
const { machines, source } = $derived(starts);
const { phase, step, goal, hasStrayed } = $derived(lessonSession.view);
const isCompact = $derived(width < WIDE_WIDTH_MIN || page.phone);
const groups = $derived(groupsOf(machines));
const layout = $derived({
  ...rowLayout(
    groups.map((group) => group.machines.length),
    {
      left: 0,
      right: width,
      isCompact,
      lineCount: 2,
    },
  ),
  ...(isCompact ? COMPACT_ROW : WIDE_ROW),
});
const xs = $derived(
  new Map(
    groups.flatMap((group, at) =>
      group.machines.map((one, place) => [one.dataDir, layout.boxes[at]!.xs[place]!]),
    ),
  ),
);

const rows = $derived(step === null ? [] : flagRowsOf(starts, step, words));
const showsData = $derived(rows.some(({ flag }) => flag === "data-dir"));
/** A phone has room either for the list and the addresses, or for the other rows. */
const isAboutAddresses = $derived(
  rows.length === 0 ||
    hasDifference(rows[0]!) ||
    !(showsData || groups.length > 1 || rows.some(hasDifference)),
);
const labels = $derived(
  Object.entries(step && phase === "revealed" && !hasStrayed ? step.texts[page.language].evidence : {}).map(
    ([key, label]) => ({
      key,
      label,
      target: spanOf(
        machines
          .filter((_, at) => key === "all" || key.split(",").includes(`n${at + 1}`))
          .map(({ dataDir }) => dataDir),
      ),
    }),
  ),
);
const columns = $derived(
  labelColumns(
    labels.flatMap(({ target }) => target ?? []),
    width,
  ),
);

/** The positions of the machines with these data directories. */
function spanOf(dataDirs: readonly string[]): Span | null {
  const found = dataDirs.flatMap((dataDir) => xs.get(dataDir) ?? []);
  return found.length === 0 ? null : { left: Math.min(...found), right: Math.max(...found) };
}

/** A phone has room for the peer URLs or for the other flags, not for both. */
const relevantRows = $derived(
  rows.filter(({ flag }) => (isAboutAddresses ? flag === PEER_URL_FLAG : flag !== PEER_URL_FLAG)),
);
</script>

<div class={["picture flex-column", { compact: isCompact }]} bind:clientWidth={width}>
  <p
    class={["text-xl bold mb-8", { "visually-hidden": page.phone }]}
    {@attach announcedOnChange}
    data-caption>
    {captionOf(starts, words.caption)}
  </p>
  {#if width > 0}
    {#if !page.phone || isAboutAddresses}<MemberSource {source} {machines} {xs} {layout} text={words} />{/if}
    <MachineRow {groups} {layout} text={words} />
    <FlagRows rows={page.phone ? relevantRows : rows} {xs} {layout} text={words} />
    {#if goal !== null}
      <div class="accent-text">
        <Pointer target={spanOf(goal.commands[0]!.words)} column={{ left: 0, right: width }}>
          <GoalButton {lessonSession} {text} />
        </Pointer>
      </div>
    {/if}
    <div class="hstack align-top muted">
      {#each labels as { key, label, target }, at (key)}
        <Pointer {target} column={columns[at]!}>
          <p class="bold ink-text balanced phrases mt-2" data-evidence={key}>{label}</p>
        </Pointer>
      {/each}
    </div>
    {#if phase !== "asking"}<MachineLogs {starts} text={words} />{/if}
    {#if page.settings.allControls}
      <div class="editors columns gap-8 mt-12">
        {#each machines as machine (machine.dataDir)}
          <FlagEditor
            {machine}
            isLocked={phase === "asking"}
            text={words.edit}
            onrun={(command) => page.act(lessonSession.run(command))} />
        {/each}
      </div>
    {/if}
  {/if}
</div>

<style>
.picture {
  --reach: 20px;
  --inset: var(--s-12);
  --note-size: var(--t-md);
  margin-block: calc(-1 * var(--s-12));
  font-size: var(--t-lg);
  line-height: 22px;
}
.compact {
  --reach: 14px;
  --inset: var(--s-6);
  --note-size: var(--t-mark);
  margin-block: calc(-1 * var(--s-6)) 0;
  font-size: var(--t-sm);
  line-height: 16px;
}
.editors {
  grid-template-columns: repeat(auto-fit, minmax(200px, 1fr));
  align-items: start;
}
</style>
