// A press often replaces its control with another, such as an answer to the next question. The second half of a
// double click or double tap must not press that one. Repeated presses of one control all count, unless it has
// the attribute `data-once`. Keys are never held back.

export const DOUBLE_TAP_MS = 500;
export const DOUBLE_TAP_PIXELS = 24;

const CONTROLS =
  "button, a, summary, label, input, select, [role=button], [role^=menuitem], [role=option], [role=tab]";

interface Press {
  readonly click: MouseEvent;
  readonly control: Element | null;
  readonly face: string;
  readonly box: DOMRect | undefined;
  /** All controls of the page before the press. */
  readonly controls: ReadonlySet<Element>;
  /** When its result was drawn. On a slow device, that is long after the press. */
  drawnAtMs: number;
}

export function guardSecondClicks(): void {
  let isTouch = false;
  let first: Press | null = null;
  const stops = (event: MouseEvent): boolean => {
    const isStray = first !== null && repeats(event, first, isTouch) && isOnOtherControl(event, first);
    if (isStray) {
      event.preventDefault();
      event.stopPropagation();
    }
    return isStray;
  };
  addEventListener(
    "pointerdown",
    ({ pointerType }) => isTouch = pointerType === "touch" || pointerType === "pen",
    true,
  );
  // A slider moves, and a control takes the focus, before the click.
  addEventListener("mousedown", stops, true);
  addEventListener("click", (click) => {
    const isFromKeys = click.detail === 0;
    if (isFromKeys || stops(click)) return;
    const control = controlOf(click), controls = new Set(document.querySelectorAll(CONTROLS));
    const box = control?.getBoundingClientRect();
    const press = first = { click, control, face: faceOf(control), box, controls, drawnAtMs: Infinity };
    requestAnimationFrame(() => press.drawnAtMs = performance.now());
  }, true);
}

/** Every browser counts the clicks of a mouse, but a count of taps cannot be relied on. */
function repeats(event: MouseEvent, { click, drawnAtMs }: Press, isTouch: boolean): boolean {
  const isSoon = event.timeStamp - drawnAtMs < DOUBLE_TAP_MS;
  // A third or later click is a repeat only just after the control was drawn.
  if (!isTouch) return event.detail === 2 || (event.detail > 2 && isSoon);
  return isSoon &&
    Math.hypot(event.clientX - click.clientX, event.clientY - click.clientY) < DOUBLE_TAP_PIXELS;
}

function isOnOtherControl(event: MouseEvent, first: Press): boolean {
  const control = controlOf(event);
  if (control === null) return false;
  if (control === first.control) return control.hasAttribute("data-once") || faceOf(control) !== first.face;
  // A quick finger may mean the neighbour that has been there all along.
  const { box } = first, { clientX: x, clientY: y } = event;
  const isInItsPlace = box !== undefined && x >= box.left && x <= box.right && y >= box.top &&
    y <= box.bottom;
  return isInItsPlace || !first.controls.has(control);
}

/** A label and its field are one control. */
function controlOf({ target }: Event): Element | null {
  const control = target instanceof Element ? target.closest(CONTROLS) : null;
  return control instanceof HTMLLabelElement ? control.control ?? control : control;
}

/**
 * What a control offers to do. One element can become another control, as "Crash the leader" becomes "Restart
 * infra1". Numbers do not count: "Write x=2" is the same control as "Write x=1".
 */
function faceOf(control: Element | null): string {
  if (control === null || !control.matches("button, a, summary") || control.closest("[role=grid]")) return "";
  const name = control.getAttribute("aria-label") ?? control.textContent!;
  const isOpen = control.matches("[aria-expanded=true], details[open] > summary");
  return `${isOpen} ${name.replace(/\b\d+/g, "")}`;
}
