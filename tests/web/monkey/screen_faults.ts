/// <reference lib="dom" />
// What must hold on any screen. Each function runs in the page, in any browser, so it uses nothing else of this
// module.

export const SCREEN_CHECKS = [coveredControls, crowdedMembers, cutTexts];

/** The visible, enabled controls that a press would miss. Menus and dialogs may cover them. */
export function coveredControls(): string[] {
  const CONTROLS =
    "button, a[href], summary, select, input, textarea, [role=tab], [role=slider], [data-member][role=button]";
  const LAYERS = "[role=menu], [role=dialog], dialog, .veil, .skip:focus-visible";
  /** Pixels from a control's edge. */
  const INSET = 4;
  const nameOf = (one: Element) =>
    `${one.localName} "${(one.ariaLabel || one.textContent!).replace(/\s+/g, " ").trim().slice(0, 30)}"`;
  const ancestorsOf = (one: Element | null): Element[] => one ? [one, ...ancestorsOf(one.parentElement)] : [];
  const isClipped = (control: Element, x: number, y: number) =>
    ancestorsOf(control).some((one) => {
      const { overflow, clipPath } = getComputedStyle(one);
      if (one === document.documentElement || (overflow === "visible" && clipPath === "none")) return false;
      const { left, top, right, bottom } = one.getBoundingClientRect();
      const scrollbar = one instanceof HTMLElement ? one.offsetWidth - one.clientWidth : 0;
      return clipPath !== "none" || x < left + 2 || x > right - scrollbar - 2 || y < top + 2 ||
        y > bottom - 2;
    });
  /** The rest scrolls out from under such a bar. */
  const isBar = (one: Element) => getComputedStyle(one).position === "sticky";

  const modal = document.querySelector("dialog:modal");
  return [...(modal ?? document).querySelectorAll(CONTROLS)].flatMap((control) => {
    const box = (control.querySelector(".disc") ?? control).getClientRects()[0];
    const isOff = control.matches(":disabled, [aria-disabled=true], [aria-hidden=true], [inert] *");
    if (!box || box.width < 3 * INSET || isOff || !control.checkVisibility({ visibilityProperty: true })) {
      return [];
    }
    if (control instanceof SVGElement && control.closest(".knife, .reported")) return [];

    const [x, y] = [box.left + box.width / 2, box.top + box.height / 2];
    const edges = [
      [box.left + INSET, y],
      [box.right - INSET, y],
      [x, box.top + INSET],
      [x, box.bottom - INSET],
    ];
    const covers = [[x, y], ...control instanceof SVGElement ? [] : edges].flatMap(([x, y]) => {
      const hit = document.elementFromPoint(x, y);
      if (hit === null || (control.closest("label") ?? control).contains(hit)) return [];
      const isMeant = ancestorsOf(hit).some((one) =>
        !one.contains(control) && (one.matches(LAYERS) || isBar(one))
      );
      return isMeant || isClipped(control, x, y) ? [] : [hit];
    });
    return covers.slice(0, 1).map((hit) => `covered: ${nameOf(control)} by ${nameOf(hit)}`);
  });
}

/** Members that touch each other or leave their stage, and a headline that leaves its room. */
export function crowdedMembers(): string[] {
  const TOLERANCE = 2;
  const faults: string[] = [];
  const meet = (a: DOMRect, b: DOMRect) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > TOLERANCE &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > TOLERANCE;
  const rows = [...document.querySelectorAll("[data-headline] :is(h2, p)")].map((row) =>
    row.getBoundingClientRect()
  );
  for (const part of document.querySelectorAll(".stage, .actions, .matrix")) {
    // The buttons and the log can scroll under it.
    const box = part.getBoundingClientRect();
    const isScrolled = (part.closest(".scrolls")?.scrollTop ?? 0) > 0;
    if (!isScrolled && rows.some((row) => meet(row, box))) {
      faults.push(`the headline lies on .${part.classList[0]}`);
    }
  }

  for (const stage of document.querySelectorAll(".stage")) {
    const room = stage.getBoundingClientRect();
    const discs = [...stage.querySelectorAll<SVGElement>("[data-member]")].map((member) => {
      const circles = [...member.querySelectorAll("circle:not(.hit, .selected-halo, .violated)")];
      const [box] = circles.map((one) => one.getBoundingClientRect()).sort((a, b) => b.width - a.width);
      return {
        name: member.dataset.member,
        x: box.x + box.width / 2,
        y: box.y + box.height / 2,
        r: box.width / 2,
      };
    });
    for (const [at, { name, x, y, r }] of discs.entries()) {
      const margin = Math.min(x - room.left, room.right - x, y - room.top, room.bottom - y) - r;
      if (margin < -TOLERANCE) faults.push(`${name} leaves the stage`);
      const touched = discs.slice(at + 1).find((other) =>
        Math.hypot(x - other.x, y - other.y) < r + other.r - TOLERANCE
      );
      if (touched) faults.push(`${name} overlaps ${touched.name}`);
    }
  }
  return faults;
}

