// Runs the Lock and Election services. They are not part of the store: etcd implements them by transactions,
// leases and watches, like a client (clientv3/concurrency). Here each is a recipe, a generator that yields
// its next step and is resumed with the result, so that a long wait is one line of code.

import type { DescMessage, DescMethod, MessageInitShape, MessageShape } from "@bufbuild/protobuf";
import { ETCD_ERRORS, type EtcdError, isEtcdError, otherError } from "../../base/etcd_error.ts";
import type { Revision } from "../../base/ids.ts";
import type { ClientRequest, WatchResult } from "../../member/io.ts";
import type { RangeRequest } from "../../member/kv/requests.ts";
import { call, type CallHandler, type CallMethod, type CallReply } from "../../member/wire/rpc.ts";
import { type MemberAnswer, resultOf } from "./answers.ts";
import type { MemberCall, MemberPort } from "./member_port.ts";

export type RecipeStep<Fields> =
  /**
   * Resumed with the answer. An error ends the recipe, and the client gets it, but a patient request is repeated
   * when it times out.
   */
  | { readonly kind: "request"; readonly request: ClientRequest; readonly isPatient?: true }
  /** Watches a range from a revision on, instead of the range before. Resumed at once. */
  | {
    readonly kind: "watch";
    readonly key: Uint8Array;
    readonly rangeEnd: Uint8Array;
    readonly startRevision: Revision;
  }
  /** Resumed with the next events of the watch; null when the watch has ended. */
  | { readonly kind: "events" }
  /** Sends a response. Resumed when the client can take more. */
  | { readonly kind: "send"; readonly fields: Fields }
  /**
   * Sets the requests that undo the recipe's changes when the client cancels, and when the recipe fails.
   * Resumed at once.
   */
  | {
    readonly kind: "undoBy";
    readonly whenCancelled: ClientRequest | null;
    readonly whenFailed: ClientRequest | null;
  };

/** Events of one watch response, with the answer's header. */
export interface RecipeEvents {
  readonly answer: MemberAnswer;
  readonly events: WatchResult["events"];
}

/**
 * The result that a step is resumed with: an answer after "request", events or null after "events", else
 * undefined.
 */
export type RecipeInput = MemberAnswer | RecipeEvents | null | undefined;

/** Returns null for success, else the error for the client. */
export type Recipe<Fields> = Generator<RecipeStep<Fields>, EtcdError | null, RecipeInput>;

/** A part of a recipe, which sends no responses and returns a `T`. */
export type RecipePart<T> = Generator<RecipeStep<never>, T, RecipeInput>;

/** A recipe pauses when this many of its responses are unacknowledged. */
const UNACKED_COUNT_MAX = 16;

/** The answer to a request. */
export function* ask(request: ClientRequest): RecipePart<MemberAnswer> {
  return (yield { kind: "request", request }) as MemberAnswer;
}

/**
 * The answer to a read by an owner that stands in a queue. If it gave up while its member is cut off, the deletion
 * of its key would be lost too, and the key would block the queue for as long as its lease lives.
 */
export function* readPatiently(request: RangeRequest): RecipePart<MemberAnswer> {
  return (yield { kind: "request", request, isPatient: true }) as MemberAnswer;
}

/** The next events of the watch; null when it has ended. */
export function* nextEvents(): RecipePart<RecipeEvents | null> {
  return (yield { kind: "events" }) as RecipeEvents | null;
}

/** A method that runs a recipe for the message of each call. */
export function recipeCall<In extends DescMessage, Out extends DescMessage>(
  method: DescMethod & { readonly input: In; readonly output: Out },
  recipeFor: (message: MessageShape<In>) => Recipe<MessageInitShape<Out>>,
): CallMethod<MemberCall> {
  return call(method, ({ member }: MemberCall, reply) => runRecipe(member, reply, recipeFor));
}

function runRecipe<Message, Fields>(
  member: MemberPort,
  reply: CallReply<Fields>,
  recipeFor: (message: Message) => Recipe<Fields>,
): CallHandler<Message> {
  let runner: RecipeRunner<Fields> | null = null;
  return {
    take: (message) => {
      // These calls have one message. Further ones are ignored.
      if (runner) return;
      runner = new RecipeRunner(member, reply, recipeFor(message));
      runner.resume(undefined);
    },
    halfClose: () => {},
    cancel: () => runner?.cancel(),
    ackResponses: (count) => runner?.ackResponses(count),
  };
}

class RecipeRunner<Fields> {
  readonly #member: MemberPort;
  readonly #reply: CallReply<Fields>;
  readonly #recipe: Recipe<Fields>;
  #isOver = false;
  #requestId: number | null = null;
  #watch: number | null = null;
  /** Watch responses that are not processed yet. The member sends only a few before they are acknowledged. */
  #events: RecipeEvents[] = [];
  #watchEnded = false;
  #waitsForEvents = false;
  #waitsForClient = false;
  #unackedCount = 0;
  #whenCancelled: ClientRequest | null = null;
  #whenFailed: ClientRequest | null = null;

