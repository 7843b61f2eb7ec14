// The state of a model: the members, the messages in flight, the used part of the bounds, and the history.
// These functions compute the actions that are possible in a state, and the states after them. States that
// differ only in the names of their members are equal.

import { assert } from "#core/base/assert.ts";
import { FIRST_MESSAGE, INPUT, type StateTable } from "./state_table.ts";
import {
  type BrokenInvariant,
  checkLeader,
  checkLogs,
  EMPTY_HISTORY,
  extendHistory,
} from "./global_history.ts";

/** All values are numbers of a `StateTable`. */
export interface ModelState {
  /** One for each member. */
  readonly members: readonly number[];
  readonly history: number;
  /** How much of each bound is used, four bits each. */
  readonly used: number;
  /** In flight, sorted. A number that appears twice is a duplicated message. */
  readonly messages: readonly number[];
}

/** An input to the member at `place`. `stays`: the received message also stays in flight, as a duplicate. */
export interface Action {
  readonly place: number;
  readonly input: number;
  readonly stays: boolean;
}

export type Successor =
  | { readonly kind: "state"; readonly state: ModelState }
  /** Nothing changed. A message without an effect may as well be in flight still. */
  | { readonly kind: "same" }
  /** A member detected a violation itself. */
  | { readonly kind: "stopped"; readonly why: string }
  | { readonly kind: "broken"; readonly broken: BrokenInvariant };

const BUDGET_BITS = { proposals: 0, crashes: 4, duplicates: 8, beats: 12, compactions: 16 } as const;
type Budget = keyof typeof BUDGET_BITS;

/** All members have just started with empty disks. */
export function initialState(table: StateTable): ModelState {
  return {
    members: table.ids.map((_, place) => table.first(place)),
    history: table.addHistory(EMPTY_HISTORY),
    used: 0,
    messages: [],
  };
}

function countOf(used: number, budget: Budget): number {
  return (used >> BUDGET_BITS[budget]) & 15;
}

// --- What may happen

/** All possible actions, in a fixed order. */
export function enabledActions(
  table: StateTable,
  { members, used, messages }: ModelState,
): readonly Action[] {
  const { bounds } = table;
  const actions: Action[] = [];
  const may = (budget: Budget) => countOf(used, budget) < bounds[`${budget}Max`];
  members.forEach((member, place) => {
    const summary = table.summary(member);
    const add = (input: number) => actions.push({ place, input, stays: false });
    if (summary.writes) add(INPUT.written);
    if (!summary.leads && summary.term < bounds.termMax) add(INPUT.campaign);
    if (summary.leads && may("proposals")) add(INPUT.propose + countOf(used, "proposals"));
    if (summary.leads && may("beats")) add(INPUT.beat);
    if (may("crashes")) add(INPUT.crash);
    if (may("compactions") && !summary.writes && summary.machine.length > summary.base) add(INPUT.compact);
  });
  messages.forEach((message, at) => {
    if (message === messages[at - 1]) return;
    const action = { place: table.route(message).to, input: FIRST_MESSAGE + message };
    actions.push({ ...action, stays: false });
    if (may("duplicates")) actions.push({ ...action, stays: true });
  });
  return actions;
}

const BUDGETED: ReadonlyMap<number, Budget> = new Map([
  [INPUT.crash, "crashes"],
  [INPUT.beat, "beats"],
  [INPUT.compact, "compactions"],
]);

function budgetOf({ input, stays }: Action): Budget | null {
  if (input >= FIRST_MESSAGE) return stays ? "duplicates" : null;
  return input >= INPUT.propose ? "proposals" : BUDGETED.get(input) ?? null;
}

// --- The state after it

