// A lease that is renewed for as long as the command runs, and the recipes for locks and elections that use
// it. Like etcdctl, `ctl` runs them itself instead of calling a member's Lock service, so they outlive a member.

import { isEtcdError } from "#core/base/etcd_error.ts";
import { type MemberAnswer, resultOf } from "#core/etcd/api/answers.ts";
import type { Recipe, RecipeEvents, RecipeInput } from "#core/etcd/api/recipe.ts";
import { CtlFailure, EXIT, type WatchUpdate } from "#core/etcd/ctl/step.ts";
import type { ClientRequest } from "#core/member/io.ts";
import type { LeaseId } from "#core/member/kv/requests.ts";
import { type CtlClient, RETRY_MS } from "./client.ts";
import { watchUpdates } from "./watch.ts";
import { sleep } from "./sleep.ts";

/** etcd's client renews a lease three times within its time to live. */
const RENEWALS_PER_LIFE = 3;
const PLAIN_WATCH = {
  watchId: 0,
  prevKv: false,
  noPut: false,
  noDelete: false,
  progressNotify: false,
  fragment: false,
};

export class Session {
  readonly #client: CtlClient;
  readonly #endpoints: readonly string[];

  constructor(client: CtlClient, endpoints: readonly string[]) {
    this.#client = client;
    this.#endpoints = endpoints;
  }

  /** @throws CtlFailure with the member's error. */
  async ask(request: ClientRequest): Promise<MemberAnswer> {
    const { response } = await this.#client.request(this.#endpoints, request);
    if (isEtcdError(response)) throw new CtlFailure(response.message, EXIT.error);
    return response;
  }

  /** `expired` resolves once a member may have ended the lease. */
  async lease(ttl: number): Promise<{ readonly id: LeaseId; readonly expired: Promise<void> }> {
    const askedMs = performance.now();
    const granted = resultOf(await this.ask({ kind: "leaseGrant", id: "", ttl }), "leaseGrant");
    return { id: granted.id, expired: this.#renew(granted.id, { askedMs, lifeMs: 1000 * granted.ttl }) };
  }

  /** @throws CtlFailure if the recipe or one of its requests fails. */
  async run<Fields>(recipe: Recipe<Fields>, onResponse: (fields: Fields) => void): Promise<void> {
    let updates: AsyncGenerator<WatchUpdate, WatchUpdate> | undefined;
    for (let input: RecipeInput;;) {
      const { done, value: step } = recipe.next(input);
      input = undefined;
      if (done || step.kind === "watch") await updates?.return({ kind: "ended" });
      if (done && step !== null) throw new CtlFailure(step.message, EXIT.error);
      if (done) return;
      if (step.kind === "request") input = await this.ask(step.request);
      else if (step.kind === "watch") {
        updates = watchUpdates(this.#client, this.#endpoints, { ...step, ...PLAIN_WATCH });
      } else if (step.kind === "events") input = await nextEvents(updates!);
      else if (step.kind === "send") onResponse(step.fields);
      // There is nothing to note for "undoBy": the lease's end removes the key.
    }
  }

  /** A lease's life is counted from the request that last renewed it, because the response can be late. */
  async #renew(
    id: LeaseId,
    { askedMs, lifeMs }: { askedMs: number; readonly lifeMs: number },
  ): Promise<void> {
    for (let pauseMs = lifeMs / RENEWALS_PER_LIFE; performance.now() < askedMs + lifeMs;) {
      await sleep(pauseMs);
      const nowMs = performance.now();
      const renewal = this.ask({ kind: "leaseKeepAlive", id, requireLeader: true }).catch(() => null);
      const answer = await Promise.race([renewal, sleep(askedMs + lifeMs - nowMs)]);
      if (answer !== null && resultOf(answer, "leaseKeepAlive").ttl <= 0) return;
      if (answer !== null) askedMs = nowMs;
      pauseMs = answer === null ? RETRY_MS : lifeMs / RENEWALS_PER_LIFE;
    }
  }
}

/** Null when the watch has ended. */
async function nextEvents(updates: AsyncGenerator<WatchUpdate, WatchUpdate>): Promise<RecipeEvents | null> {
  for (;;) {
    const { value: update } = await updates.next();
    if (update.kind === "ended" || isEtcdError(update.response)) return null;
    const { cancelled, events } = resultOf(update.response, "watch");
    if (cancelled) return null;
    if (events.length > 0) return { answer: update.response, events };
  }
}
