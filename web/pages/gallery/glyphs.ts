// A 52 x 32 icon for each rule, drawn with the stage's symbols for members, votes, entries, partitions and
// leaders.

import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import { box, crown as fullCrown, mark, open, ring, type SignMark, up } from "#web/kit/geometry/signs.ts";

const line = (d: string): SignMark => mark("line", d);
const member = (x: number, y: number, r = 4.5): SignMark => open(x, y, r);
const hearing = (x: number, y: number, r = 3.5): SignMark => up(x, y, r);
const entry = (x: number, y: number, w = 8, h = 9): SignMark => mark("solid", box(x, y, w, h));
const other = (x: number, y: number, w = 8, h = 9): SignMark => line(box(x, y, w, h));
const gone = (x: number, y: number): SignMark => mark("dashed", box(x, y, 8, 9));
const vote = (x: number, y: number, r = 6): SignMark =>
  line(
    `M${x} ${y - r}L${x + r} ${y}L${x} ${y + r}L${x - r} ${y}ZM${x - r / 2} ${y}h${r}M${x} ${y - r / 2}v${r}`,
  );
const wall = (x: number): SignMark => mark("wall", `M${x} 3V29`);
const crown = (x: number, y: number): SignMark => ({ ...fullCrown(x, y), scale: 0.85 });
const cross = (x: number, y: number): SignMark => line(`M${x - 3} ${y - 3}l6 6m0-6l-6 6`);
const arrow = (x: number, y: number, length: number): SignMark => line(`M${x} ${y}h${length}m-4-4l4 4l-4 4`);
const row = (x: number, y: number, count: number): SignMark[] =>
  Array.from({ length: count }, (_, at) => entry(x + at * 10, y));

export const GLYPHS: Readonly<Record<BrokenRuleKey, readonly SignMark[]>> = {
  oneVotePerTerm: [member(26, 26), line("M22 22L14 12M30 22L38 12"), vote(11, 7), vote(41, 7)],
  voteOnDiskFirst: [member(10, 16), vote(27, 16), line("M38 8v16M43 8v16")],
  candidateNotBehind: [...row(7, 5, 4), ...row(7, 19, 2), line("M41 20v7M37.5 23.5h7")],
  lastTermBeforeLength: [...row(7, 5, 3), other(37, 5), ...row(7, 19, 2)],
  oneVotePerMember: [member(9, 16), vote(27, 16), vote(38, 16)],
  moreThanHalf: [hearing(6, 16), hearing(16, 16), wall(26), hearing(36, 16), hearing(46, 16)],
  higherTermEndsLeadership: [crown(11, 16), arrow(20, 16, 11), member(41, 16)],
  stepDownKeepsVote: [member(12, 16), vote(12, 16, 2.4), line("M22 16h8"), mark("dashed", ring(41, 16, 4.5))],
  appendNamesPrevious: [...row(7, 5, 4), entry(7, 19), other(17, 19), entry(27, 19)],
  cutOnlyWhereTermsDiffer: [
    entry(7, 13),
    entry(17, 13),
    line("M28 6v22"),
    gone(31, 13),
    gone(41, 13),
    cross(41, 5),
  ],
  countOnlyOwnTerm: [
    ...[3, 12, 21].flatMap((y) => [entry(7, y, 8, 6), entry(17, y, 8, 6)]),
    line("M30 3v26"),
    crown(41, 16),
  ],
  commitWhatWasCompared: [
    ...row(7, 5, 2),
    ...row(7, 19, 2),
    other(30, 19),
    other(40, 19),
    line("M27.5 2v28"),
  ],
  onDiskBeforeAcknowledged: [
    line("M6 9a8 3 0 1 0 16 0a8 3 0 1 0 -16 0v13c0 1.7 3.6 3 8 3s8-1.3 8-3V9"),
    arrow(29, 16, 14),
    cross(35, 7),
  ],
  snapshotBeforeCut: [entry(6, 11, 12, 11), gone(23, 12), gone(34, 12), cross(32, 5)],
  readAsksQuorum: [crown(11, 16), wall(25), line("M40 10L46 22H34Z")],
  oneChangeAtATime: [
    hearing(8, 9),
    hearing(19, 9),
    hearing(30, 9),
    member(44, 9, 3.5),
    member(8, 24, 3.5),
    hearing(22, 24),
    hearing(33, 24),
    hearing(44, 24),
    mark("dashed", "M3 16.5h46"),
  ],
  randomTimeouts: [
    member(10, 16, 6),
    member(26, 16, 6),
    member(42, 16, 6),
    line("M10 16v-4M26 16v-4M42 16v-4"),
  ],
  askBeforeTerm: [member(11, 16), line("M20 12h4M28 12h4M36 12h4M20 20h2M30 20h2"), crown(44, 16)],
  onlyPresentLeaderHoldsOff: [
    crown(10, 16),
    arrow(19, 16, 9),
    member(40, 16, 6),
    line("M40 16v-4M46 7a9 9 0 0 0-12 0"),
  ],
};