  constructor(member: MemberPort, reply: CallReply<Fields>, recipe: Recipe<Fields>) {
    this.#member = member;
    this.#reply = reply;
    this.#recipe = recipe;
  }

  /** Runs the recipe until it has to wait or is done. */
  resume(input: RecipeInput): void {
    let next = this.#recipe.next(input);
    while (!next.done) {
      const result = this.#run(next.value);
      if (result === WAIT) return;
      next = this.#recipe.next(result);
    }
    this.#finish(next.value);
  }

  cancel(): void {
    if (this.#isOver) return;
    this.#close();
    // The answer is not needed any more.
    if (this.#whenCancelled) this.#member.request(this.#whenCancelled, () => {});
  }

  ackResponses(count: number): void {
    this.#unackedCount = Math.max(0, this.#unackedCount - count);
    if (!this.#waitsForClient || this.#unackedCount >= UNACKED_COUNT_MAX) return;
    this.#waitsForClient = false;
    this.resume(undefined);
  }

  #run(step: RecipeStep<Fields>): RecipeInput | typeof WAIT {
    switch (step.kind) {
      case "request":
        this.#request(step);
        return WAIT;
      case "watch":
        this.#startWatch(step);
        return undefined;
      case "events":
        this.#waitsForEvents = true;
        return this.#nextEvents();
      case "send":
        this.#unackedCount += 1;
        this.#reply.send(step.fields);
        this.#waitsForClient = this.#unackedCount >= UNACKED_COUNT_MAX;
        return this.#waitsForClient ? WAIT : undefined;
      case "undoBy":
        this.#whenCancelled = step.whenCancelled;
        this.#whenFailed = step.whenFailed;
        return undefined;
    }
  }

  #request(step: Extract<RecipeStep<Fields>, { kind: "request" }>): void {
    // An answer may arrive before `request` returns its number.
    let answered = false;
    const requestId = this.#member.request(step.request, (response) => {
      answered = true;
      this.#requestId = null;
      if (this.#isOver) return;
      if (!isEtcdError(response)) this.resume(response);
      else if (step.isPatient && response.message === ETCD_ERRORS.timeout.message) this.#request(step);
      else this.#fail(response);
    });
    if (!answered) this.#requestId = requestId;
  }

  #startWatch({ key, rangeEnd, startRevision }: Extract<RecipeStep<Fields>, { kind: "watch" }>): void {
    this.#endWatch();
    const requestId = this.#member.request({ kind: "watch", requireLeader: false }, (response) => {
      if (this.#isOver || this.#watch !== requestId) return;
      this.#onWatch(isEtcdError(response) ? null : response);
    });
    this.#watch = requestId;
    this.#member.streamMessage(requestId, {
      kind: "create",
      create: {
        key,
        rangeEnd,
        startRevision,
        watchId: 0,
        prevKv: false,
        noPut: false,
        noDelete: false,
        progressNotify: false,
        fragment: false,
      },
    });
  }

  #onWatch(answer: MemberAnswer | null): void {
    const result = answer && resultOf(answer, "watch");
    if (!result || result.cancelled) this.#watchEnded = true;
    else if (result.events.length > 0) this.#events.push({ answer: answer!, events: result.events });
    else this.#member.ackResponses(this.#watch!);
    const events = this.#waitsForEvents ? this.#nextEvents() : WAIT;
    if (events !== WAIT) this.resume(events);
  }

  #nextEvents(): RecipeEvents | null | typeof WAIT {
    const events = this.#events.shift() ?? (this.#watchEnded ? null : WAIT);
    if (events === WAIT) return WAIT;
    this.#waitsForEvents = false;
    if (events && this.#watch !== null) this.#member.ackResponses(this.#watch);
    return events;
  }

  #endWatch(): void {
    if (this.#watch !== null) this.#member.cancel(this.#watch);
    this.#watch = null;
    this.#events = [];
    this.#watchEnded = false;
    this.#waitsForEvents = false;
  }

  #finish(error: EtcdError | null): void {
    if (error) return this.#fail(error);
    this.#close();
    this.#reply.end(null);
  }

  #fail(error: EtcdError): void {
    this.#close();
    // etcd's services use an internal client here, which loses the error's code.
    const end = () => this.#reply.end(otherError(error.message));
    // The client may ask again at once, and must not lose the key of that second call.
    if (this.#whenFailed) this.#member.request(this.#whenFailed, end);
    else end();
  }

  #close(): void {
    this.#isOver = true;
    this.#endWatch();
    if (this.#requestId !== null) this.#member.cancel(this.#requestId);
  }
}

const WAIT = Symbol("wait");
