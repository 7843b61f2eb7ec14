<script lang="ts">
// The clients above a lesson's members. Each shows its latest request and the response, which travel along the
// line to its member.
import { untrack } from "svelte";
import { memberNameOf } from "#core/cluster/frame/reading.ts";
import { longName } from "#core/teaching/lessons/mod.ts";
import type { Client } from "#core/teaching/lessons/scene/clients.ts";
import type { Scene } from "#core/teaching/lessons/scene/scene.ts";
import { getPage } from "#web/app/page.svelte.ts";
import ClientBox from "#web/kit/ClientBox.svelte";
import { wordWidth } from "#web/kit/geometry/text_fit.ts";
import type { SceneStrings } from "./en.ts";
import { sideBySide } from "./row_layout.ts";
import type { SceneLayout } from "./scene_layout.ts";
import { clientWords } from "./scene_words.ts";

interface Props {
  readonly scene: Scene;
  /** The members at which the step has put a client. Several such clients get letters. */
  readonly ready: readonly string[];
  /** A request or response that appears now is seen to travel. */
  readonly isMoving: boolean;
  readonly showsTimes: boolean;
  readonly layout: SceneLayout;
  readonly text: SceneStrings;
}
let { scene, ready, isMoving, showsTimes, layout, text }: Props = $props();
const page = getPage();

const SIGNS = { idle: "", waiting: "", stale: "", ok: "✓ ", failed: "✕ " };
/** In pixels. `bottom` is the lower edge of a box. */
const WIDE = { height: 78, bottom: 66, fontSize: 16, widthMin: 150 };
const COMPACT = { height: 54, bottom: 49, fontSize: 13, widthMin: 104 };

const { height, bottom, fontSize, widthMin } = $derived(layout.isCompact ? COMPACT : WIDE);
const memberTop = $derived(height + layout.y - layout.radius * 1.25);
const clients = $derived(
  scene.clients
    .filter(({ member }) => layout.xs.has(member))
    .map(describe)
    .sort((a, b) => a.x - b.x),
);
const boxes = $derived(sideBySide(clients, layout.width));

function describe(client: Client) {
  const words = clientWords(client, scene.frame, { text, showsTimes });
  const member = memberNameOf(scene.frame, client.member);
  const letter = ready.length > 1 ? "AB"[ready.map(longName).indexOf(member)] : undefined;
  const isProgram = client.kind === "service" || client.kind === "gateway";
  const role = client.kind === "operator" ? text.operator : `${text.client} ${letter ?? ""}`.trim();
  const name = isProgram ? text.programs[client.kind] : role;
  const lines = [words.request, SIGNS[words.state] + words.response];
  const width = Math.max(widthMin, ...lines.map((line) => wordWidth(line, fontSize) + 2 * fontSize));
  const label = page.text.about(text.through(name, member), lines.filter(Boolean).join(", "));
  const isEarlier = isProgram
    ? client.isEarlier
    : "operation" in client && words.state !== "waiting" && client !== scene.clients.at(-1);
  return {
    ...words,
    isEarlier,
    isTroubled: words.state === "failed" || words.state === "stale",
    // A watch waits all the time.
    isBlocked: words.state === "waiting" && "operation" in client,
    key: client.kind + member + (isProgram && isEarlier),
    member,
    name,
    label,
    width,
    x: layout.xs.get(client.member)!,
  };
}
</script>

<div class={["clients relative no-shrink", { compact: layout.isCompact }]} style:height="{height}px">
  {#each clients as { key, member, name, label, request, response, state, isEarlier, isTroubled, isBlocked, x }, at (key)}
    {const { left, right } = $derived(boxes[at]!)}
    {const fromX = $derived(Math.min(Math.max(x, left + fontSize), right - fontSize))}
    {const line = $derived(`M${fromX} ${bottom}L${x} ${memberTop}`)}
    <svg
      class={["click-through", state, { earlier: isEarlier }]}
      width={layout.width}
      height={memberTop}
      aria-hidden="true">
      <path class="line" d={line} />
      {#key label}{#if untrack(() => isMoving)}<path class="dot" d={line} pathLength="1" />{/if}{/key}
    </svg>
    <ClientBox
      name={isEarlier ? text.earlier(name) : name}
      rows={[{ what: request, state: SIGNS[state] + response, isTroubled }]}
      isDashed={isTroubled || isBlocked}
      isFaint={isEarlier}
      isStacked
      role="img"
      aria-label={label}
      title={label}
      data-client={member}
      style="top: 0.45em; left: {left}px; width: {right - left}px; bottom: {height - bottom}px" />
  {/each}
</div>

<style>
svg {
  position: absolute;
  z-index: 1;
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.5;
}
.earlier .line {
  stroke: var(--ink-4);
}
/* A dash of no length is a dot. It rests beyond the end of the line. */
.dot {
  stroke: var(--accent);
  stroke-width: 11;
  stroke-linecap: round;
  stroke-dasharray: 0 3;
  stroke-dashoffset: -2;
  animation: travel var(--d-slow) linear reverse;
}
.waiting .dot {
  animation-direction: normal;
}
.idle .dot {
  display: none;
}
@keyframes travel {
  from {
    stroke-dashoffset: 0;
  }
  to {
    stroke-dashoffset: -1;
  }
}
.clients:not(.compact) {
  --client-name-size: var(--t-sm);
}
</style>
