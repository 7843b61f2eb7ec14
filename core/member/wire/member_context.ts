// etcd's JSON of members: in the context of a conf change (membership.Member, or ConfigChangeContext for a
// promotion), and in the attributes that a started member publishes. The id is a 64-bit JSON number, which
// JSON.parse would round. Go's key order, omitted zeros and escaped HTML are kept, so that the bytes in the
// log are equal to etcd's.

import { fromUtf8, utf8 } from "../../base/bytes.ts";
import type { MemberId } from "../../base/ids.ts";
import { memoizeRecent } from "../../base/memoize.ts";
import { isRecord } from "../../base/json.ts";
import { idToUint64, uint64ToId } from "./integers.ts";
import { decodeOrExplain, type Malformed, MalformedBytes } from "./malformed.ts";

/** A member in the member list. (etcd's membership.Member) */
export interface MemberInfo {
  readonly id: MemberId;
  /** Empty until the member has started and published its name. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

export interface MemberContext extends MemberInfo {
  readonly kind: "member";
  /** The change promotes a learner. Its type is the same as for adding a voter. */
  readonly isPromote: boolean;
}

export type MemberAttributes = Pick<MemberInfo, "name" | "clientUrls">;

/** A context in which all other fields are empty. */
export function memberContext(fields: Partial<MemberContext> & { readonly id: MemberId }): MemberContext {
  return {
    kind: "member",
    peerUrls: [],
    isLearner: false,
    name: "",
    clientUrls: [],
    isPromote: false,
    ...fields,
  };
}

export function encodeMemberContext(context: MemberContext): Uint8Array {
  const fields = [
    `"id":${idToUint64(context.id)}`,
    `"peerURLs":${context.peerUrls.length > 0 ? list(context.peerUrls) : "null"}`,
    ...(context.isLearner ? [`"isLearner":true`] : []),
    ...attributeFields(context),
    ...(context.isPromote ? [`"isPromote":true`] : []),
  ];
  return utf8(`{${fields.join(",")}}`);
}

export function decodeMemberContext(bytes: Uint8Array): MemberContext | Malformed {
  return decodeOrExplain(readMemberContext, bytes);
}

const readMemberContext = memoizeRecent((bytes): MemberContext => {
  const fields = asObject(parseWithIds(fromUtf8(bytes)));
  return { kind: "member", ...readMember(fields), isPromote: fields.isPromote === true };
});

/**
 * Members in the JSON of etcd's peer port.
 * @throws MalformedBytes, or SyntaxError from JSON.parse.
 */
export function readMembersJson(json: string): readonly MemberInfo[] {
  const list = parseWithIds(json);
  if (!Array.isArray(list)) throw new MalformedBytes("not a list of members");
  return list.map((member) => readMember(asObject(member)));
}

function parseWithIds(json: string): unknown {
  // Quotes inside a JSON string are always escaped, so this matches only the keys themselves.
  return JSON.parse(json.replace(/(?<!\\)"id"\s*:\s*(\d{1,20})/g, '"id":"$1"'));
}

function readMember(fields: Readonly<Record<string, unknown>>): MemberInfo {
  const id = BigInt(asText(fields.id, "id"));
  if (id === 0n || BigInt.asUintN(64, id) !== id) throw new MalformedBytes(`member id ${id}`);
  return {
    id: uint64ToId(id) as MemberId,
    peerUrls: asTexts(fields.peerURLs, "peerURLs"),
    isLearner: fields.isLearner === true,
    ...readAttributes(fields),
  };
}

/** The value that a started member publishes under its attributes. */
export function encodeAttributes(attributes: MemberAttributes): string {
  return `{${attributeFields(attributes).join(",")}}`;
}

/** @throws MalformedBytes, or SyntaxError from JSON.parse. */
export function readAttributesJson(json: string): MemberAttributes {
  return readAttributes(asObject(JSON.parse(json)));
}

function attributeFields({ name, clientUrls }: MemberAttributes): string[] {
  return [
    ...(name !== "" ? [`"name":${text(name)}`] : []),
    ...(clientUrls.length > 0 ? [`"clientURLs":${list(clientUrls)}`] : []),
  ];
}

function readAttributes(fields: Readonly<Record<string, unknown>>): MemberAttributes {
  return { name: asText(fields.name ?? "", "name"), clientUrls: asTexts(fields.clientURLs, "clientURLs") };
}

function list(texts: readonly string[]): string {
  return `[${texts.map(text).join(",")}]`;
}

/** Go escapes characters that could end a script element or a line of JavaScript. */
function text(value: string): string {
  return JSON.stringify(value).replace(
    /[<>&\u2028\u2029]/g,
    (char) => "\\u" + char.charCodeAt(0).toString(16).padStart(4, "0"),
  );
}

export function asObject(value: unknown): Readonly<Record<string, unknown>> {
  if (!isRecord(value)) throw new MalformedBytes("not a JSON object");
  return value;
}

function asText(value: unknown, what: string): string {
  if (typeof value !== "string") throw new MalformedBytes(`${what} is no text`);
  return value;
}

/** Go writes a nil slice as null. */
function asTexts(value: unknown, what: string): readonly string[] {
  if (value === undefined || value === null) return [];
  if (!Array.isArray(value)) throw new MalformedBytes(`${what} is no list`);
  return value.map((item) => asText(item, what));
}
