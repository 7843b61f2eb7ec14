<script lang="ts">
// A message in flight. Its shape shows its kind; only its place changes from frame to frame. A message that a
// cut link stops is hollow, with a slash, at the place where it was stopped. A message that is held waits
// between two bars. A message that carries a client's write is drawn as that entry's cell, with its command.
// The labels of other messages stay at their senders.
import type { Point } from "#web/kit/geometry/angles.ts";
import { flightPose, flightProgress, pausedProgress } from "#web/kit/geometry/flight.ts";
import { isHollow, markOf, shapePath, signPath } from "#web/kit/geometry/marks.ts";
import type { Flight } from "#core/cluster/frame/frame.ts";
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import { carries } from "#web/watch/model/followed_entry.ts";
import { forwardsWrite, wholeLabel, writesIn } from "#web/watch/model/write_progress.ts";
import { getSession } from "#web/watch/state/session.ts";
import { updateAttribute } from "#web/kit/ticker.ts";
import EntryChip from "#web/watch/drawings/ring/EntryChip.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { chipSize, fitCommand } from "#web/watch/drawings/geometry/disc_parts.ts";

interface Props {
  flight: Flight;
  count: number;
  from: Point;
  to: Point;
  discRadius: number;
  scale: number;
  /** Share of the way at which a dropped message is stopped. */
  stopAt: number;
  /** Size of the mark: 1 on a wide stage. */
  markScale: number;
  /** Drawn as its shape alone, without an entry or a stack. */
  isBare?: boolean;
}
let { discRadius, scale, ...bundle }: Props = $props();
// Each frame creates new bundles. Deriving the fields propagates only those that changed.
const { flight, count, from, to, stopAt, markScale, isBare = false } = $derived(bundle);

const TAIL = 26;
const page = getPage();
const { display, newestWrite, panels, selection } = getSession();
const mark = $derived(markOf(flight.kind));
const angle = $derived((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI);
const isHeartbeat = $derived(flight.kind.startsWith("heartbeat"));
const size = $derived(isHeartbeat ? markScale : markScale * 1.25);
const shape = $derived(shapePath(mark.shape, mark.reply, size));
const solid = $derived(!mark.reply && !isHollow(mark.shape));

/** The message carries the entry that the reader follows. */
const followed = $derived(selection.followed !== null && carries(flight, selection.followed));
/** The newest write in it, and whether there are more. A follower forwards a write before it has a term. */
const carried = $derived.by(
  withStableIdentity(() => {
    if (newestWrite.isHidden || isBare) return null;
    const asked = newestWrite.shown;
    if (forwardsWrite(flight, asked)) return { label: asked!.label, term: null, stacked: false };
    const writes = writesIn(flight, display.members);
    const last = writes.at(-1);
    return last === undefined
      ? null
      : { label: wholeLabel(last), term: last.term, stacked: writes.length > 1 };
  }),
);
const isSmall = $derived(markScale <= 0.9 || display.members.length > 5);
const command = $derived(carried ? fitCommand(carried.label, isSmall ? 8 : 12) : "");
/** The distance from the message's centre to its decorations. */
const reach = $derived(carried ? chipSize(command, isSmall).width / 2 + 7 : 13 * size);
let tail: SVGPathElement | undefined = $state();
/** A dropped message has reached the place where it is lost. */
let ghost = $state(false);

const fly = (node: SVGGElement) =>
  display.ticker.flow((nowMs) => {
    const progress = flight.held ? 0.5 : flightProgress(flight, nowMs);
    const landed = progress >= 1 || progress < 0;
    const stopped = flight.dropped && progress >= stopAt;
    const shown = stopped
      ? stopAt
      : page.reducedMotion
        ? 0.5
        : display.clock.paused && !isHeartbeat
          ? Math.min(stopAt, pausedProgress(progress))
          : progress;
    const pose = flightPose(from, to, shown, { discRadius, scale, laneOffset: 7 * Math.min(markScale, 1.1) });
    updateAttribute(node, "transform", `translate(${pose.x} ${pose.y})`);
    updateAttribute(node, "visibility", landed ? "hidden" : "visible");
    ghost = stopped;
    const length = Math.min(TAIL * markScale, pose.travelled + 4);
    if (tail) {
      updateAttribute(
        tail,
        "d",
        length > 9 && !stopped && !display.still ? `M${-length} 0H${-6 * markScale}` : "",
      );
    }
  });
</script>

<!-- A moving message can be selected with the pointer only. For the keyboard, the space-time diagram shows the same
     message at a fixed place. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<g
  class={["flight clickable", { ghost, selected: panels.message?.messageId === flight.messageId }]}
  visibility="hidden"
  data-flight={flight.kind}
  data-held={flight.held}
  onclick={(event) => panels.openMessage({ messageId: flight.messageId, x: event.clientX, y: event.clientY })}
  {@attach fly}>
  <title>{page.text.stage.summary(flight)}</title>
  <circle class="hit" r="16" />
  {#if followed || panels.message?.messageId === flight.messageId}<circle
      class="selected-halo"
      r={reach} />{/if}
  <g transform="rotate({angle})">
    <path class="tail" stroke="url(#tail)" bind:this={tail} />
    {#if display.still}<path class="arrow" d="M{reach - 3} -3.4l5 3.4l-5 3.4" />{/if}
  </g>
  {#if carried}<g class="carried" data-carried={carried.label}>
      <EntryChip
        label={command}
        term={carried.term}
        stacked={carried.stacked || count > 1}
        safety="memory"
        small={isSmall} />
    </g>{:else}
    {#if count > 1 && !isBare}<path class="message hollow" transform="translate(3 -3)" d={shape} />{/if}
    <path class="message {mark.reply ? 'reply' : solid ? 'solid' : 'hollow'}" d={shape} />
  {/if}
  {#if mark.reply}<path class="message-sign" d={signPath(mark.shape, flight.reject, size)} />{/if}
  {#if flight.held}<path
      class="bars"
      d="M{-reach} {-8 * markScale}v{16 * markScale}M{reach} {-8 * markScale}v{16 * markScale}" />{/if}
  {#if flight.dropped}<path
      class="slash"
      d="M{-9 * markScale} {9 * markScale}L{9 * markScale} {-9 * markScale}" />{/if}
</g>

<style>
.bars {
  stroke: var(--ink);
  stroke-width: 2;
  stroke-linecap: round;
}
.flight:global(.ghost) .carried {
  opacity: 0.55;
}
.slash {
  visibility: hidden;
}
.flight:global(.ghost) .slash {
  visibility: inherit;
}
</style>
