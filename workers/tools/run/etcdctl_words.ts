// A scenario's request as the arguments of the equivalent etcdctl command.

import { violated } from "#core/base/assert.ts";
import { fromUtf8 } from "#core/base/bytes.ts";
import { shellWord } from "#core/base/shell_word.ts";
import type { ClientRequest } from "#core/member/io.ts";
import type { Compare, TxnRequest } from "#core/member/kv/requests.ts";

const SIGNS = { equal: "=", notEqual: "!=", greater: ">", less: "<" };

/** Commands that name a member are written by the cluster, which knows the real IDs. */
export function etcdctlWords(request: ClientRequest): string {
  switch (request.kind) {
    case "put":
      return `put ${request.lease ? `--lease=${leaseId(request.lease)} ` : ""}${
        operands(request.key, request.value)
      }`;
    case "range": {
      const { serializable, revision } = request;
      const flags = (serializable ? "--consistency=s " : "") + (revision > 0 ? `--rev=${revision} ` : "");
      return `get ${flags}${keyRangeWords(request)}`;
    }
    case "deleteRange":
      return `del ${keyRangeWords(request)}`;
    case "txn":
      return txnWords(request);
    case "compact":
      return `compaction ${request.revision}`;
    case "leaseGrant":
      return `lease grant ${request.ttl}`;
    case "leaseKeepAlive":
      return `lease keep-alive --once ${leaseId(request.id)}`;
    case "leaseRevoke":
      return `lease revoke ${leaseId(request.id)}`;
    case "leaseTimeToLive":
      return `lease timetolive ${leaseId(request.id)}`;
    case "leaseLeases":
      return "lease list";
    case "memberList":
      return "member list";
    default:
      return violated(`no etcdctl command for ${request.kind}`);
  }
}

/** Scenarios have single keys and prefixes, but no other ranges. */
export function keyRangeWords({ key, rangeEnd }: Readonly<Record<"key" | "rangeEnd", Uint8Array>>): string {
  return (rangeEnd.length > 0 ? "--prefix " : "") + operands(key);
}

function operands(...values: readonly Uint8Array[]): string {
  const words = values.map((value) => fromUtf8(value));
  return (words.some((word) => word.startsWith("-")) ? "-- " : "") +
    words.map((word) => shellWord(word)).join(" ");
}

function leaseId(hex: string): string {
  return BigInt.asIntN(64, BigInt(`0x0${hex}`)).toString(16);
}

function txnWords({ compare, success, failure }: TxnRequest): string {
  const parts = [compare.map(comparison), success.map(etcdctlWords), failure.map(etcdctlWords)];
  const input = parts.map((lines) => lines.map((line) => `${line.replace(/['\\]/g, "\\$&")}\\n`).join(""));
  return `txn <<< $'${input.join("\\n")}'`;
}

function comparison({ key, target, result }: Compare): string {
  const shown = target.kind === "value" ? fromUtf8(target.value) : `${target.value}`;
  return `${target.kind}(${JSON.stringify(fromUtf8(key))}) ${SIGNS[result]} ${JSON.stringify(shown)}`;
}
