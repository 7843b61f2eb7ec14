<script lang="ts">
// The clients of this page at the side of the stage, each with a line to the member that it waits for. The
// proxy is drawn as a door, for the clients that go through it.
import { linkPath } from "#web/kit/geometry/flight.ts";
import { middleOf } from "#web/watch/drawings/geometry/room.ts";
import type { RingLayout } from "#web/kit/geometry/ring_layout.ts";
import { getSession } from "#web/watch/state/session.ts";
import { glide } from "./glide.ts";
import { getPage } from "#web/app/page.svelte.ts";
import MessageMark from "#web/kit/MessageMark.svelte";
import type { ShownClient } from "./shown_clients.ts";
import StageWord from "#web/watch/drawings/words/StageWord.svelte";
import type { Word, WordKind } from "#web/watch/drawings/words/word.ts";

interface Props {
  clients: readonly ShownClient[];
  words: readonly Word[];
  layout: RingLayout;
}
let { clients, words, layout }: Props = $props();

const LETTERS = { shell: "$", load: "W" } as const;

const page = getPage();
const session = getSession();
const { display } = session;
const wordOf = (kind: WordKind, who: string) =>
  words.find((word) => word.kind === kind && word.detail === who);
const placed = $derived(
  clients.flatMap((client) => {
    const word = wordOf("client", client.who);
    return word ? [{ ...client, ...middleOf(word.box), words: wordOf("caption", client.who) }] : [];
  }),
);
const door = $derived(placed.find(({ who }) => who === "proxy"));
const ends = $derived({ discRadius: Math.min(20, layout.discRadius), scale: 1 });
</script>

<!-- Lines are drawn first, so that none covers a word. -->
{#each placed as { who, asks, x, y } (who)}
  {const asked = $derived(asks === "proxy" ? door : layout.places[asks ?? -1])}
  {#if asked}<path class="link active" d={linkPath({ x, y }, asked, ends)} />{/if}
{/each}
{#each placed as { who, last, x, y, words } (who)}
  {#if who === "proxy"}
    <g class="proxy" data-proxy={session.clients.proxy.member}>
      <path class="box" d="M{x - 14} {y + 18}v-22a14 14 0 0 1 28 0v22Z" />
      <circle class="knob" cx={x + 7} cy={y + 3} r="1.8" />
      {#if words}<StageWord word={words} />{/if}
    </g>
  {:else if last}
    <g class="client-box" data-client={who}>
      {#if last.count > 1}<rect class="box" x={x - 13} y={y - 21} width="34" height="34" rx="7" />{/if}
      <rect class="box" x={x - 17} y={y - 17} width="34" height="34" rx="7" />
      <text {x} y={y + 5} text-anchor="middle" font-size="14" font-weight="700">
        {who === "you" ? page.text.stage.you : LETTERS[who]}
      </text>
      {#if words}<StageWord word={words} />{/if}
      {#if last.answered && who !== "load" && last.outcome !== "unknown"}
        {const { by, atMs } = $derived(last.answered)}
        {const from = $derived(layout.places[display.members.findIndex(({ id }) => id === by)] ?? null)}
        {const to = $derived({ x: x - 17, y: y + 17 })}
        {#key atMs}<g
            transform="translate({to.x} {to.y})"
            data-reply={last.outcome}
            {@attach glide(display, () => from && { atMs, from, to, turn: display.tooFast ? 2 : 0 })}>
            <MessageMark shape="client" reply reject={last.outcome !== "ok"} scale={1.15} />
          </g>{/key}
      {/if}
    </g>
  {/if}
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
