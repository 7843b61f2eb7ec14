<script lang="ts">
// Draws a lease as a countdown ring with the remaining seconds inside. A small one has no room for them.
import { arcPath } from "./geometry/angles.ts";

let { left, granted, isSmall = false }: { left: number; granted: number; isSmall?: boolean } = $props();
const [size, stroke] = $derived(isSmall ? [16, 6] : [40, 4]);
const share = $derived(Math.max(0, Math.min(1, granted === 0 ? 0 : left / granted)));
</script>

<svg class="no-shrink" width={size} height={size} viewBox="0 0 40 40" aria-hidden="true">
  <circle class="timer-track" cx="20" cy="20" r="17" stroke-width={stroke} />
  {#if share > 0.002}<path
      class="timer-arc"
      d={arcPath({ x: 20, y: 20 }, 17, -90 + 360 * (1 - share), 269.9)}
      stroke-width={stroke} />{/if}
  {#if !isSmall}<text x="20" y="24.5" text-anchor="middle" font-size="12" font-weight="700">
      {Math.max(0, Math.round(left))}
    </text>{/if}
</svg>
