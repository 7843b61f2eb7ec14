<script lang="ts">
// The picture of a step with a cluster: a caption, the members, and under them the next action or the
// evidence.
import { splitLeaders } from "#core/cluster/frame/reading.ts";
import { roundTripMs } from "#core/cluster/sites/sites.ts";
import { type LessonStep, optionOf, targetsOf } from "#core/teaching/lessons/mod.ts";
import { MediaQuery } from "svelte/reactivity";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/session.svelte.ts";
import { getPanels } from "#web/watch/panels.svelte.ts";
import type { LearnStrings } from "../en.ts";
import GoalButton from "../GoalButton.svelte";
import type { LessonSession } from "../lesson_session.svelte.ts";
import { outcomeWords, serversCaption, stateCaption } from "./caption.ts";
import { groupsOf, memberCalled, type MemberGroup } from "./groups.ts";
import Pointer from "./Pointer.svelte";
import RowDatabases from "./RowDatabases.svelte";
import RowLinks from "./RowLinks.svelte";
import RowLogs from "./RowLogs.svelte";
import RowMember from "./RowMember.svelte";
import { labelColumns, middleOf, rowLayout, type Span } from "./row_layout.ts";
import { accountOf } from "#web/watch/account/feed.ts";
import { latestBallot, voteOf } from "./ballot.ts";
import BallotLines from "./BallotLines.svelte";

interface Props {
  readonly lessonSession: LessonSession;
  readonly step: LessonStep;
  readonly text: LearnStrings;
}
let { lessonSession, step, text }: Props = $props();
const page = getPage();
const session = getSession();
const panels = getPanels();

const WIDE_WIDTH_MIN = 520;
/** A compact box that is narrower has room for the site's name only. */
const NOTE_WIDTH_MIN = 120;
const INDEX_WIDTH = 18;
const low = new MediaQuery("max-height: 619.9px");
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
      isCompact: width < WIDE_WIDTH_MIN || page.phone || low.current,
      lineCount:
        step.showsBallot || frame.plan.literal || frame.members.some(({ disk }) => disk?.slowMs) ? 3 : 2,
    },
  ),
);
const placed = $derived(
  groups.flatMap(({ members, site }, group) =>
    members.map((member, at) => ({ member, site, x: layout.boxes[group]!.xs[at]! })),
  ),
);
const xs = $derived(new Map(placed.map(({ member, x }) => [member.id, x])));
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

function noteOn({ site, state }: MemberGroup): string {
  if (state !== "quorum") return text.picture[state];
  const first = groups[0]!.site!;
  return site === first ? "" : text.picture.distance(roundTripMs(frame.layout!, first, site!), first);
}

function openSiteMenu(site: string, button: HTMLElement): void {
  const { left, bottom } = button.getBoundingClientRect();
  panels.openMenu({ kind: "site", a: site, x: left, y: bottom });
}
</script>

<div class="picture flex-column" class:compact={layout.isCompact} bind:clientWidth={width}>
  <p class="caption" role="status" aria-busy={isBusy} data-caption>
    {#if isNewCluster}<span class="fresh accent-text bold" data-new-cluster>{text.newCluster}</span>{/if}
    <b>{fact}</b> <span class="muted">{meaning}</span>
  </p>
  {#if width > 0}
    <div class="relative">
      {#each groups as group, at (at)}
        {@const { left, right } = layout.boxes[at]!}
        <div
          class="box {group.state}"
          class:split={splitLeaders(frame).some((one) => group.members.includes(one))}
          style:left="{left}px"
          style:width="{right - left}px">
          {#if group.site !== null}
            <button
              type="button"
              class="hstack wrap baseline"
              aria-haspopup="menu"
              data-site={group.site}
              disabled={group.state === "empty"}
              onclick={(event) => openSiteMenu(group.site!, event.currentTarget)}>
              <b class="nowrap">{text.picture.site(group.site)}</b>
              {#if !layout.isCompact || right - left >= NOTE_WIDTH_MIN}<span class="muted nowrap">
                  {noteOn(group)}
                </span>{/if}
            </button>
          {/if}
        </div>
      {/each}
      <svg class="relative click-through full-width" height={layout.height}>
        <RowLinks {groups} {xs} {layout} text={text.picture} />
        {#each placed as { member, site, x } (member.id)}<RowMember
            vote={isPresent ? voteOf(ballot, member.id) : null}
            isPlain={step.showsServers}
            {member}
            {site}
            {x}
            {layout}
            text={text.picture} />{/each}
      </svg>
    </div>
    {#if step.shows?.kind === "database"}
      {#if isPresent}<RowDatabases {lessonSession} {xs} {layout} text={text.picture} />{/if}
    {:else if step.shows?.kind === "logs" || (step.shows && phase === "revealed")}
      <RowLogs
        shown={step.shows}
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
.box {
  position: absolute;
  inset-block: 0;
  border: 1px solid var(--line-strong);
  border-radius: var(--r-lg);
  transition: background var(--d-slow);
}
.quorum {
  border-color: var(--water-line);
  background: var(--water);
}
.split {
  border-color: var(--violation);
  background: var(--violation-wash);
}
.down {
  background: var(--page);
}
.empty {
  border-style: dashed;
}
.box button {
  column-gap: var(--s-6);
  padding: var(--s-12) 0 0 var(--s-12);
}
.box span {
  font-size: var(--t-md);
}
svg :global(.member) {
  pointer-events: auto;
}
.label {
  padding: var(--s-4) var(--s-6) 0;
}
.compact {
  --reach: 16px;
  font-size: var(--t-sm);
  line-height: 17px;
}
.compact .box button {
  padding: var(--s-6) 0 var(--s-2) var(--s-6);
}
.compact .box span {
  font-size: var(--t-mark);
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
