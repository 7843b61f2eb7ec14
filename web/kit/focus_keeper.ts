// For visitors without a pointer: keeps the focus on the page when its element is removed or disabled, and in
// sight. The focus then rests on the nearest part that is still there, until a successor takes it.

import { revealFocus } from "./reveal_focus.ts";
import { isPointerClick } from "./typing.ts";

/**
 * Orca may not speak a focus that arrives in the same update as the removal of the previous one, so a successor
 * waits this long.
 */
export const HANDOVER_MS = 100;
/** A screen reader would read the whole of a part that has no name. */
const NAMED_PARTS = "[aria-label], [aria-labelledby], main, #app";

let usesPointer = true;
/** The element that was focused last, and its ancestors at that time. */
let focusPath: readonly Element[] = [];
let restingPlace: HTMLElement | null = null;
let handover: { successor: HTMLElement | null } | null = null;

export function keepFocus(): void {
  addEventListener("keydown", () => {
    usesPointer = false;
    // A quick key must reach the successor.
    finishHandover();
  }, true);
  addEventListener("pointerdown", () => usesPointer = true, true);
  addEventListener("click", (event) => usesPointer = isPointerClick(event), true);
  addEventListener("focusin", (event) => {
    focusPath = event.composedPath().filter((target) => target instanceof Element);
    handover = restingPlace = null;
    if (!usesPointer) requestAnimationFrame(revealFocus);
  });
  const changes = { subtree: true, childList: true, attributeFilter: ["disabled"] };
  new MutationObserver(catchLostFocus).observe(document.body, changes);
}

/** Focuses an element that may have just replaced the focused one. */
export function moveFocus(target: HTMLElement): void {
  catchLostFocus();
  if (handover === null) target.focus({ preventScroll: true });
  else handover.successor = target;
}

/** Like `moveFocus`, unless another element has the focus or has claimed it. */
export function offerFocus(target: HTMLElement): void {
  if (isFocusFree()) moveFocus(target);
}

/** Like `offerFocus`, but it leaves a focus alone that was never on a control, or that a pointer has released. */
export function inheritsFocus(target: HTMLElement): void {
  if (isFocusFree() && document.activeElement === restingPlace) moveFocus(target);
}

export function isFocusFree(): boolean {
  catchLostFocus();
  if (handover?.successor?.isConnected) return false;
  return document.activeElement === document.body || document.activeElement === restingPlace;
}

export function isFocusMoving(): boolean {
  return handover !== null;
}

function catchLostFocus(): void {
  const [focused, ...ancestors] = focusPath;
  if (focused === undefined || isUsable(focused)) return;
  focusPath = [];
  if (usesPointer || !document.activeElement?.matches("body, :disabled")) return;

  const waiting = handover?.successor ?? null;
  const parts = ancestors.filter((one) => one instanceof HTMLElement).filter((one) =>
    one.matches(NAMED_PARTS)
  );
  const part = parts.find((one) => isUsable(one) && one.offsetHeight > 0);
  if (part !== undefined) restOn(part);
  const begun = { successor: waiting };
  handover = begun;
  setTimeout(() => handover === begun && finishHandover(), HANDOVER_MS);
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
  restingPlace = part;
}

function finishHandover(): void {
  const successor = handover?.successor;
  handover = null;
  successor?.focus({ preventScroll: true });
}
