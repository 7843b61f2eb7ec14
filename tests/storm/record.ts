// What a storm's clients sent and received, as plain data. The checks read nothing else. All times are from one
// clock, that of the clients' process.

export interface Kv {
  readonly key: string;
  readonly value: string;
  readonly create: number;
  readonly mod: number;
  readonly version: number;
  readonly lease: number;
}

/** One key if `end` is empty. */
export interface Span {
  readonly key: string;
  readonly end: string;
}

export type Step =
  | { readonly kind: "put"; readonly key: string; readonly value: string; readonly lease?: number }
  | { readonly kind: "delete"; readonly span: Span }
  | {
    readonly kind: "range";
    readonly span: Span;
    readonly revision?: number;
    readonly isSerializable?: true;
  };

export interface Txn {
  readonly kind: "txn";
  /** It succeeds if the key has this mod revision. */
  readonly compare?: { readonly key: string; readonly mod: number };
  readonly success: readonly Step[];
  readonly failure: readonly Step[];
}

export type Request = Step | Txn | { readonly kind: "compact"; readonly revision: number };

export interface Answer {
  readonly revision: number;
  readonly term: number;
  readonly succeeded: boolean;
  /** For each step that ran: a range's keys, the number of deleted keys, or null for a put. */
  readonly results: readonly (readonly Kv[] | number | null)[];
}

export interface Operation {
  readonly member: number;
  readonly request: Request;
  readonly sentMs: number;
  readonly endedMs: number;
  /** A string is an error, after which a write may have happened or not. */
  readonly answer: Answer | string;
}

export type Answered = Operation & { readonly answer: Answer };

export interface WatchEvent {
  readonly isDelete: boolean;
  readonly kv: Kv;
  readonly previous: Kv | null;
}

/** Without events and without `compacted`, it is a progress report. */
export interface WatchReply {
  readonly atMs: number;
  readonly revision: number;
  readonly events: readonly WatchEvent[];
  /** The watch was cancelled, because the history is compacted up to this revision. */
  readonly compacted?: number;
}

export interface Watch {
  readonly member: number;
  readonly span: Span;
  readonly start: number;
  readonly replies: WatchReply[];
  /** Its member is a real etcd, where headers may run ahead of the events. */
  isAtEtcd?: boolean;
}

export interface Lease {
  readonly id: number;
  readonly ttlMs: number;
  readonly grantSentMs: number;
  /** `isAlive` is false if the answer was that the lease has ended. */
  readonly renewals: {
    readonly sentMs: number;
    readonly endedMs: number;
    readonly term: number;
    readonly isAlive: boolean;
  }[];
  revoke?: { readonly sentMs: number };
}

/** A value on which all members must agree at one point of the log. */
export interface Sample {
  readonly member: number;
  /** Such as "entry 12". */
  readonly point: string;
  readonly value: number;
}

export interface StormRecord {
  /** The revision before the first request. */
  readonly base: number;
  /** Whether a watch may miss a deletion at the compacted revision, as in etcd 3.4 and early 3.5. */
  readonly dropsCompactedDeletions: boolean;
  readonly operations: Operation[];
  readonly watches: Watch[];
  readonly leases: Lease[];
  /** Of the database in use. */
  readonly sizes: Sample[];
  readonly hashes: Sample[];
}

export const KEYS = ["k0", "k1", "k2", "k3", "k4", "k5"];
export const ALL_KEYS: Span = { key: "k", end: "l" };
/** `KEYS`, and the keys of leases, which start with "l". */
export const WATCHED: Span = { key: "k", end: "m" };

export function spanOf(key: string): Span {
  return { key, end: "" };
}

export function contains({ key, end }: Span, other: string): boolean {
  return end === "" ? other === key : other >= key && other < end;
}

export function isAnswered(operation: Operation): operation is Answered {
  return typeof operation.answer !== "string";
}

/** The steps of a request, in the branch that it took. */
export function stepsOf(request: Request, succeeded: boolean): readonly Step[] {
  if (request.kind === "compact") return [];
  return request.kind !== "txn" ? [request] : succeeded ? request.success : request.failure;
}

/** Whether it passes through a quorum, and so must see all that happened before it. */
export function isLinearizable({ request }: Operation): boolean {
  return request.kind !== "compact" && !(request.kind === "range" && request.isSerializable);
}
