// English strings for the embed popover. `zh.ts` has the same shape.

export const embedLinesEn = {
  lede: "Embed this run in your own page:",
  element: "With a script",
  frame: "Where scripts are not allowed",
  more: "Sizes, moments and events are described in docs/embedding.md.",
  tooLong: "This moment is too large for a link. Save it as a file instead.",
  alt: "A Raft cluster",
};

export type EmbedLinesStrings = typeof embedLinesEn;
