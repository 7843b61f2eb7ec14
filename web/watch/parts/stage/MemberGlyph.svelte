<script lang="ts">
// A member. Outline and badge show the role, fill and number show the term, the ring shows the timer. The
// glyph is a button; scripts, tests and assistive code read its data attributes.
import { pointAt } from "#web/kit/geometry/angles.ts";
import type { RingReading } from "#web/kit/geometry/rings.ts";
import type { RingLayout, StageForm } from "#web/kit/geometry/ring_layout.ts";
import type { HostedMember } from "#core/cluster/frame/frame.ts";
import { drawnRole, raftRole, tickMsOf, voteMarks } from "#core/cluster/frame/reading.ts";
import { getSession } from "#web/watch/state/session.ts";
import MemberDisc from "#web/watch/drawings/ring/MemberDisc.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { siteOf } from "#core/cluster/sites/sites.ts";
import { faultTexts } from "#web/watch/drawings/words/fault_signs.ts";
import { isOutside, notesOf, roleOf, voteOf } from "#web/watch/drawings/words/member_facts.ts";

interface Props {
  member: HostedMember;
  index: number;
  layout: RingLayout;
  form: StageForm;
}
let { member, index, layout, form }: Props = $props();

const LONG_PRESS_MS = 500;

const page = getPage();
const { display, monitor, panels, player, selection } = getSession();
const text = $derived(page.text);
// An animation frame between the removal of a member and the next drawing still asks for its place.
const place = $derived(layout.places[index] ?? layout.places.at(-1)!);
const r = $derived(layout.discRadius);
const k = $derived(layout.scale);
const view = $derived(member.view);
const report = $derived(member.report);
const role = $derived(drawnRole(member));
/** A paused member keeps the outline of the role it had. */
const outline = $derived(role === "paused" ? raftRole(member) : role);
const stopped = $derived(role === "stopped");
const unheard = $derived(view === null && !member.wiped);
const tickMs = $derived(tickMsOf(display.frame, member));
/** A view counts whole ticks, so the rings move on from the last one. */
const tickedAtMs = $derived(
  member.nextTickAtMs === undefined ? member.viewAtMs : member.nextTickAtMs - tickMs,
);
const selected = $derived(
  selection.group.length > 0 ? selection.group.includes(member.name) : selection.name === member.name,
);
const campaigning = $derived(!stopped && (view?.role === "candidate" || view?.role === "preCandidate"));
const votes = $derived.by(() => {
  if (report === undefined) return campaigning ? voteMarks(display.frame, member, display.frame.flights) : [];
  const marks = view?.votes.length ? voteMarks(display.frame, member, []) : [];
  return marks.map((mark) => (mark === "yes" || mark === "no" ? mark : "none"));
});
/** Null while the member does not run. */
const reading = $derived.by((): RingReading | null => {
  if (stopped || view === null || view.timer.deadlineTicks === Infinity) return null;
  const heard = new Map(view.progress.map(({ peer, heardTicksAgo }) => [peer, heardTicksAgo]));
  return {
    timer: view.timer,
    heardTicksAgo: display.topology.members.map(({ id }) => heard.get(id) ?? null),
    isFrozen: member.state === "paused",
    ticksSince: report
      ? null
      : (nowMs) => (member.state === "running" ? Math.max(nowMs - tickedAtMs, 0) / tickMs : 0),
  };
});
/** Whether this member is involved in an invariant violation. */
const violated = $derived(
  !player.isPast && (monitor.invariants.broken?.members.includes(member.id) ?? false),
);
/**
 * The member has not started yet. It is not drawn as stopped, so that a first visit does not begin with
 * failures.
 */
const starting = $derived(member.state === "starting");
const faults = $derived(faultTexts(display.frame, member, text.stage).join(", "));
/** The member's full description, including what does not fit on the stage. */
const label = $derived.by(() => {
  const { frame } = display;
  const { name } = member;
  const [roleWord = ""] = roleOf(frame, member, text).role;
  const numbers = { term: view?.term ?? 0, commit: view?.commit ?? 0, last: view?.lastIndex ?? 0 };
  const head = report ? `${name}, ${roleWord}` : text.stage.memberLabel({ name, role: roleWord, ...numbers });
  const notes = report?.notes ?? notesOf(frame, member, text.stage);
  return [head, faults, voteOf(frame, member, text.stage)?.[0], ...notes].filter(Boolean).join(", ");
});

const site = $derived(place.inSite ? siteOf(display.topology.layout!, member.name) : null);