/** @param counts whether this invariant counts. */
export function successorOf(
  table: StateTable,
  state: ModelState,
  action: Action,
  counts: (broken: BrokenInvariant) => boolean,
): Successor {
  const { place, input, stays } = action;
  const step = table.step(state.members[place]!, input);
  if (step.member < 0) return { kind: "stopped", why: step.why };
  if (step.broke !== null && counts(step.broke)) return { kind: "broken", broken: step.broke };
  if (step.member === state.members[place] && step.sent.length === 0) return { kind: "same" };

  const members = state.members.slice();
  members[place] = step.member;
  const broken = brokenIn(table, members, state.history, place);
  if (broken.found !== null && counts(broken.found)) return { kind: "broken", broken: broken.found };

  const messages = state.messages.slice();
  if (input >= FIRST_MESSAGE && !stays) messages.splice(messages.indexOf(input - FIRST_MESSAGE), 1);
  messages.push(...step.sent);
  const budget = budgetOf(action);
  return {
    kind: "state",
    state: {
      members,
      history: broken.history,
      used: budget === null ? state.used : state.used + (1 << BUDGET_BITS[budget]),
      messages: messages.filter((message) => !isDead(table, message, step.member, place)).sort(ascending),
    },
  };
}

function brokenIn(
  table: StateTable,
  members: readonly number[],
  history: number,
  place: number,
): { readonly history: number; readonly found: BrokenInvariant | null } {
  const before = table.history(history);
  const summary = table.summary(members[place]!);
  const now = extendHistory(before, place, summary);
  if ("invariant" in now) return { history, found: now };
  for (let other = 0; other < members.length; other++) {
    const theirs = table.summary(members[other]!);
    const found = checkLeader(now, other, theirs) ??
      (other === place ? null : checkLogs([place, other], summary, theirs));
    if (found !== null) return { history, found };
  }
  return { history: now === before ? history : table.addHistory(now), found: null };
}

const REPLIES: ReadonlySet<string> = new Set(["appendReply", "voteReply", "heartbeatReply"]);

/**
 * True for a message that can have no effect any more: its term is older than the one on its receiver's disk,
 * or it answers a member that is a follower now and cannot campaign or lead in that term again.
 */
function isDead(table: StateTable, message: number, member: number, place: number): boolean {
  if (table.route(message).to !== place) return false;
  const { term, kind } = table.message(message);
  const { savedTerm, follows, term: now } = table.summary(member);
  const isVoid = term < savedTerm || (term === savedTerm && term === now && follows && REPLIES.has(kind));
  if (!isVoid) return false;
  const step = table.step(member, FIRST_MESSAGE + message);
  assert(
    step.member === member && step.sent.length === 0,
    () => `a ${kind} of term ${term} was pruned but still has an effect`,
  );
  return true;
}

function ascending(a: number, b: number): number {
  return a - b;
}

// --- Symmetry

/** The smallest of the states that renaming the members gives, and that renaming. */
export function canonical(
  table: StateTable,
  state: ModelState,
  usesSymmetry: boolean,
): { readonly state: ModelState; readonly renaming: number } {
  let best = { state, renaming: 0 };
  if (!usesSymmetry) return best;
  for (let renaming = 1; renaming < table.renamings.length; renaming++) {
    const members = renamedMembers(table, state, renaming);
    const order = compareNumbers(members, best.state.members);
    if (order > 0) continue;
    const history = table.renamedHistory(state.history, renaming);
    const messages = state.messages.map((message) => table.renamedMessage(message, renaming)).sort(ascending);
    const isSmaller = order < 0 ||
      (history - best.state.history || compareNumbers(messages, best.state.messages)) < 0;
    if (isSmaller) best = { state: { members, history, used: state.used, messages }, renaming };
  }
  return best;
}

function renamedMembers(table: StateTable, { members }: ModelState, renaming: number): readonly number[] {
  const to = table.renamings[renaming]!;
  const renamed: number[] = [];
  members.forEach((member, place) => renamed[to[place]!] = table.renamedMember(member, renaming));
  return renamed;
}

function compareNumbers(a: readonly number[], b: readonly number[]): number {
  const shared = Math.min(a.length, b.length);
  for (let i = 0; i < shared; i++) if (a[i] !== b[i]) return a[i]! - b[i]!;
  return a.length - b.length;
}
