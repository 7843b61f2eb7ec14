// Keeps changing text true while the browser translates the page.
//
// A translator replaces text nodes with <font> elements. Svelte keeps updating the detached nodes, and uses
// them as the ends of its blocks, so the reader would see an old sentence. Here the originals go back into
// the page, emptied, beside their translation. As soon as Svelte changes anything in their element, the
// translation is removed and the originals get their text back, for the translator to pick up again.

interface Translation {
  /** The element's children before it was translated. */
  readonly originals: readonly ChildNode[];
  /** The text of the originals that were emptied. */
  readonly hidden: Map<Node, string>;
  readonly foreign: ChildNode[];
}

const translations = new WeakMap<Node, Translation>();

export function keepTranslationsCurrent(): void {
  const observer = new MutationObserver((records) => {
    // The translator runs in tasks of its own, so a batch is either its work or the page's.
    if (records.some(addsFont)) adoptAll(records);
    else discardStale(records);
    observer.takeRecords();
  });
  observer.observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });
}

function addsFont({ addedNodes }: MutationRecord): boolean {
  return Array.prototype.some.call(addedNodes, isFont);
}

function isFont(node: Node): boolean {
  return node.nodeName === "FONT";
}

/** Plays the translator's changes backwards, to learn what each element held before. */
function adoptAll(records: readonly MutationRecord[]): void {
  const children = new Map<Element, ChildNode[]>();
  const texts = new Map<Node, string>();
  for (const { target, oldValue, previousSibling, addedNodes, removedNodes } of records.toReversed()) {
    if (!(target instanceof Element)) texts.set(target, oldValue ?? "");
    else if (target.closest("font") === null) {
      const nodes = children.get(target) ?? [...target.childNodes];
      const at = nodes.indexOf(previousSibling as ChildNode) + 1;
      children.set(target, nodes.toSpliced(at, addedNodes.length, ...removedNodes as NodeListOf<ChildNode>));
    }
  }
  for (const [element, originals] of children) adopt(element, { originals, texts });
}

function adopt(
  element: Element,
  before: { readonly originals: readonly ChildNode[]; readonly texts: ReadonlyMap<Node, string> },
): void {
  const { originals, hidden } = translations.get(element) ?? { ...before, hidden: new Map<Node, string>() };
  const foreign = [...element.childNodes].filter((node) => !originals.includes(node));
  for (const [at, node] of originals.entries()) {
    if (node.parentNode === element || node instanceof Element) continue;
    if (node.isConnected) node.replaceWith(node.cloneNode());
    if (!hidden.has(node)) hidden.set(node, before.texts.get(node) ?? node.nodeValue!);
    node.nodeValue = "";
    const previous = originals.slice(0, at).findLast(({ parentNode }) => parentNode === element);
    element.insertBefore(node, previous === undefined ? element.firstChild : previous.nextSibling);
  }
  // The translator also adds its own toolbar to the page, which replaces nothing.
  if (hidden.size > 0) translations.set(element, { originals, hidden, foreign });
}

function discardStale(records: readonly MutationRecord[]): void {
  const stale = new Map<Node, Translation>();
  for (const { type, target, addedNodes, removedNodes } of records) {
    const element = type === "childList" ? target : target.parentNode;
    const translation = element && translations.get(element);
    if (!translation) continue;
    stale.set(element, translation);
    translation.hidden.delete(target);
    // "Show original" may replace the translation with a copy of the text.
    if ([...removedNodes].some(isFont)) {
      const added = [...addedNodes as NodeListOf<ChildNode>];
      translation.foreign.push(...added.filter((node) => !translation.originals.includes(node)));
    }
  }
  for (const [element, { originals, hidden, foreign }] of stale) {
    translations.delete(element);
    for (const node of foreign) node.remove();
    for (const [node, text] of hidden) node.nodeValue = text;
    if (!records.some(({ target }) => target === element)) restoreOrder(element, originals);
  }
}

/** Another language may have needed the emphasised words or links in another order. */
function restoreOrder(element: Node, originals: readonly ChildNode[]): void {
  for (const [at, node] of originals.entries()) {
    const occupant = element.childNodes[at] ?? null;
    if (occupant !== node) element.insertBefore(node, occupant);
  }
}
