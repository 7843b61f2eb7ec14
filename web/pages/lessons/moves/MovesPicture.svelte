<script lang="ts">
// The picture of a lesson step in which the reader chooses moves freely. It shows the members with their logs, the
// move buttons or the votes under them, and the result of the latest move.
import type { LessonStep } from "#core/teaching/lessons/mod.ts";
import { logRows } from "#core/teaching/lessons/moves/position.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { phrasing } from "#web/watch/account/phrasing.ts";
import { getSession } from "#web/watch/session.svelte.ts";
import type { LearnStrings } from "../en.ts";
import type { LessonSession } from "../lesson_session.svelte.ts";
import { isCompactAt } from "../picture/compact.ts";
import { groupsOf } from "../picture/groups.ts";
import MemberRow from "../picture/MemberRow.svelte";
import { INDEX_WIDTH, placesOf, rowLayout } from "../picture/row_layout.ts";
import RowLogs from "../picture/RowLogs.svelte";
import { explain } from "./explain.ts";
import { logColumns } from "./log_columns.ts";
import MoveButtons from "./MoveButtons.svelte";
import ToleranceRows from "./ToleranceRows.svelte";
import VoteRow from "./VoteRow.svelte";

interface Props {
  readonly lessonSession: LessonSession;
  readonly step: LessonStep;
  readonly text: LearnStrings;
}
let { lessonSession, step, text }: Props = $props();
const page = getPage();
const session = getSession();
let width = $state(0);

/** The state of the cluster that the page draws. */
const { frame } = $derived(session);
const { lesson, view } = $derived(lessonSession);
const attempt = $derived(view.attempt!);
/** The state of the members after the latest move, what that move did, and how far the attempt has come. */
const { position, report, stage } = $derived(attempt);
/** The frame catches up with a move one animation frame later. */
const isFrameBehind = $derived(frame.run?.hash !== view.run?.hash);
/** False while the frame still shows the cluster of the previous size. */
const hasAllMembers = $derived(frame.members.length === position.members.length);
const showsMoves = $derived(stage !== "vote" && stage !== "reached");

/** Without sites, the members stay in one box and in their order, so that no button moves. */
const groups = $derived.by(() => {
  const found = groupsOf(frame);
  const hasSites = frame.layout !== undefined;
  if (hasSites) return found;
  const hasQuorum = found.some(({ state }) => state === "quorum");
  return [{ site: null, members: frame.members, state: hasQuorum ? "quorum" : "noQuorum" } as const];
});
/** The log index of each row under the members. Null unless the step shows the ends of their logs. */
const indexes = $derived(step.shows?.kind === "ends" ? logRows(position, step.shows.from) : null);
const layout = $derived.by(() => {
  const memberCounts = groups.map(({ members }) => members.length);
  return rowLayout(memberCounts, {
    left: indexes ? INDEX_WIDTH : 0,
    right: width,
    isCompact: isCompactAt(width, page),
    lineCount: 2,
  });
});
/** The x coordinate of each member. */
const xs = $derived(placesOf(groups, layout));
const isolated = $derived(position.members.filter(({ isIsolated }) => isIsolated).map(({ id }) => id));
const [result, ...reasons] = $derived.by(() => {
  const nameOf = (id: string) => position.members.find((member) => member.id === id)!.name;
  return explain(attempt, { ...phrasing(page, nameOf), text: text.moves });
});
const sentenceSeparator = $derived(page.language === "zh" ? "" : " ");

/** Svelte runs this again after each move, because it reads `report`. */
function keepInView(caption: HTMLElement): void {
  if (report !== null) caption.scrollIntoView({ block: "nearest" });
}
</script>

<div
  class="picture"
  class:compact={layout.isCompact}
  data-turns={attempt.turns.length}
  bind:clientWidth={width}>
  {#if view.isNewCluster && attempt.turns.length === 0}
    <p class="fresh accent-text bold" data-new-cluster>{text.newCluster}</p>
  {:else if lessonSession.showsExample}
    <p class="fresh accent-text bold">{text.moves.example}</p>
  {/if}
  {#if width > 0 && hasAllMembers}
    <MemberRow {groups} {layout} {isolated} hasMenus={false} {text} />
    {#if indexes}
      <RowLogs
        columns={logColumns(attempt, indexes)}
        acknowledged={lessonSession.figures.acknowledged}
        {indexes}
        {xs}
        {layout}
        text={text.picture} />
    {/if}
    {#if report?.ballot}
      <VoteRow election={report.ballot.outcome} {position} {layout} text={text.moves} />
    {/if}
    {#if showsMoves}
      <MoveButtons {attempt} {layout} text={text.moves} onmove={(move) => lessonSession.take(move)} />
    {/if}
  {/if}
  <p
    class="caption"
    class:said={result}
    role="status"
    aria-busy={isFrameBehind}
    data-caption
    {@attach keepInView}>
    <b>{result}</b>
    {reasons.join(sentenceSeparator)}
  </p>
  {#if lesson.sizes.length > 0}<ToleranceRows sizes={lesson.sizes} {attempt} text={text.sizes} />{/if}
</div>

<style>
.picture {
  position: relative;
  font-size: var(--t-lg);
  line-height: 22px;
}
.compact {
  font-size: var(--t-sm);
  line-height: 17px;
}
.fresh {
  position: absolute;
  top: var(--s-4);
  right: var(--s-8);
  z-index: 1;
  font-size: var(--t-xs);
}
.caption {
  /* The hint and the buttons at the bottom of a phone cover this much. */
  scroll-margin-bottom: 96px;
}
.said {
  margin-top: var(--s-8);
  padding: var(--s-8) var(--s-12);
  border-radius: var(--r-md);
  background: var(--accent-wash);
  font-size: max(1em, var(--t-md));
  line-height: 1.35;
}
b {
  display: block;
}
</style>
