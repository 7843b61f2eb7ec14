// The call of each exercise as a picture: the members and messages that its arguments stand for, and the
// place where the function decides. The values are those of the exercise's example. A picture has 360 by 190
// units.

import type { DecisionKey } from "#core/cluster/student_code.ts";
import type { EntrySafety } from "#core/member/view/view.ts";
import type { Exercise } from "../core/verdict.ts";
import type { Point } from "#web/kit/geometry/angles.ts";
import type { MessageShape } from "#web/kit/geometry/marks.ts";
import type { LogPosition } from "#core/member/raft/log_position.ts";

export const SITUATION = { width: 360, height: 190 } as const;

export type SituationWord =
  | "self"
  | "candidate"
  | "leader"
  | "client"
  | "before"
  | "after"
  | "memory"
  | "disk"
  | "request"
  | "vote"
  | "heartbeat";
type Role = "follower" | "candidate" | "leader" | "client";

export type SituationMark =
  /** `term` is null if the call's arguments do not include it. */
  | Point & { readonly kind: "member"; readonly role: Role; readonly term: number | null; readonly r: number }
  /** `would`: the function decides whether it is sent. */
  | {
    readonly kind: "message";
    readonly from: Point;
    readonly to: Point;
    readonly shape: MessageShape;
    readonly reply: boolean;
    readonly would: boolean;
  }
  | Point & {
    readonly kind: "cell";
    readonly term: number | null;
    readonly safety: EntrySafety;
    readonly text: string;
    readonly width: number;
  }
  | { readonly kind: "line"; readonly d: string; readonly style: "pointer" | "would" | "timer" }
  | Point & { readonly kind: "argument"; readonly name: string }
  | Point & { readonly kind: "word"; readonly word: SituationWord }
  | Point & { readonly kind: "name"; readonly name: string }
  | Point & { readonly kind: "call" };

type Marks = readonly SituationMark[];
export function situationOf({ decision, arguments: known }: Exercise): Marks {
  const draw = SITUATIONS[decision] as (values: object) => Marks;
  return draw(Object.fromEntries(known.map(({ name, example }) => [name, example])));
}

const at = (x: number, y: number): Point => ({ x, y });
const [LEFT, RIGHT] = [at(52, 72), at(308, 72)];
/** The first cell of a log, and the distance to the next. */
const [LOG_X, PITCH] = [92, 29];

const member = (place: Point, role: Role, term: number | null = null, r = 24): SituationMark => (
  { kind: "member", ...place, role, term, r }
);
const message = (from: Point, to: Point, shape: MessageShape, is = ""): SituationMark => (
  { kind: "message", from, to, shape, reply: is.includes("reply"), would: is.includes("would") }
);
const cell = (
  place: Point,
  term: number | null,
  safety: EntrySafety,
  text = String(term ?? ""),
  width = 26,
): SituationMark => (
  { kind: "cell", ...place, term, safety, text, width }
);
const line = (style: "pointer" | "would" | "timer", d: string): SituationMark => ({ kind: "line", d, style });
const argument = (name: string, x: number, y: number): SituationMark => ({ kind: "argument", name, x, y });
const word = (word: SituationWord, { x, y }: Point, above = 32): SituationMark => ({
  kind: "word",
  word,
  x,
  y: y - above,
});
const named = (name: string, { x, y }: Point, above = 32): SituationMark => ({
  kind: "name",
  name,
  x,
  y: y - above,
});
const call = (x: number, y: number): SituationMark => ({ kind: "call", x, y });
const cellX = (place: number): number => LOG_X + place * PITCH;
const times = <T>(count: number, one: (place: number) => T): T[] =>
  Array.from({ length: count }, (_, place) => one(place));

/** An argument above or below a place, with a line to it. */
function pointing(name: string, { x, y }: Point, by: number): Marks {
  const side = Math.sign(by);
  return [line("pointer", `M${x} ${y + side * 15}V${y + by - side * 9}`), argument(name, x, y + by + 4)];
}

/** A member at the beginning of its log. */
function owner(y: number, who: SituationWord, role: Role, term: number | null = null): Marks {
  return [member(at(38, y), role, term, 15), word(who, at(38, y), 22)];
}

/** A log of which the call knows only the end. */
function logUpTo(y: number, { term, index }: LogPosition): Marks {
  return times(index, (place) => cell(at(cellX(place), y), place === index - 1 ? term : null, "disk"));
}

