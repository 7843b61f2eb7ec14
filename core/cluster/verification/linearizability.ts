// Checks whether all responses of a history can be true. A history is linearizable if each operation can take
// effect at one instant between its request and its response, so that in the order of these instants every
// response is that of a single copy of the data. (Herlihy and Wing 1990)
//
// The search is that of Wing and Gong (1993) with Lowe's cache (2017). It goes through the events in order of
// time. At a request, it tries to let the operation take effect now. At the response of an operation that has
// not taken effect, it goes back and tries another way. A configuration (the operations that took effect, and
// the resulting state) is tried only once. Operations without a common key cannot contradict each other, so
// each connected set of keys is searched separately.
//
// An operation with an unknown outcome has no response. It may take effect at any instant after its request,
// or never. A long history has thousands that never did, so they are tried only where no answered operation
// leads on.

import { assert } from "../../base/assert.ts";

export interface TimedOperation {
  /** Positions in one order of all requests and responses. No two are equal. */
  readonly invokedAt: number;
  /** Null: the outcome is unknown. */
  readonly returnedAt: number | null;
}

export interface SequentialModel<State, Operation extends TimedOperation> {
  readonly initial: State;
  /**
   * The same model, made faster by what these responses show in advance. It must accept the same histories.
   */
  learn?(answered: readonly Operation[]): SequentialModel<State, Operation>;
  /** The keys that an operation touches. Operations without keys are checked separately. */
  keysOf(operation: Operation): readonly string[];
  /**
   * The states that may follow when the operation takes effect here; none when its response is not possible
   * in this state. The same state object when nothing changes.
   * @param isAnswered false: the response is not known yet, and every result is possible.
   */
  apply(operation: Operation, state: State, isAnswered: boolean): readonly State[];
  /**
   * A measure that only grows from state to state. An operation cannot take effect any more when its response
   * measures less than the present state, so the search can stop early.
   */
  readonly measure?: { ofAnswer(operation: Operation): number; ofState(state: State): number };
  /** A text that is equal exactly for equal states. */
  nameOf(state: State): string;
}

export type LinearizabilityVerdict<Operation> =
  /**
   * `order`: an order in which all responses are true. Operations with an unknown outcome are left out unless
   * they must have taken effect.
   */
  | { readonly kind: "linearizable"; readonly order: readonly Operation[] }
  | {
    readonly kind: "violation";
    /** The first response, in order of time, that cannot be true after everything before it. */
    readonly operation: Operation;
    /** The operations up to that response that touch the same keys: the smallest history that fails. */
    readonly prefix: readonly Operation[];
    /** An order in which all other responses are true. */
    readonly orderWithout: readonly Operation[];
  }
  /** The search reached its limit without a result. */
  | { readonly kind: "unknown"; readonly why: string };

/** Default limit of the search's steps: a few seconds at worst. */
const STEPS_MAX = 2_000_000;

/**
 * Checks a history.
 * @param stepsMax how often the search may let an operation take effect, over all parts. Beyond it the result
 * is "unknown".
 */
export function checkLinearizable<State, Operation extends TimedOperation>(
  model: SequentialModel<State, Operation>,
  history: readonly Operation[],
  stepsMax: number = STEPS_MAX,
): LinearizabilityVerdict<Operation> {
  const budget = { stepsLeft: stepsMax };
  const orders: (readonly Operation[])[] = [];
  for (const part of partitionByKeys(model, history)) {
    const found = search(model, part, budget);
    if (found.kind === "exhausted") return exhausted(stepsMax);
    if (found.kind === "none") return firstViolation(model, part, budget) ?? exhausted(stepsMax);
    orders.push(found.order);
  }
  return { kind: "linearizable", order: mergeOrders(orders) };
}

function exhausted(stepsMax: number): { kind: "unknown"; why: string } {
  return { kind: "unknown", why: `budget of ${stepsMax} steps exhausted` };
}

// --- Parts

/**
 * Splits a history into sets of operations that share keys, directly or through others. Each set is in order
 * of invocation.
 */
