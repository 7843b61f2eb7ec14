// Reads what a script gives to an experiment. `deno run` checks no types, so names become IDs, text becomes bytes,
// and anything else that would be misread is refused with its cause.

import { utf8 } from "../../base/bytes.ts";
import type { MemberId } from "../../base/ids.ts";
import { invalidField } from "../../base/schema.ts";
import type { ClientRequest } from "../../member/io.ts";
import {
  compare,
  deleteRangeRequest,
  putRequest,
  rangeRequest,
  txnRequest,
} from "../../member/kv/requests.ts";
import type { ClusterAction, MembershipChange } from "../actions/actions.ts";
import { ACTION, SAVED_ACTIONS } from "../timeline/saved_runs/saved_actions.ts";
import { REQUEST, SAVED_REQUESTS } from "../timeline/saved_runs/saved_requests.ts";

/** The same, but with a name for any member's ID, and text for any bytes. */
export type Loose<T> = T extends MemberId ? string
  : T extends Uint8Array ? Uint8Array | string
  : T extends object ? { readonly [Name in keyof T]: Loose<T[Name]> }
  : T;

export type ScriptAction = ClusterAction | MembershipChange;

type Fields = Record<string, unknown>;
type IdOf = (member: unknown) => MemberId;

const MEMBER_FIELDS = ["member", "target", "from", "to", "a", "b"];
const CHANGES = ["add", "promote", "remove"];
const BUILDERS = { put: putRequest, range: rangeRequest, deleteRange: deleteRangeRequest, txn: txnRequest };

/** @throws TypeError */
export function actionOf(given: Loose<ScriptAction>, idOf: IdOf): ScriptAction {
  const action: Fields = { ...given };
  requireKind("action", action, [...Object.keys(SAVED_ACTIONS), ...CHANGES]);
  if (action.kind === "add") return { kind: "add", learner: action.learner === true };
  if (CHANGES.includes(action.kind)) return { ...action, member: idOf(action.member) } as ScriptAction;
  // The ends of a round trip are sites.
  if (action.kind !== "roundTrip") replaceNames(action, idOf);
  if (action.kind === "request") action.request = requestOf(action.request as ClientRequest, idOf);
  if (action.kind === "partition") action.groups = groupsOf(action.groups, idOf);
  requireValid(action, invalidField(ACTION, action));
  return action as ScriptAction;
}

/** @throws TypeError */
export function requestOf(given: Loose<ClientRequest>, idOf: IdOf): ClientRequest {
  const request = withBytes(given);
  requireKind("request", request, Object.keys(SAVED_REQUESTS));
  // An alarm's member may be null.
  if (request.member !== null) replaceNames(request, idOf);
  const fields: Record<string, { readonly type: string }> = SAVED_REQUESTS[given.kind];
  for (const [name, { type }] of Object.entries(fields)) if (type === "boolean") request[name] ??= false;
  if (request.kind === "leaseGrant") request.id ??= "";
  requireValid(request, invalidField(REQUEST, request));
  return request as unknown as ClientRequest;
}

export function bytesOf(text: string | Uint8Array): Uint8Array {
  return typeof text === "string" ? utf8(text) : text;
}

/** Also gives the store's requests their defaults, inside transactions too. */
function withBytes(given: unknown): Fields {
  const fields: Fields = { ...given as Fields };
  for (const name of ["key", "rangeEnd", "value"]) {
    if (typeof fields[name] === "string") fields[name] = utf8(fields[name]);
  }
  for (const name of ["success", "failure"]) {
    if (Array.isArray(fields[name])) fields[name] = fields[name].map(withBytes);
  }
  if (Array.isArray(fields.compare)) fields.compare = fields.compare.map(comparisonOf);
  const build = BUILDERS[fields.kind as keyof typeof BUILDERS];
  return build ? { ...build(fields as never) } : fields;
}

function comparisonOf(given: Fields): unknown {
  const target = given.target as Fields | undefined;
  return compare(
    { ...withBytes(given), target: target?.kind === "value" ? withBytes(target) : target } as never,
  );
}

function replaceNames(fields: Fields, idOf: IdOf): void {
  for (const name of MEMBER_FIELDS) if (name in fields) fields[name] = idOf(fields[name]);
  if (Array.isArray(fields.voters)) fields.voters = fields.voters.map(idOf);
}

function groupsOf(groups: unknown, idOf: IdOf): readonly (readonly MemberId[])[] {
  if (Array.isArray(groups) && groups.every(Array.isArray)) return groups.map((group) => group.map(idOf));
  throw new TypeError('a partition needs a list of groups, such as [["infra1"], ["infra2", "infra3"]]');
}

function requireKind(
  what: string,
  fields: Fields,
  kinds: readonly string[],
): asserts fields is Fields & { kind: string } {
  if (kinds.includes(fields.kind as string)) return;
  throw new TypeError(
    `no ${what} has the kind ${JSON.stringify(fields.kind)}; the kinds are ${kinds.join(", ")}`,
  );
}

function requireValid({ kind }: Fields, field: string | null): void {
  if (field === null) return;
  const isBytes = /(^|\.)(key|rangeEnd)$|^value$/.test(field);
  throw new TypeError(`"${kind}" needs ${isBytes ? "text or bytes for its" : "a valid"} ${field}`);
}
