// Does for in-page navigation what a browser does on a page load: it updates the window title and moves the
// focus, and thus a screen reader, to the start of the view.

import { isFocusFree, moveFocus } from "#web/kit/focus_keeper.ts";

/** The controls that lead to other views. An open menu keeps the focus. */
const NAVIGATION = ":is(nav, header) :not([aria-expanded=true])";

/** The heading of the view; the playground has none but the name of the site. */
function headingOf(): HTMLElement | null {
  return document.querySelector<HTMLElement>("h1:not(.brand)");
}

/** Moves the focus past the navigation. */
export function focusView(): void {
  const start = headingOf() ?? document.querySelector<HTMLElement>("main");
  if (start === null) return;
  start.tabIndex = -1;
  moveFocus(start);
}

/** Moves the focus to a new view, unless the visitor or the view has already put it somewhere. */
export function followWithFocus(focusedAtDeparture: Element | null): void {
  const { activeElement } = document;
  const isLeftBehind = activeElement === focusedAtDeparture && activeElement?.matches(NAVIGATION);
  if (isFocusFree() || isLeftBehind) focusView();
}

/** @param siteTitle the title of a view without a heading. */
export function nameWindow(siteTitle: string): void {
  const heading = headingOf()?.textContent?.trim();
  document.title = heading ? `${heading} · Flotilla` : siteTitle;
}
