// The few words on a client, an entry or a message in a lesson's picture.

import { fromUtf8 } from "#core/base/bytes.ts";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import type { ClusterFrame, Flight } from "#core/cluster/frame/frame.ts";
import { entryLabel, memberNameOf } from "#core/cluster/frame/reading.ts";
import type { ClientRequest } from "#core/member/io.ts";
import type { LogCell } from "#core/member/view/view.ts";
import { type Outcome, outcomeOf } from "#core/teaching/lessons/mod.ts";
import { pairOf } from "#core/teaching/lessons/course/outcome.ts";
import type { Caller, Client, Watcher } from "#core/teaching/lessons/scene/clients.ts";
import type { Gateway, Service } from "#core/teaching/lessons/scene/programs.ts";
import type { Scene } from "#core/teaching/lessons/scene/scene.ts";
import type { SceneStrings } from "./en.ts";

export interface ClientWords {
  readonly request: string;
  readonly response: string;
  readonly state: "idle" | "waiting" | "ok" | "stale" | "failed";
}

type Response = Omit<ClientWords, "request">;

/** "/config/limit=10" becomes "limit=10". */
export function withoutFolder(text: string): string {
  return text.replace(/^\/[^/=]+\/(?=[^=])/, "");
}

interface Wording {
  readonly text: SceneStrings;
  readonly showsTimes: boolean;
}

export function clientWords(client: Client, frame: ClusterFrame, wording: Wording): ClientWords {
  const { text } = wording;
  if (client.kind === "idle") return { request: "", response: text.idle, state: "idle" };
  if (client.kind === "service") return serviceWords(client, text);
  if (client.kind === "gateway") return gatewayWords(client, text);
  if (client.kind === "watcher") {
    return { request: text.watch(withoutFolder(client.key), client.fromRevision), ...eventsOf(client, text) };
  }
  return { request: requestWords(client.operation.request, frame, text), ...responseOf(client, wording) };
}

/** As in etcdctl, where that is short. */
function requestWords(request: ClientRequest, frame: ClusterFrame, text: SceneStrings): string {
  switch (request.kind) {
    case "put":
      return `put ${withoutFolder(pairOf(request))}`;
    case "range":
      return text.get(withoutFolder(fromUtf8(request.key)), request.serializable);
    case "deleteRange":
      return `del ${withoutFolder(fromUtf8(request.key))}`;
    case "txn": {
      const [write] = request.success;
      const [check] = request.compare;
      if (write?.kind !== "put" || check?.result !== "equal") return "txn";
      const pair = withoutFolder(pairOf(write));
      if (check.target.kind === "mod") return text.ifUnchanged(pair);
      const isAbsence = check.target.kind === "version" && check.target.value === 0;
      return isAbsence ? text.ifAbsent(pair, fromUtf8(check.key)) : "txn";
    }
    case "compact":
      return `compact ${request.revision}`;
    case "leaseGrant":
      return `lease grant ${request.ttl}`;
    case "leaseTimeToLive":
      return "lease timetolive";
    case "memberAdd":
      return request.isLearner ? "member add --learner" : "member add";
    case "memberRemove":
      return `remove ${memberNameOf(frame, request.member)}`;
    case "memberPromote":
      return `promote ${memberNameOf(frame, request.member)}`;
    case "alarm":
      return request.action === "deactivate" ? "alarm disarm" : "alarm";
    default:
      return request.kind;
  }
}

function responseOf({ operation, staleRead }: Caller, { text, showsTimes }: Wording): Response {
  if (operation.response === null) return { state: "waiting", response: text.waiting };
  const outcome = outcomeOf({ kind: "answered", operation });
  switch (outcome?.kind) {
    case "failed":
      return { state: "failed", response: errorWords(outcome, text) };
    case "written":
      return { state: "ok", response: showsTimes ? text.writtenIn(outcome.ms) : "OK" };
    case "read":
      if (outcome.pair === null) return { state: "ok", response: text.notFound };
      return {
        state: staleRead ? "stale" : "ok",
        response: text.got(withoutFolder(outcome.pair), staleRead !== null),
      };
    case "compared":
      return outcome.holds ? { state: "ok", response: "OK" } : { state: "failed", response: text.notWritten };
    case "lease":
      return { state: "ok", response: text.secondsLeft(outcome.secondsLeft) };
    default:
      return { state: "ok", response: "OK" };
  }
}

