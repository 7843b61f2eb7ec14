// English strings for the embedded view and the embed popover. `zh.ts` has the same shape.

export const embedEn = {
  run: "Run it",
  open: "Open in Flotilla",
  cluster: (members: number) => members === 1 ? "One member" : `A cluster of ${members} members`,
  clusterSays: "Each has its own timer. The first to time out starts an election.",
  shared: "A recorded run",
  sharedSays: "It is paused until you run it. Then select a member to crash it.",
  withoutRule: "Without this rule:",
  failed: (why: string) => `This cannot be shown: ${why}.`,
  lede: "Embed this run in your own page:",
  element: "With a script",
  frame: "Where scripts are not allowed",
  more: "Sizes, moments and events are described in docs/embedding.md.",
  holdsCode: "it contains code. Open it in Flotilla to read the code first",
  tooLong: "This moment is too large for a link. Save it as a file instead.",
  alt: "A Raft cluster",
};

export type EmbedStrings = typeof embedEn;
