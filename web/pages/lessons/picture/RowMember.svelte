<script module lang="ts">
/** The member through which the reader's client sends its requests. */
export interface ClientChoice {
  readonly name: string;
  readonly choose: (name: string) => void;
}
</script>

<script lang="ts">
// One member in a lesson's picture. Pressing it can open the same menu as in the playground.
import DiscFace from "#web/kit/DiscFace.svelte";
import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import { listsOf } from "#core/cluster/frame/quorum.ts";
import { discOf, memberNameOf } from "#core/cluster/frame/reading.ts";
import { REASONS } from "#core/cluster/reasons.ts";
import { timerArc, timerRemaining } from "#web/kit/geometry/rings.ts";
import { getPage } from "#web/app/page.svelte.ts";
import RoleBadge from "#web/kit/RoleBadge.svelte";
import type { LearnStrings } from "../en.ts";
import type { RowLayout } from "./row_layout.ts";
import type { Vote } from "./ballot.ts";
import { getSession } from "#web/watch/state/session.ts";

interface Props {
  readonly frame: ClusterFrame;
  readonly member: HostedMember;
  readonly site: string | null;
  readonly x: number;
  /** Its answer in the election that the step shows. */
  readonly vote: Vote | null;
  /** Drawn as a server with its data, without a role or a term. */
  readonly isPlain: boolean;
  readonly hasSteppedDown: boolean;
  readonly isIsolated: boolean;
  readonly hasMenu: boolean;
  /** In a step with free moves: pressing the member moves the client to it. */
  readonly choice: ClientChoice | null;
  readonly layout: RowLayout;
  readonly text: LearnStrings["picture"];
}
let {
  frame,
  choice,
  member,
  site,
  x,
  vote,
  isPlain,
  isIsolated,
  hasSteppedDown,
  hasMenu,
  layout,
  text,
}: Props = $props();
const page = getPage();
const { panels, selection } = getSession();
/** A narrower slot has no room for the reason of a refusal. */
const REASON_WIDTH_MIN = 128;
/** Nor has one that is narrower than this for a note of two words. */
const NOTE_WIDTH_MIN = 64;

const { radius, lineHeight, isCompact } = $derived(layout);
const { view, name } = $derived(member);
const { role, outline } = $derived.by(() => {
  const disc = discOf(member);
  return isPlain && disc.role !== "stopped" ? ({ role: "follower", outline: "follower" } as const) : disc;
});
const hasRoom = $derived(layout.slotWidth >= NOTE_WIDTH_MIN);
/** Its copy of the newest committed write. It has that on disk even while it restarts. */
const data = $derived.by(() => {
  const commit = Math.max(...frame.members.map((one) => one.view?.commit ?? 0));
  return view?.log.findLast(({ label, index }) => label.includes("=") && index <= commit)?.label ?? "";
});
const isStopped = $derived(role === "stopped");
const term = $derived(view?.term ?? 0);
const ring = $derived(radius * 1.22);
/** With free moves, there is no menu, and no time passes while the reader looks. */
const hasTimer = $derived(hasMenu && !isPlain && !isStopped && outline !== "leader" && outline !== "learner");
const status = $derived.by(() => {
  if (member.state === "refused") return text.refused;
  if (member.wiped) return text.wiped;
  if (member.why?.text === REASONS.removed().text) return text.removed;
  if (member.why?.text === REASONS.notStarted().text) return text.notStarted;
  if (isPlain && !isStopped) return text.running;
  if (isIsolated && !isStopped) return text.isolated;
  if (role === "candidate" && hasMenu) return text.votes(view!.votes.filter(({ granted }) => granted).length);
  if (hasSteppedDown && (role === "pre-candidate" || role === "follower") && hasRoom) return text.steppedDown;
  return role === "pre-candidate" ? text.timedOut : page.text.roles[role];
});
/** Under the paper's rules, members can disagree about who votes. */
const voters = $derived(
  frame.plan.literal && view
    ? listsOf(view)
        .map((ids) =>
          ids
            .map((id) => memberNameOf(frame, id).replace("infra", ""))
            .sort()
            .join(","),
        )
        .join("+")
    : null,
);
const disk = $derived(member.disk?.slowMs ? text.disk(member.disk.slowMs) : null);
const forced = $derived(frame.forced?.includes(member.id) ? text.forced : null);
const ballot = $derived.by(() => {
  if (vote === null || isStopped) return null;
  if (vote.kind === "for") return text.vote.for(memberNameOf(frame, vote.candidate), isCompact);
  if (vote.kind === "itself") return text.vote.for(text.vote.itself, isCompact);
  return text.vote[layout.slotWidth < REASON_WIDTH_MIN ? "refused" : vote.kind];
});
const label = $derived(
  [
    name,
    site && text.site(site),
    status,
    !isStopped && (isPlain ? data : `${text.term} ${term}`),
    voters,
    ballot,
    disk,
    forced,
  ]
    .filter(Boolean)
    .join(", "),
);

