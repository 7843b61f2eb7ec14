// A press often replaces its button with another, such as an answer to the next question. The second half of a
// double tap or double click must not press that one.

export const DOUBLE_TAP_MS = 500;
export const DOUBLE_TAP_PIXELS = 24;

export class DoubleTapGuard {
  #isTouch = false;
  #last: { readonly click: MouseEvent; readonly control: Element } | null = null;
  /** When the result of the last press was drawn. On a slow device, that is long after the press. */
  #drawnAtMs = 0;

  notePointer({ pointerType }: PointerEvent): void {
    this.#isTouch = pointerType !== "mouse";
  }

  /** Call it in the capture phase. Pressing one control twice stays possible. */
  filter(click: MouseEvent): void {
    const target = click.target as Element;
    const control = target.closest("label") ?? target.closest("button, a, summary, [role=button]");
    const isFromKeyboard = !click.detail;
    if (control === null || isFromKeyboard) return;
    const last = this.#last;
    const isInLesson = control.closest("[data-lesson], main:has([data-lesson]) .figure") !== null;
    if (isInLesson && last !== null && control !== last.control && this.#repeats(click, last.click)) {
      click.preventDefault();
      click.stopPropagation();
      return;
    }
    this.#last = { click, control };
    this.#drawnAtMs = Infinity;
    requestAnimationFrame(() => this.#drawnAtMs = performance.now());
  }

  /** Every browser counts the clicks of a mouse, but a count of taps cannot be relied on. */
  #repeats(click: MouseEvent, earlier: MouseEvent): boolean {
    if (!this.#isTouch) return click.detail > 1;
    const distance = Math.hypot(click.clientX - earlier.clientX, click.clientY - earlier.clientY);
    return distance < DOUBLE_TAP_PIXELS && click.timeStamp - this.#drawnAtMs < DOUBLE_TAP_MS;
  }
}
