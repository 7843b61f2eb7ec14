// Each frame of a cluster is made anew, but most of its parts equal those of the frame before. Equal parts
// keep their identity here, so that the code that draws them can find changes by comparing references.

/**
 * `next`, with every part that equals its counterpart in `before` replaced by that counterpart; `before`
 * itself when all parts are equal. For plain data: objects, arrays, and values compared by `Object.is`, which
 * include instances of classes.
 * @param depth how many levels to compare. Deeper values count as equal only when they are identical.
 */
export function keepEqual<T>(before: unknown, next: T, depth = Infinity): T {
  if (Object.is(before, next) || depth === 0) return next;
  if (Array.isArray(next)) return Array.isArray(before) ? keepEqualList(before, next, depth - 1) : next;
  if (!isPlain(before) || !isPlain(next)) return next;
  let isEqual = true;
  let count = 0;
  let kept: Record<string, unknown> | null = null;
  for (const name in next) {
    const part = keepEqual(before[name], next[name], depth - 1);
    if (part !== next[name]) (kept ??= { ...next })[name] = part;
    if (!Object.is(part, before[name])) isEqual = false;
    count += 1;
  }
  if (isEqual) {
    for (const name in before) {
      if (name in next) count -= 1;
      else isEqual = false;
    }
  }
  return (isEqual && count === 0 ? before : kept ?? next) as T;
}

/**
 * Wraps a computation so that equal parts of its last result keep their identity. Code that depends on them
 * does not run again. For Svelte's `$derived.by`.
 */
export function withStableIdentity<T>(compute: () => T): () => T {
  let last: T | undefined;
  return () => (last = keepEqual(last, compute()));
}

function keepEqualList<T extends readonly unknown[]>(before: readonly unknown[], next: T, depth: number): T {
  let isEqual = before.length === next.length;
  let kept: unknown[] | null = null;
  for (let at = 0; at < next.length; at++) {
    const part = keepEqual(before[at], next[at], depth);
    if (part !== next[at]) (kept ??= [...next])[at] = part;
    if (isEqual && !Object.is(part, before[at])) isEqual = false;
  }
  return (isEqual ? before : kept ?? next) as T;
}

function isPlain(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}
