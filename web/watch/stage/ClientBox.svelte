<script lang="ts">
// The clients of this page at the side of the stage, each with a line to the member that it waits for. The
// proxy is drawn as a door, for the clients that go through it.
import { isEtcdError } from "#core/base/etcd_error.ts";
import { linkPath } from "./geometry/flight.ts";
import { fitLines } from "#web/kit/geometry/text_fit.ts";
import { type Area, ringEnd, type RingLayout } from "#web/kit/geometry/ring_layout.ts";
import { answerLine, type ClientBoxData, clientBoxes } from "./client_boxes.ts";
import { getSession } from "../session.svelte.ts";
import { glide } from "./glide.ts";
import { getPage } from "#web/app/page.svelte.ts";
import MessageMark from "./MessageMark.svelte";

let {
  layout,
  areas,
  width,
  height,
}: { layout: RingLayout; areas: readonly Area[]; width: number; height: number } = $props();

/** The middle of the first or the second client's box. Its words are on the side away from the ring. */
function clientPlace(at: number) {
  const y = at === 0 ? 62 : height - 74;
  return { x: width - 62, y, wordsY: at === 0 ? y - 30 : y + 38 };
}

/** The number of free corners at this side of the stage. */
const CLIENTS_MAX = 2;
const LINE_UNITS = 40;
/** Width of one text unit at this font size, in CSS pixels. */
const UNIT = 6.9;
/** A text with fewer units than this is not readable. */
const LINE_UNITS_MIN = 8;
/** A narrower stage has no room for a door between the ring and the side. */
const DOOR_WIDTH_MIN = 480;
const LETTERS = { shell: "$", load: "W" } as const;

const page = getPage();
const session = getSession();
const text = $derived(page.text.keys);
const state = $derived(session.client.state);
const clients = $derived.by(() => {
  void session.frame;
  return (
    clientBoxes(session.clientRequests.operations, session.now())
      // The visitor's direct requests are drawn beside their members.
      .filter((client) => client.who !== "you" || usesProxy(client))
      .slice(0, CLIENTS_MAX)
      .map((client, at) => ({ client, ...clientPlace(at) }))
  );
});
const door = $derived(
  session.proxy.member !== null && width >= DOOR_WIDTH_MIN ? { x: width - 130, y: 72 } : null,
);

function memberPosition(found: (member: { id: string; name: string }) => boolean) {
  return layout.places[session.members.findIndex(found)] ?? null;
}
const proxyTarget = $derived(memberPosition(({ name }) => name === session.proxy.member));
/** Whether a client goes through the proxy. All clients of the load go the same way. */
function usesProxy({ who }: ClientBoxData): boolean {
  return session.proxy.clients.some(
    (client) => (client === "you" || client === "shell" ? client : "load") === who,
  );
}
const ends = $derived({ discRadius: Math.min(20, layout.discRadius), scale: 1 });

/** Number of text units that fit between the right edge and the ring. */
function unitsAt(right: number, baseline: number): number {
  const units = Math.floor((right - ringEnd(areas, baseline - 12, baseline + 4) - 8) / UNIT);
  return units < LINE_UNITS_MIN ? 0 : Math.min(units, LINE_UNITS);
}

/** The answer to the last request, or how long it has been waiting. */
function lineOf({ who, what, waitsMs, count, waitingCount, outcome, response }: ClientBoxData): string {
  if (who === "load") return text.many(count, waitingCount);
  if (waitsMs > 0) return text.waits(what, Math.round(waitsMs));
  if (response === null) return what;
  // The page's own client says more about a request that reached no member.
  if (isEtcdError(response)) {
    const isOwn = who === "you" && !session.player.isPast && state.kind === "failed";
    // Beside the ring there is no room for etcd's prefix.
    return text.failed(
      (isOwn ? page.text.reason(state.why) : response.message).replace(/^etcdserver:\s*/, ""),
    );
  }
  return answerLine(response.result, what, text) ?? page.text.about(what, text.outcomes[outcome]);
}
</script>

<!-- Lines are drawn first, so that none covers a word. -->
{#if door && proxyTarget}<path class="link active" d={linkPath(door, proxyTarget, ends)} />{/if}
{#each clients as { client, x, y } (client.who)}
  {@const asked =
    client.asked === null
      ? null
      : door && usesProxy(client)
        ? door
        : memberPosition(({ id }) => id === client.asked)}
  {#if asked}<path class="link active" d={linkPath({ x, y }, asked, ends)} />{/if}
{/each}
{#if door}
  <g class="proxy" data-proxy={session.proxy.member}>
    <path class="box" d="M{door.x - 14} {door.y + 18}v-22a14 14 0 0 1 28 0v22Z" />
    <circle class="knob" cx={door.x + 7} cy={door.y + 3} r="1.8" />
    <text class="member-note halo" x={door.x} y={door.y + 35} text-anchor="middle" font-size="13">
      {text.proxyAsks(session.proxy.member ?? "")}
    </text>
  </g>
{/if}
{#each clients as { client, x, y, wordsY } (client.who)}
  <g class="client-box" data-client={client.who}>
    {#if client.count > 1}<rect class="box" x={x - 13} y={y - 21} width="34" height="34" rx="7" />{/if}
    <rect class="box" x={x - 17} y={y - 17} width="34" height="34" rx="7" />
    <text {x} y={y + 5} text-anchor="middle" font-size="14" font-weight="700">
      {client.who === "you" ? page.text.stage.you : LETTERS[client.who]}
    </text>
    {#if unitsAt(x + 17, wordsY) > 0}
      {@const lines = fitLines(lineOf(client), unitsAt(x + 17, wordsY))}
      <text
        class="member-note halo"
        y={wordsY < y ? wordsY - (lines.length - 1) * 15 : wordsY}
        text-anchor="end"
        font-size="13">
        {#each lines as line, at (at)}<tspan x={x + 17} dy={at * 15}>{line}</tspan>{/each}
      </text>
    {/if}
    {#if client.answered && client.who !== "load" && client.outcome !== "unknown"}
      {@const { by, atMs } = client.answered}
      {@const from = memberPosition(({ id }) => id === by)}
      {@const to = { x: x - 17, y: y + 17 }}
      {#key atMs}<g
          transform="translate({to.x} {to.y})"
          data-reply={client.outcome}
          {@attach glide(session, () => from && { atMs, from, to, turn: session.tooFast ? 2 : 0 })}>
          <MessageMark shape="client" reply reject={client.outcome !== "ok"} scale={1.15} />
        </g>{/key}
    {/if}
  </g>
{/each}

<style>
.box {
  fill: var(--panel);
  stroke: var(--msg);
  stroke-width: 1.5;
}
.knob {
  fill: var(--msg);
}
</style>
