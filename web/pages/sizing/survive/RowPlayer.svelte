<script lang="ts">
// Plays one row of the table in the simulator, once, and says what it means.
import { reasonOf } from "#core/base/reason.ts";
import { placedMembers } from "#core/cluster/sites/placement.ts";
import { remedyFor } from "#core/teaching/sizing/answers/survival.ts";
import { quorumOf, runningVoters } from "#core/teaching/sizing/losses.ts";
import type { OutageRecording, recordOutage } from "#core/teaching/sizing/measured/outage_recording.ts";
import { type ClientRow, NO_OUTAGE } from "#core/teaching/sizing/model/client_view.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import Icon from "#web/kit/Icon.svelte";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { JobWorker } from "#workers/jobs/job_worker.ts";
import type { OutageJobs } from "#workers/jobs/sizing/outage_worker.ts";
import type { SizingStrings } from "../en.ts";
import SizingProcedure from "../SizingProcedure.svelte";
import OutageStage from "./OutageStage.svelte";
import Recovery from "./Recovery.svelte";
import VerifySteps from "./VerifySteps.svelte";
import Spoken from "#web/kit/Spoken.svelte";
import { announced } from "#web/kit/announced.ts";

interface Props {
  readonly description: Description;
  readonly row: ClientRow;
  /** It stands beside the table from the start. Otherwise a press has opened it. */
  readonly isBeside: boolean;
  readonly text: SizingStrings;
}
let { description, row, isBeside, text }: Props = $props();
const page = getPage();
const words = $derived(text.player);
const placement = $derived(description.placement);
const names = $derived(placement.sites.map(({ name }) => name));
const recorder = new JobWorker<OutageJobs>(
  () =>
    new Worker(new URL("../../../../workers/jobs/sizing/outage_worker.ts", import.meta.url), {
      type: "module",
      name: "outage",
    }),
);
$effect(() => () => recorder.close());
/** Waits for a pause in typing, or in stepping through the rows. */
const SETTLE_MS = 150;
const FRAME_MS = 220;

// As text, so that a change of disk or workload does not start the run again.
const scene = $derived(JSON.stringify([placement, { outage: row.outage, forcedRestart: row.forcedRestart }]));
const leaderSite = $derived(description.leader);
let isForced = $derived((void scene, false));
let recording: OutageRecording | null = $derived((void scene, void leaderSite, void isForced, null));
let failure: unknown = $state.raw(null);
let at = $state(0);

$effect(() => {
  const [placement, row] = JSON.parse(scene) as Parameters<typeof recordOutage>;
  const request = [placement, row, { leaderSite, isForced }] as const;
  let isCurrent = true;
  const timer = setTimeout(async () => {
    try {
      const recorded = await recorder.run((jobs) => jobs.recordOutage(...request));
      if (!isCurrent) return;
      at = page.reducedMotion ? recorded.steps.length - 1 : 0;
      recording = recorded;
      failure = null;
    } catch (error) {
      if (isCurrent) failure = error;
    }
  }, SETTLE_MS);
  return () => {
    isCurrent = false;
    clearTimeout(timer);
  };
});

$effect(() => {
  if (recording === null || at >= recording.steps.length - 1) return;
  // Once it is clear that no leader is coming, the rest of the wait goes by faster.
  const isWaiting = recording.resumedAt === null && at > 3 * recording.failedAt;
  const timer = setTimeout(() => (at += 1), isWaiting ? FRAME_MS / 5 : FRAME_MS);
  return () => clearTimeout(timer);
});

