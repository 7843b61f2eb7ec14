// The icon of each incident. It illustrates the title and never gives away the cause.

import { arrow, box, cells, mark, open, ring, type SignMark, stopped, up } from "#web/kit/geometry/signs.ts";

const client = (x: number, y: number) => mark("line", box(x, y - 4, 8, 8));
const three = [up(37, 6, 3), up(31, 23, 3), up(43, 23, 3)];

/** By the folder of the incident. */
export const INCIDENT_SIGNS: Readonly<Record<string, readonly SignMark[]>> = {
  "one-endpoint": [client(1, 15), mark("dashed", "M11 15H22"), mark("line", "M21 12l6 6m0-6l-6 6"), ...three],
  "quota-full": [
    mark("line", box(11, 2, 24, 26)),
    ...[4.5, 12, 19.5].map((y) => mark("solid", box(14, y, 18, 6))),
  ],
  "two-members": [open(11, 15, 7), mark("dashed", "M19 15h8"), stopped(35, 15, 7)],
  "wrong-url": [up(10, 15, 6), arrow(18, 28, 15), mark("dashed", ring(37, 15, 6))],
  "removed-member": [up(11, 6), up(4, 23), up(18, 23), mark("dashed", box(31, 8, 13, 14))],
  "slow-disk": [mark("line", "M1 7H9V24H15V7H25V24H33V7H45")],
  "new-cluster": [
    ...cells(3, "solid", "dashed", "solid", "dashed"),
    ...cells(17, "dashed", "solid", "dashed", "solid"),
  ],
  "no-majority": [up(23, 5), up(37, 13), stopped(31, 25), stopped(15, 25), stopped(9, 13)],
  "untested-snapshot": [1, 17, 33].map((x) => mark("line", `M${x} 7h8l4 4v12h-12Z`)),
  "silent-watchers": [
    ...cells(10, "solid", "solid"),
    mark("line", "M27 15q9-10 18 0q-9 10-18 0ZM30 23L42 7"),
  ],
  "corrupt-member": [client(1, 15), arrow(28, 12, 9), arrow(28, 12, 21), up(37, 8), open(37, 22)],
  "disk-full": [stopped(8, 15, 6), stopped(23, 15, 6), stopped(38, 15, 6)],
  "defrag-at-once": [mark("line", `${ring(23, 15, 12)}M23 6v9h6`)],
  "upgrade": [open(8, 22), open(23, 15), open(38, 8), arrow(26, 44, 25)],
  "wiped-disk": [up(7, 15, 6), arrow(15, 29, 15), mark("dashed", box(32, 8, 13, 14))],
  "out-of-memory": [mark("line", "M1 25L12 6V25H17L28 6V25H33L44 6V25")],
  "broken-switch": [
    ...cells(3, "solid", "solid", "dashed", "solid"),
    ...cells(17, "solid", "dashed", "solid", "solid"),
  ],
  "power-loss": [mark("line", "M26 2L15 17h8l-3 11L31 13h-8Z")],
  "pending-pods": cells(10, "solid", "solid", "dashed", "dashed"),
  "expired-certificates": [mark("line", "M17 7a10 10 0 1 0 12 0M23 2v13")],
};