function partitionByKeys<State, Operation extends TimedOperation>(
  model: SequentialModel<State, Operation>,
  history: readonly Operation[],
): readonly (readonly Operation[])[] {
  const parent = new Map<string, string>();
  const rootOf = (key: string): string => {
    let root = key;
    while ((parent.get(root) ?? root) !== root) root = parent.get(root)!;
    return root;
  };
  const ordered = [...history].sort((a, b) => a.invokedAt - b.invokedAt);
  const keys = ordered.map((operation) => model.keysOf(operation));
  for (const [first, ...others] of keys) {
    if (first === undefined) continue;
    for (const other of others) parent.set(rootOf(other), rootOf(first));
  }
  const parts = new Map<string, Operation[]>();
  for (const [place, operation] of ordered.entries()) {
    const key = keys[place]![0];
    // "" is not a valid key in etcd. It stands for operations without keys.
    const root = key === undefined ? "" : rootOf(key);
    const part = parts.get(root);
    if (part) part.push(operation);
    else parts.set(root, [operation]);
  }
  return [...parts.values()];
}

/**
 * Merges the orders of the parts into one. This is always possible, because linearizability is local: among
 * the next operations of all parts, one was requested before any remaining response.
 */
function mergeOrders<Operation extends TimedOperation>(
  orders: readonly (readonly Operation[])[],
): readonly Operation[] {
  const heads = orders.map(() => 0);
  // For each position in a part: the earliest response from there on.
  const deadlines = orders.map((order) => {
    const from = new Array<number>(order.length + 1).fill(Infinity);
    for (let i = order.length - 1; i >= 0; i--) {
      from[i] = Math.min(from[i + 1]!, order[i]!.returnedAt ?? Infinity);
    }
    return from;
  });
  const merged: Operation[] = [];
  const count = orders.reduce((sum, order) => sum + order.length, 0);
  while (merged.length < count) {
    const deadline = Math.min(...deadlines.map((from, part) => from[heads[part]!]!));
    const part = orders.findIndex((order, part) => (order[heads[part]!]?.invokedAt ?? Infinity) < deadline);
    assert(part >= 0, "orders of independent parts always merge");
    merged.push(orders[part]![heads[part]!]!);
    heads[part]! += 1;
  }
  return merged;
}

// --- The shortest violating prefix

/**
 * Every prefix of a linearizable history is linearizable, so a binary search finds the first response that
 * breaks it.
 */
function firstViolation<State, Operation extends TimedOperation>(
  model: SequentialModel<State, Operation>,
  part: readonly Operation[],
  budget: Budget,
): LinearizabilityVerdict<Operation> | null {
  const answers = part.filter((operation) => operation.returnedAt !== null)
    .sort((a, b) => a.returnedAt! - b.returnedAt!);
  let goodCount = 0;
  let badCount = answers.length;
  let good: readonly Operation[] = [];
  while (badCount - goodCount > 1) {
    const middle = (goodCount + badCount) >> 1;
    const found = search(model, part, budget, answers[middle - 1]!.returnedAt!);
    if (found.kind === "exhausted") return null;
    if (found.kind === "none") badCount = middle;
    else {
      goodCount = middle;
      good = found.order;
    }
  }
  const operation = answers[badCount - 1]!;
  const prefix = part.filter(({ invokedAt }) => invokedAt <= operation.returnedAt!);
  return { kind: "violation", operation, prefix, orderWithout: good };
}

// --- The search

interface Budget {
  stepsLeft: number;
}

type Found<Operation> =
  | { readonly kind: "order"; readonly order: readonly Operation[] }
  | { readonly kind: "none" }
  | { readonly kind: "exhausted" };

/**
 * A request or response in the list of events. Removing an operation from the list is undone in reverse
 * order.
 */
interface EventNode {
  readonly operation: number;
  /** For a request: its response, or null when there is none. For a response: null. */
  readonly answer: EventNode | null;
  readonly isCall: boolean;
  readonly at: number;
  previous: EventNode | null;
  next: EventNode | null;
}

/** An operation that took effect, with what is needed to undo it. */
interface Choice<State> {
  readonly call: EventNode;
  readonly before: State;
  readonly afters: readonly State[];
  /** The index of the chosen state in `afters`. */
  readonly taken: number;
}

