// Tests the shortened election timeout at startup.

import assert from "node:assert/strict";
import { hastenElection } from "#workers/deno/start/first_election.ts";

Deno.test("a member's first election timeout is shortened once its peers are connected", async () => {
  const connected = [0, 1, 2];
  let tickCount = 0;
  const { promise, resolve } = Promise.withResolvers();
  hastenElection({
    member: { leader: null, term: 2, config: { voters: ["a", "b", "c"] }, id: "a" },
    driver: { tick: () => ++tickCount === 8 && resolve() },
    network: {
      get connectedCount() {
        assert.equal(tickCount, 0);
        return connected.shift();
      },
    },
    electionTicks: 10,
  });

  await promise;

  assert.deepEqual([connected, tickCount], [[], 8]);
});

Deno.test("a member that has a leader waits for its whole election timeout", async () => {
  const { promise, resolve } = Promise.withResolvers();
  hastenElection({
    member: {
      get leader() {
        resolve();
        return "00000000000000aa";
      },
    },
    driver: { tick: () => assert.fail("a tick") },
    network: { connectedCount: 2 },
    electionTicks: 10,
  });

  await promise;
});

Deno.test("in a new cluster, only the lowest ID campaigns at once, when it reaches a quorum", async () => {
  const firstStepOf = (id: string) =>
    new Promise((resolve) => {
      let checkCount = 0;
      hastenElection({
        member: { id, leader: null, term: 1, applied: 7, lastIndex: 7, config: { voters: [..."bacdefg"] } },
        driver: {
          tick: () => resolve(`tick with ${checkCount}`),
          request: ({ kind }) => resolve(`${kind} with ${checkCount}`),
        },
        network: {
          get connectedCount() {
            return ++checkCount;
          },
        },
        electionTicks: 10,
      });
    });

  assert.deepEqual([await firstStepOf("a"), await firstStepOf("b")], ["campaign with 3", "tick with 2"]);
});
