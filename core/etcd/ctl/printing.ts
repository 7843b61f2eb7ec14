// The output parts that several commands share, in etcdctl's "simple", "json" and "fields" formats.
// (etcdctl/ctlv3/command/printer*.go)

import type { KeyValue, LeaseId, ResponseOp, TxnResponse } from "../../member/kv/requests.ts";
import type { MemberInfo } from "../../member/io.ts";
import type { WireHeader } from "../../member/wire/kv_messages.ts";
import { idToInt64, idToUint64 } from "../../member/wire/integers.ts";
import { type GoJson, unlessEmpty } from "./go_json.ts";
import { hexEscaped, quoted } from "./go_text.ts";
import type { Output } from "./step.ts";
import { wordOfBytes } from "./words.ts";

export interface PrintOptions {
  readonly hex: boolean;
  readonly valueOnly: boolean;
}

// --- json

/** A response's header. Zeros are left out, as protobuf's JSON tags require. */
export function headerJson(header: WireHeader): { readonly [name: string]: GoJson | undefined } {
  return {
    cluster_id: unlessEmpty(header.clusterId ?? 0n),
    member_id: unlessEmpty(header.memberId ?? 0n),
    revision: unlessEmpty(header.revision ?? 0n),
    raft_term: unlessEmpty(header.raftTerm ?? 0n),
  };
}

export function kvJson(kv: KeyValue): GoJson {
  return {
    key: unlessEmpty(kv.key),
    create_revision: unlessEmpty(kv.createRevision),
    mod_revision: unlessEmpty(kv.modRevision),
    version: unlessEmpty(kv.version),
    value: unlessEmpty(kv.value),
    lease: kv.lease === "" ? undefined : unlessEmpty(idToInt64(kv.lease)),
  };
}

/** A key-value response without its header. */
export function kvResponseJson(response: ResponseOp): { readonly [name: string]: GoJson | undefined } {
  switch (response.kind) {
    case "range":
      return {
        kvs: unlessEmpty(response.kvs.map(kvJson)),
        more: unlessEmpty(response.more),
        count: unlessEmpty(response.count),
      };
    case "put":
      return { prev_kv: response.prevKv === null ? undefined : kvJson(response.prevKv) };
    case "deleteRange":
      return {
        deleted: unlessEmpty(response.deleted),
        prev_kvs: unlessEmpty(response.prevKvs.map(kvJson)),
      };
    case "txn":
      return {
        succeeded: unlessEmpty(response.succeeded),
        responses: unlessEmpty(response.responses.map(opJson)),
      };
  }
}

const OP_NAMES = {
  range: "ResponseRange",
  put: "ResponsePut",
  deleteRange: "ResponseDeleteRange",
  txn: "ResponseTxn",
} as const;

function opJson(response: ResponseOp): GoJson {
  const header = { revision: unlessEmpty(response.revision) };
  return { Response: { [OP_NAMES[response.kind]]: { header, ...kvResponseJson(response) } } };
}

export function memberJson(member: MemberInfo): GoJson {
  return {
    ID: unlessEmpty(idToUint64(member.id)),
    name: unlessEmpty(member.name),
    peerURLs: unlessEmpty(member.peerUrls),
    clientURLs: unlessEmpty(member.clientUrls),
    isLearner: unlessEmpty(member.isLearner),
  };
}

// --- fields

export function field(name: string, value: string | number | bigint | boolean): string {
  return `"${name}" : ${typeof value === "string" ? quoted(value) : value}`;
}

export function headerLines(header: WireHeader): string[] {
  return [
    field("ClusterID", header.clusterId ?? 0n),
    field("MemberID", header.memberId ?? 0n),
    field("Revision", header.revision ?? 0n),
    field("RaftTerm", header.raftTerm ?? 0n),
  ];
}

export function kvLines(prefix: "" | "Prev", kv: KeyValue): string[] {
  return [
    field(`${prefix}Key`, wordOfBytes(kv.key)),
    field(`${prefix}CreateRevision`, kv.createRevision),
    field(`${prefix}ModRevision`, kv.modRevision),
    field(`${prefix}Version`, kv.version),
    field(`${prefix}Value`, wordOfBytes(kv.value)),
    field(`${prefix}Lease`, leaseNumber(kv.lease)),
  ];
}

/** A key-value response, printed after its header. */
export function kvResponseLines(response: ResponseOp): string[] {
  switch (response.kind) {
    case "range":
      return [
        ...response.kvs.flatMap((kv) => kvLines("", kv)),
        field("More", response.more),
        field("Count", response.count),
      ];
    case "put":
      return response.prevKv === null ? [] : kvLines("Prev", response.prevKv);
    case "deleteRange":
      return [field("Deleted", response.deleted), ...response.prevKvs.flatMap((kv) => kvLines("Prev", kv))];
    case "txn":
      return [
        field("Succeeded", response.succeeded),
        ...response.responses.flatMap((op) => [
          ...headerLines({ clusterId: 0n, memberId: 0n, revision: BigInt(op.revision), raftTerm: 0n }),
          ...kvResponseLines(op),
        ]),
      ];
  }
}

export function leaseNumber(lease: LeaseId): bigint {
  return lease === "" ? 0n : idToInt64(lease);
}

// --- simple

export function kvPlain(kv: KeyValue, { hex, valueOnly }: PrintOptions): Output[] {
  const lines = valueOnly ? [kv.value] : [kv.key, kv.value];
  return hex ? lines.map(hexEscaped) : lines;
}

export function kvResponsePlain(response: ResponseOp, options: PrintOptions): Output[] {
  const pairs = { ...options, valueOnly: false };
  switch (response.kind) {
    case "range":
      return response.kvs.flatMap((kv) => kvPlain(kv, options));
    case "put":
      return ["OK", ...(response.prevKv === null ? [] : kvPlain(response.prevKv, pairs))];
    case "deleteRange":
      return [String(response.deleted), ...response.prevKvs.flatMap((kv) => kvPlain(kv, pairs))];
    case "txn":
      return txnPlain(response, pairs);
  }
}

function txnPlain(response: TxnResponse, options: PrintOptions): Output[] {
  return [
    response.succeeded ? "SUCCESS" : "FAILURE",
    ...response.responses.flatMap((op) => ["", ...kvResponsePlain(op, options)]),
  ];
}
