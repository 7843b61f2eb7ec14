/// <reference lib="dom" />
// Finds texts and controls of a page that overlap or are cut off. Runs inside the page.

/**
 * Returns one line for each fault: the two that overlap, or the one that is cut off. Runs inside the page, by
 * `page.evaluate`, and therefore uses nothing from outside of itself.
 */
export function layoutFaults(): string[] {
  /** Tolerance for rounded edges, and for letters that extend a little beyond their line. CSS pixels. */
  const TOLERANCE_PX = 1.5;
  const CONTROLS =
    "button, a[href], input, select, textarea, summary, [role=button], [role=slider], [role=tab], [role=menuitem]";
  /** Elements that are meant to cover others. */
  const LAYERS = ".float, .sheet, [role=dialog], [role=menu]";

  interface Box {
    left: number;
    top: number;
    right: number;
    bottom: number;
  }
  interface Item extends Box {
    readonly node: Element;
    readonly name: string;
    readonly layer: Element | null;
    readonly isRound: boolean;
  }

  // Most tests make the whole page transparent. (browser_context.ts)
  const adopted = document.adoptedStyleSheets;
  document.adoptedStyleSheets = [];

  const styles = new Map<Element, CSSStyleDeclaration>();
  const styleOf = (node: Element): CSSStyleDeclaration => {
    let style = styles.get(node);
    if (style === undefined) styles.set(node, style = getComputedStyle(node));
    return style;
  };
  const windowBox: Box = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };

  /** A menu, or a bar that stays visible while the rest scrolls under it. */
  const layers = new Map<Element, Element | null>();
  const layerOf = (node: Element | null): Element | null => {
    if (node === null || node === document.body) return null;
    let layer = layers.get(node);
    if (layer === undefined) {
      const style = styleOf(node);
      const isBar = style.position === "sticky" && style.backgroundColor !== "rgba(0, 0, 0, 0)";
      layers.set(node, layer = isBar || node.matches(LAYERS) ? node : layerOf(node.parentElement));
    }
    return layer;
  };

  /** The area that the ancestors leave visible; `hard`: the rest cannot be scrolled into view. */
  const views = new Map<Element, { seen: Box; hard: Box } | null>();
  const viewOf = (node: Element): { seen: Box; hard: Box } | null => {
    const known = views.get(node);
    if (known !== undefined) return known;
    const style = styleOf(node);
    const above = style.position === "fixed"
      ? null
      : style.position === "absolute" && node instanceof HTMLElement
      ? node.offsetParent
      : node.parentElement;
    const outer = above === null ? { seen: windowBox, hard: windowBox } : viewOf(above);
    const view = outer === null || style.clipPath === "inset(50%)" ? null : clip(node, style, outer);
    views.set(node, view);
    return view;
  };
  const clip = (node: Element, style: CSSStyleDeclaration, outer: { seen: Box; hard: Box }) => {
    const seen = { ...outer.seen };
    const hard = { ...outer.hard };
    const url = /url\("?#([^")]+)/.exec(style.clipPath)?.[1];
    const shape = url === undefined ? null : document.getElementById(url)?.querySelector("rect");
    const svg = (node as SVGElement).ownerSVGElement;
    if (shape && svg) {
      const { left, top } = svg.getBoundingClientRect();
      const [x, y, width, height] = ["x", "y", "width", "height"].map((name) =>
        Number(shape.getAttribute(name))
      );
      intersect(seen, {
        left: left + x!,
        top: top + y!,
        right: left + x! + width!,
        bottom: top + y! + height!,
      });
    }
    if (node === document.documentElement || (node instanceof SVGElement && svg)) return { seen, hard };
    const box = node.getBoundingClientRect();
    if (style.overflowX !== "visible") {
      const across = { ...windowBox, left: box.left, right: box.right, top: -Infinity, bottom: Infinity };
      intersect(seen, across);
      if (/hidden|clip/.test(style.overflowX)) intersect(hard, across);
      else hard.left = -Infinity, hard.right = Infinity;
    }
    if (style.overflowY !== "visible") {
      const down = { left: -Infinity, right: Infinity, top: box.top, bottom: box.bottom };
      intersect(seen, down);
      if (/hidden|clip/.test(style.overflowY)) intersect(hard, down);
      else hard.top = -Infinity, hard.bottom = Infinity;
    }
    return { seen, hard };
  };
  const intersect = (box: Box, other: Box): void => {
    box.left = Math.max(box.left, other.left);
    box.top = Math.max(box.top, other.top);
    box.right = Math.min(box.right, other.right);
    box.bottom = Math.min(box.bottom, other.bottom);
  };

  const faults: string[] = [];
  const items: Item[] = [];
  const addItem = (node: Element, name: string, whole: Box, isRound = false): void => {
    const view = viewOf(node);
    if (view === null) return;
    const box = { left: whole.left, top: whole.top, right: whole.right, bottom: whole.bottom };
    intersect(box, view.seen);
    if (box.right - box.left <= TOLERANCE_PX || box.bottom - box.top <= TOLERANCE_PX) return;
    const { hard } = view;
    const lost = Math.max(
      hard.left - whole.left,
      hard.top - whole.top,
      whole.right - hard.right,
      whole.bottom - hard.bottom,
    );
    if (lost > TOLERANCE_PX) faults.push(`${name} is cut off by ${Math.round(lost)} px`);
    items.push({ ...box, node, name, layer: layerOf(node), isRound });
  };
  const isShown = (node: Element): boolean =>
    node.checkVisibility({ visibilityProperty: true, opacityProperty: true });

  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const range = document.createRange();
  for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
    const node = text.parentElement!;
    const words = text.textContent!.trim();
    // Moving and fading elements may pass over everything.
    if (
      words === "" || node.closest("title, script, style, select, .flight, .replaced") !== null ||
      !isShown(node)
    ) {
      continue;
    }
    range.selectNodeContents(text);
    const size = parseFloat(styleOf(node).fontSize);
    for (const { left, top, right, bottom } of range.getClientRects()) {
      // A line's box is higher than its letters.
      const padding = Math.max((bottom - top - size) / 2, 0);
      addItem(node, `"${words.slice(0, 40)}"`, { left, top: top + padding, right, bottom: bottom - padding });
    }
  }
  for (const node of document.querySelectorAll(CONTROLS)) {
    const disc = node.querySelector(".disc");
    // Of the drawn elements, only members have a place of their own; cells and messages are placed by their
    // data.
    if (node instanceof SVGElement && disc === null) continue;
    if (!isShown(node) || node.matches(".veil, [type=file]")) continue;
    const name = node.getAttribute("aria-label") ?? node.textContent!.trim().slice(0, 30);
    addItem(node, `<${name}>`, (disc ?? node).getBoundingClientRect(), disc !== null);
  }

  const distance = (at: number, from: number, to: number) => Math.max(from - at, at - to, 0);
  const overlaps = (a: Item, b: Item): boolean => {
    const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
    const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
    if (across <= TOLERANCE_PX || down <= TOLERANCE_PX) return false;
    const [disc, other] = a.isRound ? [a, b] : [b, a];
    if (!disc.isRound) return true;
    const x = (disc.left + disc.right) / 2;
    const y = (disc.top + disc.bottom) / 2;
    const reach = other.isRound ? (other.right - other.left) / 2 : 0;
    const apart = other.isRound
      ? Math.hypot(x - (other.left + other.right) / 2, y - (other.top + other.bottom) / 2)
      : Math.hypot(distance(x, other.left, other.right), distance(y, other.top, other.bottom));
    return apart < (disc.right - disc.left) / 2 + reach - TOLERANCE_PX;
  };
  for (const [at, a] of items.entries()) {
    for (const b of items.slice(at + 1)) {
      if (a.layer !== b.layer || !overlaps(a, b) || a.node.contains(b.node) || b.node.contains(a.node)) {
        continue;
      }
      // A member's copy of a write and its applied value lie on its disc.
      if (a.node.closest("[data-copy], [data-value]") !== null && b.isRound) continue;
      faults.push(`${a.name} on ${b.name}`);
    }
  }
  document.adoptedStyleSheets = adopted;
  return [...new Set(faults)];
}
