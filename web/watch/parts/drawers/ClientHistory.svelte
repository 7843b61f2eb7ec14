<script lang="ts">
// Shows the client history and whether it is linearizable. It includes the load controls, because the load
// produces the history.
import { line } from "d3";
import { isEtcdError } from "#core/base/etcd_error.ts";
import { abbreviate } from "#core/base/abbreviate.ts";
import { memberNameOf } from "#core/cluster/frame/reading.ts";
import { valueOf as wholeValueOf } from "#core/teaching/puzzles/own_history.ts";
import { historyPicture, labelsOver } from "./history_lanes.ts";
import { getSession } from "#web/watch/state/session.ts";
import type { ClientRequestRecord } from "#web/watch/model/moment.ts";
import { checkKey, keyOf, keysOf, type KeyVerdict } from "#web/watch/model/linearizability.ts";
import { panelStrings } from "#web/text/panels.ts";
import ClientPanel from "./ClientPanel.svelte";
import OpBar from "./OpBar.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import Lazy from "#web/kit/Lazy.svelte";
import { announcedOnChange } from "#web/kit/announced.ts";

const page = getPage();
const { display, player, recorders, load } = getSession();
const strings = $derived(panelStrings(page.language));
const text = $derived(strings.history);
const clients = $derived(recorders.clientRequests);

const KEYS_MAX = 6;
const SHOWN_MAX = 40;
const LANE = 48;
const NAME_WIDTH = 44;
/** Real milliseconds between two checks of the history: the search for an order may take long. */
const CHECK_INTERVAL_MS = 400;

let chosen: string | null = $state(null);
let width = $state(0);
/** Whether the reader is placing the linearization points by hand. */
let isByHand = $state(false);
let verdicts: ReadonlyMap<string, KeyVerdict> = $state.raw(new Map());
/** Operations up to this one are shown; null shows the newest. */
let until: number | null = $state(null);

const keys = $derived(keysOf(display.requests).slice(0, KEYS_MAX));
const key = $derived(chosen !== null && keys.includes(chosen) ? chosen : (keys[0] ?? null));
const own = $derived(display.requests.filter((operation) => keyOf(operation) === key));
const shown = $derived(
  (until === null ? own : own.filter(({ requestId }) => requestId <= until!)).slice(-SHOWN_MAX),
);
const verdict = $derived(key === null ? null : (verdicts.get(key) ?? null));
const picture = $derived.by(() => {
  const order = verdict === null || verdict.kind === "unknown" ? [] : verdict.order;
  return historyPicture(shown, order, {
    width: Math.max(60, width - NAME_WIDTH - 34),
    nowMs: display.moment.nowMs,
  });
});
const yOf = (lane: number) => 48 + lane * LANE;
/**
 * One order of all operations that explains every answer. Each dot is the moment at which an operation took
 * effect.
 */
const thread = $derived(picture.thread.map((point) => ({ ...point, y: yOf(point.lane) + 12 })));
const broken = $derived([...verdicts].find(([, one]) => violatingRequests(one).length > 0) ?? null);
const marked = $derived(new Set(violatingRequests(verdict)));
const over = $derived(
  labelsOver(picture.ops, {
    labelOf: ({ operation }) => labelOf(operation),
    matters: ({ operation }) => marked.has(operation.requestId),
    width: width - NAME_WIDTH - 24,
  }),
);
/** Explains the first visible stale read, or else the first one overall. */
const why = $derived.by(() => {
  if (verdict?.kind !== "stale") return "";
  const { read, missed } =
    verdict.reads.find(({ read }) => read.requestId >= (shown[0]?.requestId ?? 0)) ?? verdict.reads[0]!;
  return text.staleRead({
    member: memberNameOf(display.frame, read.member),
    got: valueOf(read),
    newer: valueOf(missed),
    wasRead: missed.request.kind === "range",
  });
});

/** Returns the IDs of the operations that violate linearizability. */
function violatingRequests(verdict: KeyVerdict | null | undefined): readonly number[] {
  if (verdict?.kind === "stale") return verdict.reads.map(({ read }) => read.requestId);
  return verdict?.kind === "violation" ? [verdict.requestId] : [];
}

