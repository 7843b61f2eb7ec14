// The outcome of a request, in the same words for simulated and real members.

import { fromUtf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import { nameAt } from "#core/cluster/identity.ts";
import type { MemberAnswer } from "#core/etcd/api/answers.ts";
import type { ClientResponse, ClientResult } from "#core/member/io.ts";
import type { ResponseOp } from "#core/member/kv/requests.ts";
import { describeKeys, describeMembers } from "./observation.ts";
import type { Outcome } from "./comparison.ts";
import type { Attempt } from "./observed_run.ts";
import type { SimulatedLine, SimulatedRequest } from "./simulation.ts";
import { covers, touches } from "./uncertain_keys.ts";

/** A real member's response, or why there is none. */
export interface RealResponse extends Partial<MemberAnswer> {
  readonly error?: string;
}

/** What real members did for one line, in the words and the order of `simulatedResults`. */
export interface RealResult {
  readonly text: string;
  readonly response?: RealResponse;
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
  real: RealResponse,
): boolean {
  if (response?.kind !== "ok" || real.error !== undefined || !touches(request, uncertain)) return false;
  if (request.kind !== "range" || response.result.kind !== "range") return true;
  const asked = new Map([...uncertain].filter(([key]) => covers(request, key)));
  return describeKeys(pairsIn(response.result), asked) === describeKeys(pairsIn(real.result), asked);
}

/** The keys and values in the result of a range. */
export function pairsIn(result: ClientResult | undefined): [string, string][] {
  return result?.kind === "range" ? result.kvs.map(({ key, value }) => [fromUtf8(key), fromUtf8(value)]) : [];
}

/** Which of these errors a client gets depends on timing. */
const UNAVAILABLE =
  /timed out|deadline|no response|no leader|leader changed|proposal dropped|connection|^transport:|server stopped/i;

export function errorOutcome(message: string): string {
  return UNAVAILABLE.test(message)
    ? "fails: unavailable"
    : `fails: ${message.replace(/^.*etcdserver: /, "").trim()}`;
}

function simulatedOutcome(response: ClientResponse): string {
  return isEtcdError(response) ? errorOutcome(response.message) : resultOutcome(response.result, nameAt);
}

/** @param nameOf the name of the member at these peer URLs. */
export function resultOutcome(result: ClientResult, nameOf: (peerUrls: readonly string[]) => string): string {
  switch (result.kind) {
    case "range":
    case "deleteRange":
    case "txn":
      return operationOutcome(result);
    case "leaseKeepAlive":
      return leaseText(result.ttl > 0);
    case "leaseTimeToLive":
      return leaseText(result.ttl >= 0);
    case "leaseLeases":
      return `leases: ${result.ids.length}`;
    case "members":
      return describeMembers(result.members.map((one) => ({ ...one, name: nameOf(one.peerUrls) })));
    default:
      return "ok";
  }
}

function operationOutcome(op: ResponseOp): string {
  switch (op.kind) {
    case "put":
      return "ok";
    case "range":
      return op.kvs.map(({ key, value, version }) =>
        `${fromUtf8(key)}=${fromUtf8(value)} (version ${version})`
      ).join("\n") || "not found";
    case "deleteRange":
      return `deleted ${op.deleted}`;
    case "txn":
      return `${op.succeeded ? "then" : "else"} ${op.responses.map(operationOutcome).join("; ")}`.trim();
  }
}

function leaseText(isAlive: boolean): string {
  return isAlive ? "the lease is alive" : "the lease has expired";
}
