// A client's request in the scenario language.

import { equalBytes, fromUtf8, utf8 } from "../../base/bytes.ts";
import type { MemberId } from "../../base/ids.ts";
import { nameAt } from "../../cluster/identity.ts";
import type { ClientRequest } from "../../member/io.ts";
import { type Compare, prefixEnd, type RequestOp } from "../../member/kv/requests.ts";
import { shortName } from "../lessons/mod.ts";

const WORD_BYTES_MAX = 1024;
/** The language has no escapes, and reads these words as options even in quotes. */
const UNWRITABLE = /[\p{Cc}\u2028\u2029]|^(at=|lease=|revision=|(nowait|prefix|serializable)$)/u;
const SIGNS = { equal: "=", notEqual: "!=", greater: ">", less: "<" };

/** @returns the line without `at=`; null if the language cannot express the request. */
export function requestLine(request: ClientRequest, nameOf: (id: MemberId) => string): string | null {
  switch (request.kind) {
    case "put": {
      if (request.ignoreValue || request.ignoreLease) return null;
      const lease = leaseWord(request.lease);
      return lineOf("put", word(request.key), word(request.value), lease && `lease=${lease}`);
    }
    case "range":
      return lineOf(
        "get",
        keyWords(request),
        request.serializable && "serializable",
        request.revision > 0 && `revision=${request.revision}`,
      );
    case "deleteRange":
      return lineOf("del", keyWords(request));
    case "txn": {
      const { compare, success, failure } = request;
      return lineOf(
        "txn",
        ...compare.map(compareWord),
        "then",
        opWords(success),
        failure.length > 0 && "else",
        opWords(failure),
      );
    }
    case "compact":
      return `compact ${request.revision}`;
    case "leaseGrant":
      return lineOf("lease grant", leaseWord(request.id) || null, `ttl=${request.ttl}s`);
    case "leaseKeepAlive":
    case "leaseRevoke":
    case "leaseTimeToLive":
      return lineOf("lease", request.kind.slice("lease".length).toLowerCase(), leaseWord(request.id) || null);
    case "leaseLeases":
      return "lease list";
    case "memberList":
      return "member list";
    case "memberAdd":
      return lineOf("member add", shortName(nameAt(request.peerUrls)), request.isLearner && "learner");
    case "memberRemove":
      return `member remove ${nameOf(request.member)}`;
    case "memberPromote":
      return `member promote ${nameOf(request.member)}`;
    default:
      return null;
  }
}

/** Null if any part is. */
function lineOf(...parts: readonly (string | false | null)[]): string | null {
  return parts.includes(null) ? null : parts.filter(Boolean).join(" ");
}

function word(bytes: Uint8Array): string | null {
  if (bytes.length > WORD_BYTES_MAX) return null;
  const text = fromUtf8(bytes);
  if (UNWRITABLE.test(text) || !equalBytes(utf8(text), bytes)) return null;
  if (/^[^\s"]\S*$/.test(text)) return text;
  return text.includes('"') ? null : `"${text}"`;
}

function keyWords({ key, rangeEnd }: Readonly<Record<"key" | "rangeEnd", Uint8Array>>): string | null {
  if (rangeEnd.length === 0) return word(key);
  return equalBytes(rangeEnd, prefixEnd(key)) ? lineOf(word(key), "prefix") : null;
}

function leaseWord(id: string): string {
  return id.replace(/^0+/, "");
}

function txnWord(bytes: Uint8Array): string | null {
  const text = word(bytes);
  return text === null || /[\s";()]|^(then|else)$/.test(text) ? null : text;
}

function compareWord({ key, rangeEnd, target, result }: Compare): string | null {
  const name = txnWord(key), value = target.kind === "value" ? txnWord(target.value) : target.value;
  if (name === null || value === null || target.kind === "lease" || rangeEnd.length > 0) return null;
  return `${target.kind}(${name})${SIGNS[result]}${value}`;
}

function opWords(ops: readonly RequestOp[]): string | null {
  const lines = ops.map((op) => {
    if (op.kind === "put") {
      return leaseWord(op.lease) ? null : lineOf("put", txnWord(op.key), txnWord(op.value));
    }
    if (op.kind === "txn" || op.rangeEnd.length > 0) return null;
    return lineOf(op.kind === "range" ? "get" : "del", txnWord(op.key));
  });
  return lines.includes(null) ? null : lines.join("; ");
}
