<script lang="ts">
// Draws a member as a circle of any size, in the stage's style.
import type { SceneMember, Seat } from "../core/scene.ts";
import DiscFace from "#web/kit/DiscFace.svelte";
import RoleBadge from "#web/kit/RoleBadge.svelte";
import { seatPosition } from "./ring.ts";

interface Props {
  readonly seat: Seat;
  readonly radius: number;
  /** Null if the term is unknown. */
  readonly term: number | null;
  readonly role: SceneMember["role"];
}
let { seat, radius, term, role }: Props = $props();
const { x, y } = $derived(seatPosition(seat));
const isStopped = $derived(role === "stopped");
</script>

<g
  class="t{(term ?? 0) % 6}"
  transform="translate({x} {y}) scale({radius / 34})"
  data-seat={seat}
  data-role={role}>
  <DiscFace
    radius={34}
    outline={term === null ? "unheard" : role}
    {isStopped}
    isUnheard={term === null}
    inset={role === "leader" ? 1.5 : 0} />
  <text class={["disc-number", { stopped: isStopped || term === null }]} text-anchor="middle" dy="0.35em">
    {term ?? "?"}
  </text>
  <RoleBadge {role} x={27} y={-27} scale={1.2} />
</g>

<style>
text {
  font-size: var(--disc-number, var(--t-head));
}
</style>
