// The icon of each exercise, drawn with the stage's symbols.

import type { DecisionKey } from "#core/cluster/student_code.ts";
import {
  arrow,
  box,
  cells,
  crown,
  mark,
  open,
  ring,
  type SignMark,
  timer,
  up,
} from "#web/kit/geometry/signs.ts";

const vote = (x: number, y: number, ink: SignMark["ink"] = "solid") =>
  mark(ink, `M${x} ${y - 5}l5 5l-5 5l-5 -5Z`);
const client = mark("line", box(1, 11, 8, 8));

export const EXERCISE_SIGNS: Readonly<Record<DecisionKey, readonly SignMark[]>> = {
  vote: [
    vote(7, 7),
    vote(7, 23),
    mark("line", "M14 8L29 13"),
    mark("dashed", "M14 22L29 17"),
    open(37, 15, 7),
  ],
  newerLog: [...cells(3, "line", "line", "line", "line"), ...cells(17, "line", "line", "solid")],
  quorum: [up(5, 15), up(16, 15), open(30, 15), open(41, 15), mark("dashed", "M23 2V28")],
  ballot: [vote(6, 15), vote(19, 15, "dashed"), mark("dashed", ring(37, 15, 7))],
  stepDown: [crown(9, 16), arrow(19, 29, 15), open(38, 15, 6)],
  forgetVote: [open(23, 15, 12), vote(23, 15)],
  append: [
    ...cells(3, "solid", "solid", "solid"),
    ...cells(17, "solid", "solid", "dashed"),
    mark("line", "M22.8 0V30"),
  ],
  leaderCommit: [...cells(3, "solid", "dashed"), ...cells(17, "solid", "dashed"), crown(36, 16)],
  followerCommit: [
    ...cells(3, "solid", "solid", "solid", "solid"),
    ...cells(17, "solid", "solid", "dashed", "dashed"),
  ],
  disk: [
    mark("line", "M2 8a9 3.5 0 0 1 18 0v14a9 3.5 0 0 1 -18 0ZM2 8a9 3.5 0 0 0 18 0M29 8v14M43 8v14"),
    up(36, 15, 3.5),
  ],
  read: [client, arrow(12, 26, 11), arrow(26, 12, 19, "dashed"), crown(37, 16)],
  electionTimer: [open(5, 16, 3.5), arrow(11, 19, 16), ...timer(33, 9, 150)],
  lateAnswer: [vote(6, 22, "line"), mark("dashed", "M12 20Q20 -2 30 10"), open(37, 15, 7)],
  retry: [
    client,
    arrow(12, 30, 9),
    arrow(12, 30, 21),
    mark("solid", box(34, 4, 9, 10)),
    mark("dashed", box(34, 16, 9, 10)),
  ],
};
