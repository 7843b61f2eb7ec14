// Directs typed text to its field. Single letters act on the cluster, so a letter that is meant as text must
// reach its field.

import { TEXT_FIELDS, usesKeys } from "./input_mode.ts";
import { isChord, shortcutKey } from "./shortcuts.ts";
import type { Attachment } from "svelte/attachments";

/**
 * These elements keep the focus after keyboard use, because they need its keys, and lose it after mouse use.
 */
const RELEASED = "button, a, summary, [role=button], [role=menuitem]";
const RELEASED_AFTER_CHANGE = "select, input[type=range], input[type=radio], input[type=checkbox]";
const IME_KEY_CODE = 229;

/** For a field that appears when something is opened: the reader can type at once. */
export const takesFocus: Attachment<HTMLElement> = (field) => field.focus({ preventScroll: true });

/**
 * For the surroundings of text fields. After a mouse click on a button or a list beside the fields, the focus
 * returns to the field that had it last. A letter typed on such a button goes into that field.
 */
export const typesIntoItsField: Attachment<HTMLElement> = (around) => {
  let last: HTMLElement | null = null;
  const field = (): HTMLElement | null =>
    last?.isConnected ? last : around.querySelector<HTMLElement>(TEXT_FIELDS);

  const note = ({ target }: FocusEvent): void => {
    if (target instanceof HTMLElement && target.matches(TEXT_FIELDS)) last = target;
  };
  const afterMouse = (event: Event): void => {
    if (isDoneByMouse(event)) field()?.focus({ preventScroll: true });
  };
  const type = (event: KeyboardEvent): void => {
    const { target } = event, key = shortcutKey(event);
    if (!(target instanceof Element) || target.matches(`${TEXT_FIELDS}, select`)) return;
    if (key.length !== 1 || key === " " || isChord(event)) return;
    // The browser then puts the letter into the focused field.
    field()?.focus({ preventScroll: true });
    event.stopPropagation();
  };
  around.addEventListener("focusin", note);
  around.addEventListener("click", afterMouse);
  around.addEventListener("change", afterMouse);
  around.addEventListener("keydown", type);
  return () => {
    around.removeEventListener("focusin", note);
    around.removeEventListener("click", afterMouse);
    around.removeEventListener("change", afterMouse);
    around.removeEventListener("keydown", type);
  };
};

/**
 * Removes the focus from an element that was used with the mouse: Space would press it again, and a list or a
 * slider would keep all keys. After keyboard use the focus stays.
 */
export function releaseFocus(event: Event): void {
  const active = document.activeElement;
  if (isDoneByMouse(event) && (active instanceof HTMLElement || active instanceof SVGElement)) active.blur();
}

/**
 * While an input method composes text, its keys must not also submit a line or close a dialog. Safari ends
 * the composition before the Enter that confirms it, and marks that key only by its code.
 */
export function keepImeKeys(event: KeyboardEvent): void {
  const isImeKey = event.isComposing || event.keyCode === IME_KEY_CODE;
  if (isImeKey && event.target instanceof Element && event.target.matches(TEXT_FIELDS)) {
    event.stopImmediatePropagation();
  }
}

/** Whether the focus is still on the pressed element, and the mouse has put it there. */
function isDoneByMouse(event: Event): boolean {
  if (usesKeys()) return false;
  const { activeElement } = document;
  const released = event.type === "change" ? RELEASED_AFTER_CHANGE : RELEASED;
  // The icon that was pressed may have been replaced by now: only the event's path still leads to the button.
  return activeElement !== null && event.composedPath().includes(activeElement) &&
    activeElement.matches(released);
}
