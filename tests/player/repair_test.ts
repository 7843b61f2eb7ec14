// A log repair is told step by step, slowly, and in the right order.

import assert from "node:assert/strict";
import { encodeMessage } from "#core/member/wire/peer_codec.ts";
import { type Message, message } from "#core/member/raft/message.ts";
import { en } from "#web/text/en.ts";
import { requestsIn } from "#web/watch/model/recorded_requests.ts";
import { waitOf } from "#web/watch/state/player/auto_pace.ts";
import { captionOf } from "#web/watch/model/caption.ts";
import { Player } from "#web/watch/state/player/player.svelte.ts";
import { latestChanges } from "#web/watch/model/steps.ts";
import { messageFacts } from "#web/watch/parts/stage/message_labels.ts";
import { paperFields } from "#web/watch/parts/stage/paper_fields.ts";
import stagedRepair from "#web/watch/state/stories/log_repair.ts";
import { SimPicture } from "#workers/browser/simulated/sim_picture.ts";
import { SimulatedTab } from "../support/simulated_tab/tab.ts";
import { storyOf } from "./seen.ts";

Deno.test("the staged repair has an offer, a rejection, a step back and a replacement", async () => {
  using _tab = new SimulatedTab(1);
  const player = new Player(stagedRepair()), captions = [];

  for (let count = 0; count < 5; count++) {
    await player.step(1);
    captions.push(
      en.sentence(captionOf(latestChanges(player.lane.cluster, Infinity), player.frame)!.description),
    );
  }

  assert.deepEqual(captions, [
    "infra1 follows infra3 in term 4.",
    "infra3 asks infra1: do you have entry 11 from term 3?",
    "infra1 says no: its entry 11 is from term 2.",
    "infra3 goes back to entry 9, and sends infra1 what follows it.",
    "infra1 drops x=2 and x=3, which were never committed, and takes entries 10 to 12.",
  ]);
  const { account, spans } = storyOf(player), [before, after] = account.join("\n").split("You healed");
  assert.doesNotMatch(before, /discarded/);
  assert.match(after, /infra1 rejected an append, because its log did not match the leader’s at index 11/);
  const cutMs = player.archive.find(({ event }) => event.verb === "partition")!.atMs;
  assert.deepEqual([spans.map(({ term }) => term), spans[0].toMs], [[2, 3, 4], cutMs]);
});

Deno.test("the automatic speed does not hurry through a repair, although writes are waiting", () => {
  using _tab = new SimulatedTab(1);
  const cluster = stagedRepair(), requests = requestsIn(cluster.frame);

  assert.deepEqual(requests.map(({ what, outcome }) => `${what} ${outcome}`), [
    "put x=1 ok",
    "put x=2 waiting",
    "put x=3 waiting",
    "put x=4 ok",
  ]);
  assert.equal(waitOf(cluster.frame, requests, cluster.now()), null);
});

Deno.test("an append's box has the paper's fields", async () => {
  using _tab = new SimulatedTab(1);
  const player = new Player(stagedRepair());

  await Promise.all([player.step(1), player.step(1)]);

  const fields = paperFields(player.frame.flights.find(({ kind }) => kind === "append")!, player.frame.plan);
  assert.equal(fields.join(" "), "term,4 prevLogIndex,11 prevLogTerm,3 entries,[] leaderCommit,12");
});

Deno.test("the answer to an old leader is shown as a refusal, and a mismatch names its entry", () => {
  using _tab = new SimulatedTab(1);
  const { frame } = new Player(stagedRepair()), [from, to] = frame.members.map(({ id }) => id);
  const shown = (fields: Partial<Message>, plan = frame.plan) => {
    const sent = encodeMessage(message({ kind: "appendReply", from, to, term: 4, ...fields }));
    const flight = new SimPicture().sent(sent, { from, to, atMs: 0, isLost: true })!;
    const [label] = messageFacts({ ...frame, plan }, { flights: [flight], text: en });
    return [label?.wordings[0], en.stage.summary(flight), paperFields(flight, plan)[1]![1]];
  };

  assert.deepEqual(shown({}), ["no: old term", "append reply, term 4", "false"]);
  // Under the paper's rules, which run beside a student's algorithm, this acknowledges an empty log.
  assert.deepEqual(shown({}, { ...frame.plan, rules: "paper" }), [undefined, "append reply, term 4", "true"]);
  assert.deepEqual(shown({ index: 7, reject: true }), [
    "no: log mismatch",
    "rejected: mismatch at 7",
    "false",
  ]);
  const students = { index: 7, reject: true, context: Uint8Array.of(1) };
  assert.deepEqual(shown(students), ["no", "rejected, term 4", "false"]);
  assert.deepEqual(shown({ index: 7 }), ["has 7", "matches up to 7", "true"]);
});
