// English strings for the embedded view. `zh.ts` has the same shape.

export const embedEn = {
  run: "Run it",
  open: "Open in Flotilla",
  cluster: (members: number) => members === 1 ? "One member" : `A cluster of ${members} members`,
  clusterSays: "Each has its own timer. The first to time out starts an election.",
  shared: "A recorded run",
  sharedSays: "It is paused until you run it. Then select a member to crash it.",
  withoutRule: "Without this rule:",
  failed: (why: string) => `This cannot be shown: ${why}.`,
  holdsCode: "it contains code. Open it in Flotilla to read the code first",
};

export type EmbedStrings = typeof embedEn;
