<script lang="ts">
// The members of a drill on their ring, drawn as in the playground. It shows the state inside the members.
import type { MemberId } from "#core/base/ids.ts";
import { type DrawnRole, spelledRole } from "#core/cluster/frame/reading.ts";
import { hasMajorities } from "#core/cluster/facts/cluster_facts.ts";
import type { RingMember } from "../jobs/drill_protocol.ts";
import { ringLayout } from "#web/kit/geometry/ring_layout.ts";
import type { RingReading } from "#web/kit/geometry/rings.ts";
import type { IncidentsStrings } from "./en.ts";
import MemberDisc from "#web/watch/drawings/ring/MemberDisc.svelte";
import { pageMeasure } from "#web/watch/drawings/words/measure_text.svelte.ts";
import { placeWords } from "#web/watch/drawings/words/place_words.ts";
import StageWords from "#web/watch/drawings/words/StageWords.svelte";
import type { MemberFacts } from "#web/watch/drawings/words/word.ts";
import QuorumArea from "#web/kit/QuorumArea.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";

let { members, text }: { readonly members: readonly RingMember[]; readonly text: IncidentsStrings } =
  $props();
const page = getPage();
const { ticker } = getSession().display;

const [WIDTH, ROOM, PAD] = [340, 216, 44] as const;
const layout = $derived(ringLayout(members.length, { width: WIDTH, height: ROOM, form: "embed" }));
/** A name below its disc needs a line of its own. */
const height = $derived(
  Math.max(...layout.places.map(({ y, labelSide }) => y + (labelSide === "below" ? 90 : 62) * layout.scale)),
);
const roles = $derived(
  members.map(({ view }): DrawnRole => (view === null ? "stopped" : spelledRole(view.role))),
);
const leader = $derived(
  members
    .map(({ view }) => view)
    .filter((view) => view?.role === "leader")
    .sort((a, b) => b!.term - a!.term)[0] ?? null,
);
/** The leader and the voters that it hears, if they are a majority. */
const quorumPlaces = $derived.by(() => {
  if (leader === null) return [];
  const { id, config, progress, timer } = leader;
  const isHeard = (voter: MemberId) =>
    voter === id ||
    progress.some(
      ({ peer, heardTicksAgo }) => peer === voter && (heardTicksAgo ?? Infinity) <= timer.electionTicks,
    );
  const led = members.flatMap(({ view }, at) =>
    view?.clusterId === leader.clusterId && config.voters.includes(view.id) && isHeard(view.id)
      ? [{ id: view.id, at }]
      : [],
  );
  return hasMajorities(
    config,
    led.map(({ id }) => id),
  )
    ? led.map(({ at }) => layout.places[at]!)
    : [];
});
const measure = pageMeasure(page);
const words = $derived.by(() => {
  const facts = members.map(({ name }, at): MemberFacts => {
    const role = roles[at]!;
    return {
      name,
      role: [page.text.roles[role]],
      standing: role === "leader" || role === "follower" ? role : "other",
    };
  });
  return placeWords({ members: facts }, { width: WIDTH, height, form: "embed", layout }, measure.current);
});
function readingOf({ view }: RingMember): RingReading | null {
  if (view === null) return null;
  const heard = new Map(view.progress.map(({ peer, heardTicksAgo }) => [peer, heardTicksAgo]));
  return {
    timer: view.timer,
    heardTicksAgo: members.map(({ view: other }) => (other && heard.get(other.id)) ?? null),
    isFrozen: false,
    ticksSince: null,
  };
}
</script>

<svg class="full-width" viewBox="0 0 {WIDTH} {height}" role="group" aria-label={text.ring} data-ring>
  {#if quorumPlaces.length > 0}<QuorumArea
      places={quorumPlaces}
      pad={PAD * layout.scale * 1.3}
      quorum={true} />{/if}
  {#each members as member, at (member.name)}
    {const role = $derived(page.text.roles[roles[at]!])}
    <g
      class="t{(member.term ?? 0) % 6}"
      role="img"
      aria-label={member.view === null
        ? text.ringStopped(member.name)
        : text.ringMember(member.name, role, member.view.term)}
      data-ring-member={member.name}
      data-role={roles[at]}>
      <MemberDisc
        place={layout.places[at]!}
        {layout}
        term={member.term}
        outline={roles[at]!}
        badge={roles[at]!}
        reading={readingOf(member)}
        votes={[]}
        {ticker} />
    </g>
  {/each}
  <StageWords {words} names={members.map(({ name }) => name)} />
</svg>

<style>
svg {
  max-width: 380px;
  height: auto;
  margin: var(--s-6) auto 0;
}
</style>
