// Shapes for the small monochrome illustrations in lists, in the stage's visual style. Each illustration is
// 46 by 30 units.

import { arcPath } from "./angles.ts";
import { CROWN } from "./marks.ts";

/** `wall` is striped as on the stage; `timer` is the stroke of an election timer. */
type Ink = "line" | "solid" | "faint" | "dashed" | "wall" | "timer" | "dial";

export interface SignMark {
  readonly d: string;
  readonly ink: Ink;
  /** Where the shape's own origin lies. */
  readonly at?: readonly [x: number, y: number];
  readonly scale?: number;
}

export const mark = (ink: Ink, d: string): SignMark => ({ ink, d });
export const ring = (x: number, y: number, r: number) =>
  `M${x - r} ${y}a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0Z`;
export const box = (x: number, y: number, width: number, height: number) =>
  `M${x} ${y}h${width}v${height}h${-width}Z`;
export const up = (x: number, y: number, r = 4.2) => mark("solid", ring(x, y, r));
export const open = (x: number, y: number, r = 4) => mark("line", ring(x, y, r));
export const timer = (x: number, r: number, from: number): readonly SignMark[] => [
  mark("dial", ring(x, 16, r)),
  mark("timer", arcPath({ x, y: 16 }, r, from, 270)),
  mark("line", `M${x} ${16 - r - 4}v7`),
];

export const crown = (x: number, y: number, ink: Ink = "solid"): SignMark => ({ ink, d: CROWN, at: [x, y] });
export const stopped = (x: number, y: number, r = 4): SignMark =>
  mark("line", `${ring(x, y, r)}M${x - r / 2} ${y - r / 2}l${r} ${r}m0 ${-r}l${-r} ${r}`);
export const arrow = (from: number, to: number, y: number, ink: Ink = "line"): SignMark => {
  const back = Math.sign(from - to) * 3;
  return mark(ink, `M${from} ${y}H${to}m${back} -3L${to} ${y}l${back} 3`);
};
/** A log from the left edge. */
export const cells = (y: number, ...inks: readonly Ink[]): readonly SignMark[] =>
  inks.map((ink, at) => mark(ink, box(2 + at * 11, y, 8.5, 10)));
/** Three members, of which one leads. */
export const CLUSTER: readonly SignMark[] = [
  crown(23, 6),
  open(10, 24, 4.5),
  open(36, 24, 4.5),
  mark("faint", "M19 13L13.5 19.5M27 13L32.5 19.5M16 24H30"),
];
/** Keys beside their values. */
export const KEYS: readonly SignMark[] = [4, 13, 22].flatMap((y, at) => [
  mark("solid", box(2, y, 12, 4)),
  mark("faint", `M18 ${y + 2}h${[24, 14, 20][at]}`),
]);
