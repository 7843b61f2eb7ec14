// The clients of Maelstrom's `lin-kv` workload. Each sends requests to its node one at a time, and records
// the history.

import { isIndefinite, type LinKvOperation } from "./lin_kv.ts";
import type { NodeMessage } from "./node_message.ts";
import type { Nodes } from "./nodes.ts";
import { sleep } from "./environment.ts";

const VALUES = 5;
const PAUSE_MS_MAX = 400;
/** After this timeout, the client sends its next request. A late response still counts. */
const TIMEOUT_MS = 1_000;
// Each unanswered write doubles the orderings that the linearizability check must search. Clients therefore
// move to the next key after a few such writes, or after many requests.
const OPEN_WRITES_MAX = 6;
const REQUESTS_MAX = 60;
// A "key does not exist" error proves nothing. Keys are therefore initialized before use and read again
// afterwards, so that a lost write shows up as a stale value.
const KEYS_AHEAD = 30;
const KEYS_BEHIND = 20;

type Body = NodeMessage["body"];
type Draw = Pick<LinKvOperation, "key" | "request">;

export class Clients {
  /** The history, by key and invocation order. Unanswered reads and rejected requests are omitted. */
  readonly #operations = new Map<number, Map<number, LinKvOperation>>();
  readonly #changedKeys = new Set<number>();
  /** The number of successful requests. */
  answeredCount = 0;
  readonly #answers = new Map<string, (body: Body) => void>();
  /** For each node, the send time of its latest successful request. */
  readonly servedMs = new Map<string, number>();
  /** The newest error that a node answered. */
  refusal: Body | null = null;
  #turn = { key: 0, requestCount: 0, openWriteCount: 0 };
  #preparedKey = 0;
  #position = 0;
  #nextId = 1;
  #isOver = false;

  /** Returns the history of each key that got a response since the last call. */
  takeChanged(): readonly (readonly LinKvOperation[])[] {
    const keys = [...this.#changedKeys];
    this.#changedKeys.clear();
    return keys.map((key) =>
      [...this.#operations.get(key)!.values()].sort((a, b) => a.invokedAt - b.invokedAt)
    );
  }

  receive({ dest, body }: NodeMessage): void {
    const key = `${dest}/${body.in_reply_to}`;
    this.#answers.get(key)?.(body);
    this.#answers.delete(key);
  }

  /** `onAnswer` is called at most once. */
  ask(nodes: Nodes, { src, dest, body }: NodeMessage, onAnswer: (body: Body) => void): void {
    const id = this.#nextId++;
    this.#answers.set(`${src}/${id}`, onAnswer);
    nodes.send({ src, dest, body: { ...body, msg_id: id } });
  }

  stop(): void {
    this.#isOver = true;
  }

  /** Sends requests until it is stopped. */
  async run(nodes: Nodes, number: number): Promise<void> {
    const node = nodes.ids[number % nodes.ids.length]!;
    const { environment } = nodes;
    const below = (limit: number) => Math.floor(environment.random() * limit);
    while (!this.#isOver && nodes.error === null) {
      await sleep(environment, below(PAUSE_MS_MAX));
      await new Promise<void>((resolve) => {
        const cancel = environment.after(TIMEOUT_MS, resolve);
        this.#request(nodes, { client: `c${number}`, node, ...this.#draw(below) }, () => {
          cancel();
          resolve();
        });
      });
    }
  }

  #request(nodes: Nodes, asked: Draw & Pick<LinKvOperation, "client" | "node">, onAnswer: () => void): void {
    const { client, node, key, request } = asked;
    const [invokedAt, invokedMs] = [this.#position++, nodes.now()];
    const open = { ...asked, invokedAt, invokedMs, answer: null, returnedAt: null, returnedMs: null };
    const turn = this.#turn;
    const openWrites = Number(request.type !== "read" && key === turn.key);
    turn.openWriteCount += openWrites;
    const operations = this.#operations.get(key) ?? this.#operations.set(key, new Map()).get(key)!;
    if (request.type !== "read") operations.set(invokedAt, open);
    this.ask(nodes, { src: client, dest: node, body: { ...request, key } }, (answer) => {
      onAnswer();
      if (answer.type === "error") this.refusal = answer;
      if (isIndefinite(answer)) return;
      turn.openWriteCount -= openWrites;
      this.#changedKeys.add(key);
      if (answer.type === "error") return void operations.delete(invokedAt);
      this.answeredCount += 1;
      operations.set(invokedAt, { ...open, answer, returnedAt: this.#position++, returnedMs: nodes.now() });
      this.servedMs.set(node, Math.max(invokedMs, this.servedMs.get(node) ?? 0));
    });
  }

  #draw(below: (limit: number) => number): Draw {
    if (this.#turn.openWriteCount >= OPEN_WRITES_MAX || this.#turn.requestCount >= REQUESTS_MAX) {
      this.#turn = { key: this.#turn.key + 1, requestCount: 0, openWriteCount: 0 };
    }
    const { key } = this.#turn;
    const kind = below(10);
    if (kind < 2 && key > 0) {
      return { key: key - 1 - below(Math.min(key, KEYS_BEHIND)), request: { type: "read" } };
    }
    // Initialize keys only once the cluster is serving requests, or the write would be dropped.
    if (kind < 5 && this.#preparedKey < key + KEYS_AHEAD && this.servedMs.size > 0) {
      this.#preparedKey = Math.max(this.#preparedKey, key) + 1;
      return { key: this.#preparedKey, request: { type: "write", value: 0 } };
    }
    this.#turn.requestCount += 1;
    const value = 1 + below(VALUES - 1);
    const requests = [
      { type: "read" },
      { type: "write", value },
      { type: "cas", from: below(VALUES), to: value },
    ] as const;
    return { key, request: requests[below(requests.length)]! };
  }
}
