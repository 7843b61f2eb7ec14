// What a browser does by itself when another document opens: the window's title names the view, and the focus, and with
// it a screen reader, is at its beginning.

const LOOK_MS = 50;
/** The controls that lead to other views. An open menu would close if it lost the focus. */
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
  start.focus({ preventScroll: true });
}

/**
 * Names the window after the view that opens.
 * @param name the site's own title, which a view without a heading keeps.
 * @param isNew another view was there before, so the focus follows.
 * @returns a function that stops waiting for the view.
 */
export function enterView(name: string, isNew: boolean): () => void {
  document.title = name;
  const opener = document.activeElement;
  const look = setInterval(() => {
    const heading = headingOf();
    // On a slow connection this can take any time. The next view ends the wait.
    if (heading === null && document.querySelector("[data-member]") === null) return;
    clearInterval(look);
    const title = heading?.textContent?.trim() ?? "";
    document.title = title === "" ? name : `${title} · Flotilla`;
    const { activeElement } = document;
    // The focus stays where the visitor or the new view has put it in the meantime.
    const isLeftBehind = activeElement === opener && opener?.matches(NAVIGATION);
    if (isNew && (activeElement === document.body || isLeftBehind)) focusView();
  }, LOOK_MS);
  return () => clearInterval(look);
}