function errorWords(
  { message, isTimeout }: Extract<Outcome, { kind: "failed" }>,
  text: SceneStrings,
): string {
  if (message === ETCD_ERRORS.timeoutDueToConnectionLost.message) return text.broken;
  if (message === ETCD_ERRORS.learnerNotReady.message) return text.notCaughtUp;
  return isTimeout ? text.timedOut : message.replace(/^(?:etcdserver: |mvcc: )+/, "");
}

function eventsOf({ failure, values }: Watcher, text: SceneStrings): Response {
  if (failure !== null) return { state: "failed", response: text[failure] };
  if (values.length === 0) return { state: "waiting", response: text.waiting };
  const isDeleted = values.at(-1) === null;
  return { state: "ok", response: isDeleted ? text.deleted : values.map((value) => value ?? "–").join(", ") };
}

function serviceWords({ key, activity, state }: Service, text: SceneStrings): ClientWords {
  const name = serviceNameOf(key);
  if (state === "crashed") return { request: name, response: text.programs.crashed, state: "failed" };
  const request = text.programs[activity](name);
  if (state === "waiting") return { request, response: text.waiting, state };
  if (state === "ok") return { request, response: "OK", state };
  return { request, response: text.programs[state], state: "failed" };
}

function gatewayWords(gateway: Gateway, text: SceneStrings): ClientWords {
  const { prefix, requireLeader, listed, state } = gateway;
  const request = requireLeader ? text.programs.requiresLeader : text.watch(prefix, 0);
  if (state === "leaderless" || state === "broken") {
    return { request, response: text[state], state: "failed" };
  }
  const names = listed.map(serviceNameOf).join(", ");
  return state === "silent"
    ? { request, response: text.programs.silent(names), state: "stale" }
    : { request, response: text.programs.lists(names), state };
}

/** "/services/api1" becomes "api1". */
export function serviceNameOf(key: string): string {
  return key.slice(key.lastIndexOf("/") + 1);
}

/** Watch's words for the entries that members write by themselves. */
export type InternalWords = Readonly<Record<NonNullable<LogCell["internal"]>["kind"], string>>;

export function entryWords({ internal, label }: LogCell, frame: ClusterFrame, words: InternalWords): string {
  return internal ? words[internal.kind] : withoutFolder(entryLabel(frame, label));
}

/** What a message carries. */
export interface Cargo {
  readonly label: string;
  /** The term of an entry. */
  readonly term?: number;
}

/** Null for a message that is drawn as a plain mark. */
export function cargoOf(
  { kind, from, reject, summary }: Flight,
  { frame, clients }: Scene,
  { text, words }: { readonly text: SceneStrings; readonly words: InternalWords },
): Cargo | null {
  if (kind === "vote") return { label: text.askVote };
  if (kind === "voteReply") return { label: reject ? text.no : text.yes };
  if (kind === "snapshot") return { label: text.snapshot };
  if (kind === "propose") {
    const writer = clients.find((client) => client.member === from && client.kind === "writer");
    if (writer?.kind !== "writer" || writer.operation.response !== null) return null;
    const { request } = writer.operation;
    return { label: request.kind === "put" ? withoutFolder(pairOf(request)) : request.kind };
  }
  if (kind !== "append" || typeof summary === "string") return null;
  const sender = frame.members.find(({ id }) => id === from)?.view;
  // In a later term, the sender's log may no longer have what it sent.
  if (sender?.term !== summary.term) return null;
  const entries = sender.log.filter(({ index }) =>
    index > summary.index && index <= summary.index + summary.entryCount
  );
  const shown = entries.findLast(({ internal }) => !internal) ?? entries.at(-1);
  return shown ? { label: entryWords(shown, frame, words), term: shown.term } : null;
}
