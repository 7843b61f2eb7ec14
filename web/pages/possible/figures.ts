// Figures 7 and 8 of the Raft paper as presets. Each Figure 7 preset has the leader, one featured follower
// and three others, to form a five-member cluster that could have elected that leader.

import { type Picture, pictureOf, type Terms } from "#core/teaching/possible/picture.ts";

const terms = (digits: string): Terms => [...digits].map(Number);

const LEADER = "1114455666";
const FOLLOWERS = {
  a: "111445566",
  b: "1114",
  c: "11144556666",
  d: "111445566677",
  e: "1114444",
  f: "11122233333",
} as const;

export interface Figure {
  readonly name: string;
  readonly picture: Picture;
  /** The two logs that the list shows. */
  readonly shown: readonly [Terms, Terms];
}

export const FIGURES: readonly Figure[] = [
  ...(Object.keys(FOLLOWERS) as (keyof typeof FOLLOWERS)[]).map((name): Figure => {
    const others = (["a", "b", "e", "c"] as const).filter((other) => other !== name).slice(0, 3);
    const logs = [LEADER, FOLLOWERS[name], ...others.map((other) => FOLLOWERS[other])].map(terms);
    return { name: `7 ${name}`, picture: pictureOf(logs, { leads: [0] }), shown: [logs[0]!, logs[1]!] };
  }),
  {
    name: "8",
    picture: pictureOf(["124", "12", "12", "1", "13"].map(terms)),
    shown: [terms("124"), terms("13")],
  },
];
