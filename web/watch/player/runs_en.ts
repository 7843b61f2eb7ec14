// English strings about runs, time travel and invariants.

const plural = (
  count: number,
  one: string,
  many: string,
) => (count === 1 ? `1 ${one}` : `${count.toLocaleString("en")} ${many}`);

export const runsEn = {
  stepBack: "Previous event (Shift: previous notable event)",
  stepOn: "Next event (Shift: next notable event)",
  now: "Now",
  nowTitle: "Back to the present",
  past: (seconds: string, event: string) => `${seconds} s · ${event}`,
  noChange: "Time passed, and nothing changed.",
  fromStart: "Play from the start",
  inRecording: "in this recording",
  ownCluster: "Your cluster",
  backToOwn: "Back to your cluster",
  lastRun: {
    open: "Open your last run",
    lacksEnd: "It grew too long, so its end was not kept.",
    wasNotKept: {
      tooLong: "Your last run was too long to keep.",
      noRoom: "The browser had no room to keep your last run.",
    },
    isNotKept: {
      failed: "This run could not be saved, so a reload loses its newest chapters.",
      tooLong:
        "This run is now too long to keep: a reload loses its newest chapters. Share can save it as a file.",
      noRoom: "The browser has no room to keep this run, so a reload loses it. Share can save it as a file.",
    },
  },
  disagreesHere: "The replay of this moment differs from what was recorded.",
  branch: "Branch here",
  lanes: "Runs",
  watched: (seconds: string) => `no progress in ${seconds} s of cluster time`,
  runHasCode:
    "The members of this run execute code from this link or file. Read it first: it plays only when you allow it. The code runs in a sandbox, with no access to this page or the network.",
  playIt: "Play the run",
  leaveIt: "Leave it",
  withoutRule: "Without the rule",
  withRule: "With the rule",
  lane: (number: number) => `Run ${number}`,
  laneFrom: (number: number, parent: number, seconds: string) =>
    `Run ${number}, forked from run ${parent} at ${seconds} s`,
  compare: (number: number) => `Compare with run ${number}`,
  compareEnd: "End the comparison",
  diverged: "The runs differ",
  partedAt: (seconds: string) => `The runs differ from ${seconds} s`,
  correctRaft: "With correct Raft",
  ownRaft: "With your program",
  notParted: "No difference so far",
  nothing: "nothing",
  stopAt: "Stop at",
  stoppedAt: (event: string) => `Paused because “Stop at” is set to “${event}”.`,
  stops: {
    never: "nothing",
    candidate: "next candidate",
    leader: "next leader",
    commit: "next commit",
    overwritten: "overwritten entry",
    snapshot: "next snapshot",
    stopped: "next stop",
    violation: "violation",
  },
  simulator: "simulator",
  share: "Share this moment",
  shareShort: "Share",
  embed: "Embed",
  shareMore: "Files",
  download: "Download this run",
  tryOnEtcd: "Try this on real etcd",
  upload: "Open a run from a file",
  copied: "Link copied.",
  copyThis: "Copy this link:",
  linkHolds: {
    run: "It opens at this moment, with everything that led to it.",
    moment: "The link opens the cluster in its current state, without what led to it.",
  },
  later: {
    included: "The run goes on after this moment. Its later chapters, and their values, are included.",
    leftOut: "The shared run ends at this moment.",
  },
  leaveOutLater: "Leave out what comes later",
  longLink: (length: number) =>
    `This link has ${
      length.toLocaleString("en")
    } characters, and some chat programs take only 2,000. If it does not arrive whole, send the run as a file.`,
  limits: {
    tooLong: "This run is too long for a link. Download it to share all of it.",
    dropped:
      "This run has grown too large to share from its beginning. A file starts from a recent state of the cluster.",
  },
  earlierValues: "Links and files include earlier values, even of deleted keys.",
  saved: "The run is saved as a file.",
  disagrees:
    "This run was replayed, but differs at that event from what its sender saw. It may come from another version.",
  partlyOpened: (why: string) =>
    `This run cannot be replayed to its end: ${why}. Its earlier chapters still play.`,
  notOpened: {
    notARun: (_why: string) => "This is not a Flotilla run. Your cluster is unchanged.",
    newer: (_why: string) =>
      "This run was made by a newer version of Flotilla. Reload the page, and press “Load it” if a new version is offered. Then open the run again.",
    broken: (why: string) =>
      `This run cannot be opened: ${why}. Ask the sender to share it again. Your cluster is unchanged.`,
  },
  held: (count: number) => plural(count, "invariant holds", "invariants hold"),
  noneChecked: "No invariant is checked while this run plays",
  notChecked: "Invariants are not checked after restoring or forcing a new cluster",
  notCheckedAfterWipe: "Invariants are not checked once a member has run on a wiped disk",
  heldOver: (count: number) => `over ${plural(count, "check", "checks")}`,
  broken: (count: number) => count === 1 ? "1 invariant violated" : `1 of ${count} invariants violated`,
  atEvent: (event: number) => `at event ${event}`,
  proof: "Invariants",
  invariants: {
    oneLeaderPerTerm: "One leader per term",
    logMatching: "Log matching",
    leaderCompleteness: "Leaders have all committed entries",
    committedNeverChanges: "Committed entries never change",
    statesAgree: "Same log, same state",
    monotone: "Term and commit index never decrease",
    comesBack: "A member can restart from its own disk",
    linearizable: "Reads are linearizable",
    durableBeforeAnswer: "On disk before acknowledged",
    acknowledgedStays: "Acknowledged writes are durable",
    servedOnce: "A command takes effect once",
    leadershipStays: "A leader with a quorum is not deposed",
    watchTellsAll: "A watch sends each change once",
    leaseKept: "A lease never expires early",
    leaseEnds: "A lease expires unless renewed",
    convergence: "Without faults, members converge",
    assertion: "Internal checks pass",
  } as Readonly<Record<string, string>>,
  brokenAt: (
    event: number,
    names: string,
  ) => (names === "" ? `Violated at event ${event}.` : `Violated at event ${event}: ${names}.`),
  decided: "What caused it",
  stepBackTo: "Step back",
  close: "Close",
};
