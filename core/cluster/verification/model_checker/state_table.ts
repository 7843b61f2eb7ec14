// Stores every member state, message and history once, under a number. A `ModelState` is then a few numbers,
// and the real core runs only once for each pair of a member state and an input. There are a hundred times
// more states than such pairs.

import { assert } from "#core/base/assert.ts";
import type { MemberId } from "#core/base/ids.ts";
import { CORRECT_RULES, type Message } from "#core/member/raft/mod.ts";
import { rulesWithout } from "../../broken_rules.ts";
import { codeHost } from "../../student_code.ts";
import type { RaftRules } from "#core/member/raft/rules.ts";
import { assertBounds, type ModelBounds } from "./bounds.ts";
import { type GlobalHistory, historyText, relabelHistory } from "./global_history.ts";
import { type MemberSummary, summarize } from "./member_summary.ts";
import {
  firstState,
  type ModelInput,
  type ModelMember,
  stepMember,
  type StepOutcome,
  type StepSettings,
  withSortedMessages,
} from "./member_step.ts";
import { canonicalText, relabel, type Renaming } from "./relabel.ts";

/** The result of a step: the number of the new member state, and of the sent messages. */
export interface NumberedStep {
  /** -1: the member detected a violation itself. */
  readonly member: number;
  readonly sent: readonly number[];
  readonly broke: (StepOutcome & { kind: "done" })["broke"];
  readonly why: string;
}

/** Inputs other than messages, by number. Message numbers come after them. */
const PLAIN_INPUTS = ["campaign", "beat", "written", "crash", "compact"] as const;
const FIRST_PROPOSAL = PLAIN_INPUTS.length;
const PROPOSALS_MAX = 16;
export const FIRST_MESSAGE = FIRST_PROPOSAL + PROPOSALS_MAX;
export const INPUT = { campaign: 0, beat: 1, written: 2, crash: 3, compact: 4, propose: FIRST_PROPOSAL };

export class StateTable {
  readonly bounds: ModelBounds;
  readonly ids: readonly MemberId[];
  /** All permutations of the members; the first changes nothing. `renamings[r][place]` is the new place. */
  readonly renamings: readonly (readonly number[])[];
  readonly #settings: StepSettings;
  readonly #names: readonly Renaming[];
  readonly #members = new InternTable<ModelMember>(canonicalText);
  readonly #messages = new InternTable<Message>(canonicalText);
  readonly #histories = new InternTable<GlobalHistory>(historyText);
  readonly #summaries: MemberSummary[] = [];
  readonly #places: { readonly from: number; readonly to: number }[] = [];
  /** By member state, then by input. */
  readonly #steps: Map<number, NumberedStep>[] = [];
  readonly #renamed: Record<"member" | "message" | "history", number[][]>;
  #stepCount = 0;

