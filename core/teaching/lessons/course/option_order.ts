// The order in which a question shows its options, so that an option's position says nothing about it.

import { Prng } from "#core/base/prng.ts";
import type { Prediction } from "./lesson.ts";

/** The same seed gives the same order. A question that asks for an order never starts solved. */
export function shuffledOptions(
  { id, kind, options, isScale, right }: Prediction,
  seed: number,
): readonly string[] {
  if (isScale) return options;
  const prng = new Prng(
    [...id].reduce((hash, letter) => (Math.imul(hash, 31) + letter.charCodeAt(0)) >>> 0, seed),
  );
  for (;;) {
    const left = [...options];
    const order = options.map(() => left.splice(prng.below(left.length), 1)[0]!);
    if (kind !== "order" || order.join() !== right.join()) return order;
  }
}
