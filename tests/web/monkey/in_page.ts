/// <reference lib="dom" />
// The monkey's eyes. Each function runs in the page, so it uses nothing else of this module.

export type Use = "click" | "type" | "drag";

export interface Control {
  readonly name: string;
  readonly x: number;
  readonly y: number;
  /** Its share of the monkey's attention. */
  readonly weight: number;
}

/** The controls that a pointer can reach now, found by their explicit or implicit role. */
export function controlsFor(use: Use): Control[] {
  const selector = {
    click: "button, a[href], summary, select, [type=checkbox], [type=radio], [role=button], [role=tab], " +
      "[role^=menuitem], [role=option], [role=gridcell], [role=switch], [data-link], [data-flight]",
    type: "textarea, input:not([type=checkbox], [type=radio], [type=range], [type=file])",
    drag: "[data-member], [role=slider], [type=range], [draggable=true]",
  }[use];
  return [...document.querySelectorAll(selector)].flatMap((element) => {
    const box = element.getBoundingClientRect(), x = box.x + box.width / 2, y = box.y + box.height / 2;
    if (element.matches(":disabled") || !element.contains(document.elementFromPoint(x, y))) return [];
    const isLink = element instanceof HTMLAnchorElement;
    if (isLink && (element.origin !== location.origin || element.target !== "")) return [];
    const name = (element.ariaLabel || element.textContent || element.tagName).replace(/\s+/g, " ").slice(
      0,
      40,
    );
    const weight = element.closest("[role=menu], dialog, .primary") ? 30 : isLink ? 1 : 5;
    return [{ name, x, y, weight }];
  });
}

/** What is visibly wrong. */
export function visibleFaults(): string[] {
  if (document.body === null) return [];
  const labels = [...document.querySelectorAll("[aria-label]")].map(({ ariaLabel }) => ariaLabel);
  // Source code may contain any of the words below.
  const code = [...document.querySelectorAll<HTMLElement>("pre, code, .cm-editor")];
  const prose = code.reduce((text, { innerText }) => text.replace(innerText, ""), document.body.innerText);
  const garbage = /.{0,50}(undefined|NaN|\[object|Infinity).{0,30}/.exec([prose, ...labels].join("\n"))?.[0];
  // Other pages remove Raft's rules on purpose. So do some lessons, but those explain it in their own text.
  const violation = /^(#\/?)?$|^#\/run\?(?!(.*&)?[gm]=)/.test(location.hash)
    ? document.querySelector("[data-violation], [data-invariants=broken], .verdict.violation-text")
    : location.hash.startsWith("#/learn/")
    ? document.querySelector("[data-violation]")
    : null;
  // An exception in an action is caught, and ends up in a notice.
  const exception = [...document.querySelectorAll("[role=alert], [data-notice]")].find(({ textContent }) =>
    /is not a function|Cannot (read|set|destructure)|not iterable|no member [0-9a-f]{16}/.test(textContent!)
  );
  return [
    garbage && `garbage: ${garbage}`,
    violation && `violation: ${violation.textContent!.slice(0, 200)}`,
    exception && `notice: ${exception.textContent}`,
    document.documentElement.scrollWidth > innerWidth + 1 && `wider than its window of ${innerWidth} px`,
  ].filter((fault) => typeof fault === "string");
}

/** Keeps the monkey from printing, from opening windows, and from the pages that connect to other servers. */
export function fenceIn(): void {
  const turnBack = () =>
    /^#\/(attach|play|learn\/real-thing)/.test(location.hash) && history.replaceState(null, "", "#/");
  turnBack();
  for (const type of ["popstate", "hashchange"]) addEventListener(type, turnBack, { capture: true });
  Object.assign(globalThis, { print: () => {}, open: () => null });
}
