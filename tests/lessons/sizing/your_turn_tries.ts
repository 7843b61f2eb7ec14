// How a reader solves the three briefs of "Your turn".

/** For each brief: the sites that get a member in the wrong try, what that plays, and those added to mend it. */
export const TRIES = [
  {
    wrong: "ABC",
    verdict: "stops",
    marks: ["met", "broken"],
    drawn: { upgraded: 1, failed: 1, failedSites: 0 },
    en: "Only 1 of 3 is left",
    zh: "3 个成员只剩 1 个",
    right: "BC",
  },
  {
    wrong: "AABBB",
    verdict: "stops",
    marks: ["broken"],
    drawn: { upgraded: 0, failed: 3, failedSites: 1 },
    en: "Only 2 of 5 are left",
    zh: "5 个成员只剩 2 个",
    right: null,
  },
  {
    wrong: "BC",
    verdict: "slow",
    marks: ["met", "broken"],
    drawn: { upgraded: 1, failed: 0, failedSites: 0 },
    en: "a write takes 31 ms",
    zh: "一次写入要 31 ms",
    right: "AC",
  },
];