let pressTimer: ReturnType<typeof setTimeout> | null = null;
let pressedLong = false;

function openMenu(x: number, y: number): void {
  panels.openMenu({ kind: "member", name: member.name, x, y });
}

function press(event: PointerEvent): void {
  pressedLong = false;
  if (event.pointerType === "mouse") return;
  pressTimer = setTimeout(() => {
    pressedLong = true;
    openMenu(event.clientX, event.clientY);
  }, LONG_PRESS_MS);
}

function release(): void {
  if (pressTimer !== null) clearTimeout(pressTimer);
  pressTimer = null;
}

function click(event: MouseEvent): void {
  if (pressedLong) return;
  if (event.shiftKey) return selection.toggleInGroup(member.name);
  // The first press selects the member. On the selected member, and where there is no inspector, a press
  // opens the menu.
  if (selected || page.phone || form === "embed" || report) openMenu(event.clientX, event.clientY);
  else panels.inspect(member.name);
}

function keydown(event: KeyboardEvent & { currentTarget: SVGGElement }): void {
  if (event.key === " " && event.shiftKey) {
    selection.toggleInGroup(member.name);
  } else if (event.key === "Enter" && selection.group.length > 1) {
    const box = event.currentTarget.getBoundingClientRect();
    panels.openGroup(box.right, box.top + box.height / 2);
  } else if (event.key === "Enter") {
    const box = event.currentTarget.getBoundingClientRect();
    openMenu(box.right, box.top + box.height / 2);
  } else if (event.key === " ") {
    panels.inspect(member.name);
  } else {
    return;
  }
  event.preventDefault();
  event.stopPropagation();
}
</script>

<g
  class={["member", `t${(view?.term ?? 0) % 6}`, "clickable", { outside: isOutside(display.frame, member) }]}
  {...display.isOnlyWatched
    ? { role: "img" }
    : { role: "button", tabindex: 0, "aria-pressed": selected, "aria-haspopup": "menu" }}
  data-votes={report && votes.filter((vote) => vote === "yes").length}
  aria-label={site === null ? label : text.pair(label, text.stage.inSite(site))}
  data-member={member.name}
  data-role={role}
  data-state={report?.state ?? member.state}
  data-term={view?.term ?? 0}
  data-commit={view?.commit ?? 0}
  data-applied={view?.applied ?? 0}
  data-hash={view?.kvHash ?? ""}
  onclick={click}
  onkeydown={keydown}
  onpointerdown={press}
  onpointerup={release}
  onpointerleave={release}
  onpointercancel={release}
  oncontextmenu={(event) => {
    event.preventDefault();
    if (!pressedLong) openMenu(event.clientX, event.clientY);
  }}>
  {#if faults}<title>{faults}</title>{/if}
  <circle class="hit" cx={place.x} cy={place.y} r={Math.max(r + 14 * k, 22)} />
  {#if selected || selection.highlighted?.names.includes(member.name)}<circle
      class="selected-halo"
      cx={place.x}
      cy={place.y}
      r={r + (place.inSite ? 13.5 : 18) * k} />{/if}
  {#if report && view && !reading}<circle
      class="no-timer guide-line"
      cx={place.x}
      cy={place.y}
      r={r + 9 * k} />{/if}
  <MemberDisc
    {place}
    {layout}
    term={unheard ? null : (view?.term ?? 0)}
    {outline}
    badge={starting || (report && unheard) ? null : role}
    {reading}
    {votes}
    ticker={display.ticker} />
  {#if violated}
    {const sign = $derived(pointAt(place, r + 8 * k, -135))}
    <circle class="violated" cx={place.x} cy={place.y} r={r + 12 * k} />
    <circle class="violation-sign" cx={sign.x} cy={sign.y} r={10 * k} />
    <text class="violation-bang" x={sign.x} y={sign.y + 5 * k} text-anchor="middle" font-size={13 * k}>
      !
    </text>
  {/if}
</g>

<style>
.no-timer {
  stroke-dasharray: 0.1 4.1;
  stroke-linecap: round;
}
.member {
  outline: none;
}
.outside {
  filter: grayscale(1);
}
.violated {
  fill: none;
  stroke: var(--violation);
  stroke-width: 3;
}
.violation-sign {
  fill: var(--violation);
}
.violation-bang {
  fill: var(--panel);
  font-weight: 700;
}
.member:focus-visible .hit {
  stroke: var(--focus);
  stroke-width: 2;
}
</style>
