<script lang="ts">
// A follower's election timer. The hand starts at the randomly drawn timeout and reaches 12 o'clock when the
// timer fires; a heartbeat resets it.
import { tickPath, TWELVE_O_CLOCK } from "#web/kit/geometry/angles.ts";
import {
  handAngle,
  type RingReading,
  timerArc,
  timerDrawn,
  timerRemaining,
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

const hand = (node: SVGPathElement) =>
  ticker.creep((nowMs) =>
    updateAttribute(
      node,
      "d",
      timerArc(place, radius, timerRemaining(reading.timer, reading.ticksSince?.(nowMs) ?? 0)),
    ),
  );
</script>

<g class={["rings", { frozen: reading.isFrozen }]}>
  <circle class="timer-track" cx={place.x} cy={place.y} r={radius} stroke-width={4 * k} />
  <path class="timer-arc" stroke-width={4 * k} {@attach hand} />
  <path class="timer-strike" d={tickPath(place, radius, TWELVE_O_CLOCK, 4.5 * k)} />
  <path class="timer-notch" d={tickPath(place, radius, handAngle(timerDrawn(reading.timer)), 2 * k)} />
</g>