/** Texts that a box cuts in mid-sentence, without an ellipsis or a way to scroll. */
export function cutTexts(): string[] {
  const faults: string[] = [];
  const range = document.createRange();
  /** The nearest box that hides what leaves it. */
  const clipOf = (one: Element | null): Element | null =>
    one === null || getComputedStyle(one).overflow !== "visible"
      ? one
      : getComputedStyle(one).position === "fixed"
      ? null
      : clipOf(one.parentElement);
  const lastSeen = new Map<Element, string>();

  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
    const [parent, words] = [text.parentElement!, text.textContent!.trim()];
    if (words === "" || parent.closest("title, select, textarea, .flight, .skip")) continue;
    const clip = parent.checkVisibility({ visibilityProperty: true }) ? clipOf(parent) : null;
    if (clip === null || clip === document.body || clip === document.documentElement) continue;
    const { overflowX, overflowY, textOverflow, webkitLineClamp, clipPath } = getComputedStyle(clip);
    const hasSign = textOverflow === "ellipsis" || webkitLineClamp !== "none";
    if (hasSign || clipPath !== "none" || /auto|scroll/.test(overflowX + overflowY)) continue;

    const room = clip.getBoundingClientRect();
    // A line's box is higher than its letters.
    const slack = parseFloat(getComputedStyle(parent).fontSize) * 0.4;
    range.selectNodeContents(text);
    const lines = [...range.getClientRects()].filter(({ width }) => width > 0);
    const whole = lines.filter(({ left, top, right, bottom }) =>
      left > room.left - 2 && right < room.right + 2 && top > room.top - slack && bottom < room.bottom + slack
    );
    const isUnseen = lines.every(({ left, top, right, bottom }) =>
      right < room.left + 2 || left > room.right - 2 || bottom < room.top + slack || top > room.bottom - slack
    );
    const before = lastSeen.get(clip) ?? ".";
    if (whole.length === lines.length) lastSeen.set(clip, words);
    else if (!isUnseen) faults.push(`cut: "${words.slice(0, 40)}"`);
    else if (!/[.!?。！？]$/.test(before)) faults.push(`cut: nothing follows "${before.slice(-40)}"`);
  }
  return [...new Set(faults)];
}

/** The focus ring, unless it is that of a text field, which everyone gets. */
export function shownRing(): string[] {
  const focused = document.activeElement;
  const isField = "textarea, [contenteditable], input:not([type=checkbox], [type=radio], [type=range])";
  if (focused === null || !focused.matches(":focus-visible") || focused.matches(isField)) return [];
  const style = getComputedStyle(focused);
  const hasRing = focused instanceof SVGElement
    ? style.getPropertyValue("--focus").trim() !== "transparent"
    : style.outlineStyle !== "none";
  const name = (focused.ariaLabel || focused.textContent!).trim().slice(0, 30);
  return hasRing ? [`a ring around ${focused.localName} "${name}"`] : [];
}

/** How far the page and its main parts are scrolled, once that has come to rest. Lists that follow the run are left out. */
export async function scrollPositions(): Promise<string> {
  const read = () =>
    [...document.querySelectorAll("html, body, #app, main, .page-layout, .centre, [data-lesson]")]
      .filter(({ scrollTop }) => scrollTop > 0)
      .map((one) => `${one.localName} at ${Math.round(one.scrollTop)}`).join(", ") || "the top";
  for (let before = read();; before = read()) {
    await new Promise(requestAnimationFrame);
    if (read() === before) return before;
  }
}
