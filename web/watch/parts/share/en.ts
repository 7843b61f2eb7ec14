// What Share says about a link or a file, in English. `zh.ts` has the same shape.

const typed = (count: number) =>
  count === 1 ? "1 typed key or value is" : `${count} typed keys and values are`;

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
  typed: {
    nothingYet: { link: "Nothing is copied yet. ", file: "Nothing is saved yet. ", embed: "" },
    found: (count: number, markedCount: number) =>
      `Whoever opens this run can read ${
        count === 1 ? "this typed key or value" : `these ${count} typed keys and values`
      } in full.${
        markedCount === 0
          ? ""
          : markedCount === 1
          ? " The marked one is not in the store, but the run still holds it."
          : ` The ${markedCount} marked ones are not in the store, but the run still holds them.`
      }`,
    list: "Typed keys and values",
    marks: { deleted: "deleted", overwritten: "overwritten", notStored: "not stored" },
    kinds: {
      prefix: "prefix",
      range: "keys from",
      account: "user or role",
      unreadable: "a torn or damaged record",
    },
    upTo: "up to",
    inFull: "Show them in full",
    goOn: { link: "Copy the link", file: "Save the file", embed: "Show the HTML" },
    without: {
      link: "Copy without the marked ones",
      file: "Save without the marked ones",
      embed: "Embed without the marked ones",
    },
    include: "Include everything",
    leftOut: (count: number) => `${typed(count)} left out`,
    included: (count: number) => `${typed(count)} included`,
  },
  fileHoldsMoment: "The file opens the cluster in its current state, without what led to it.",
};
