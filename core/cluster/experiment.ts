// The simulator for a script that reads from top to bottom, such as docs/examples/partition.ts. It has etcd's
// timers and rules, checks Raft's invariants, and advances virtual time until each request is answered. A call
// that cannot be carried out throws an error with the cause.

import { ETCD_ERRORS } from "../base/etcd_error.ts";
import type { MemberId } from "../base/ids.ts";
import type { Reason } from "../base/reason.ts";
import type { ClientRequest, ClientResponse, ClientResult } from "../member/io.ts";
import { prefixEnd, putRequest, rangeRequest } from "../member/kv/requests.ts";
import type { MemberView } from "../member/view/view.ts";
import type { SimAction } from "./actions/actions.ts";
import { BEHAVIOUR } from "./behaviour.ts";
import { KeyWatch } from "./experiment/key_watch.ts";
import { PartitionCuts } from "./experiment/partition_cuts.ts";
import { actionOf, bytesOf, type Loose, requestOf, type ScriptAction } from "./experiment/script_input.ts";
import { clientUrlsOf, MEMBER_COUNT_MAX, placeOfName } from "./identity.ts";
import { nextMember } from "./member_list.ts";
import { type ClusterPlan, invalidPlanField } from "./plan.ts";
import { settingsOf } from "./sim/sim_settings.ts";
import { type SimObserver, Simulator } from "./sim/simulator.ts";
import { ClusterInvariants } from "./verification/cluster_invariants.ts";

type Text = string | Uint8Array;

const DEFAULT_PLAN: ClusterPlan = { size: 3, profile: "etcd", rules: "etcd", seed: 1, behaviour: BEHAVIOUR };
// deno-fmt-ignore
const SETTINGS: readonly string[] = [
  "size", "profile", "rules", "seed", "behaviour", "limits", "literal", "broken", "learner", "addresses", "layout",
  "nonVoters",
] satisfies (keyof ClusterPlan)[];
/** Longer than a member's own request timeout. */
const CALL_MS_MAX = 60_000;
/** Membership changes are rejected for a while after an election, and while a learner catches up. */
const [PATIENCE_MS, RETRY_MS] = [15_000, 500];
const PASSING_REFUSALS = [ETCD_ERRORS.unhealthy.message, ETCD_ERRORS.learnerNotReady.message];

export class Experiment extends Simulator {
  readonly #responses: ReadonlyMap<number, ClientResponse>;
  readonly #watches: Map<number, KeyWatch>;
  readonly #partition = new PartitionCuts();

  constructor(changes: Partial<ClusterPlan> = {}) {
    const plan = { ...DEFAULT_PLAN, ...changes };
    const unknown = Object.keys(changes).find((name) => !SETTINGS.includes(name));
    if (unknown) throw new TypeError(`no setting is named ${unknown}; they are ${SETTINGS.join(", ")}`);
    const invalidField = invalidPlanField(plan);
    if (invalidField !== null) throw new RangeError(`invalid ${invalidField}: see ClusterPlan`);
    const responses = new Map<number, ClientResponse>();
    const watches = new Map<number, KeyWatch>();
    const client: SimObserver = {
      onResponse: (requestId, response) => {
        const watch = watches.get(requestId);
        if (watch === undefined) return void responses.set(requestId, response);
        watch.take(response);
        this.taken(watch.member, requestId, 1);
      },
    };
    super(settingsOf(plan), [new ClusterInvariants(), client]);
    this.#responses = responses;
    this.#watches = watches;
  }

  // --- Members

  /** The ID of the member with this name or ID. */
  override idOf(member: unknown): MemberId {
    const name = typeof member === "string" ? member.trim().toLowerCase() : null;
    const id = this.ids.find((id) => id === member || super.member(id).info.name === name);
    if (id !== undefined) return id;
    if (member === null) throw new RangeError("the member is null, as leader() is while there is no leader");
    const names = this.ids.map((id) => super.member(id).info.name).sort();
    throw new RangeError(`no member is named ${JSON.stringify(member)}; they are ${names.join(", ")}`);
  }

  nameOf(member: string): string {
    return this.member(member).info.name;
  }

  override member(member: string): ReturnType<Simulator["member"]> {
    return super.member(this.idOf(member));
  }

  override view(member: string): MemberView | null {
    return super.view(this.idOf(member));
  }

