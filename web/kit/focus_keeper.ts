// For visitors who use the keys: keeps the focus on the page when its element is removed or disabled, and in
// sight. The focus then rests on the nearest part that is still there, until a successor takes it.

import { followInputMode, TEXT_FIELDS, usesKeys } from "./input_mode.ts";
import { revealFocus } from "./reveal_focus.ts";

/**
 * Orca may not speak a focus that arrives in the same update as the removal of the previous one, so a successor
 * waits this long.
 */
export const HANDOVER_MS = 100;
/** A screen reader would read the whole of a part that has no name. */
const NAMED_PARTS = "[aria-label], [aria-labelledby], main, #app";

/** Each new focus replaces it whole. */
let focus: Focus = { path: [], isResting: false, handover: null };

interface Focus {
  /** The element that was focused last, and its ancestors at that time. */
  path: readonly Element[];
  /** It stands in for an element that is gone. */
  isResting: boolean;
  /** From the loss of the focus until a successor may take it. */
  handover: { successor: HTMLElement | null } | null;
}

export function keepFocus(): void {
  followInputMode();
  // A quick key must reach the successor.
  addEventListener("keydown", finishHandover, true);
  addEventListener("focusin", noteFocus);
  const changes = { subtree: true, childList: true, attributeFilter: ["disabled"] };
  new MutationObserver(catchLostFocus).observe(document.body, changes);
}

/** Focuses an element that may have just replaced the focused one. */
export function moveFocus(target: HTMLElement): void {
  catchLostFocus();
  if (focus.handover === null) target.focus({ preventScroll: true });
  else focus.handover.successor = target;
}

/** Whether no control has the focus or has claimed it. */
export function isFocusFree(): boolean {
  catchLostFocus();
  if (focus.handover?.successor?.isConnected) return false;
  return document.activeElement === document.body || focus.isResting;
}

export function isFocusMoving(): boolean {
  return focus.handover !== null;
}

/**
 * After a menu or a dialog has closed. For a user of the pointer, its button only marks where Tab goes on:
 * Space would press it again.
 */
export function returnFocus(opener: Element | null): void {
  if (!(opener instanceof HTMLElement || opener instanceof SVGElement)) return;
  opener.focus({ preventScroll: true });
  if (!usesKeys() && !opener.matches(`${TEXT_FIELDS}, [contenteditable]`)) opener.blur();
}

function noteFocus(event: FocusEvent): void {
  const path = event.composedPath().filter((target) => target instanceof Element);
  // The browser repeats the event when the visitor returns from another window.
  const isRepeat = path[0] === focus.path[0] && event.relatedTarget === null;
  if (isRepeat) return;
  focus = { path, isResting: false, handover: null };
  if (usesKeys()) requestAnimationFrame(revealFocus);
}

function catchLostFocus(): void {
  const [focused, ...ancestors] = focus.path;
  if (focused === undefined || isUsable(focused)) return;
  const handover = { successor: focus.handover?.successor ?? null };
  focus = { path: [], isResting: false, handover: null };
  if (!usesKeys() || !document.activeElement?.matches("body, :disabled")) return;

  const parts = ancestors.filter((one) => one instanceof HTMLElement);
  const part = parts.find((one) => one.matches(NAMED_PARTS) && isUsable(one) && one.offsetHeight > 0);
  if (part !== undefined) restOn(part);
  focus.isResting = part !== undefined;
  focus.handover = handover;
  setTimeout(() => focus.handover === handover && finishHandover(), HANDOVER_MS);
}

function isUsable(element: Element): boolean {
  return element.isConnected && !element.matches(":disabled");
}

function restOn(part: HTMLElement): void {
  if (!part.hasAttribute("tabindex")) {
    part.tabIndex = -1;
    part.addEventListener("blur", () => part.removeAttribute("tabindex"), { once: true });
  }
  // The ring would only flash if a successor comes.
  part.toggleAttribute("data-handover", true);
  setTimeout(() => part.removeAttribute("data-handover"), 2 * HANDOVER_MS);
  part.focus({ preventScroll: true });
}

function finishHandover(): void {
  const successor = focus.handover?.successor;
  focus.handover = null;
  successor?.focus({ preventScroll: true });
}
