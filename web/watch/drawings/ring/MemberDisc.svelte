<script lang="ts">
// A member on the ring, in the playground and of an attached cluster: fill and number show the term, outline
// and badge the role, the ring around it the timer or, for a leader, its contact with each peer.
import DiscFace from "#web/kit/DiscFace.svelte";
import { round } from "#web/kit/geometry/angles.ts";
import { badgeOf, hasRoomForTerm } from "../geometry/disc_parts.ts";
import type { RingReading } from "#web/kit/geometry/rings.ts";
import type { Place, RingLayout } from "#web/kit/geometry/ring_layout.ts";
import type { DrawnRole, VoteMark } from "#core/cluster/frame/reading.ts";
import ContactRing from "./ContactRing.svelte";
import RoleBadge from "#web/kit/RoleBadge.svelte";
import TimerRing from "./TimerRing.svelte";
import VoteDots from "./VoteDots.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import type { Ticker } from "#web/kit/ticker.ts";

interface Props {
  place: Place;
  layout: RingLayout;
  /** Null: the member has reported nothing. */
  term: number | null;
  outline: DrawnRole;
  /** Null: the member is still starting. */
  badge: DrawnRole | null;
  /** Null where no timer is known. */
  reading: RingReading | null;
  votes: readonly VoteMark[];
  ticker: Ticker;
}
let { place, layout, term, outline, badge, reading, votes, ticker }: Props = $props();

const page = getPage();
const r = $derived(layout.discRadius);
const k = $derived(layout.scale);
const stopped = $derived(outline === "stopped");
/** A bare number could be taken for the member's own. Vote marks and small discs leave no room for the word. */
const hasWord = $derived(term !== null && votes.length === 0 && hasRoomForTerm(layout));
const badgePlace = $derived(badgeOf(place, layout));
</script>

{#if reading && outline === "leader"}<ContactRing
    {reading}
    {place}
    {layout}
    {ticker} />{:else if reading}<TimerRing {reading} {place} {layout} {ticker} />{/if}
<DiscFace
  x={place.x}
  y={place.y}
  radius={r}
  outline={term === null ? "unheard" : outline}
  isStopped={stopped}
  isUnheard={term === null}
  isHatched={stopped && term !== null}
  inset={outline === "leader" ? 1.5 * k : 0} />
{#if outline === "learner"}<circle class="outline learner" cx={place.x} cy={place.y} r={r - 4 * k} />{/if}
{#if votes.length > 0}<VoteDots
    marks={votes}
    x={place.x}
    y={place.y}
    discRadius={r}
    scale={k}
    places={layout.places} />{/if}
{#if hasWord}<text
    class={["disc-number not-bold", { stopped }]}
    x={place.x}
    y={round(place.y - 3.5 * k - 3)}
    text-anchor="middle"
    font-size={Math.max(11, 9 * k)}>
    {page.text.watch.term}{" "}
  </text>{/if}
<text
  class={["disc-number", { stopped: stopped || term === null }]}
  x={place.x}
  y={round(place.y + (hasWord ? 15 : 7.4) * k)}
  text-anchor="middle"
  font-size={21 * k}>
  {term ?? "?"}
</text>
{#if badge}<RoleBadge
    role={badge}
    x={round(badgePlace.x)}
    y={round(badgePlace.y)}
    scale={badgePlace.scale} />{/if}
