// Scenario files, including users' own, contain event descriptions as expected output, so these must never
// change. `scenario_sentences.txt` lists them all. The page is free to word events differently.

import assert from "node:assert/strict";
import { SCENARIO_CHINESE, SCENARIO_ENGLISH } from "#core/cluster/sentences/scenario_sentences.ts";
import {
  type Description,
  type SentenceKey,
  sentenceOf,
  type SentenceValues,
} from "#core/cluster/sentences/sentences.ts";

const REVIEWED = new URL("scenario_sentences.txt", import.meta.url);

const of = { member: "n1" };
const term = { ...of, term: 4 };
const vote = { ...term, candidate: "n2" };
const tally = { ...of, have: 1, needed: 2 };
const peer = { ...of, peer: "n2", match: 3, next: 4 };
const causes = ["timer", "operator", "transfer"] as const;
const reasons = [
  { kind: "votedFor", member: "n3" as never },
  { kind: "follows", member: "n3" as never },
  { kind: "newerLog", own: { term: 3, index: 7 }, candidate: { term: 2, index: 9 } },
  { kind: "newerTerm", term: 5 },
  { kind: "other", text: "as it is" },
] as const;

/** Scenarios name only what happens inside members. */
type ScenarioKey = Exclude<SentenceKey, "action" | "write.committed" | "write.onDisks" | "log.replaced">;

/** Every sentence with values that choose each of its forms. */
const SAMPLES: { readonly [K in ScenarioKey]: readonly SentenceValues[K][] } = {
  "role.leads": [term],
  "role.asksFirst": causes.map((cause) => ({ ...term, cause })),
  "role.asks": [...causes, "preVote" as const].flatMap((cause) =>
    [false, true].map((again) => ({ ...term, cause, again }))
  ),
  "role.starts": [term],
  "role.stepsDown": [term],
  "role.seesTerm": [false, true].map((led) => ({ ...term, led })),
  "role.gaveUp": [term],
  "role.follows": [{ ...term, leader: "n2", led: true }],
  "role.leaderless": [term],
  "quorum.lost": [of],
  "vote.ignored": [{ ...of, leader: "n1", ticks: 1 }, { ...of, leader: "n2", ticks: 1 }, {
    ...of,
    leader: "n2",
    ticks: 2,
  }],
  "timer.set": [1, 2].map((ticks) => ({ ...of, ticks })),
  "vote.yes": [vote],
  "vote.no": reasons.map((reason) => ({ ...vote, reason })),
  "preVote.yes": [vote],
  "preVote.no": reasons.map((reason) => ({ ...vote, reason })),
  "tally.own": [false, true].map((pre) => ({ ...tally, pre })),
  "tally.yes": [false, true].map((pre) => ({ ...tally, pre, voter: "n2" })),
  "tally.no": [false, true].map((pre) => ({ ...tally, pre, voter: "n2" })),
  "log.appended": [4, 6].map((last) => ({ ...term, first: 4, last })),
  "log.overwritten": [4, 6].map((last) => ({ ...of, first: 4, last })),
  "log.committed": [{ ...of, index: 4 }],
  "log.applied": [{ ...of, index: 4, revision: 3 }],
  "peer.probed": [peer],
  "peer.replicated": [peer],
  "peer.snapshot": [peer],
  "config": [{ ...of, voters: ["n1"], learners: [] }, {
    ...of,
    voters: ["n1", "n2", "n3"],
    learners: ["n4"],
  }],
  "config.joint": [{ ...of, voters: ["n1", "n2"], outgoing: ["n1"] }],
  "config.empty": [of],
  "refused": [{ ...of, what: "a message", why: { kind: "other", text: "it is old" } }],
  "disk.empty": [of],
  "disk.recovered": [
    { ...term, entryCount: 1, snapshotIndex: 0, tornBytes: 0 },
    { ...term, entryCount: 5, snapshotIndex: 9, tornBytes: 7 },
  ],
  "disk.writing": [1, 2].map((bytes) => ({ ...of, bytes })),
  "disk.durable": [{ ...of, index: 4 }],
  "promise.vote": [vote],
  "promise.entries": [{ ...of, index: 4 }],
  "promise.term": [term],
  "snapshot.taken": [{ ...of, index: 4 }],
  "snapshot.sent": [{ ...of, index: 4, peer: "n2" }],
  "snapshot.installed": [{ ...of, index: 4 }],
  "client.asked": [{ ...of, what: "put a 1" }],
  "client.answered": [{ ...of, outcome: "done" }],
  "stopped": [{ ...of, why: { kind: "other", text: "its disk is full" } }],
};

Deno.test("scenarios print the sentences that files of earlier releases expect, word for word", async () => {
  const lines = Object.entries(SAMPLES).flatMap(([key, samples]) =>
    samples.flatMap((values) => {
      const description = { key, values } as Description;
      return [SCENARIO_ENGLISH, SCENARIO_CHINESE].map((language) =>
        `${key}: ${sentenceOf(description, language)}`
      );
    })
  );
  const text = [...new Set(lines)].join("\n") + "\n";
  if (Deno.args.includes("--rewrite")) await Deno.writeTextFile(REVIEWED, text);

  assert.equal(text, await Deno.readTextFile(REVIEWED));
});
