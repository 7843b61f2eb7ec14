<script lang="ts">
// A leader's contact with its peers: one segment at each peer's own angle, which fades as the peer's last
// answer ages. The inner ring shows the time to the next heartbeat.
import {
  contactFreshness,
  contactOpacity,
  contactSegment,
  type RingReading,
  timerArc,
} from "#web/kit/geometry/rings.ts";
import type { Place, RingLayout } from "#web/kit/geometry/ring_layout.ts";
import { type Ticker, updateAttribute } from "#web/kit/ticker.ts";

let {
  reading,
  place,
  layout,
  ticker,
}: { reading: RingReading; place: Place; layout: RingLayout; ticker: Ticker } = $props();

const k = $derived(layout.scale);
const radius = $derived(layout.discRadius + 9 * k);
const peers = $derived(
  layout.places.flatMap((peer, at) => (peer === place ? [] : [{ at, angle: peer.angle }])),
);

const fade = (at: number) => (node: SVGPathElement) =>
  ticker.creep((nowMs) => {
    const heard = reading.heardTicksAgo[at] ?? null;
    const aged = heard === null ? null : heard + (reading.ticksSince?.(nowMs) ?? 0);
    updateAttribute(
      node,
      "stroke-opacity",
      String(contactOpacity(contactFreshness(aged, reading.timer.electionTicks))),
    );
  });

const beat = (node: SVGPathElement) =>
  ticker.creep((nowMs) => {
    const { heartbeatElapsedTicks, heartbeatTicks } = reading.timer;
    const left = 1 - (heartbeatElapsedTicks + (reading.ticksSince?.(nowMs) ?? 0)) / heartbeatTicks;
    updateAttribute(node, "d", timerArc(place, layout.discRadius - 8 * k, Math.max(left, 0)));
  });
</script>

<g class={["rings", { frozen: reading.isFrozen }]}>
  {#each peers as { at, angle } (at)}
    <path
      class="contact"
      d={contactSegment(place, radius, angle, layout.places.length)}
      stroke-width={4 * k}
      {@attach fade(at)} />
  {/each}
  {#if peers.length > 0 && reading.ticksSince}<path class="heartbeat-clock" {@attach beat} />{/if}
</g>