let checkTimer: ReturnType<typeof setTimeout> | null = null;
$effect(() => {
  void display.requests;
  void keys;
  checkTimer ??= setTimeout(() => {
    checkTimer = null;
    const { operations, baseline, droppedUntilMs } = clients;
    const isCut = droppedUntilMs !== null;
    verdicts = new Map(keys.map((one) => [one, checkKey(one, operations, baseline, isCut)]));
  }, CHECK_INTERVAL_MS);
});
$effect(() => () => checkTimer !== null && clearTimeout(checkTimer));

function valueOf(operation: ClientRequestRecord): string | null {
  const value = wholeValueOf(operation);
  return value === null ? null : abbreviate(value, 24);
}
function labelOf(operation: ClientRequestRecord): string {
  const { request, outcome } = operation;
  if (request.kind === "put") {
    const label = text.put(valueOf(operation)!);
    return request.lease === "" ? label : text.withLease(label);
  }
  if (request.kind === "deleteRange") return text.del;
  const label = text.get(outcome === "ok" ? (valueOf(operation) ?? "∅") : "");
  return request.kind === "range" && request.revision > 0 ? text.atRevision(label, request.revision) : label;
}
function titleOf(operation: ClientRequestRecord): string {
  const why =
    operation.response !== null && isEtcdError(operation.response) ? operation.response.message : "";
  return text.opTitle({
    client: strings.clientNames(operation.client),
    what: labelOf(operation),
    outcome: text.outcomes[operation.outcome],
    why,
  });
}
function jump(): void {
  if (broken === null) return;
  chosen = broken[0];
  until = violatingRequests(broken[1])[0]!;
  const operation = display.requests.find(({ requestId }) => requestId === until);
  if (operation?.returnedAtMs != null) page.act(player.seek(operation.returnedAtMs));
}

const verdictText = $derived.by(() => {
  if (!verdict) return "";
  switch (verdict.kind) {
    case "linearizable":
      return text.fine;
    case "stale":
      return text.stale(marked.size);
    case "violation":
      return text.broken;
    default:
      return text.open[verdict.why];
  }
});
</script>