/** This member gets a message of a term, and has a term of its own. */
function received(
  sent: {
    readonly name: string;
    readonly term: number;
    readonly role: Role;
    readonly shape: MessageShape;
    readonly is?: string;
  },
  own: { readonly term: number; readonly role: Role },
): Marks {
  return [
    member(LEFT, sent.role, sent.term),
    member(RIGHT, own.role, own.term),
    word("self", RIGHT, 38),
    message(LEFT, RIGHT, sent.shape, sent.is),
    argument(sent.name, 180, 62),
    word(
      sent.shape === "heartbeat" ? "heartbeat" : sent.is === "reply" ? "vote" : "request",
      at(180, 108),
      0,
    ),
    argument("myTerm", RIGHT.x, 122),
    call(RIGHT.x, 152),
  ];
}

const SITUATIONS: Readonly<Record<DecisionKey, (values: never) => Marks>> = {
  vote: ({ votedFor, candidate }: { votedFor: string; candidate: string }) => {
    const [first, second, self] = [at(52, 46), at(52, 140), at(308, 84)];
    return [
      ...[member(first, "candidate"), named(votedFor, first), message(self, first, "vote", "reply")],
      ...[member(second, "candidate"), named(candidate, second), message(second, self, "vote")],
      ...[member(self, "follower"), word("self", self), message(self, second, "vote", "reply would")],
      ...[
        argument("votedFor", 180, 24),
        word("vote", at(180, 40), 0),
        word("request", at(180, 146), 0),
        argument("candidate", 180, 162),
        call(self.x, 134),
      ],
    ];
  },
  newerLog: ({ candidateLast, myLast }: { candidateLast: LogPosition; myLast: LogPosition }) => [
    ...owner(52, "candidate", "candidate"),
    ...logUpTo(52, candidateLast),
    ...pointing("candidateLast", at(cellX(candidateLast.index - 1), 52), -34),
    ...times(
      Math.max(candidateLast.index, myLast.index),
      (place) => named(`${place + 1}`, at(cellX(place), 92), 0),
    ),
    ...owner(124, "self", "follower"),
    ...logUpTo(124, myLast),
    ...pointing("myLast", at(cellX(myLast.index - 1), 124), 34),
    call(38, 170),
  ],
  quorum: ({ memberCount }: { memberCount: number }) => {
    const x = (place: number) => 180 + (place - (memberCount - 1) / 2) * 72;
    return [
      argument("memberCount", 180, 18),
      line("pointer", `M${x(0) - 24} 36v-8H${x(memberCount - 1) + 24}v8`),
      ...times(memberCount, (place) => member(at(x(place), 74), "follower")),
      ...times(memberCount, (place) => line("would", `M${x(place) + 36} 46V116L180 146`)),
      call(180, 158),
    ];
  },
  ballot: ({ from, counted }: { from: string; counted: readonly string[] }) => [
    ...[
      member(LEFT, "follower"),
      named(from, LEFT),
      argument("from", LEFT.x, 118),
      word("vote", at(180, 62), 0),
    ],
    ...[member(RIGHT, "candidate"), word("self", RIGHT), message(LEFT, RIGHT, "vote", "reply")],
    ...counted.map((name, place) =>
      cell(at(282 - (counted.length - place) * 56, 138), null, "committed", name, 52)
    ),
    ...[
      line("would", "M256 126h52v24h-52Z"),
      argument("counted", 254 - counted.length * 28, 118),
      call(282, 172),
    ],
  ],
  stepDown: ({ myTerm, messageTerm }: { myTerm: number; messageTerm: number }) =>
    received(
      { name: "messageTerm", term: messageTerm, role: "candidate", shape: "vote" },
      { term: myTerm, role: "leader" },
    ),
  forgetVote: ({ oldTerm, newTerm }: { oldTerm: number; newTerm: number }) => [
    ...[member(LEFT, "candidate", oldTerm), word("before", LEFT), argument("oldTerm", LEFT.x, 118)],
    ...[member(RIGHT, "follower", newTerm), word("after", RIGHT), argument("newTerm", RIGHT.x, 118)],
    message(LEFT, RIGHT, "vote", "reply would"),
    word("vote", at(180, 62), 0),
    call(180, 118),
  ],
  append: ({ myTerms, leaderTerms }: { myTerms: readonly number[]; leaderTerms: readonly number[] }) => {
    const x = (place: number) => 116 + place * 48;
    return [
      ...owner(46, "leader", "leader"),
      ...leaderTerms.map((term, place) => cell(at(x(place), 46), term, "disk", `${term}`, 44)),
      argument("leaderTerms", 306, 50),
      ...owner(120, "self", "follower"),
      ...myTerms.map((term, place) => cell(at(x(place), 120), term, "disk", `${term}`, 44)),
      argument("myTerms", 306, 124),
      ...times(Math.min(myTerms.length, leaderTerms.length), (place) => line("would", `M${x(place)} 62V104`)),
      call(164, 164),
    ];
  },
  leaderCommit: ({ entryTerm, currentTerm }: { entryTerm: number; currentTerm: number }) => [
    ...[
      member(at(110, 56), "leader", currentTerm, 18),
      word("self", at(110, 56), 26),
      argument("currentTerm", 44, 60),
    ],
    ...[104, 152].map((y) => member(at(110, y), "follower", null, 15)),
    ...[56, 104, 152].map((y) => cell(at(160, y), null, "committed", "", 40)),
    ...[56, 104].map((y) => cell(at(206, y), entryTerm, "disk", `${entryTerm}`, 44)),
    ...pointing("entryTerm", at(206, 56), -38),
    line("would", "M236 44h8v72h-8M244 80h14"),
    call(306, 80),
  ],
  followerCommit: (
    { leaderCommit, lastCompared, myLast }: Record<"leaderCommit" | "lastCompared" | "myLast", number>,
  ) => [
    ...owner(52, "leader", "leader"),
    ...times(leaderCommit, (place) => cell(at(cellX(place), 52), null, "committed", `${place + 1}`)),
    ...pointing("leaderCommit", at(cellX(leaderCommit - 1), 52), -34),
    ...times(myLast, (place) => named(place < lastCompared ? "=" : "?", at(cellX(place), 92), 0)),
    ...owner(124, "self", "follower"),
    ...times(myLast, (place) => cell(at(cellX(place), 124), null, "disk", `${place + 1}`)),
    ...pointing("lastCompared", at(cellX(lastCompared - 1), 124), 34),
    ...pointing("myLast", at(cellX(myLast - 1), 124), 34),
    call(38, 170),
  ],
  disk: () => [
    ...[member(LEFT, "leader"), word("leader", LEFT), member(RIGHT, "follower"), word("self", RIGHT)],
    ...[message(RIGHT, LEFT, "append", "reply would"), argument("message", 180, 44), call(180, 96)],
    ...[cell(at(250, 144), null, "memory", "", 36), word("memory", at(250, 144), -30)],
    ...[
      cell(at(330, 144), null, "disk", "", 36),
      word("disk", at(330, 144), -30),
      line("pointer", "M274 144h32m-5 -4l5 4l-5 4"),
    ],
  ],
  read: ({ confirmations, memberCount }: { confirmations: number; memberCount: number }) => {
    const [client, self] = [at(34, 84), at(190, 84)];
    const peers = times(memberCount - 1, (place) => at(320, 84 + (place - (memberCount - 2) / 2) * 84));
    return [
      ...[
        member(client, "client", null, 17),
        word("client", client),
        member(self, "leader"),
        word("self", self),
      ],
      ...[message(client, self, "read"), message(self, client, "read", "reply would"), call(104, 40)],
      ...peers.flatMap((peer, place) => [
        member(peer, "follower", null, 18),
        place < confirmations - 1
          ? message(peer, self, "heartbeat", "reply")
          : message(self, peer, "heartbeat"),
      ]),
      ...times(
        memberCount,
        (place) =>
          cell(
            at(150 + place * 30, 148),
            null,
            place < confirmations ? "committed" : "memory",
            place < confirmations ? "✓" : "",
          ),
      ),
      ...[argument("confirmations", 82, 152), argument("memberCount", 135 + memberCount * 15, 182)],
      line("pointer", `M137 163v4h${memberCount * 30 - 4}v-4`),
    ];
  },
  electionTimer: ({ leaderTerm, myTerm }: { leaderTerm: number; myTerm: number }) => [
    ...received(
      { name: "leaderTerm", term: leaderTerm, role: "leader", shape: "heartbeat" },
      { term: myTerm, role: "follower" },
    ),
    line("timer", `M${RIGHT.x - 31} ${RIGHT.y}a31 31 0 0 1 31 -31`),
    line("would", `M${RIGHT.x - 31} ${RIGHT.y}a31 31 0 0 0 62 0`),
  ],
  lateAnswer: ({ answerTerm, myTerm }: { answerTerm: number; myTerm: number }) =>
    received(
      { name: "answerTerm", term: answerTerm, role: "follower", shape: "vote", is: "reply" },
      { term: myTerm, role: "candidate" },
    ),
  retry: ({ number, lastNumber }: { number: number; lastNumber: number }) => {
    const client = at(180, 42);
    const [first, second] = [at(96, 120), at(264, 120)];
    return [
      ...[member(client, "client", null, 17), named("ann", client, 26)],
      ...[message(client, first, "client"), message(client, second, "client")],
      ...[cell(first, null, "applied", `@ann=${lastNumber}`, 68), argument("lastNumber", first.x, 152)],
      ...[cell(second, null, "committed", `@ann=${number}`, 68), argument("number", second.x, 152)],
      call(second.x, 174),
    ];
  },
};
