// How a reader solves the three briefs of "Your turn".

/** For each brief: the sites that get a member in the wrong try, what that plays, and those added to mend it. */
export const TRIES = [
  {
    wrong: "ABC",
    verdict: "stops",
    stoppedCount: 2,
    en: "two members down, 1 of 3 is left",
    zh: "3 个成员还剩 1 个",
    right: "BC",
  },
  {
    wrong: "AABBB",
    verdict: "stops",
    stoppedCount: 3,
    en: "Without zone B, 2 of 5",
    zh: "失去可用区 B 后",
    right: null,
  },
  {
    wrong: "BC",
    verdict: "slow",
    stoppedCount: 1,
    en: "a write takes 31 ms",
    zh: "一次写入要 31 ms",
    right: "AC",
  },
];
