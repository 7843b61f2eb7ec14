<script module lang="ts">
/**
 * The expanded legend's height above the stage's bottom edge, and its extent from the left edge, in CSS
 * pixels.
 */
export const KEY_HEIGHT = 150;
const KEY_REACH = 270;
</script>

<script lang="ts">
// The stage's legend. It can be collapsed to a "?" button.
import DiscFace from "#web/kit/DiscFace.svelte";
import { arcPath } from "#web/kit/geometry/angles.ts";
import type { MessageShape } from "#web/kit/geometry/marks.ts";
import Icon from "#web/kit/Icon.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import MessageMark from "./MessageMark.svelte";

/** `room` is the space left of the first member's name. The legend collapses if it does not fit there. */
let { room }: { room: number } = $props();
const page = getPage();
const text = $derived(page.text.stage.key);
let open = $state(true);
let chosen = $state(false);
const shown = $derived(chosen ? open : page.wide && room >= KEY_REACH);

const roles = $derived([
  { kind: "follower", word: text.follower },
  { kind: "candidate", word: text.candidate },
  { kind: "leader", word: text.leader },
]);
const messages = $derived<{ shape: MessageShape; reply: boolean; word: string }[]>([
  { shape: "vote", reply: false, word: text.vote },
  { shape: "append", reply: false, word: text.append },
  { shape: "heartbeat", reply: false, word: text.heartbeat },
  { shape: "append", reply: true, word: text.reply },
]);

function toggle(): void {
  open = !shown;
  chosen = true;
}
</script>

<div class="key align-top" class:shown>
  {#if shown}
    <svg width="262" height="112" viewBox="0 0 262 112" role="img" aria-label={text.open}>
      {#each roles as role, index (role.kind)}
        <circle class="outline {role.kind} small" cx="8" cy={9 + index * 24} r="7" />
        <text class="note" x="24" y={13 + index * 24}>{role.word}</text>
      {/each}
      <circle class="timer-track" cx="8" cy="81" r="7" stroke-width="3" />
      <path class="timer-arc" d={arcPath({ x: 8, y: 81 }, 7, 20, 270)} stroke-width="3" />
      <text class="note" x="24" y="85">{text.timer}</text>
      <g class="t3">
        <circle class="disc" cx="8" cy="104" r="7" /><text
          class="disc-number"
          x="8"
          y="107.8"
          text-anchor="middle"
          font-size="10.5">
          3
        </text>
      </g>
      <text class="note" x="24" y="108">{text.term}</text>
      {#each messages as message, index (index)}
        <g transform="translate(146 {9 + index * 24})">
          <MessageMark shape={message.shape} reply={message.reply} />
          <text class="note" x="16" y="4">{message.word}</text>
        </g>
      {/each}
      <DiscFace x={146} y={104} radius={7} outline="stopped" />
      <text class="note" x="162" y="108">{text.stopped}</text>
    </svg>
  {/if}
  <button
    type="button"
    class="ibtn"
    aria-expanded={shown}
    aria-label={text.open}
    title={text.open}
    onclick={toggle}>
    <Icon name={shown ? "close" : "help"} size={shown ? 12 : 16} />
  </button>
</div>

<style>
.key {
  position: absolute;
  left: 28px;
  bottom: 16px;
  display: flex;
}
.key button {
  width: 26px;
  height: 26px;
  color: var(--ink-3);
}
.key.shown button {
  position: absolute;
  left: -5px;
  top: -28px;
}
.key:not(.shown) button {
  margin: 0 0 0 -6px;
  border: 1px solid var(--line-strong);
  border-radius: 50%;
}
.small:global(.candidate) {
  stroke-width: 2;
  stroke-dasharray: 3 2.2;
}
.small:global(.leader) {
  stroke-width: 3.5;
}
</style>
