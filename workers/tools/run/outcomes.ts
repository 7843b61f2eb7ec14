// The outcome of a request, in the same words for simulated and real members.

import { fromUtf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import { nameAt } from "#core/cluster/identity.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import type { ResponseOp } from "#core/member/kv/requests.ts";
import { fromBase64 } from "./gateway_calls.ts";
import { describeKeys, describeMembers } from "./observation.ts";
import type { Outcome } from "./comparison.ts";
import type { Attempt } from "./observed_run.ts";
import type { SimulatedLine, SimulatedRequest } from "./simulation.ts";
import { covers, touches } from "./uncertain_keys.ts";

/** The gateway leaves out fields that are zero, false or empty. */
export interface GatewayResponse {
  readonly error?: string;
  readonly header?: { readonly member_id: string };
  readonly leader?: string;
  readonly raftTerm?: string;
  readonly version?: string;
  readonly kvs?: readonly { readonly key: string; readonly value?: string; readonly version: string }[];
  readonly deleted?: string;
  readonly succeeded?: boolean;
  readonly responses?: readonly Partial<
    Record<"response_range" | "response_delete_range", GatewayResponse>
  >[];
  readonly TTL?: string;
  readonly result?: GatewayResponse;
  readonly leases?: readonly unknown[];
  readonly members?: readonly {
    readonly ID: string;
    readonly peerURLs: readonly string[];
    readonly isLearner?: boolean;
  }[];
}

/** What real members did for one line, in the words and the order of `simulatedResults`. */
export interface RealResult {
  readonly text: string;
  readonly response?: GatewayResponse;
}

/** A line's results apart from the state: those of its responses, then its actions, then its watch. */
export function simulatedResults(line: SimulatedLine): readonly string[] {
  return [
    ...line.answered.map(({ response }) => simulatedOutcome(response!)),
    ...line.attempts.flatMap((attempt) => attemptOutcome(attempt, line) ?? []),
    ...(line.command.name === "heard" ? [line.output.replace(/^(\d+: |\w+: (?=nothing yet$))/gm, "")] : []),
  ];
}

export function compareResults(line: SimulatedLine, real: readonly RealResult[]): Outcome[] {
  return simulatedResults(line).map((simulated, at) => {
    const { text = "no result", response } = real[at] ?? {}, request = line.answered[at];
    const dependsOnTiming = simulated !== text && request && response &&
      isExplainedByTimeout(request, response);
    return { simulated, real: text, ...(dependsOnTiming && { dependsOnTiming }) };
  });
}

export const FROM_SNAPSHOT = "catches up from a snapshot";

/** Null for an action whose effect shows only in the next state. */
export function attemptOutcome(
  { action, refusal, needsSnapshot }: Attempt,
  { command, output }: SimulatedLine,
): string | null {
  if (action.kind === "restart" || action.kind === "join") {
    if (refusal === null) return needsSnapshot ? FROM_SNAPSHOT : null;
    return / is (running|paused)$/.test(refusal) ? null : "fails";
  }
  const mayFail = ["force", "restoreSnapshot", "transfer", "move"].includes(action.kind) &&
    command.name !== "member";
  if (!mayFail) return null;
  return refusal !== null || output.startsWith("nothing done") ? "fails" : "ok";
}

/** Whether two successful responses differ only by an earlier write that timed out. */
function isExplainedByTimeout(
  { request, response, uncertain }: SimulatedRequest,
  real: GatewayResponse,
): boolean {
  if (response?.kind !== "ok" || real.error !== undefined || !touches(request, uncertain)) return false;
  if (request.kind !== "range" || response.result.kind !== "range") return true;
  const asked = new Map([...uncertain].filter(([key]) => covers(request, key)));
  return describeKeys(
    response.result.kvs.map(({ key, value }) => [fromUtf8(key), fromUtf8(value)]),
    asked,
  ) ===
    describeKeys((real.kvs ?? []).map(({ key, value }) => [fromBase64(key), fromBase64(value)]), asked);
}

/** Which of these errors a client gets depends on timing. */
const UNAVAILABLE =
  /timed out|deadline|no response|no leader|leader changed|proposal dropped|connection|socket hang up|ECONNRESET|server stopped/i;

export function errorOutcome(message: string): string {
  return UNAVAILABLE.test(message)
    ? "fails: unavailable"
    : `fails: ${message.replace(/^.*etcdserver: /, "").trim()}`;
}

function simulatedOutcome(response: ClientResponse): string {
  if (isEtcdError(response)) return errorOutcome(response.message);
  const { result } = response;
  switch (result.kind) {
    case "range":
    case "deleteRange":
    case "txn":
      return simulatedOp(result);
    case "leaseKeepAlive":
      return leaseText(result.ttl > 0);
    case "leaseTimeToLive":
      return leaseText(result.ttl >= 0);
    case "leaseLeases":
      return `leases: ${result.ids.length}`;
    case "members":
      return describeMembers(result.members.map((one) => ({ ...one, name: nameAt(one.peerUrls) })));
    default:
      return "ok";
  }
}

/** Member lists are described by the cluster, which knows the real addresses. */
export function realOutcome(kind: ClientRequest["kind"], response: GatewayResponse): string {
  if (response.error !== undefined) return errorOutcome(response.error);
  switch (kind) {
    case "range":
      return rangeText(
        (response.kvs ?? []).map((kv) => [fromBase64(kv.key), fromBase64(kv.value), Number(kv.version)]),
      );
    case "deleteRange":
      return `deleted ${response.deleted ?? 0}`;
    case "txn": {
      const ops = (response.responses ?? []).map((
        { response_range: read, response_delete_range: deletion },
      ) => read ? realOutcome("range", read) : deletion ? realOutcome("deleteRange", deletion) : "ok");
      return txnText(response.succeeded === true, ops);
    }
    case "leaseKeepAlive":
      return leaseText(Number(response.result?.TTL ?? 0) > 0);
    case "leaseTimeToLive":
      return leaseText(Number(response.TTL ?? 0) >= 0);
    case "leaseLeases":
      return `leases: ${response.leases?.length ?? 0}`;
    default:
      return "ok";
  }
}

function simulatedOp(op: ResponseOp): string {
  switch (op.kind) {
    case "put":
      return "ok";
    case "range":
      return rangeText(op.kvs.map(({ key, value, version }) => [fromUtf8(key), fromUtf8(value), version]));
    case "deleteRange":
      return `deleted ${op.deleted}`;
    case "txn":
      return txnText(op.succeeded, op.responses.map(simulatedOp));
  }
}

function rangeText(kvs: readonly (readonly [key: string, value: string, version: number])[]): string {
  return kvs.map(([key, value, version]) => `${key}=${value} (version ${version})`).join("\n") || "not found";
}

function txnText(succeeded: boolean, ops: readonly string[]): string {
  return `${succeeded ? "then" : "else"} ${ops.join("; ")}`.trim();
}

function leaseText(isAlive: boolean): string {
  return isAlive ? "the lease is alive" : "the lease has expired";
}