function press(event: Event & { currentTarget: SVGGElement }): void {
  if (event instanceof KeyboardEvent && event.key !== "Enter" && event.key !== " ") return;
  event.preventDefault();
  event.stopPropagation();
  if (choice) return choice.choose(name);
  const { right, top } = event.currentTarget.getBoundingClientRect();
  panels.openMenu({ kind: "member", name, x: right, y: top });
}

const behaviour = $derived.by(() => {
  const button = { role: "button", tabindex: 0, onclick: press, onkeydown: press } as const;
  if (choice) return { ...button, "aria-pressed": choice.name === name };
  return hasMenu ? ({ ...button, "aria-haspopup": "menu", oncontextmenu: press } as const) : { role: "img" };
});
</script>

<g
  class={["place", `t${isPlain ? 2 : term % 6}`, "text-middle", { compact: isCompact }]}
  style:transform="translate({x}px, {layout.y}px)">
  <g
    class={["member", { clickable: hasMenu || choice }]}
    aria-label={label}
    data-member={name}
    data-role={role}
    data-term={term}
    {...behaviour}>
    <circle
      class={(choice ?? selection).name === name ? "selected-halo" : "hit"}
      r={Math.max(radius * 1.35, 22)} />
    {#if view && hasTimer}
      <circle class="timer-track" r={ring} stroke-width={radius / 9} />
      <path
        class="timer-arc"
        d={timerArc({ x: 0, y: 0 }, ring, timerRemaining(view.timer, 0))}
        stroke-width={radius / 9} />
    {/if}
    <DiscFace {radius} {outline} {isStopped} />
  </g>
  <g aria-hidden="true">
    {#if isPlain && !isStopped}<text class="disc-number" y={isCompact ? 5 : 9}>{data}</text>
    {:else if !isStopped}
      <text class="word" y={isCompact ? -3 : -9}>{text.term}</text>
      <text class="disc-number" y={isCompact ? 12 : 21}>{term}</text>
    {/if}
    <RoleBadge {role} x={radius * 0.85} y={-radius * 0.85} scale={isCompact ? 0.8 : 1.35} />
  </g>
  <g aria-hidden="true" transform="translate(0 {radius * 1.3})">
    <text class={["name", { "member-name": !isStopped, "member-note": isStopped }]} y={lineHeight}>
      {name}
    </text>
    <text class="status member-note" y={2 * lineHeight}>{status}</text>
    {#if voters}<text class="status" y={3 * lineHeight}>
        {isCompact || voters.includes("+") ? voters : text.voters(voters)}
      </text>
    {:else if ballot}<text class="status cast bold" y={3 * lineHeight}>{ballot}</text>
    {:else if forced}<text class="status cast bold" y={3 * lineHeight}>{forced}</text>
    {:else if disk}<text class="status" y={3 * lineHeight}>
        {hasRoom ? disk : `${member.disk!.slowMs} ms`}
      </text>{/if}
  </g>
</g>

<style>
.place {
  transition: transform var(--d-slow) var(--e-inout);
}
.word {
  fill: var(--hue-ink);
}
.word,
.status {
  font-size: var(--t-md);
}
.cast {
  fill: var(--accent);
  font-size: var(--t-sm);
}
.disc-number {
  font-size: var(--t-2xl);
}
.name {
  font-size: var(--t-lead);
}
.compact {
  --sw-leader: 3px;
}
.compact :is(.word, .status) {
  font-size: var(--t-mark);
}
.compact :is(.name, .disc-number) {
  font-size: var(--t-sm);
}
</style>
