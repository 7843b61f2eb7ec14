// Actions in English: the label of each in the member's menu, and the sentence when it has happened.

import { linkChanges } from "./action_amounts.ts";
import { abbreviate } from "../../base/abbreviate.ts";
import type { ActionVerb } from "../actions/action_rows.ts";
import type { Wording } from "./sentences.ts";

export const LABELS_EN = {
  crash: "Crash",
  restart: "Restart",
  pause: "Pause",
  resume: "Resume",
  isolate: "Isolate",
  rejoin: "Rejoin",
  elect: "Elect",
  slowDisk: "Slow its disk",
  soundDisk: "Normal disk",
  slowNetwork: "Slow network",
  soundNetwork: "Normal network",
  fillDisk: "Fill its disk",
  freeDisk: "Free its disk",
  rotDisk: "Flip a disk bit",
  wipe: "Wipe its disk",
  fastClock: "Fast clock",
  soundClock: "Normal clock",
  transfer: "Make it leader",
  promote: "Promote",
  remove: "Remove it",
};

type ActionSentence = (a: string, b: string, names: readonly string[]) => Wording;

const LINK_PHRASES = [
  (ms: number) => ms === 0 ? "its usual delay" : `${Math.abs(ms)} ms ${ms > 0 ? "more" : "less"} delay`,
  (percent: number) => `${percent}% packet loss`,
  (percent: number) => `${percent}% duplication`,
  (kilobytes: number) => `a limit of ${kilobytes} kB/s`,
];

const ACTION_SENTENCES: Readonly<Record<ActionVerb, ActionSentence>> = {
  crash: (a) => [`${a} crashes.`, " It loses its memory but keeps its disk."],
  restart: (a) => [`${a} restarts`, " and reads its disk."],
  force: (a) => [`${a} is forced to start a new cluster.`, " It keeps only what it knows to be committed."],
  restoreSnapshot: (a) => [`${a} is restored as a new cluster.`, " It has only the writes in its snapshot."],
  pause: (a) => [`${a} is paused.`, " It neither receives nor sends messages."],
  resume: (a) => [`${a} resumes`, " and handles its queued messages."],
  elect: (a) => [`${a}'s election timeout fires now.`, " It requests votes."],
  transfer: (a) => [`Leadership is being transferred to ${a}.`, " It campaigns immediately."],
  slowDisk: (a, ms) =>
    ms === "0" ? `${a}'s disk is back to normal.` : `${a}'s disk takes ${ms} ms longer for each write.`,
  slowNetwork: (a, ms) =>
    ms === "0"
      ? `${a}'s network is back to normal.`
      : [`${a}'s network is slow.`, ` Its messages arrive ${ms} ms late.`],
  fillDisk: (a) => [`${a}'s disk is full.`, " Its next write fails, and it stops."],
  freeDisk: (a) => `${a}'s disk has free space again.`,
  tightenDisk: (a) => [`${a}'s disk is almost full.`, " Its log still fits, but a snapshot does not."],
  corruptDisk: (a) => [`A bit has flipped on ${a}'s disk.`, " The next read fails its checksum."],
  wipe: (a) => [`${a}'s disk is wiped.`, " Its votes are lost, so it must be replaced."],
  restoreDisk: (a) => `${a} has its old disk again.`,
  clock: (a, percent) =>
    percent === "100"
      ? `${a}'s clock is back to normal.`
      : `${a}'s clock runs at ${percent}% of the usual speed.`,
  leap: (a, ms) => `${a}'s clock has jumped ${ms} ms ahead.`,
  timing: (_a, _b, names) => `The timing has changed: ${timingInEnglish(names, " is ").join(", ")}.`,
  pin: (a, b) => `${a}'s election timeout is set to ${b === "1" ? "1 tick" : `${b} ticks`}.`,
  alignTimers: () => ["The election timers are aligned.", " They have the same timeout."],
  spreadTimers: (a) => ["The election timers are staggered.", ` ${a} times out first.`],
  add: (a) => `The cluster is asked to add ${a}.`,
  "add learner": (a) => `The cluster is asked to add ${a} as a learner.`,
  join: (a) => [`${a} starts on an empty disk`, " and receives the log from the leader."],
  voters: (_a, _b, names) => ["The voters are changing to", ` ${names.join(", ")}.`],
  promote: (a) => `The cluster is asked to promote ${a} to a voter.`,
  remove: (a) => `The cluster is asked to remove ${a}.`,
  cut: (a, b) => [`The link between ${a} and ${b} is cut.`, " No messages get through."],
  "cut one way": (a, b) => [`${b} receives nothing from ${a}.`, ` ${a} still receives from ${b}.`],
  mend: (a, b) => `The link between ${a} and ${b} has healed.`,
  "mend one way": (a, b) => `${b} receives from ${a} again.`,
  partition: () => ["The network is partitioned.", " Members can reach only their own side."],
  heal: () => ["The network has healed.", " No link is cut."],
  link: (a, b, names) => {
    const changes = linkChanges(names.slice(2), LINK_PHRASES).join(" and ");
    return `The link between ${a} and ${b} ${changes ? `has ${changes}` : "is back to normal"}.`;
  },
  failSite: (a) => [`Site ${a} fails.`, " Its members crash, and keep their disks."],
  recoverSite: (a) => [`Site ${a} is back.`, " Its members read their disks."],
  cutSites: (a, b) => `The link between sites ${a} and ${b} is cut.`,
  healSites: (a, b) => `The link between sites ${a} and ${b} has healed.`,
  move: (a, b) => [`${a} is now in site ${b}.`, " In a real cluster, that takes a remove and an add."],
  roundTrip: (a, b, names) => `A round trip between sites ${a} and ${b} now takes ${names[2]} ms.`,
  "hold message": (a, b) => `A message from ${a} to ${b} is held back.`,
  "drop message": (a, b) => `A message from ${a} to ${b} is lost.`,
  "duplicate message": (a, b) => `A message from ${a} to ${b} arrives twice.`,
  "deliver message": (a, b) => `A message from ${a} to ${b} is delivered immediately.`,
  put: (a) => `A client writes ${a}.`,
  del: (a) => [`A client deletes ${a}.`, " That is an entry in the log, too."],
  get: (a) => `A client reads ${a}.`,
  load: () => "A generated load starts.",
  pauseClock: (why) =>
    why === "hidden"
      ? "The clock stops while the page is hidden."
      : "The clock stops: the page was too slow.",
  resumeClock: () => "The clock runs again.",
};

/** Each setting that an action has changed, joined to its new value by `verb`. */
export function timingInEnglish(amounts: readonly string[], verb: string): readonly string[] {
  const [roundTrip, heartbeat, min, max, loss] = amounts;
  const timeouts = min === max
    ? ["every election timeout", `${min} ms`]
    : ["the election timeout", `${min}–${max} ms`];
  return [
    roundTrip && ["the round trip", `${roundTrip} ms`],
    heartbeat && ["the heartbeat interval", `${heartbeat} ms`],
    min && timeouts,
    loss && ["message loss", `${loss}%`],
  ].flatMap((setting) => setting ? setting.join(verb) : []);
}

export function actionInEnglish(verb: ActionVerb, names: readonly string[]): Wording {
  const [a = "?", b = "?"] = names.map((name) => abbreviate(name));
  return ACTION_SENTENCES[verb](a, b, names);
}
