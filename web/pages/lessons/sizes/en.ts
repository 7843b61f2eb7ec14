// The texts of the clusters that stand side by side, and of the choice between them.

export const sizesEn = {
  members: (size: number) => `${size} members`,
  running: (count: number) => `${count} running`,
  leader: (number: number) => `member ${number} leads`,
  split: (counts: readonly number[]) => `split ${counts.join(" | ")}`,
  sides: ["left", "right"],
  waiting: "waiting…",
  written: "written",
  read: (pair: string | null) => `read ${pair ?? "nothing"}`,
  failed: "timed out",
  quorum: "Needed to write",
  share: (count: number, size: number) => `${count} of ${size}`,
  works: "works",
  oneSide: "one side",
  stops: "stops",
  minutes: (minutes: number) => `${minutes} min`,
  verdict: "Run three or five members.",
  choices: {
    3: {
      when: "Three is enough",
      why: "if you can accept an outage when a member fails during maintenance.",
      open: "Plan a cluster of three",
    },
    5: {
      when: "Five is worth it",
      why: "if you cannot. Kubernetes recommends five for production.",
      open: "Plan a cluster of five",
    },
  },
  zones: "Either way, spread the members over three zones, so that losing one leaves a majority.",
  further: "If you need it: sites, growth and disks",
};
