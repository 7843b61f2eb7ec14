// What Share says about a link or a file, in English. `zh.ts` has the same shape.

export const shareEn = {
  runHasCode:
    "The members of this run execute code from this link or file. Read it first: it plays only when you allow it. The code runs in a sandbox, with no access to this page or the network.",
  playIt: "Play the run",
  leaveIt: "Leave it",
  linkHolds: {
    run: "It opens at this moment, with everything that led to it.",
    moment: "The link opens the cluster in its current state, without what led to it.",
  },
  later: {
    included: "The run goes on after this moment. Its later chapters, and their values, are included.",
    leftOut: "The shared run ends at this moment.",
  },
  includeLater: "Share the whole run, with what comes later",
  longLink: (length: number) =>
    `This link has ${
      length.toLocaleString("en")
    } characters, and some chat programs take only 2,000. If it does not arrive whole, send the run as a file.`,
  limits: {
    tooLong: "This run is too long for a link. Download it to share all of it.",
    dropped:
      "This run has grown too large to share from its beginning. A file starts from a recent state of the cluster.",
  },
  unseen: {
    found:
      "The cluster’s log still holds deleted or overwritten values that “What happened” does not mention. Their keys:",
    nothingYet: { link: "Nothing is copied yet. ", file: "Nothing is saved yet. ", embed: "" },
    without: {
      link: "Copy a link without these keys",
      file: "Save a file without these keys",
      embed: "Embed without these keys",
    },
    include: "Include them",
    leftOut: "These keys are left out:",
    included: "Earlier values of these keys are included:",
  },
  fileHoldsMoment: "The file opens the cluster in its current state, without what led to it.",
};
