// Maelstrom's workload `lin-kv`: what counts as linearizable, and a program that speaks its protocol.

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { checkLinearizable } from "#core/cluster/verification/linearizability.ts";
import { isIndefinite, LIN_KV, type LinKvOperation } from "../../tools/maelstrom/lin_kv.ts";
import { runMaelstrom } from "../../tools/maelstrom/run.ts";
import { Prng } from "#core/base/prng.ts";
import type { NodeMessage } from "../../tools/maelstrom/node_message.ts";
import { newServices } from "../../tools/maelstrom/service.ts";

const NODE = fileURLToPath(new URL("./languages/maelstrom/passing_node.ts", import.meta.url));

type Step = readonly [
  from: number,
  to: number | null,
  request: LinKvOperation["request"],
  answer: LinKvOperation["answer"],
];

function verdictOn(steps: readonly Step[]): string {
  const history = steps.map(([invokedAt, returnedAt, request, answer]): LinKvOperation => ({
    client: `c${invokedAt}`,
    node: "n1",
    key: 1,
    request,
    answer,
    invokedAt,
    returnedAt,
    invokedMs: invokedAt,
    returnedMs: returnedAt,
  }));
  return checkLinearizable(LIN_KV, history).kind;
}

const write = (value: number) => ({ type: "write", value }) as const;
const written = { type: "write_ok" };

Deno.test("concurrent writes can take effect in any order, even if one rewrites the current value", () => {
  const read = (value: number): Step => [7, 8, { type: "read" }, { type: "read_ok", value }];
  const before: readonly Step[] = [
    [0, 1, write(1), written],
    [2, 5, write(1), written],
    [3, 6, write(0), written],
  ];

  assert.equal(verdictOn([...before, read(1)]), "linearizable");
  assert.equal(verdictOn([...before, read(0)]), "linearizable");
  assert.equal(verdictOn([...before, read(2)]), "violation");
});

Deno.test("an unanswered write may take effect, and an unanswered compare-and-set only if it matches", () => {
  const read: Step = [6, 7, { type: "read" }, { type: "read_ok", value: 2 }];
  const cas = { type: "cas", from: 1, to: 2 } as const;

  assert.equal(verdictOn([[0, 1, write(1), written], [2, null, write(2), null], read]), "linearizable");
  assert.equal(verdictOn([[0, 1, write(1), written], [2, 3, cas, { type: "cas_ok" }], read]), "linearizable");
  assert.equal(verdictOn([[0, 1, write(1), written], read]), "violation");
  assert.equal(verdictOn([[0, 1, write(3), written], [2, null, cas, null], read]), "violation");
});

// Maelstrom's own client treats unknown codes the same way.
Deno.test("a custom error code leaves a write's outcome unknown", () => {
  const isOpen = (code?: number) => isIndefinite({ type: "error", ...(code !== undefined && { code }) });

  assert.deepEqual([1001, 13, 0, undefined].map(isOpen), [true, true, true, true]);
  assert.deepEqual([11, 14, 20, 22, 30].map(isOpen), [false, false, false, false, false]);
});

Deno.test("each service is as weak as its consistency model allows, and no weaker", () => {
  const prng = new Prng(1);
  const services = newServices(() => prng.nextUint32() / 2 ** 32);
  const ask = (dest: string, src: string, body: NodeMessage["body"]) =>
    services.get(dest)!({ src, dest, body });
  /** What n2 reads after each write of n1. */
  const reads = (name: string) =>
    Array.from({ length: 50 }, (_, value) => {
      ask(name, "n1", { type: "write", key: 1, value });
      return ask(name, "n2", { type: "read", key: 1 }).value as number ?? -1;
    });
  const isFresh = (values: number[]) => values.every((value, at) => value === at);
  const isInOrder = (values: number[]) => values.every((value, at) => value >= (values[at - 1] ?? -1));

  const seen = ["lin-kv", "seq-kv", "lww-kv"].map(reads).map((
    values,
  ) => [isFresh(values), isInOrder(values)]);

  assert.deepEqual(seen, [[true, true], [false, true], [false, false]]);
  assert.equal(ask("seq-kv", "n1", { type: "read", key: 1 }).value, 49);
  assert.deepEqual([0, 1].map(() => ask("lin-tso", "n1", { type: "ts" }).ts), [0, 1]);
});

Deno.test("a forwarding program passes only when it is backed by lin-kv", async () => {
  const passedTo = (name: string) =>
    runMaelstrom([Deno.execPath(), "run", "--no-check", NODE, name], 3, () => {}, {
      ...(name === "n1" && { patienceMs: 5_000 }),
    });

  const [correct, stale, central] = await Promise.all(["lin-kv", "seq-kv", "n1"].map(passedTo));

  assert.equal(correct!.kind, "held", JSON.stringify(correct).slice(0, 300));
  assert(stale?.kind === "breaks", JSON.stringify(stale));
  assert.match(stale.picture, /^<svg .*No order of these requests explains: (?:read|cas)/s);
  assert.deepEqual(central, { kind: "unavailable", alone: "n1", seconds: 5 });
});
