// "Can this happen?": every answer is compared with searches that share no code with it, and every "possible"
// is played.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { nearestPossible } from "#core/teaching/possible/nearest.ts";
import {
  type Picture,
  pictureOf,
  pictureText,
  readPicture,
  type Terms,
} from "#core/teaching/possible/picture.ts";
import { POSSIBLE_EN } from "#core/teaching/possible/sentences_en.ts";
import { POSSIBLE_ZH } from "#core/teaching/possible/sentences_zh.ts";
import { storyRun } from "#core/teaching/possible/story_run.ts";
import { checkPicture, type ReachabilityVerdict } from "#core/teaching/possible/verdict.ts";
import { electable } from "#core/teaching/possible/next_election.ts";
import { completed } from "#core/teaching/possible/story.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { everyPicture } from "./every_message.ts";
import { everyPictureByTerm, isNewer } from "./every_term.ts";

const always = () => true;

function read(text: string): Picture {
  const picture = readPicture(text);
  assert.ok(!("kind" in picture), text);
  return picture;
}

function answer(text: string): ReachabilityVerdict {
  return checkPicture(read(text), always);
}

/** Every set of logs of so many members, whether they can exist or not. */
function* everySet(members: number, entries: number, terms: number): Generator<readonly string[]> {
  const logs: string[] = [];
  const grow = (log: string): void => {
    logs.push(log);
    if (log.length < entries) { for (let term = 1; term <= terms; term++) grow(log + term); }
  };
  grow("");
  logs.sort();
  function* choose(from: number, chosen: readonly string[]): Generator<readonly string[]> {
    if (chosen.length === members) return yield chosen;
    for (let at = from; at < logs.length; at++) yield* choose(at, [...chosen, logs[at]!]);
  }
  yield* choose(0, []);
}

function compare(members: number, entries: number, terms: number, known: ReadonlySet<string>): void {
  for (const logs of everySet(members, entries, terms)) {
    const { kind } = checkPicture(pictureOf(logs.map((log) => [...log].map(Number))), always);
    assert.equal(kind === "possible", known.has(logs.join(",")), logs.join(" / "));
  }
}

Deno.test("agrees with a message-level search for three members and two entries", () => {
  compare(3, 2, 3, everyPicture({ entries: 2, writing: 3, terms: 4 }));
});

Deno.test("agrees with a term-level search for three and five members", () => {
  compare(3, 3, 3, everyPictureByTerm({ members: 3, entries: 3, writing: 3, terms: 5 }));
  compare(5, 2, 4, everyPictureByTerm({ members: 5, entries: 2, writing: 4, terms: 7 }));
});

/** Plays a possible picture with real members, and looks at their logs, roles and states at its end. */
function play(picture: Picture, verdict: ReachabilityVerdict): void {
  assert.equal(verdict.kind, "possible", pictureText(picture));
  if (verdict.kind !== "possible") return;
  const { run, endsMs } = storyRun(picture, verdict.acts);
  run.advanceTo(endsMs);
  assert.equal(run.violation, null);
  const ends = picture.logs.map((_, member) => {
    const view = run.sim.view(run.sim.idOf(`infra${member + 1}`));
    return view === null
      ? "stopped"
      : { terms: view.log.map(({ term }) => term), leads: view.role === "leader" };
  });
  const expected = picture.logs.map((terms, member) =>
    picture.stopped.includes(member) ? "stopped" : { terms, leads: picture.leads.includes(member) }
  );
  assert.deepEqual(ends, expected, pictureText(picture));
}

Deno.test("the simulator reproduces pictures reported as possible", () => {
  const prng = new Prng(26);
  for (let played = 0; played < (IS_LONG_FORM ? 40 : 12);) {
    const picture = drawPicture(prng);
    const verdict = checkPicture(picture, always);
    if (verdict.kind !== "possible") continue;
    play(picture, verdict);
    played += 1;
  }
});

function drawPicture(prng: Prng): Picture {
  const known: Terms[] = [[]];
  for (let term = 1; term <= 5; term++) {
    let log = known[prng.below(known.length)]!;
    for (let count = prng.below(3); count > 0; count--) known.push(log = [...log, term]);
  }
  const logs = Array.from({ length: prng.between(3, 5) }, () => known[prng.below(known.length)]!);
  const leads = prng.below(2) === 0 ? [] : [prng.below(logs.length)];
  const stopped = [prng.below(logs.length)].filter((member) => !leads.includes(member));
  return pictureOf(logs, { leads, stopped });
}

