// Tests the classroom game: seating, answer deadlines, discussions and injected faults.

import assert from "node:assert/strict";
import { ANSWER_MS, Classroom, SEAT_KEPT_MS, STOP_MS } from "../core/class/classroom.ts";
import { seatsOn, type Side } from "../core/class/seating.ts";
import { discussionTopics, findConsequence } from "../core/class/topics.ts";
import { replay } from "../core/game.ts";
import { correctRuling, type Question, questionId } from "../core/question.ts";

function classroomWith(
  count: number,
  sideOf = (id: number): Side => id % 2 === 0 ? "left" : "right",
): Classroom {
  const classroom = new Classroom();
  for (let id = 0; id < count; id++) classroom.connect({ id, side: sideOf(id) });
  return classroom;
}

function asked(classroom: Classroom) {
  return classroom.present.flatMap((id) => {
    const view = classroom.viewOf(id);
    return view.kind === "asked" && view.yes === null ? [{ id, ...view }] : [];
  });
}

function untilAsked(classroom: Classroom) {
  while (asked(classroom).length === 0 && !classroom.isOver) classroom.advance(100);
  return asked(classroom);
}

const correctAnswer = (question: Question) => correctRuling(question).right;

function play(
  classroom: Classroom,
  ms: number,
  answerOf: (question: Question, cluster: number) => boolean = correctAnswer,
) {
  for (let passed = 0; passed < ms && !classroom.isOver; passed += 250) {
    classroom.advance(250);
    for (const { id, ticket, question, place } of asked(classroom)) {
      classroom.answer(id, ticket, answerOf(question, place!.cluster));
    }
  }
}

const gamesOf = (classroom: Classroom) => classroom.tables.map(({ game }) => game);

Deno.test("60 phones fill 12 clusters, seated on their own side where possible", () => {
  const even = classroomWith(60);
  const lopsided = classroomWith(60, () => "left");

  for (const classroom of [even, lopsided]) {
    assert.equal(classroom.clusterCount, 12);
    assert.equal(
      new Set([...classroom.seating.values()].map(({ cluster, seat }) => `${cluster} ${seat}`)).size,
      60,
    );
  }
  for (const [id, { cluster, seat }] of even.seating) {
    assert.ok(seatsOn(id % 2 === 0 ? "left" : "right", cluster).includes(seat));
  }
});

Deno.test("a single phone gets the seat that the round is about", () => {
  const classroom = classroomWith(1);

  classroom.start("figure-8");

  assert.equal(untilAsked(classroom)[0]!.question.kind, "commit");
});

Deno.test("the 121st phone watches, and gets the seat of a phone that has been lost for a minute", () => {
  const classroom = classroomWith(121);
  classroom.start("first-vote");
  const place = classroom.seating.get(7);

  classroom.disconnect(7);
  classroom.isPaused = true;
  classroom.advance(SEAT_KEPT_MS - 1);
  assert.equal(classroom.viewOf(120).kind, "unseated");
  classroom.advance(1);

  assert.deepEqual(classroom.seating.get(120), place);
});

Deno.test("the projector reveals no answer until every phone has answered", () => {
  const classroom = classroomWith(12);
  classroom.start("missing-write");
  const [last, ...others] = untilAsked(classroom);
  const before = classroom.tables.map(({ shown }) => shown);

  for (const { id, ticket } of others) classroom.answer(id, ticket, true);
  classroom.advance(5_000);

  assert.deepEqual(classroom.tables.map(({ shown }) => shown), before);
  assert.ok(before.every(({ flights }) => flights.every(({ kind }) => kind === "vote")));
  assert.ok(
    discussionTopics(gamesOf(classroom)).every(({ question }) =>
      correctAnswer(question) !== correctAnswer(last!.question)
    ),
  );
});

Deno.test("Raft answers at once for a lost phone, and for a silent one when its time is up", () => {
  const classroom = classroomWith(5);
  classroom.start("first-vote");
  const [lost, silent, ...others] = untilAsked(classroom);
  for (const { id, ticket } of others) classroom.answer(id, ticket, true);

  classroom.disconnect(lost!.id);
  classroom.advance(1);
  assert.deepEqual(gamesOf(classroom)[0]!.open, [silent!.question]);
  classroom.advance(ANSWER_MS);
  classroom.answer(silent!.id, silent!.ticket, false);

  const votes = gamesOf(classroom)[0]!.answers.slice(0, 4);
  assert.deepEqual(votes.map(({ isPlayers, yes }) => [isPlayers, yes]).slice(2), [
    [false, true],
    [false, true],
  ]);
  const view = classroom.viewOf(silent!.id);
  assert.equal(view.kind === "playing" && view.missed, silent!.question);
});

