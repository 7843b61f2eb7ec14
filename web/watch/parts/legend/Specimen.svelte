<script lang="ts">
// One mark of the legend, drawn with the components and classes that draw it in the picture.
import { getPage } from "#web/app/page.svelte.ts";
import DiscFace from "#web/kit/DiscFace.svelte";
import { arcPath } from "#web/kit/geometry/angles.ts";
import MessageMark from "#web/kit/MessageMark.svelte";
import RoleBadge from "#web/kit/RoleBadge.svelte";
import LogFold from "#web/watch/drawings/log/LogFold.svelte";
import CutWall from "#web/watch/drawings/ring/CutWall.svelte";
import EntryChip from "#web/watch/drawings/ring/EntryChip.svelte";
import VoteDot from "#web/watch/drawings/ring/VoteDot.svelte";
import type { Mark } from "./en.ts";

let { mark }: { readonly mark: Mark } = $props();

const ORIGIN = { x: 0, y: 0 };
const ROLES = ["follower", "candidate", "leader", "learner", "paused", "stopped"] as const;
const SHAPES = ["vote", "preVote", "append", "heartbeat", "snapshot", "read", "client", "lead"] as const;
const SAFETIES = ["memory", "disk", "committed", "applied"] as const;
const FOLDS = { fold: "fold", setup: "setup", snapshotBar: "snapshot" } as const;

const page = getPage();
const role = $derived(ROLES.find((one) => one === mark));
const shape = $derived(SHAPES.find((one) => one === mark));
const safety = $derived(SAFETIES.find((one) => one === mark));
const words: Partial<Record<Mark, string>> = $derived({
  value: page.text.watch.value("x", "1"),
  signs: "– @ v",
  older: page.text.matrix.older,
  unreported: "?",
  coming: "…",
  rate: "12",
});
</script>

<svg class="t2 no-shrink" width="56" height="26" viewBox="-28 -13 56 26" aria-hidden="true">
  {#if role}
    <DiscFace radius={9.5} outline={role === "paused" ? "follower" : role} isThin />
    <RoleBadge {role} x={11} y={-5} scale={0.7} />
  {:else if mark === "term" || mark === "unheard"}
    {const isUnheard = $derived(mark === "unheard")}
    <DiscFace radius={10.5} outline={isUnheard ? "unheard" : "follower"} {isUnheard} isThin />
    <text class={["disc-number text-middle", { stopped: isUnheard }]} y="4.5" font-size="13">
      {isUnheard ? "?" : 2}
    </text>
  {:else if mark === "clients"}
    <rect class="ink-line" x="-26" y="-9" width="23" height="18" rx="4" fill="none" />
    <rect class="ink-line" x="3" y="-9" width="23" height="18" rx="4" fill="none" stroke-dasharray="4 3" />
  {:else if mark === "timer"}
    <circle class="timer-track" r="10" stroke-width="3" />
    <path class="timer-arc" d={arcPath(ORIGIN, 10, 20, 270)} stroke-width="3" />
  {:else if mark === "noTimer"}
    <circle class="guide-line" r="10" fill="none" stroke-dasharray="1.5 3" />
  {:else if mark === "contact"}
    <path class="contact" d={arcPath(ORIGIN, 10, -20, 75)} stroke-width="3" />
    <path class="contact" d={arcPath(ORIGIN, 10, 105, 200)} stroke-width="3" stroke-opacity="0.3" />
  {:else if mark === "nextHeartbeat"}
    <DiscFace radius={11} outline="leader" isThin />
    <path class="heartbeat-clock" d={arcPath(ORIGIN, 7, 20, 270)} />
  {:else if mark === "votes"}
    <rect class="disc" x="-28" y="-8" width="56" height="16" rx="8" />
    {#each ["yes", "coming", "none", "no", "cut"] as const as vote, at (vote)}
      <VoteDot mark={vote} x={10.5 * (at - 2)} y={0} radius={4} />
    {/each}
  {:else if mark === "quorum" || mark === "minority"}
    {const kind = $derived(mark === "quorum" ? "water" : "shore")}
    <path class="{kind}-line" d="M-12 0H12" stroke-width="22" />
    <path class="{kind}-fill" d="M-12 0H12" stroke-width="20" />
  {:else if mark === "cut"}
    <path class="link cut" d="M-24 0H24" />
    <CutWall wall={{ from: { x: 0, y: -11 }, to: { x: 0, y: 11 } }} width={9} />
  {:else if mark === "busy"}
    <path class="link busy" d="M-24 0H24" />
  {:else if shape}
    <MessageMark {shape} />
  {:else if mark === "write"}
    <EntryChip label="x=1" term={2} safety="memory" />
  {:else if mark === "reply"}
    <g transform="translate(-13 0)"><MessageMark shape="vote" reply /></g>
    <g transform="translate(13 0)"><MessageMark shape="vote" reply reject /></g>
  {:else if mark === "lost" || mark === "held"}
    <MessageMark shape={mark === "lost" ? "preVote" : "vote"} />
    <path class="ink-line" d={mark === "lost" ? "M-9 9L9 -9" : "M-13 -8v16M13 -8v16"} />
  {:else if safety}
    <rect class="cell {safety}" x="-14" y="-11" width="28" height="22" rx="3" />
    {#if safety === "applied"}<path class="cell-corner" d="M7 -11h7v7Z" />{/if}
  {:else if mark === "fold" || mark === "setup" || mark === "snapshotBar"}
    {const count = $derived(mark === "fold" ? 5 : 1)}
    <g transform="translate(-21 -12)">
      <LogFold
        fold={{ kind: FOLDS[mark], count, isPartial: false, terms: [2], safety: "committed" }}
        size={{ width: 42, height: 24 }} />
    </g>
  {:else if mark === "match"}
    <circle class="match-mark" r="3.4" />
  {:else if mark === "next"}
    <path class="ink-fill" d="M0 -4l6 8h-12z" />
  {:else}
    <text class="lane-label text-middle" y="4">{words[mark]}</text>
  {/if}
</svg>
