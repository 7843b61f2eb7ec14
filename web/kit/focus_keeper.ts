// For visitors without a pointer: keeps the focus on the page when its element is removed or disabled, and
// in sight.

import { revealFocus } from "./reveal_focus.ts";
import { isPointerClick } from "./typing.ts";

/** The focused element is gone, and no other one has the focus yet. */
interface Loss {
  /** That element, and the ancestors that it had. */
  readonly path: readonly Element[];
  successor: HTMLElement | null;
}

/**
 * Orca does not speak a focus that arrives in the same update as the removal of the previous one, so the
 * successor waits.
 */
const HANDOVER_MS = 100;
const NAMED_PARTS = "[aria-label], [aria-labelledby], main, #app";

let usesPointer = true;
/** The element that was focused last, and its ancestors at that time. */
let focusPath: readonly Element[] = [];
let loss: Loss | null = null;

export function keepFocus(): void {
  addEventListener("keydown", () => {
    usesPointer = false;
    // A quick key must reach the successor.
    handOver(loss);
  }, true);
  addEventListener("pointerdown", () => usesPointer = true, true);
  addEventListener("click", (event) => usesPointer = isPointerClick(event), true);
  addEventListener("focusin", (event) => {
    focusPath = event.composedPath().filter((target) => target instanceof Element);
    loss = null;
    if (!usesPointer) requestAnimationFrame(revealFocus);
  });
  new MutationObserver(currentLoss).observe(document.body, {
    subtree: true,
    childList: true,
    attributeFilter: ["disabled"],
  });
}

/** Focuses an element that may have just replaced the focused one. */
export function moveFocus(target: HTMLElement): void {
  const current = currentLoss();
  if (current === null) target.focus({ preventScroll: true });
  else current.successor = target;
}

/** An attachment. The element gets a focus that has just been lost, unless another one has claimed it. */
export function inheritsFocus(target: HTMLElement): void {
  const current = currentLoss();
  if (current !== null && !current.successor?.isConnected) current.successor = target;
}

/** Focuses the element, unless another one has the focus or has claimed it. */
export function offerFocus(target: HTMLElement): void {
  if (currentLoss() !== null) inheritsFocus(target);
  else if (document.activeElement === document.body) target.focus({ preventScroll: true });
}

export function isFocusMoving(): boolean {
  return loss !== null;
}

function currentLoss(): Loss | null {
  const [focused] = focusPath;
  if (focused === undefined || isUsable(focused)) return loss;
  if (!usesPointer) {
    const begun: Loss = { path: focusPath, successor: null };
    loss = begun;
    setTimeout(() => handOver(begun), HANDOVER_MS);
  }
  focusPath = [];
  return loss;
}

function handOver(due: Loss | null): void {
  if (due === null || due !== loss) return;
  loss = null;
  if (!document.activeElement?.matches("body, :disabled")) return;
  const target = due.successor?.isConnected ? due.successor : nearestPart(due.path);
  target?.focus({ preventScroll: true });
}

/** Reading and tabbing go on from the nearest part that is still there. One without a name would be read whole. */
function nearestPart(path: readonly Element[]): HTMLElement | null {
  const parts = path.filter((one) => one instanceof HTMLElement).filter((one) => one.matches(NAMED_PARTS));
  const part = parts.find((one) => isUsable(one) && one.offsetHeight > 0);
  if (part === undefined) return null;
  if (!part.hasAttribute("tabindex")) {
    part.tabIndex = -1;
    part.addEventListener("blur", () => part.removeAttribute("tabindex"), { once: true });
  }
  return part;
}

function isUsable(element: Element): boolean {
  return element.isConnected && !element.matches(":disabled");
}
