// Finds the items whose key spans hold a key, without looking at the others. (etcd's adt.IntervalTree)
//
// It is a treap, ordered by the start of each span. Each node knows the greatest end below it, so a search skips
// the subtrees that end before the key.

import { Prng } from "../../base/prng.ts";
import type { KeySpan, KeyText } from "./key_text.ts";

interface Node<Item> extends KeySpan {
  readonly item: Item;
  /** Counts the additions. */
  readonly order: number;
  /** Invariant: no child has a higher one. */
  readonly priority: number;
  endMax: KeyText;
  left: Tree<Item>;
  right: Tree<Item>;
}

type Tree<Item> = Node<Item> | null;

const PRIORITY_COUNT = 2 ** 30;

/** Searches return the items in the order in which they were added, whatever the shape of the tree. */
export class SpanIndex<Item extends { readonly span: KeySpan }> {
  readonly #nodes = new Map<Item, Node<Item>>();
  readonly #prng = new Prng(1);
  #root: Tree<Item> = null;
  #addedCount = 0;

  get size(): number {
    return this.#nodes.size;
  }

  add(item: Item): void {
    const { from, end } = item.span;
    const order = this.#addedCount++;
    const priority = this.#prng.below(PRIORITY_COUNT);
    const node: Node<Item> = { from, end, item, order, priority, endMax: end, left: null, right: null };
    this.#nodes.set(item, node);
    const [before, after] = splitAt(this.#root, node);
    this.#root = join(join(before, node), after);
  }

  delete(item: Item): void {
    const node = this.#nodes.get(item);
    if (node === undefined) return;
    this.#nodes.delete(item);
    this.#root = join(...splitAt(this.#root, node));
  }

  holding(key: KeyText): Item[] {
    const found: Node<Item>[] = [];
    collectHolding(this.#root, key, found);
    return itemsOf(found);
  }

  /** @param holdsAny whether a span holds any of the keys that are sought. */
  holdingAny(holdsAny: (span: KeySpan) => boolean): Item[] {
    const found: Node<Item>[] = [];
    const visit = (node: Tree<Item>, fromMin: KeyText): void => {
      if (node === null || !holdsAny({ from: fromMin, end: node.endMax })) return;
      visit(node.left, fromMin);
      if (holdsAny(node)) found.push(node);
      visit(node.right, node.from);
    };
    visit(this.#root, "");
    return itemsOf(found);
  }
}

/** The nodes before `pivot`, and those after it. Neither tree has the pivot itself. */
function splitAt<Item>(node: Tree<Item>, pivot: Node<Item>): [Tree<Item>, Tree<Item>] {
  if (node === null) return [null, null];
  if (node === pivot) return [node.left, node.right];
  const isBefore = node.from === pivot.from ? node.order < pivot.order : node.from < pivot.from;
  const [before, after] = splitAt(isBefore ? node.right : node.left, pivot);
  return isBefore ? [withChild(node, "right", before), after] : [before, withChild(node, "left", after)];
}

function join<Item>(before: Tree<Item>, after: Tree<Item>): Tree<Item> {
  if (before === null || after === null) return before ?? after;
  return before.priority > after.priority
    ? withChild(before, "right", join(before.right, after))
    : withChild(after, "left", join(before, after.left));
}

function withChild<Item>(node: Node<Item>, side: "left" | "right", child: Tree<Item>): Node<Item> {
  node[side] = child;
  node.endMax = node.end;
  if (node.left !== null && node.left.endMax > node.endMax) node.endMax = node.left.endMax;
  if (node.right !== null && node.right.endMax > node.endMax) node.endMax = node.right.endMax;
  return node;
}

function collectHolding<Item>(node: Tree<Item>, key: KeyText, found: Node<Item>[]): void {
  if (node === null || node.endMax <= key) return;
  collectHolding(node.left, key, found);
  if (key < node.from) return;
  if (key < node.end) found.push(node);
  collectHolding(node.right, key, found);
}

function itemsOf<Item>(nodes: Node<Item>[]): Item[] {
  if (nodes.length > 1) nodes.sort((a, b) => a.order - b.order);
  return nodes.map(({ item }) => item);
}