  constructor(bounds: ModelBounds) {
    assertBounds(bounds);
    this.bounds = bounds;
    this.ids = Array.from(
      { length: bounds.size },
      (_, place) => String(place + 1).padStart(16, "0") as MemberId,
    );
    this.#settings = {
      ids: this.ids,
      rules: this.#rulesOf(bounds),
      slowWrites: bounds.slowWrites,
    };
    this.renamings = permutations(this.ids.map((_, place) => place));
    this.#names = this.renamings.map((to) =>
      new Map(this.ids.map((id, place) => [id, this.ids[to[place]!]!]))
    );
    const none = () => this.renamings.map((): number[] => []);
    this.#renamed = { member: none(), message: none(), history: none() };
  }

  #rulesOf({ broken, learner }: ModelBounds): RaftRules {
    if (learner !== undefined) {
      return codeHost().rules(learner, (id) => `infra${this.ids.indexOf(id) + 1}`, null);
    }
    return broken === undefined ? CORRECT_RULES : rulesWithout(broken);
  }

  /** Number of steps of the real core. */
  get stepCount(): number {
    return this.#stepCount;
  }

  get memberCount(): number {
    return this.#members.size;
  }

  get messageCount(): number {
    return this.#messages.size;
  }

  first(place: number): number {
    return this.#addMember(firstState(this.ids[place]!, this.#settings));
  }

  member(number: number): ModelMember {
    return this.#members.at(number);
  }

  summary(number: number): MemberSummary {
    return this.#summaries[number]!;
  }

  message(number: number): Message {
    return this.#messages.at(number);
  }

  /** Sender and receiver of a message, as members' indexes. */
  route(number: number): { readonly from: number; readonly to: number } {
    return this.#places[number]!;
  }

  history(number: number): GlobalHistory {
    return this.#histories.at(number);
  }

  addHistory(history: GlobalHistory): number {
    return this.#histories.add(history);
  }

  step(member: number, input: number): NumberedStep {
    const known = this.#steps[member] ??= new Map();
    let step = known.get(input);
    if (step === undefined) known.set(input, step = this.#compute(member, input));
    return step;
  }

  renamedMember(member: number, renaming: number): number {
    return this.#renamed.member[renaming]![member] ??= renaming === 0
      ? member
      : this.#addMember(withSortedMessages(relabel(this.member(member), this.#names[renaming]!)));
  }

  renamedMessage(number: number, renaming: number): number {
    return this.#renamed.message[renaming]![number] ??= renaming === 0
      ? number
      : this.#addMessage(relabel(this.message(number), this.#names[renaming]!));
  }

  renamedHistory(history: number, renaming: number): number {
    return this.#renamed.history[renaming]![history] ??= renaming === 0
      ? history
      : this.addHistory(relabelHistory(this.history(history), this.renamings[renaming]!));
  }

  #compute(member: number, input: number): NumberedStep {
    this.#stepCount += 1;
    const outcome = stepMember(this.member(member), this.#inputOf(input), this.#settings);
    if (outcome.kind === "stopped") return { member: -1, sent: [], broke: null, why: outcome.why };
    return {
      member: this.#addMember(outcome.state),
      sent: outcome.sent.map((message) => this.#addMessage(message)),
      broke: outcome.broke,
      why: "",
    };
  }

  #inputOf(input: number): ModelInput {
    if (input >= FIRST_MESSAGE) return { kind: "receive", message: this.message(input - FIRST_MESSAGE) };
    if (input >= FIRST_PROPOSAL) return { kind: "propose", number: input - FIRST_PROPOSAL };
    return { kind: PLAIN_INPUTS[input]! };
  }

  #addMember(state: ModelMember): number {
    const number = this.#members.add(state);
    this.#summaries[number] ??= summarize(state);
    return number;
  }

  #addMessage(message: Message): number {
    const number = this.#messages.add(message);
    this.#places[number] ??= { from: this.ids.indexOf(message.from), to: this.ids.indexOf(message.to) };
    return number;
  }
}

/** Stores equal things once, each under a number. */
class InternTable<T> {
  readonly #serialize: (thing: T) => string;
  readonly #numbers = new Map<string, number>();
  readonly #things: T[] = [];

  constructor(serialize: (thing: T) => string) {
    this.#serialize = serialize;
  }

  get size(): number {
    return this.#things.length;
  }

  at(number: number): T {
    const thing = this.#things[number];
    assert(thing !== undefined, () => `nothing has the number ${number}`);
    return thing;
  }

  add(thing: T): number {
    const text = this.#serialize(thing);
    let number = this.#numbers.get(text);
    if (number === undefined) {
      number = this.#things.push(thing) - 1;
      this.#numbers.set(text, number);
    }
    return number;
  }
}

/** All permutations of a list, starting with the list itself. */
function permutations<T>(items: readonly T[]): readonly (readonly T[])[] {
  if (items.length === 0) return [[]];
  return items.flatMap((item, at) =>
    permutations([...items.slice(0, at), ...items.slice(at + 1)]).map((rest) => [item, ...rest])
  );
}
