// Tells a visitor who moves about by keys from one who uses a pointer. The latter presses keys too: to copy, to
// change windows, to close a menu or to pause. Browsers then show the focus ring, so the page's root carries the
// mode, and base.css hides the ring from them.

export const TEXT_FIELDS =
  "textarea, input:not([type=checkbox], [type=radio], [type=range], [type=file], [type=button], [type=submit])";
/** The arrow keys operate these, or lead from one to the next. */
const ARROW_TARGETS = "button, input, select, [role=button], [role=slider], [role=menu], [role=gridcell]";
const ARROW_KEY = /^(Arrow|Home$|End$)/;
const MODIFIER_KEY = /^(Shift|Alt|Control|Meta|CapsLock)/;
/** A script or the browser clicks these on behalf of another press. */
const CLICKED_INDIRECTLY = "a[download], input[type=file], select, option";

export function followInputMode(): void {
  let beganUnderPointer = false;
  addEventListener("pointerdown", (event) => {
    beganUnderPointer = isUnderPointer(event);
    setMode("pointer");
  }, true);
  addEventListener("click", (event) => {
    // A drag ends in a click, wherever the pointer is by then.
    const endsDrag = beganUnderPointer && event.detail > 0;
    if (!endsDrag && isPressWithoutPointer(event)) setMode("keys");
    beganUnderPointer = false;
  }, true);
  addEventListener("keydown", (event) => movesByKey(event) && setMode("keys"), true);
  // The Tab that leads into the page was pressed outside it.
  addEventListener("keyup", (event) => isTab(event) && setMode("keys"), true);
}

/** Includes screen readers and voice control. False until the first press. */
export function usesKeys(): boolean {
  return document.documentElement.dataset.input === "keys";
}

function setMode(mode: "pointer" | "keys"): void {
  const { dataset } = document.documentElement;
  if (dataset.input !== mode) dataset.input = mode;
}

function movesByKey(event: KeyboardEvent): boolean {
  const { key, target, altKey, ctrlKey, metaKey } = event;
  if (isTab(event)) return true;
  if (altKey || ctrlKey || metaKey || MODIFIER_KEY.test(key) || !(target instanceof Element)) return false;
  // A screen reader can bring the focus to a control without any key that the page sees.
  const hasUsedPointer = document.documentElement.dataset.input !== undefined;
  if (!hasUsedPointer && target !== document.body) return true;
  if (target.matches(TEXT_FIELDS)) return false;
  return key === "Enter" || (ARROW_KEY.test(key) && target.matches(ARROW_TARGETS));
}

/** Alt+Tab changes windows, except on a Mac, where it is Safari's key for the next link. */
function isTab({ key, altKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
  return key === "Tab" && !ctrlKey && !metaKey && (!altKey || navigator.userAgent.includes("Macintosh"));
}

function isUnderPointer({ target }: Event): boolean {
  return target instanceof Element && target.matches(":hover");
}

/** Assistive software imitates a click, but no pointer is over its target. */
function isPressWithoutPointer(event: MouseEvent): boolean {
  const pressed = event.target;
  if (!(pressed instanceof Element) || pressed.matches(CLICKED_INDIRECTLY)) return false;
  if (event.detail > 0) return !isUnderPointer(event);
  // Enter in a field clicks the button of its form.
  const field = document.activeElement?.closest<HTMLInputElement>(TEXT_FIELDS);
  return !(field?.form?.contains(pressed) && pressed.matches("[type=submit]"));
}
