// The texts of the time bar in English.

import type { TrackMark } from "./time_track.ts";
import { plural } from "../headline/situation_en.ts";

export const playerEn = {
  time: {
    /** What each mark above the time line is. */
    marks: {
      preVote: "A member requests pre-votes",
      candidate: "A member requests votes",
      voteYes: "A vote",
      request: "A client’s request",
      snapshot: "A snapshot",
      leader: "A new leader",
      leaderLost: "A leader steps down",
      commit: "An entry is committed",
      crash: "A member stops",
      silent: "A member stops responding",
      added: "A member is added",
      removed: "A member is removed",
      back: "A member is back",
      cut: "The network is partitioned or healed",
    } satisfies Record<TrackMark, string>,
    label: "Time",
    pause: "Pause the clock",
    run: "Resume the clock",
    step: "Run to the next event",
    speed: "speed",
    slider: "Speed of the cluster’s clock",
    auto: "auto",
    autoTitle: "Fast between events, slow during elections",
    hurry: "Speed up",
    at: (seconds: string, event: number) => `${seconds} s of cluster time · event ${event}`,
    seconds: (seconds: string) => `${seconds} s`,
    seed: "Seed",
    track: "Timeline",
    start: "start",
    replayed: (count: number) => `replayed ${plural(count, "entry", "entries")}`,
  },
};