  /** Asks the leader to add the next member, and starts it on the leader's side of any partition. */
  add({ learner = false } = {}): MemberId {
    const next = nextMember(this.ids.map((id) => ({ place: placeOfName(this.nameOf(id)) ?? -1 })));
    if (next === null) {
      throw new RangeError(`a cluster can have ${MEMBER_COUNT_MAX} members over its lifetime`);
    }
    const { name, peerUrls, place } = next, { unixSeconds } = this;
    const result = this.#askLeader(`add ${name}`, {
      kind: "memberAdd",
      peerUrls,
      isLearner: learner,
      unixSeconds,
    });
    const members = result.kind === "members" ? result.members : [];
    const info = members.find((one) => one.peerUrls[0] === peerUrls[0])!;
    for (const { from, to } of this.#partition.joinSideOf(this.leader()!, info.id)) {
      this.network.cut(from, to);
    }
    this.join({ ...info, name, clientUrls: clientUrlsOf(place) }, members);
    this.runUntil(() => this.#hasJoined(info.id), PATIENCE_MS);
    return info.id;
  }

  /** Whether a new member has applied the entry that added it. */
  #hasJoined(id: MemberId): boolean {
    const config = this.view(id)?.config;
    return config !== undefined && [...config.voters, ...config.learners].includes(id);
  }

  // --- Time and faults

  override runFor(ms: number): void {
    if (!Number.isFinite(ms) || ms < 0) {
      throw new RangeError(`runFor needs milliseconds, not ${JSON.stringify(ms)}`);
    }
    super.runFor(ms);
  }

  /**
   * Only a membership change takes time.
   * @returns why the action had no effect, as when crashing a stopped member; otherwise null.
   * @throws if it cannot be done.
   */
  override act(given: Loose<ScriptAction>): Reason | null {
    if (given?.kind === "watch") throw new TypeError("to watch a key, call watch(member, key)");
    const action = actionOf(given, (member) => this.idOf(member));
    switch (action.kind) {
      case "add":
        this.add(action);
        return null;
      case "promote":
      case "remove": {
        const kind = action.kind === "promote" ? "memberPromote" : "memberRemove";
        this.#askLeader(`${action.kind} ${this.nameOf(action.member)}`, { kind, member: action.member });
        // The followers learn of the commit a moment later.
        this.runFor(RETRY_MS);
        return null;
      }
      default:
        return this.#perform(action as SimAction);
    }
  }

  #perform(action: SimAction): Reason | null {
    const isNeedless = this.#isNeedless(action);
    for (const link of this.#partition.before(action, this)) super.act({ kind: "mend", ...link });
    const why = super.act(action);
    if (why !== null && !isNeedless) throw new Error(`"${action.kind}" failed: ${why.text}`);
    return why;
  }

  #isNeedless(action: SimAction): boolean {
    if (["cut", "mend", "fillDisk", "freeDisk"].includes(action.kind)) return true;
    const state = "member" in action ? this.member(action.member).state : null;
    if (action.kind === "crash") return state !== "running" && state !== "paused";
    if (action.kind === "restart" || action.kind === "resume") return state === "running";
    return action.kind === "pause" && state === "paused";
  }

  // --- Clients

  override request(member: string, request: Loose<ClientRequest>): number {
    return super.request(this.idOf(member), requestOf(request, (one) => this.idOf(one)));
  }

  /** Sends a request, and runs until its response. Null if none comes, as from a paused member. */
  call(member: string, request: Loose<ClientRequest>): ClientResponse | null {
    const requestId = this.request(member, request);
    const isAnswered = this.runUntil(() => this.#responses.has(requestId), CALL_MS_MAX);
    if (!isAnswered) this.cancel(this.idOf(member), requestId);
    return this.#responses.get(requestId) ?? null;
  }

  put(member: string, key: Text, value: Text): ClientResponse | null {
    if (value === undefined) throw new TypeError("put needs a member, a key and a value");
    return this.call(member, putRequest({ key: bytesOf(key), value: bytesOf(value) }));
  }

  get(member: string, key: Text, { serializable = false } = {}): ClientResponse | null {
    return this.call(member, rangeRequest({ key: bytesOf(key), serializable }));
  }

  /** Watches a key from now on. The watch is tied to one member, and receives only what that member applies. */
  watch(member: string, key: Text, { prefix = false } = {}): KeyWatch {
    const watch = new KeyWatch(this.idOf(member));
    const { state } = this.member(member);
    if (state !== "running") throw new Error(`cannot watch at ${this.nameOf(member)}: it is ${state}`);
    const keys = { key: bytesOf(key), rangeEnd: prefix ? prefixEnd(bytesOf(key)) : new Uint8Array() };
    const filters = { prevKv: false, noPut: false, noDelete: false, progressNotify: false, fragment: false };
    const create = { ...keys, ...filters, watchId: 0, startRevision: 0 };
    const requestId = this.request(member, { kind: "watch", requireLeader: false });
    this.#watches.set(requestId, watch);
    this.act({ kind: "say", member, requestId, message: { kind: "create", create } });
    this.runUntil(() => watch.isCreated || watch.ended !== null, CALL_MS_MAX);
    if (watch.isCreated && watch.ended === null) return watch;
    throw new Error(`cannot watch at ${this.nameOf(member)}: ${watch.ended ?? "no response"}`);
  }

  /** @param what the change in words, for the error. */
  #askLeader(what: string, request: ClientRequest): ClientResult {
    for (const endMs = this.nowMs + PATIENCE_MS;; this.runFor(RETRY_MS)) {
      this.runUntil(() => this.leader() !== null, PATIENCE_MS);
      const leader = this.leader();
      if (leader === null) throw new Error(`cannot ${what}: there is no leader`);
      const response = this.call(leader, request);
      if (response?.kind === "ok") return response.result;
      const message = response?.message ?? "no response";
      if (!PASSING_REFUSALS.includes(message) || this.nowMs > endMs) {
        throw new Error(`cannot ${what}: ${message}`);
      }
    }
  }
}
