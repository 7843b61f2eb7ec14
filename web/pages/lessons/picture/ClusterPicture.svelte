<script lang="ts">
// The picture of a step with a cluster: a caption, the members, and under them the next action or the
// evidence.
import { type LessonStep, optionOf, targetsOf } from "#core/teaching/lessons/mod.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/session.svelte.ts";
import type { LearnStrings } from "../en.ts";
import GoalButton from "../GoalButton.svelte";
import type { LessonSession } from "../lesson_session.svelte.ts";
import { outcomeWords, serversCaption, stateCaption } from "./caption.ts";
import { entriesOf, groupsOf, indexesOf, memberCalled } from "./groups.ts";
import { isCompactAt } from "./compact.ts";
import MemberRow from "./MemberRow.svelte";
import Pointer from "./Pointer.svelte";
import RowDatabases from "./RowDatabases.svelte";
import RowLogs from "./RowLogs.svelte";
import { INDEX_WIDTH, labelColumns, middleOf, placesOf, rowLayout, type Span } from "./row_layout.ts";
import { accountOf } from "#web/watch/account/feed.ts";
import { latestBallot } from "./ballot.ts";
import BallotLines from "./BallotLines.svelte";

interface Props {
  readonly lessonSession: LessonSession;
  readonly step: LessonStep;
  readonly text: LearnStrings;
}
let { lessonSession, step, text }: Props = $props();
const page = getPage();
const session = getSession();

let width = $state(0);

const { frame } = $derived(session);
const { phase, goal, hasStrayed, run, isNewCluster, startMs } = $derived(lessonSession.view);
const hidesQuorum = $derived(session.stage.overlay.hidesQuorum === true);
const plannedSites = $derived(step.goals.flatMap(({ commands }) => optionOf(commands[0]!, "site") ?? []));
const groups = $derived(groupsOf(frame, plannedSites));
const layout = $derived(
  rowLayout(
    groups.map(({ members }) => members.length),
    {
      left: step.shows?.kind === "logs" ? INDEX_WIDTH : 0,
      right: width,
      isCompact: isCompactAt(width, page),
      lineCount:
        step.showsBallot || frame.plan.literal || frame.members.some(({ disk }) => disk?.slowMs) ? 3 : 2,
    },
  ),
);
const xs = $derived(placesOf(groups, layout));
const isPresent = $derived(!session.player.isPast);
const ballot = $derived(
  step.showsBallot ? (void frame, latestBallot(accountOf(session.player.lane), startMs)) : [],
);
const isBehind = $derived(frame.run?.hash !== run?.hash || frame.run?.eventNumber !== run?.eventNumber);
const isBusy = $derived(lessonSession.playing || (isPresent && !hasStrayed && isBehind));

const [fact, meaning] = $derived.by(() => {
  const isFull = isPresent && frame.members.some(({ id }) => lessonSession.databaseOf(id)?.hasAlarm);
  const [state, consequence] = isFull
    ? text.state.alarm
    : (step.showsServers ? serversCaption : stateCaption)(frame, text.state);
  const outcome = isBusy || !isPresent ? null : lessonSession.view.latest;
  if (outcome === null) return [state, hidesQuorum ? "" : consequence];
  const [result, detail] = outcomeWords(outcome, text.outcome);
  if (outcome.kind === "read" && !step.showsVersion) return [result, ""];
  return [result, detail || (state === text.state.stopped ? consequence : "")];
});
const labels = $derived(
  Object.entries(
    phase === "revealed" && !hasStrayed && isPresent && !isBusy ? step.texts[page.language].evidence : {},
  )
    .map(([key, label]) => ({ key, label, target: spanOf(key.split(",")) ?? { left: 8, right: width - 8 } }))
    .sort((a, b) => middleOf(a.target) - middleOf(b.target)),
);
const columns = $derived(
  labelColumns(
    labels.map(({ target }) => target),
    width,
  ),
);

/** Where these members or sites are; null if none of them is drawn. */
function spanOf(words: readonly string[]): Span | null {
  const found = words.flatMap((word) => {
    const box = layout.boxes[groups.findIndex(({ site }) => site === word)];
    if (box) return [box.left + 12, box.right - 12];
    const member = memberCalled(frame, word);
    return member ? [xs.get(member.id)!] : [];
  });
  return found.length === 0 ? null : { left: Math.min(...found), right: Math.max(...found) };
}
</script>

<div class="picture flex-column" class:compact={layout.isCompact} bind:clientWidth={width}>
  <p class="caption" role="status" aria-busy={isBusy} data-caption>
    {#if isNewCluster}<span class="fresh accent-text bold" data-new-cluster>{text.newCluster}</span>{/if}
    <b>{fact}</b> <span class="muted">{meaning}</span>
  </p>
  {#if width > 0}
    <MemberRow {groups} {layout} ballot={isPresent ? ballot : []} isPlain={step.showsServers} {text} />
    {#if step.shows?.kind === "database"}
      {#if isPresent}<RowDatabases {lessonSession} {xs} {layout} text={text.picture} />{/if}
    {:else if step.shows?.kind === "logs" || (step.shows?.kind === "writes" && phase === "revealed")}
      {@const shown = step.shows}
      <RowLogs
        columns={frame.members.map((member) => ({ ...member, cells: entriesOf(member, shown) }))}
        indexes={shown.kind === "logs" ? indexesOf(shown) : null}
        acknowledged={lessonSession.figures.acknowledged}
        {xs}
        {layout}
        text={text.picture} />
    {/if}
    {#if goal !== null}
      <div class="accent-text">
        <Pointer
          target={lessonSession.playing || lessonSession.awaitsHint ? null : spanOf(targetsOf(goal))}
          column={{ left: 0, right: width }}>
          <GoalButton {lessonSession} {text} />
        </Pointer>
      </div>
    {/if}
    <div class="hstack align-top muted">
      {#each labels as { key, label, target }, at (key)}
        <Pointer {target} column={columns[at]!}>
          <p class="label bold ink-text balanced phrases" data-evidence={key}>{label}</p>
        </Pointer>
      {/each}
    </div>
    {#if ballot.length > 0}<BallotLines {ballot} />{/if}
  {/if}
</div>

<style>
.picture {
  --reach: 30px;
  font-size: var(--t-lg);
  line-height: 22px;
}
.caption {
  display: flex;
  flex-wrap: wrap;
  align-content: end;
  column-gap: var(--s-8);
  min-height: calc(2 * var(--lh-xl));
  margin-bottom: var(--s-16);
  font-size: var(--t-xl);
  line-height: var(--lh-xl);
}
.fresh {
  width: 100%;
  font-size: var(--t-sm);
}
.label {
  padding: var(--s-4) var(--s-6) 0;
}
.compact {
  --reach: 16px;
  font-size: var(--t-sm);
  line-height: 17px;
}
@media (max-width: 799.9px) {
  .caption {
    align-content: center;
    min-height: 36px;
    margin: calc(-1 * var(--s-8)) 0 var(--s-4);
    font-size: var(--t-md);
    line-height: 18px;
  }
}
</style>
