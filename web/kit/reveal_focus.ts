// Scrolls the focused control out from under a sticky bar. Browsers count it as in view there, and
// `scroll-padding` would need each bar's height, which changes with its text.

/** Reading begins at these. Their page decides where it scrolls to, unless the element is a lesson's title. */
const STARTS = "body, :is(h1:not([data-lesson] *), h2, main, div, section)[tabindex='-1']";

export function revealFocus(): void {
  const focused = document.activeElement;
  if (focused === null || focused.matches(STARTS)) return;
  const control = focused.closest("label") ?? focused;
  for (const block of ["center", "start", "end"] as const) {
    if (isInSight(control)) return;
    control.scrollIntoView({ block, inline: "nearest", behavior: "instant" });
  }
}

function isInSight(control: Element): boolean {
  const box = control.getClientRects()[0];
  if (box === undefined || box.height > innerHeight) return true;
  const topmost = document.elementFromPoint(box.left + box.width / 2, box.top + box.height / 2);
  // The middle of a shape can be empty.
  return (control.closest("svg") ?? control).contains(topmost);
}