/** @param untilAt ignores everything later: later requests are left out, later responses are unknown. */
function search<State, Operation extends TimedOperation>(
  model: SequentialModel<State, Operation>,
  part: readonly Operation[],
  budget: Budget,
  untilAt: number = Infinity,
): Found<Operation> {
  const operations = part.filter(({ invokedAt }) => invokedAt <= untilAt);
  const isAnswered = operations.map(({ returnedAt }) => returnedAt !== null && returnedAt <= untilAt);
  const informedModel = model.learn?.(operations.filter((_, place) => isAnswered[place])) ?? model;
  const events = new Events(operations, isAnswered);
  const { measure } = informedModel;
  const measures = measure
    ? operations.map((one, place) => isAnswered[place] ? measure.ofAnswer(one) : Infinity)
    : [];
  const done = new DoneSet(isAnswered, measures);
  const visited = new Set<string>();
  const choices: Choice<State>[] = [];
  let state = model.initial;
  let event = events.first();

  /**
   * Lets an operation take effect with the first result, from `first` on, that leads to a new configuration.
   */
  const tryLinearize = (call: EventNode, before: State, afters: readonly State[], first: number): boolean => {
    done.add(call.operation);
    for (let taken = first; taken < afters.length; taken++) {
      const after = afters[taken]!;
      if (measure && done.leastLeft < measure.ofState(after)) continue;
      const configuration = `${done.name()}|${model.nameOf(after)}`;
      const visitedCount = visited.size;
      if (visited.add(configuration).size === visitedCount) continue;
      choices.push({ call, before, afters, taken });
      state = after;
      unlink(call);
      event = events.first();
      return true;
    }
    done.remove(call.operation);
    return false;
  };

  while (done.answeredLeft > 0) {
    if (event !== null) {
      if (budget.stepsLeft-- <= 0) return { kind: "exhausted" };
      const call = event;
      const afters = nextStates(
        informedModel,
        operations[call.operation]!,
        isAnswered[call.operation]!,
        state,
      );
      if (!tryLinearize(call, state, afters, 0)) event = events.after(call);
      continue;
    }
    // The operation of the next response has not taken effect, so the last choice was wrong.
    const choice = choices.pop();
    if (!choice) return { kind: "none" };
    const { call, before, afters, taken } = choice;
    relink(call);
    done.remove(call.operation);
    state = before;
    // An operation that changes nothing and is true here cannot hinder any other. This was not a real choice,
    // so undo the one before it as well.
    if (afters[taken] === before && afters.length === 1) event = null;
    else if (!tryLinearize(call, before, afters, taken + 1)) event = events.after(call);
  }
  return { kind: "order", order: choices.map(({ call }) => operations[call.operation]!) };
}

function nextStates<State, Operation extends TimedOperation>(
  model: SequentialModel<State, Operation>,
  operation: Operation,
  isAnswered: boolean,
  state: State,
): readonly State[] {
  const afters = model.apply(operation, state, isAnswered);
  // Taking effect without a change is the same as never taking effect, which needs no step.
  return isAnswered ? afters : afters.filter((after) => after !== state);
}

/** The requests and responses of the operations that have not taken effect, in order of time. */
class Events {
  /** Each list begins with a node without an event. */
  readonly #answered: EventNode;
  readonly #unanswered: EventNode;

  constructor(operations: readonly TimedOperation[], isAnswered: readonly boolean[]) {
    const answered: EventNode[] = [], unanswered: EventNode[] = [];
    for (const [operation, { invokedAt, returnedAt }] of operations.entries()) {
      const call = { operation, answer: null, isCall: true, at: invokedAt, previous: null, next: null };
      if (isAnswered[operation]) {
        assert(returnedAt! > invokedAt, `answered at ${returnedAt}, called at ${invokedAt}`);
        const answer = { ...call, isCall: false, at: returnedAt! };
        answered.push(answer, { ...call, answer });
      } else unanswered.push(call);
    }
    this.#answered = linked(answered);
    this.#unanswered = linked(unanswered);
  }

  /**
   * The first of the requests that may take effect next: those before the next response, the answered ones
   * first.
   */
  first(): EventNode | null {
    return this.#answered.next;
  }