const moment = $derived.by(() => {
  if (recording === null) return { discs: [], outage: NO_OUTAGE, leader: leaderSite, isForced: false };
  const { discs, write } = recording.steps[at]!;
  const hasFailed = at >= recording.failedAt;
  const leader = write.latencyMs === null ? null : placedMembers(placement)[write.leader!]!.site;
  return { discs, outage: hasFailed ? row.outage : NO_OUTAGE, leader, isForced: isForced && hasFailed };
});
const outcome = $derived.by(() => {
  if (recording === null || at < recording.steps.length - 1) return "playing";
  return recording.resumedAt === null ? "stop" : "continue";
});
const [verdict, advice] = $derived.by(() => {
  if (recording?.forced) {
    return [words.forced(names[recording.forced.site]!), words.lost(recording.forced.lostWrites)];
  }
  if (row.tolerates === null) {
    const running = runningVoters(placement, row.outage);
    const votes = row.outage.cut ? Math.max(...running) : running.reduce((sum, count) => sum + count);
    return ["", words.stopped(quorumOf(placement), votes)];
  }
  const cutOff = names.find((_, site) => row.clients[site] === "not-served");
  const remedy = remedyFor(description, row, text.answers) ?? (cutOff !== undefined && words.untilRepaired);
  const spare = words.spare(row.tolerates, row.loss.kind !== "none");
  return [
    cutOff === undefined ? spare : words.cutOff(cutOff),
    text.answers.sentences([cutOff !== undefined && spare, remedy, row.pauseMs !== null && words.retry]),
  ];
});

async function openInWatch({ file }: OutageRecording): Promise<void> {
  const { scope } = page.router;
  const { runQuery } = await import("#workers/share/run_link.ts");
  scope.go(hashOf("run", await runQuery(file)));
}
</script>

<Spoken
  text={page.text.about(words.title(row.loss, names), text.answers.sentences([verdict, advice]))}
  onlyChanges={isBeside} />
<div class="player region gap-12 text-md" role="group" aria-label={words.label} data-outcome={outcome}>
  <div class="hstack gap-16 text-sm accent-text">
    <h3 class="grow size-lg ink-text break-anywhere">{words.title(row.loss, names)}</h3>
    <button type="button" class="hstack gap-4 quiet-link touch-target" onclick={() => (at = 0)}>
      <Icon name="undo" size={14} />{words.replay}
    </button>
    <button
      type="button"
      class="quiet-link touch-target"
      disabled={!recording}
      onclick={() => page.act(openInWatch(recording!))}>
      {words.open}
    </button>
  </div>
  {#if failure !== null}
    <p class="warn" {@attach announced}>{words.failed(page.text.reason(reasonOf(failure)))}</p>
  {:else}
    <OutageStage {description} {...moment} {text} />
    <div class="hstack text-sm muted nowrap" role="img" aria-label={words.bars} title={words.bars}>
      {text.answers.tolerance.writes}&ensp;
      {#each recording?.steps ?? [] as { write, discs }, index (index)}
        {const term = $derived(write.latencyMs === null ? null : discs[write.leader!]!.term)}
        {#if term !== null}
          <i class={["tick", { ahead: index > at }]} style:color="var(--term-{term % 6})"></i>
        {:else if index === recording?.failedAt}
          <b class={["gap hstack gap-8 ink-text", { ahead: index > at }]}>
            {row.writes ? words.pause : words.noQuorum}
          </b>
        {/if}
      {/each}
    </div>
  {/if}
  <p class="sub"><b class="ink-text">{verdict}</b> {advice}</p>
  {#if row.writes && row.loss.kind === "member"}<div class="can-shrink">
      <SizingProcedure name="replace" />
    </div>{/if}
  {#if row.forcedRestart}<Recovery
      risk={row.forcedRestart}
      force={() => ([isForced, at] = [true, 0])}
      {text} />{/if}
  <VerifySteps {description} {row} {text} />
</div>

<style>
.player {
  max-width: 460px;
  margin-inline: auto;
  width: 100%;
}
.tick {
  flex: 1;
  height: var(--s-16);
  background: linear-gradient(currentColor, currentColor) center / 4px 100% no-repeat;
}
.gap {
  flex: 16;
}
.gap::before,
.gap::after {
  content: "";
  flex: 1;
  border-top: 2px dotted var(--ink-4);
}
.ahead {
  visibility: hidden;
}
</style>