<div class="history region">
  <header class="toolbar">
    <h2>{text.title}</h2>
    {#if keys.length > 0}
      <span class="sub">{text.key}</span>
      <span class="seg" role="group" aria-label={text.key}>
        {#each keys as one (one)}<button
            class="truncate"
            type="button"
            aria-pressed={one === key}
            onclick={() => {
              chosen = one;
              until = null;
            }}>
            {one}{#if violatingRequests(verdicts.get(one)).length > 0}<b class="violation-text">
                &nbsp;!
              </b>{/if}
          </button>{/each}
      </span>
    {/if}
    <span class="grow"></span>
    {#if verdict}
      <b
        class={["verdict", { "violation-text": marked.size > 0 }]}
        data-verdict={verdict.kind}
        aria-busy={load.running}
        {@attach announcedOnChange}>
        {verdictText}
      </b>
    {/if}
    {#if broken}<button type="button" class="btn sm" onclick={jump}>{text.jump}</button>{/if}
    {#if isByHand || own.some(({ request, outcome }) => request.kind === "range" && outcome === "ok")}
      <button
        type="button"
        class="btn sm"
        data-by-hand
        onclick={() => ([chosen, isByHand] = [key, !isByHand])}>
        {isByHand ? text.whole : text.byHand}
      </button>
    {/if}
    {#if until !== null}<button type="button" class="btn sm" onclick={() => (until = null)}>
        {text.newest}
      </button>{/if}
  </header>
  <div hidden={isByHand}>
    <ClientPanel {strings} />
  </div>
  <div class="drawing" bind:clientWidth={width}>
    {#if why !== "" && !isByHand}<p class="why size-sm" data-why>{why}</p>{/if}
    {#if isByHand && key !== null}
      <Lazy load={() => import("./OwnPoints.svelte")}>
        {#snippet children(OwnPoints)}<div class="why size-sm"><OwnPoints {key} /></div>{/snippet}
      </Lazy>
    {:else if shown.length === 0}<p class="sub none">{text.none}</p>
    {:else if width > 0}
      <svg {width} height={yOf(picture.clients.length) - 4} role="group" aria-label={text.title}>
        <text class="axis" x={NAME_WIDTH} y="14">{(picture.fromMs / 1000).toFixed(2)} s</text>
        <text class="axis" x={width - 30} y="14" text-anchor="end">{(picture.toMs / 1000).toFixed(2)} s</text>
        {#each picture.clients as client, lane (client)}
          <g>
            <title>{strings.clientNames(client)}</title><rect
              class="k"
              x="2"
              y={yOf(lane) - 12}
              width="30"
              height="24"
              rx="5" /><text class="letter" x="17" y={yOf(lane) + 4} text-anchor="middle">
              {strings.clientShort(client)}
            </text>
          </g>
        {/each}
        <g transform="translate({NAME_WIDTH} 0)">
          {#each picture.ops as op (op.operation.requestId)}
            <OpBar
              {op}
              y={yOf(op.lane)}
              label={labelOf(op.operation)}
              title={titleOf(op.operation)}
              broken={marked.has(op.operation.requestId)}
              overX={over.get(op.operation.requestId)}
              onselect={() => page.act(player.seek(op.operation.invokedAtMs))} />
          {/each}
          <path class="thread" d={line()(thread.map(({ x, y }) => [x, y]))} />
          {#each thread as { requestId, x, y } (requestId)}<circle class="point" cx={x} cy={y} r="3" />{/each}
        </g>
      </svg>
    {/if}
  </div>
  <ul class="legend small-label plain-list hstack wrap" style:display={isByHand ? "none" : null}>
    <li class="hstack gap-6">
      <svg width="26" height="16" aria-hidden="true">
        <path class="k fill" d="M2 2H24V14H2Z" /><circle cx="13" cy="14" r="2.5" />
      </svg>{text.legend.answered}
    </li>
    <li class="hstack gap-6">
      <svg width="26" height="16" aria-hidden="true">
        <path class="k dash" d="M2 2H22V14H2Z" /><path class="k" d="M19 0L25 16" />
      </svg>{text.legend.refused}
    </li>
    <li class="hstack gap-6">
      <svg width="26" height="16" aria-hidden="true"><path class="k" d="M24 2H2V14H24" /></svg>{text.legend
        .unknown}
    </li>
    <li class="hstack gap-6">
      <svg width="26" height="16" aria-hidden="true">
        <path class="k" d="M3 4L13 12L23 4" /><circle cx="3" cy="4" r="2.5" /><circle
          cx="13"
          cy="12"
          r="2.5" /><circle cx="23" cy="4" r="2.5" />
      </svg>{text.legend.order}
    </li>
  </ul>
</div>

<style>
.history {
  grid-template-rows: max-content auto minmax(0, 1fr) auto;
}
header {
  padding: var(--s-8) var(--s-20) var(--s-4);
}
.seg button {
  max-width: 120px;
}
.drawing {
  grid-row: 3;
  min-height: 0;
  overflow-y: auto;
  overflow-x: hidden;
  padding: var(--s-4) 0 0 var(--s-20);
}
.letter {
  font-weight: 700;
  font-size: var(--t-xs);
}
.why {
  padding-right: var(--s-20);
}
.none {
  padding: var(--s-12) 0;
}
.legend {
  gap: var(--s-4) var(--s-16);
  padding: var(--s-8) var(--s-20);
}
.k {
  fill: none;
  stroke: var(--msg);
  stroke-width: 1.5;
}
.k.fill {
  fill: var(--msg-wash);
}
.legend circle,
.point {
  fill: var(--ink);
}
.thread {
  fill: none;
  stroke: var(--ink-4);
  stroke-width: 1.25;
}
.k.dash {
  stroke-dasharray: 3 2;
}
/* The controls can fill a phone's panel, so the panel scrolls as a whole. */
@media (max-width: 799.9px) {
  .history {
    grid-template-rows: repeat(4, max-content);
    overflow-y: auto;
  }
}
</style>
