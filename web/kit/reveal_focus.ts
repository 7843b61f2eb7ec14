// Scrolls the focused control out from under a sticky bar. Browsers count it as in view there, and
// `scroll-padding` would need each bar's height, which changes with its text.

export function revealFocus(): void {
  const focused = document.activeElement;
  if (focused === null || focused.matches("body, :is(h1, h2, main, div, section)[tabindex='-1']")) {
    return;
  }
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
