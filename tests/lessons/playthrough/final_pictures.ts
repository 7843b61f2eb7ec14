// For each step: its right answer, and what the picture must show when the explanation appears. The picture is
// read from the page, in English, without the labels that the lesson wrote. " | " separates its parts.

import { type Lesson, type LessonStep, plainText } from "#core/teaching/lessons/mod.ts";
import { lessonNameOf } from "#web/addresses/lessons.ts";

/** The answer is empty for a step without a question. */
type Expectation = readonly [answer: string, ...shown: (string | RegExp)[]];

const each = (members: readonly number[], text: string) => members.map((number) => `infra${number}${text}`);
const NO_QUORUM = "Only 2 of the 3 votes needed";

const FINAL_PICTURES: Readonly<Record<string, Readonly<Record<string, Expectation>>>> = {
  "meet-the-crew": {
    problem: ["It cannot tell why", "The write timed out", ...each([1, 2], ", running, x=1")],
    crash: ["They hold an election", "infra1, stopped", "infra3 won term 3 with 2 of 3 votes"],
    back: ["infra3", "infra3, leader", "infra1, follower"],
    write: [
      "It sends the write to the leader",
      "succeeded",
      "infra3, leader",
      "client at infra1: put x=3, ✓ OK",
      ...each([1, 2, 3], ": x is 3"),
    ],
  },
  election: {
    crash: ["Three", "infra3, leader", /(follower, term 3, (voted )?for infra3.*){3}/],
    split: ["None", "There is no leader", ...each([2, 4], ", 2 votes, term 3")],
    retry: ["", "won term 4"],
  },
  prevote: {
    prevote: [
      "A follower, in infra5's term",
      "There is no leader",
      /infra1, stepped down, (term \d).*infra5, 1 vote, \1/,
    ],
    trial: ["Term 2", /^(?!.*(?:partition|stopped))/, "infra1, leader, term 2", "infra5, follower, term 2"],
  },
  commit: {
    quorum: [
      "2",
      "succeeded",
      ...each([2, 3], ": x=1 (term 2)"),
      ...each([4, 5], ": x=1 (term 2, not on disk yet)"),
    ],
    ends: ["It is committed", "infra2, leader", ...each([2, 3, 4, 5], ": y=2 (term 2, committed)")],
    lose: [
      "",
      "y=2 is gone from every disk",
      /(x=1 \(term 2, committed\), empty \(term 3, committed\).*){5}/,
    ],
    keep: ["", "infra2 and infra3 refused", "only 2 logs lack y=2"],
  },
  "your-cluster": { run: ["", /^(?!.*(?:partition|stopped))/, /infra1: x=1[^;]*x=2/] },
  "service-discovery": {
    crash: [
      "After 10 seconds",
      "service at infra2: api1, ✕ crashed",
      "gateway at infra3: watch /services/, ✓ lists nothing",
      "infra1: no lease",
      ...each([1, 2, 3], ": no api1"),
    ],
    silent: [
      "Nothing",
      "gateway at infra3: watch /services/, silent, lists api1",
      "gateway at infra1: requires a leader, ✓ lists api2",
      "infra3: no api2",
      ...each([1, 2], ": api2 is up"),
    ],
    frozen: [
      "Register again",
      "service at infra2: renews api1, ✕ lease expired",
      "service at infra2: registers api1, ✓ OK",
      ...each([1, 2, 3], ": api1 is up"),
    ],
  },
  "log-repair": {
    paused: ["None", ...each([2, 3, 4, 5], ": empty (term 3, committed)")],
    repair: ["Three", "infra1: x=1 (term 1, committed), x=2 (term 2, committed), x=3 (term 2, committed);"],
  },
  "shared-member": {
    refuse: [
      "Two",
      "infra5, 2 votes",
      /infra2, follower, term 3, (voted )?no/,
      /infra3, follower, term 3, (voted )?no/,
    ],
    shared: ["1", ...each([1, 2, 3], ": x=7"), ...each([4, 5], ": –")],
    lose: ["Three", ...each([1, 3], ", stopped"), ...each([2, 4, 5], ": x=7 (term 2, committed)")],
  },
  "figure-8": {
    elected: ["Three", "infra5 won term 3 with 3 of 5 votes", /infra2, follower, term 3, (voted )?no/],
    majority: ["It leaves it pending", "infra1, leader, term 4", /(x=2 \(term 2\);.*){3}/],
    replaced: ["x=3, from term 3", ...each([2, 3], ": x=1 (term 1, committed), x=3 (term 3)")],
    own: ["x=2, from term 2", "infra5, follower", "infra5: x=1 (term 1, committed), x=2 (term 2, committed)"],
  },
  tolerance: {
    stairs: ["", "Solved: 3 crashes stop a cluster of 5", "3 2 1 2 of 3 | 4 2 1 3 of 4 | 5 3 2 3 of 5"],
    half: [
      "Four members",
      "split 2 | 2, no leader | ✕ left✕ right",
      "Split in two ✓ one side ✕ stops ✓ one side",
    ],
    maintenance: [
      "A second or two",
      /3 running, member [345] leads \| ✓ written/,
      "Upgrade + crash ✕ stops ✕ stops ✓ works",
    ],
    zones: [
      "Four members",
      "2 in zone A, 1 in zone B, 1 in zone C, 2 running, no leader | ✕ timed out",
      "One zone down ✓ works ✕ stops ✓ works",
    ],
    four: ["More downtime", "2.6 h 9.3 h 20 min"],
    messages: [
      "Just as long",
      "4 copies",
      "One write takes 3 ms 3 ms 3 ms",
      "10 Mbit/s link ✓ keeps up ✕ falls behind ✕ falls behind",
      "1 Gbit/s link ✓ keeps up ✓ keeps up ✓ keeps up",
    ],
  },
  "two-sites": {
    larger: ["", "Solved: losing site A", ...each([1, 2, 3], ", Site A, stopped")],
    three: ["The last value, 2", "The read returned x=2", ...each([1, 2], ", Site A, stopped")],
    distance: ["2 ms", "succeeded in 2 ms", "infra3, Site B, stopped", /C ?30 ms/],
    far: ["", "succeeded in 30 ms", ...each([3, 4], ", Site B, stopped")],
  },
  "forced-recovery": {
    force: ["The first value, 1", "The read returned x=1", /infra1: [^;]*x=3/],
    even: ["x=1", "The read returned x=1", /infra3: x=1 [^;=]*;/],
    split: ["Only site B", "infra4, Site B, leader", ...each([1, 2, 3], ", Site A, removed")],
  },
  "tie-breaker": {
    third: ["They go on, more slowly", "succeeded in 30 ms", ...each([3, 4], ", Site B, stopped")],
    far: ["60 ms", "succeeded in 60 ms", "infra5, Site C, leader"],
    back: ["2 ms", "succeeded in 2 ms", "infra1, Site A, leader"],
    learner: ["Two of four", "The membership change timed out", "infra5, Site C, learner"],
    witness: ["Only infra3", "infra3, Site C, leader", "The read returned x=2"],
  },
  "moving-members": {
    shrink: ["0", "The write timed out", NO_QUORUM],
    remove: ["It succeeds", "succeeded", "infra5, Site C, stopped"],
    move: [
      "add promote remove off",
      "succeeded",
      ...each([1, 2], ", Site A, stopped"),
      "infra6, Site C, follower",
    ],
    replace: ["Site C", "Writes have stopped", ...each([3, 4], ", Site C, stopped")],
    "remove-first": ["They time out", "The write timed out", "infra4, Site C, learner"],
  },
  "database-growth": {
    history: ["About 1000 KiB", "11 values | file 960 KiB", "NOSPACE"],
    compact: ["None", /(1 value \| file 960 KiB.*){3}/],
    defrag: ["It is refused", "database space exceeded", /(file 108 KiB.*){3}/],
    disarm: ["", "succeeded", "2 values"],
  },
  "slow-disk": {
    follower: ["About 4 ms", "succeeded in 4 ms"],
    own: ["", /succeeded in 5\d ms/],
    needed: ["About 50 ms", /succeeded in 5\d ms/, "infra2, stopped"],
    leader: ["About 50 ms", /succeeded in 5\d ms/, "infra3, leader"],
  },
  "stale-leader": {
    two: ["", "the client read 7, although x is 8", "got x=7, stale", "infra5: x=7 (term 2, committed) |"],
    linear: ["A timeout", "The read timed out", "infra1, leader", "Plain Raft"],
    write: ["8", "The read returned x=8", /^(?!.*x=9 \(term)/, "put x=9, ✕ timed out"],
    etcd: ["One side", "Network partition", "infra1, stepped down", "infra4, leader"],
  },
  linearizable: {
    points: ["Yes", "The history is linearizable"],
    swapped: ["No", "There is no valid order"],
    unanswered: ["After C's read", "x=0x=2x=1", "The history is linearizable"],
    "old-leader": ["No", "The read timed out", "infra1, leader", "got x=1, stale", "infra3: x is 2"],
  },
  crash: {
    power: ["term vote log snapshot", "infra3, follower, term 2", "infra3: x=1 (term 2) |"],
    tab: ["It restarts with its keys", /members read \d+ log entries/],
    snapshot: ["A copy of the leader's state", "infra3: snapshot, snapshot, snapshot"],
    revive: ["The value", "x=1"],
    wipe: ["It exits with an error", "infra3, won't start"],
    empty: ["An empty result", "The read returned nothing", "infra3: x=1"],
  },
  "exactly-once": {
    twice: ["Two", "written 2 times"],
    saved: ["Two entries, one cup", /infra3: txn .* txn/, "written once"],
    snapshot: ["One", "written once"],
  },
  "static-start": {
    flags: ["After the second start", "2 of 3 running etcd0, leader", "etcd2, not started"],
    address: ["It exits with an error", "etcd2, exited", "etcd2, differs: 10.0.1.99"],
    broken: ["It runs, but on its own", /Cluster B [^|]*etcd2, waiting/, "etcd2, differs: staging"],
    again: ["It runs, but on its own", "etcd2: prod", "etcd2, differs: Cluster B"],
    repair: ["It joins the other two", "3 of 3 running", "etcd2, follower"],
  },
  discovery: {
    slots: ["After the third start", "3 of 3 running etcd0, leader"],
    today: ["It exits with an error", "etcd3, exited"],
    dns: ["It exits with an error", "etcd2, exited", /^(?!.*SRV record etcd2)/],
    record: ["After the second start", "etcd0, not started", "etcd2, leader"],
    token: ["It runs as a proxy", "etcd3, proxy"],
  },
  membership: {
    two: ["They time out", "The write timed out", "infra2, not started"],
    learner: ["Only the write", "The change was rejected", "x=2 (term 2, committed)", "infra2, not started"],
    promote: ["", "infra2, follower"],
    replace: ["remove add start", "succeeded", "infra4, follower", /^(?!.*infra3)/],
    silent: ["It accepts, and writes stop", "infra4, not started", "The write timed out", NO_QUORUM],
  },
  "two-majorities": {
    jump: ["Two", "Two leaders in one term"],
    breaks: ["Both entries", "infra1: x=2 (term 2, committed)", "infra3: +infra4 (term 1, committed)"],
    one: ["One", "No split gives two leaders"],
    waits: ["None", "The change was rejected", "infra3: +infra4 (term 1);"],
    undone: ["A learner", "infra4, learner", "infra4: x=2"],
    joint: [
      "The larger side",
      "elects a leader | old config 123 3 of 3",
      "no leader | old config 123 0 of 3",
    ],
    leave: [
      "The smaller side",
      "no leader | old config 123 3 of 3",
      "elects a leader | new config 345 2 of 3",
    ],
    both: ["", "Writes have stopped", ...each([1, 2, 3], ": old+new (term 1);")],
    handover: ["Term 2", "infra3, leader, term 2, 3,4,5"],
  },
  proxy: {
    crowd: ["1", "1000 clients, 1 watch at a member"],
    kill: ["It succeeds", "succeeded", "infra2, stopped", "The proxy is gone"],
  },
  leases: {
    expire: ["When its time runs out", "key deleted", "infra1: no api/2"],
    leader: ["6 seconds", "The lease has 6 s left"],
    replay: ["Three", "green, red, white"],
    compacted: ["An error message", "The watch failed"],
    race: ["One", "The comparison failed", "limit=15"],
  },
  "longest-outage": { only: ["", "cut in one direction", "infra1, stepped down", "infra3, leader"] },
  "no-leader": { only: ["", "timed out", "in groups of 2, 1, 1 and 1"] },
};

/** @returns how the step's answer or its final picture differs from the table. */
export function pictureFaults(lesson: Lesson, step: LessonStep, picture: string): readonly string[] {
  const [answer, ...shown] = FINAL_PICTURES[lessonNameOf(lesson)]?.[step.id] ?? [];
  if (answer === undefined) {
    return [
      `add the answer "${
        answerOf(step)
      }" to tests/lessons/playthrough/final_pictures.ts. The picture: ${picture}`,
    ];
  }
  if (answer !== answerOf(step)) {
    return [`the picture is for the answer "${answer}", not "${answerOf(step)}"`];
  }
  return shown.filter((part) => typeof part === "string" ? !picture.includes(part) : !part.test(picture))
    .map((part) => `the picture lacks "${part}": ${picture}`);
}

function answerOf({ predictions, texts }: LessonStep): string {
  return predictions.map(({ id, right }) =>
    plainText(texts.en.predictions[id]!.options[right.join(" ")] ?? [right.join(" ")])
  ).join("; ");
}
