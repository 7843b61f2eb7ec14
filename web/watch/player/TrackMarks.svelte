<script lang="ts">
// Draws an icon for each notable event on the time bar.
import type { ComponentProps } from "svelte";
import { CROWN } from "#web/kit/geometry/marks.ts";
import type { TrackEvent } from "./time_track.ts";
import { getPage } from "#web/app/page.svelte.ts";
import MessageMark from "../stage/MessageMark.svelte";

const page = getPage();
let { marks, y }: { marks: readonly (TrackEvent & { readonly x: number })[]; y: number } = $props();

const MESSAGES: Partial<Record<TrackEvent["mark"], ComponentProps<typeof MessageMark>>> = {
  preVote: { shape: "preVote", scale: 0.58 },
  candidate: { shape: "vote", scale: 0.58 },
  voteYes: { shape: "vote", reply: true, scale: 0.5 },
  request: { shape: "client", scale: 0.6 },
  snapshot: { shape: "snapshot", scale: 0.6 },
};
</script>

{#each marks as mark (mark.number)}
  <g transform="translate({mark.x} {y})">
    <title>{page.text.time.marks[mark.mark]}</title><path class="hit" d="M-7 -20h14v20h-14Z" />
    {#if mark.mark in MESSAGES}<g transform="translate(0 -11)"><MessageMark {...MESSAGES[mark.mark]!} /></g>
    {:else if mark.mark === "leader"}<path
        class="crown ink-fill"
        transform="translate(0 -13) scale(.82)"
        d={CROWN} />
    {:else if mark.mark === "leaderLost"}<path
        class="crown lost ink-fill"
        transform="translate(0 -13) scale(.82)"
        d={CROWN} />
    {:else if mark.mark === "commit"}<path class="commit ink-line thick" d="M0 -8v5" />
    {:else if mark.mark === "added"}<path class="cross" d="M-4 -11.5h8m-4 -4v8" />
    {:else if mark.mark === "removed"}<path class="cross" d="M-4 -11.5h8" />
    {:else if mark.mark === "crash" || mark.mark === "silent"}<path
        class="cross"
        d="M-3.5 -15l7 7m0-7l-7 7" />
    {:else if mark.mark === "back"}<path class="cross" d="M-3 -15l5 3.5l-5 3.5Z" />
    {:else}<path class="wall-row-bed" d="M0 -17V8" /><path class="wall-row-tick" d="M0 -17V8" />{/if}
  </g>
{/each}

<style>
.crown.lost {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
}
.cross {
  stroke: var(--ink);
  stroke-width: 1.75;
  fill: none;
  stroke-linecap: round;
}
</style>
