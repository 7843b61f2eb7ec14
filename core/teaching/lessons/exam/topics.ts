// What exams on Raft and etcd ask, and the lesson that teaches each.

export const TOPICS = {
  figure8: "16-figure-8",
  ownTerm: "16-figure-8",
  preVote: "28-prevote",
  reads: "08-stale-leader",
  linearizable: "17-linearizable",
  snapshot: "09-crash",
  exactlyOnce: "19-exactly-once",
  oneAtATime: "18-two-majorities",
  joint: "18-two-majorities",
  sizing: "20-two-sites",
} as const;

export type Topic = keyof typeof TOPICS;