  after(call: EventNode): EventNode | null {
    if (call.answer !== null && call.next!.isCall) return call.next;
    const next = call.answer === null ? call.next : this.#unanswered.next;
    let response = this.#answered.next!;
    while (response.isCall) response = response.next!;
    return next !== null && next.at < response.at ? next : null;
  }
}

function linked(nodes: EventNode[]): EventNode {
  const head: EventNode = {
    operation: -1,
    answer: null,
    isCall: false,
    at: -Infinity,
    previous: null,
    next: null,
  };
  let last = head;
  for (const node of nodes.sort((a, b) => a.at - b.at)) {
    last.next = node;
    node.previous = last;
    last = node;
  }
  return head;
}

function unlink(call: EventNode): void {
  for (const node of [call, call.answer]) {
    if (!node) continue;
    node.previous!.next = node.next;
    if (node.next) node.next.previous = node.previous;
  }
}

function relink(call: EventNode): void {
  for (const node of [call.answer, call]) {
    if (!node) continue;
    node.previous!.next = node;
    if (node.next) node.next.previous = node;
  }
}

/**
 * The set of operations that took effect. Its text stays short for any length of history: it holds all
 * answered operations up to some position, and after that position only as many as ran at the same time.
 */
class DoneSet {
  readonly #isAnswered: readonly boolean[];
  readonly #measures: readonly number[];
  /** Positions in order of measure, and how many of the first ones are in the set. */
  readonly #byMeasure: readonly number[];
  readonly #rank: readonly number[];
  #leastDone = 0;
  readonly #isDone: boolean[];
  /** Every answered operation before this position is in the set. */
  #allBefore = 0;
  /** Members of the set at `#allBefore` or later, and unanswered ones at any position. */
  #loose = new Set<number>();
  #answeredLeft: number;

  /**
   * @param measures those of answered operations, Infinity for others; empty when the model has no measure.
   */
  constructor(isAnswered: readonly boolean[], measures: readonly number[]) {
    this.#isAnswered = isAnswered;
    this.#measures = measures;
    this.#byMeasure = [...measures.keys()].sort((a, b) => measures[a]! - measures[b]! || a - b);
    const rank = measures.map(() => 0);
    this.#byMeasure.forEach((place, at) => rank[place] = at);
    this.#rank = rank;
    this.#isDone = isAnswered.map(() => false);
    this.#answeredLeft = isAnswered.filter(Boolean).length;
    this.#advance();
  }

  get answeredLeft(): number {
    return this.#answeredLeft;
  }

  /** The smallest measure of an answered operation that is not in the set. */
  get leastLeft(): number {
    const place = this.#byMeasure[this.#leastDone];
    return place === undefined ? Infinity : this.#measures[place]!;
  }

  add(operation: number): void {
    this.#isDone[operation] = true;
    this.#loose.add(operation);
    for (let place; (place = this.#byMeasure[this.#leastDone]) !== undefined && this.#isDone[place];) {
      this.#leastDone += 1;
    }
    if (!this.#isAnswered[operation]) return;
    this.#answeredLeft -= 1;
    if (operation === this.#allBefore) this.#advance();
  }

  remove(operation: number): void {
    this.#isDone[operation] = false;
    this.#loose.delete(operation);
    this.#leastDone = Math.min(this.#leastDone, this.#rank[operation] ?? Infinity);
    if (!this.#isAnswered[operation]) return;
    this.#answeredLeft += 1;
    while (this.#allBefore > operation) {
      this.#allBefore -= 1;
      if (this.#isDone[this.#allBefore]) this.#loose.add(this.#allBefore);
    }
  }

  name(): string {
    if (this.#loose.size === 0) return `${this.#allBefore}:`;
    return `${this.#allBefore}:${[...this.#loose].sort((a, b) => a - b).join(",")}`;
  }

  #advance(): void {
    for (; this.#allBefore < this.#isDone.length; this.#allBefore++) {
      if (!this.#isAnswered[this.#allBefore]) continue;
      if (!this.#isDone[this.#allBefore]) break;
      this.#loose.delete(this.#allBefore);
    }
  }
}