Deno.test("the paper's figure 7: a leader, and followers a to f", () => {
  const leader = "1 1 1 4 4 5 5 6 6 6 *";
  const followers = [
    "1 1 1 4 4 5 5 6 6",
    "1 1 1 4",
    "1 1 1 4 4 5 5 6 6 6 6",
    "1 1 1 4 4 5 5 6 6 6 7 7",
    "1 1 1 4 4 4 4",
    "1 1 1 2 2 2 3 3 3 3 3",
  ];
  const picture = read([leader, ...followers].join(" / "));

  play(picture, checkPicture(picture, always));
});

Deno.test("the paper's figure 8: an entry on three of five disks, and then on none", () => {
  assert.equal(answer("1 2 4 / 1 2 / 1 2 / 1 / 1 3").kind, "possible");
  assert.equal(answer("1 3 / 1 3 / 1 3 / 1 3 / 1 3").kind, "possible");
});

Deno.test("names the rule that an impossible picture violates", () => {
  const rules = [
    ["1 1 2 2 4 4 4 / 1 1 2 2 4 4 / 1 1 2 3 4 / 1 1 2 2 / 1 1 2 3 3", "Log Matching"],
    ["1 2 / 1 1 1 2 / 1", "Election Safety"],
    ["2 1 / - / -", "Terms never decrease"],
    ["1 / 2 / 3", "The election restriction"],
    ["1 * / 1 * / 1 *", "The election restriction"],
  ] as const;
  for (const [text, rule] of rules) {
    const verdict = answer(text);
    assert.equal(verdict.kind, "impossible", text);
    if (verdict.kind !== "impossible") continue;
    const named = (member: number) => `infra${member + 1}`;
    assert.equal(POSSIBLE_EN.explain(verdict.because, read(text), named).rule, rule, text);
    assert.match(POSSIBLE_ZH.explain(verdict.because, read(text), named).facts.join(""), /\p{Script=Han}/u);
    const near = nearestPossible(read(text), verdict.because, always);
    assert.equal(near === null ? null : checkPicture(near.picture, always).kind, "possible", text);
  }
});

Deno.test("says 'the other member' in a cluster of two", () => {
  const verdict = answer("1 / 1");
  assert.ok(verdict.kind === "possible");

  const steps = verdict.acts.map((act) => POSSIBLE_EN.step(act, 2, (member) => `infra${member + 1}`));

  assert.deepEqual(steps, [
    "infra1 is elected in term 1 and appends entry 1. The other member receives its whole log.",
  ]);
});

Deno.test("the nearest possible picture differs in one cell where one is enough", () => {
  const text = "1 1 2 2 4 4 4 / 1 1 2 2 4 4 / 1 1 2 3 4 / 1 1 2 2 / 1 1 2 3 3";
  const verdict = answer(text);
  assert.ok(verdict.kind === "impossible");

  const near = nearestPossible(read(text), verdict.because, always);

  assert.deepEqual(near?.changes, [{ member: 2, index: 4, term: 2 }]);
});

Deno.test("a cancelled search does not report a hard picture as possible", () => {
  const hard = "1 / 1 4 / 1 1 1 2 3 3 3 7 / 1 1 1 2 3 3 3 4 / 1 5 / 1 1 1 2 2 8 / 1 1 1 6 6";
  assert.notEqual(checkPicture(read(hard), () => false).kind, "possible");
});

Deno.test("parses pictures with various separators, names and full-width characters", () => {
  const clean = read("1 1 2 * / 1 3 ! / -");
  assert.deepEqual(clean, { logs: [[1, 1, 2], [1, 3], []], leads: [0], stopped: [1] });
  assert.deepEqual(readPicture(pictureText(clean)), clean);
  const others = [
    "1,1,2*/1,3!/-",
    "１ １ ２ ＊／１ ３ ！／－",
    "1 1 2 *\r\n1 3 !\r\n-\r\n",
    "infra1: 1 1 2 *\ninfra2: 1 3 !\ninfra3: -\n",
    "S1: 1、1、2 * | S2: 1，3 ! | S3: –",
    "\uFEFF1 1 2 * / 1 3 ! / ",
  ];
  for (const text of others) assert.deepEqual(readPicture(text), clean, JSON.stringify(text));
});

