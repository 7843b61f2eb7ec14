<script lang="ts">
// A box that floats over the page. It takes the focus, closes at Escape or at a press outside, and then returns
// the focus. A button that toggles it has `aria-haspopup` and `aria-expanded`, and handles its own presses.
import { type Snippet, untrack } from "svelte";
import type { HTMLAttributes } from "svelte/elements";
import { innerHeight, innerWidth } from "svelte/reactivity/window";
import { closedByEscape, closedByPressOutside } from "./escape.ts";
import { returnFocus } from "./focus_keeper.ts";

interface Props extends Omit<HTMLAttributes<HTMLDivElement>, "onclose"> {
  readonly label: string;
  readonly onclose: () => void;
  /** Its left edge, and its top or bottom, as far as the window allows. Without this, its class places it. */
  readonly at?: { readonly x: number; readonly y: number; readonly opensUpwards?: boolean };
  readonly width?: number;
  /** The press that closes it does nothing else. */
  readonly hasVeil?: boolean;
  /** Gets the focus back. By default, it is the element that had it. */
  readonly opener?: Element | null;
  readonly children: Snippet;
}
let { label, onclose, at, width, hasVeil = false, opener, children, ...attributes }: Props = $props();

const MARGIN = 8;
const TOGGLES = "[aria-haspopup][aria-expanded=true]";
const focusedBefore = document.activeElement;
let box: HTMLElement | undefined = $state();
let height = $state(0);

const within = (wanted: number, room: number) => `${Math.max(MARGIN, Math.min(wanted, room - MARGIN))}px`;
const left = $derived(at && within(at.x, innerWidth.current! - (width ?? 0)));
const top = $derived(at && within(at.opensUpwards ? at.y - height : at.y, innerHeight.current! - height));

function holdFocus(node: HTMLElement): () => void {
  const returnTo = untrack(() => opener) ?? focusedBefore;
  // A field inside may have taken the focus already.
  if (!node.contains(document.activeElement)) {
    const first = node.querySelector<HTMLElement>("[role=menuitem]") ?? node;
    first.focus({ preventScroll: true });
  }
  return () => {
    const hasMovedOn = document.activeElement !== document.body && !node.contains(document.activeElement);
    if (!hasMovedOn) returnFocus(returnTo);
  };
}

/** Listens for the key instead of the focus, which lessons and other pages also move by themselves. */
function closeIfTabbedOut({ key, target }: KeyboardEvent): void {
  if (key === "Tab" && !box?.contains(target as Node)) onclose();
}

function pressVeil(event: Event): void {
  event.preventDefault();
  onclose();
}
</script>

<svelte:window onkeyup={closeIfTabbedOut} />

{#if hasVeil}
  <button
    type="button"
    class="veil"
    aria-hidden="true"
    tabindex="-1"
    onclick={pressVeil}
    oncontextmenu={pressVeil}></button>
{/if}
<div
  role="dialog"
  tabindex="-1"
  aria-label={label}
  {...attributes}
  class={[attributes.class, { placed: at }]}
  style:left
  style:top
  style:width={width && `${width}px`}
  bind:this={box}
  bind:offsetHeight={height}
  {@attach holdFocus}
  {@attach closedByEscape(() => void onclose())}
  {@attach !hasVeil && closedByPressOutside(TOGGLES, () => void onclose())}>
  {@render children()}
</div>

<style>
div {
  outline: none;
}
.placed {
  position: fixed;
  z-index: 5;
  max-height: calc(100dvh - 16px);
  overflow-y: auto;
  padding: var(--s-4);
}
.veil {
  position: fixed;
  inset: 0;
  z-index: 4;
  cursor: default;
}
</style>
