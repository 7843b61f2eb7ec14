// The texts of "Lose a write". zh.ts has the same shape.

const list = (names: readonly string[]) =>
  names.length === 1 ? names[0]! : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;

export const loseWriteEn = {
  moves: { crash: "Crash", restart: "Restart", isolate: "Isolate", rejoin: "Rejoin", campaign: "Campaign" },
  isolated: "isolated",
  disk: (hasWrite: boolean): string => hasWrite ? "y=2 is on its disk" : "y=2 is not on its disk",
  votes: {
    itself: "votes for itself",
    granted: "votes yes",
    olderLog: "no: my log is newer",
    down: "no reply",
    unreachable: "no reply",
  },
  start: "The leader, infra1, has crashed.",
  done: {
    crash: (name: string) => `${name} has crashed, but its disk is intact.`,
    restart: (name: string) => `${name} has restarted.`,
    isolate: (name: string) => `${name} is cut off from the others.`,
    rejoin: (name: string) => `${name} is connected again.`,
  },
  won: (name: string, { count, hadWrite }: { count: number; hadWrite: boolean }) =>
    hadWrite
      ? `${name} has y=2, and won with ${count} votes.`
      : `${name} won with ${count} votes, without y=2.`,
  defeated: (name: string, { count, needed }: { count: number; needed: number }) =>
    `${name} got only ${count} of the ${needed} votes that it needs.`,
  refused: (
    names: readonly string[],
    { candidate, isForWrite }: { candidate: string; isForWrite: boolean },
  ) => `${list(names)} refused: ${candidate}’s log is older${isForWrite ? ", and lacks y=2" : ""}.`,
  absent: (names: readonly string[]) => `${list(names)} are down or cut off, so no majority is left.`,
  alone: "It is cut off, so its requests reach nobody.",
  copies: (count: number) => `y=2 is on ${count} of 5 disks.`,
  doomed: (names: readonly string[]) =>
    `Only ${list(names)} still ${
      names.length === 1 ? "has" : "have"
    } y=2. The leader will overwrite that entry wherever it finds it.`,
  lost: "The leader’s log has won: y=2 is gone from every disk.",
  saved: "That committed it. Try again with another candidate.",
  again: "Try again",
  impossible: "It cannot be done",
};

export type LoseWriteStrings = typeof loseWriteEn;