Deno.test("rejects invalid pictures with the error's position", () => {
  assert.deepEqual(readPicture(""), { kind: "memberCount", count: 0 });
  assert.deepEqual(readPicture("1 / ".repeat(8)), { kind: "memberCount", count: 9 });
  assert.deepEqual(readPicture("1 2 / 1 x"), { kind: "term", member: 1, entry: 2, word: "x" });
  assert.deepEqual(readPicture("0 / 1"), { kind: "term", member: 0, entry: 1, word: "0" });
  assert.deepEqual(readPicture(`${"1 ".repeat(13)}/ 1`), { kind: "entryCount", member: 0, count: 13 });
});

Deno.test("describes a marked leader that lacks a later term's entry as stale", () => {
  const crowns = (text: string) => {
    const picture = readPicture(text) as Picture;
    const verdict = checkPicture(picture, () => true);
    assert.ok(verdict.kind === "possible");
    return POSSIBLE_EN.crowns(picture, verdict.acts, (place) => `infra${place + 1}`).join();
  };

  assert.match(crowns("1 * / 1 2 / 1 2"), /^infra1 is a stale leader from term 1,/);
  assert.equal(crowns("1 / 1 2 * / 1 2"), "");
});

Deno.test("agrees with a term-level search when some logs are hidden", () => {
  for (const [members, shownCount, entries, terms] of [[3, 2, 3, 3], [5, 3, 2, 3], [5, 4, 2, 3]] as const) {
    /** By the shown logs: the logs with which a member can win the next election. */
    const known = new Map<string, Set<string>>();
    for (const world of everyPictureByTerm({ members, entries, writing: terms, terms: terms + 2 })) {
      const logs = world.split(",");
      const winners = logs.filter((log) => logs.filter((other) => !isNewer(other, log)).length * 2 > members);
      for (let bits = 0; bits < 1 << members; bits++) {
        const shown = logs.filter((_, at) => bits >> at & 1);
        if (shown.length === shownCount) {
          known.set(shown.join(), new Set([...known.get(shown.join()) ?? [], ...winners]));
        }
      }
    }
    for (const shown of everySet(shownCount, entries, terms)) {
      const text = [
        ...shown.map((log) => [...log].join(" ") || "-"),
        ...Array(members - shownCount).fill("?"),
      ].join(" / ");
      const winners = known.get(shown.join());

      assert.equal(answer(text).kind === "possible", winners !== undefined, text);
      if (winners === undefined) continue;
      assert.deepEqual(
        electable(read(text), always),
        [...shown.keys()].filter((at) => winners.has(shown[at]!)),
        text,
      );
    }
  }
});

Deno.test("a story gives logs to the members that are not shown, and real members play it", () => {
  for (const text of ["1 1 2 * / 1 1 4 4 / ? / ? / ?", "1 1 3 3 5", "1 2 / ? * / ? !"]) {
    const [picture, verdict] = [read(text), answer(text)];
    assert.ok(verdict.kind === "possible", text);

    play(completed(picture, verdict.acts), verdict);
    assert.deepEqual(read(pictureText(picture)), picture);
  }
});

Deno.test("one log alone is possible unless its terms fall, or an entry is missing", () => {
  const reasonOf = (text: string) => {
    const verdict = answer(text);
    return verdict.kind === "impossible" ? verdict.because.kind : verdict.kind;
  };

  assert.deepEqual(
    ["1 1 2 3 2", "1 1 2 2 2 3", "1 1 3 3 5", "1 1 _ 2", "1 1 - 2", "1 1 _ _"].map(reasonOf),
    ["termFalls", "possible", "possible", "hole", "hole", "possible"],
  );
  const holed = read("1 1 _ 3");
  const near = nearestPossible(holed, { kind: "hole", at: { member: 0, index: 3 } }, always);
  assert.equal(pictureText(near!.picture), "1 1 1 3 / ? / ?");
});

Deno.test("figure 7 without its leader: (a), (c) and (d) can be elected, and members that stay down have no vote", () => {
  const figure = "1 1 1 4 4 5 5 6 6 6 ! / 1 1 1 4 4 5 5 6 6 / 1 1 1 4 / 1 1 1 4 4 5 5 6 6 6 6 / " +
    "1 1 1 4 4 5 5 6 6 6 7 7 / 1 1 1 4 4 4 4 / 1 1 1 2 2 2 3 3 3 3 3";
  const winners = (text: string) => electable(read(text), always);

  assert.deepEqual(winners(figure), [1, 3, 4]);
  assert.deepEqual(["1 1 / 1 / 1", "1 1 / 1 / 1 !", "1 1 / 1 ! / 1 !"].map(winners), [[0, 1, 2], [0], []]);
});