Deno.test("skips a phone after two missed questions, until it rejoins", () => {
  const classroom = classroomWith(1);
  classroom.start("fit");

  for (let missed = 0; missed < 2; missed++) {
    untilAsked(classroom);
    classroom.advance(ANSWER_MS);
  }

  assert.deepEqual(untilAsked(classroom), []);
  classroom.connect({ id: 0, side: "left" });
  classroom.start("fit");
  assert.equal(untilAsked(classroom).length, 1);
});

Deno.test("an answer counts once, only for the phone that was asked, and a pause takes none of its time", () => {
  const classroom = classroomWith(5);
  classroom.start("first-vote");
  const [one, other] = untilAsked(classroom);

  classroom.answer(other!.id, one!.ticket, false);
  classroom.answer(one!.id, one!.ticket, true);
  classroom.answer(one!.id, one!.ticket, false);
  classroom.isPaused = true;
  classroom.advance(2 * ANSWER_MS);
  classroom.isPaused = false;

  assert.deepEqual(gamesOf(classroom)[0]!.answers.map(({ yes }) => yes), [true]);
  assert.equal(asked(classroom).find(({ id }) => id === other!.id)?.leftMs, ANSWER_MS);
});

Deno.test("a discussion counts phones and clusters, and shows what followed from each answer", () => {
  const classroom = classroomWith(60);
  classroom.start("missing-write");

  play(
    classroom,
    120_000,
    (question, cluster) => correctAnswer(question) || (cluster < 5 && question.seat === 4),
  );
  const [topic] = discussionTopics(gamesOf(classroom));
  const [yes, no] = [true, false].map((answer) => findConsequence(gamesOf(classroom), topic!, answer));

  assert.deepEqual(topic!.tally, { yes: 5, no: 19 });
  assert.deepEqual([yes!.count, yes!.cluster, yes!.game.harm?.kind], [5, 0, "lost"]);
  assert.deepEqual([no!.count, no!.cluster, no!.game.harm], [7, 5, null]);
  assert.ok(classroom.tables.every(({ game, shown }) => shown.atMs === game.nowMs));
});

Deno.test("a discussion opens on the answer that lost the write, and not on an earlier harmless one", () => {
  const classroom = classroomWith(5);
  classroom.start("confirm");

  play(classroom, 120_000, () => true);
  const [topic] = discussionTopics(gamesOf(classroom));

  assert.equal(findConsequence(gamesOf(classroom), topic!, true).game.harm?.kind, "lost");
});

Deno.test("hides tallies and clusters below five answers, but still shows the consequences", () => {
  const classroom = classroomWith(10);
  classroom.start("missing-write");

  play(classroom, 120_000, () => true);
  const topic = discussionTopics(gamesOf(classroom))[0]!;
  const { cluster, count, game } = findConsequence(gamesOf(classroom), topic, true);

  assert.deepEqual([topic.tally, cluster, count, game.harm?.kind], [null, null, 0, "lost"]);
});

Deno.test("after the teacher's faults each cluster finds a leader again, and can be played again from its record", () => {
  const classroom = classroomWith(10);
  classroom.start("first-vote");
  play(classroom, 4_000);

  classroom.stopLeaders();
  play(classroom, STOP_MS / 2);
  assert.ok(classroom.tables.every(({ shown }) => shown.members[0]!.role === "stopped"));
  classroom.setNetwork({ isCut: true, isSlow: true });
  play(classroom, STOP_MS);
  classroom.stopPhones(3);
  classroom.setNetwork({ isCut: false, isSlow: false });
  play(classroom, 3 * STOP_MS);

  for (const game of gamesOf(classroom)) {
    game.playTo(game.nowMs);
    assert.equal(game.harm, null);
    assert.ok(game.leader !== null && game.scene().members.every(({ role }) => role !== "stopped"));
    const given = new Map(game.answers.map(({ question, yes }) => [questionId(question), yes]));
    const { script, seats, faults, nowMs } = game;
    assert.equal(
      replay({ script, seats, faults, untilMs: nowMs }, (each) => given.get(questionId(each))).hash,
      game.hash,
    );
  }
});
