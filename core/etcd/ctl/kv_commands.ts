// The etcdctl commands put, get, del and compaction.

import { EMPTY_BYTES } from "../../base/bytes.ts";
import {
  type DeleteRangeRequest,
  deleteRangeRequest,
  FROM_KEY_END,
  prefixEnd,
  type PutRequest,
  putRequest,
  type RangeRequest,
  rangeRequest,
  type ResponseOp,
  type SortOrder,
  type SortTarget,
} from "../../member/kv/requests.ts";
import { int64ToId, saturate } from "../../member/wire/integers.ts";
import { headerOf, type MemberAnswer } from "../api/answers.ts";
import {
  badArgs,
  bool,
  type CtlCall,
  type CtlCommand,
  int,
  intFlag,
  isSet,
  printAs,
  sendRequest,
  text,
} from "./call.ts";
import type { FlagSpec } from "./flag_words.ts";
import { goJsonBytes } from "./go_json.ts";
import { parseInteger } from "./go_text.ts";
import { headerJson, headerLines, kvResponseJson, kvResponseLines, kvResponsePlain } from "./printing.ts";
import { CtlFailure, type CtlRun, EXIT, print } from "./step.ts";
import { bytesOfWord } from "./words.ts";

export type ParsedOp = Pick<CtlCall, "args" | "flags">;

export const PUT_FLAGS: readonly FlagSpec[] = [
  bool("ignore-lease", "keep the key's present lease"),
  bool("ignore-value", "keep the key's present value"),
  text("lease", "0", "lease to attach, its ID in hex"),
  bool("prev-kv", "print the pair as it was before"),
];

export const GET_FLAGS: readonly FlagSpec[] = [
  text(
    "consistency",
    "l",
    "l: linearizable, confirmed by a quorum; s: serializable, a local read that may be stale",
  ),
  bool("from-key", "all keys from this one on"),
  bool("keys-only", "keys without values"),
  int("limit", "most pairs to print"),
  text("order", "", "ASCEND or DESCEND"),
  bool("prefix", "all keys that begin so"),
  bool("print-value-only", "values without keys"),
  int("rev", "as it was at this revision"),
  text("sort-by", "", "CREATE, KEY, MODIFY, VALUE or VERSION"),
];

export const DEL_FLAGS: readonly FlagSpec[] = [
  bool("from-key", "all keys from this one on"),
  bool("prefix", "all keys that begin so"),
  bool("prev-kv", "print the pairs as they were before"),
];

export const KV_COMMANDS: readonly CtlCommand[] = [
  {
    path: ["put"],
    about: "Stores a value under a key",
    usage: "[options] <key> <value>",
    flags: PUT_FLAGS,
    *run(call) {
      const { answer, result } = yield* sendRequest(
        call,
        parsePut(call, call.world.program?.readInput),
        "put",
      );
      yield* printKv(call, answer, result);
    },
  },
  {
    path: ["get"],
    about: "Reads a key, or a range of keys",
    usage: "[options] <key> [range_end]",
    flags: GET_FLAGS,
    *run(call) {
      const request = parseRange(call);
      const valueOnly = isSet(call, "print-value-only");
      if (valueOnly && call.format !== "simple") {
        throw badArgs("print-value-only is only for `--write-out=simple`");
      }
      const { answer, result } = yield* sendRequest(call, request, "range");
      yield* printKv(call, answer, result, valueOnly);
    },
  },
  {
    path: ["del"],
    about: "Deletes a key, or a range of keys",
    usage: "[options] <key> [range_end]",
    flags: DEL_FLAGS,
    *run(call) {
      const { answer, result } = yield* sendRequest(call, parseDelete(call), "deleteRange");
      yield* printKv(call, answer, result);
    },
  },
  {
    path: ["compaction"],
    about: "Discards the history before a revision",
    usage: "[options] <revision>",
    flags: [bool("physical", "answer once the space is given back")],
    *run(call) {
      if (call.args.length !== 1) throw badArgs("compaction command needs 1 argument");
      const revision = parseInteger(call.args[0]!, { base: 10, signed: true });
      if (typeof revision === "string") throw new CtlFailure(revision, EXIT.error);
      const request = {
        kind: "compact",
        revision: saturate(revision),
        physical: isSet(call, "physical"),
      } as const;
      yield* sendRequest(call, request, "compact");
      yield* print(`compacted revision ${revision}`);
    },
  },
];

/** @throws CtlFailure with etcdctl's text. */
export function parsePut(call: ParsedOp, readInput: () => Uint8Array = () => EMPTY_BYTES): PutRequest {
  const [key, value] = call.args;
  const ignoreValue = isSet(call, "ignore-value");
  if (key === undefined) throw badArgs("put command needs 1 argument and input from stdin or 2 arguments");
  if (ignoreValue && value !== undefined) {
    throw badArgs("put command needs only 1 argument when 'ignore-value' is set");
  }
  const bytes = value !== undefined ? bytesOfWord(value) : ignoreValue ? EMPTY_BYTES : readInput();
  if (!ignoreValue && value === undefined && bytes.length === 0) {
    throw badArgs("put command needs 1 argument and input from stdin or 2 arguments");
  }
  const lease = parseInteger(call.flags.get("lease") ?? "0", { base: 16, signed: true });
  if (typeof lease === "string") throw badArgs(`bad lease ID (${lease}), expecting ID in Hex`);
  return putRequest({
    key: bytesOfWord(key),
    value: bytes,
    lease: lease === 0n ? "" : int64ToId(lease),
    prevKv: isSet(call, "prev-kv"),
    ignoreValue,
    ignoreLease: isSet(call, "ignore-lease"),
  });
}

/** @throws CtlFailure with etcdctl's text. */
export function parseRange(call: ParsedOp): RangeRequest {
  const { key, rangeEnd } = spanOf("get", call);
  const consistency = call.flags.get("consistency") ?? "l";
  if (consistency !== "l" && consistency !== "s") {
    throw new CtlFailure(`unknown consistency flag ${JSON.stringify(consistency)}`, EXIT.badFeature);
  }
  const order = SORT_ORDERS.get((call.flags.get("order") ?? "").toUpperCase());
  if (order === undefined) {
    throw new CtlFailure(`bad sort order ${call.flags.get("order")}`, EXIT.badFeature);
  }
  const target = SORT_TARGETS.get((call.flags.get("sort-by") ?? "").toUpperCase());
  if (target === undefined) {
    throw new CtlFailure(`bad sort target ${call.flags.get("sort-by")}`, EXIT.badFeature);
  }
  return rangeRequest({
    key,
    rangeEnd,
    sortOrder: order,
    sortTarget: target,
    serializable: consistency === "s",
    limit: intFlag(call, "limit"),
    revision: intFlag(call, "rev"),
    keysOnly: isSet(call, "keys-only"),
  });
}

/** @throws CtlFailure with etcdctl's text. */
export function parseDelete(call: ParsedOp): DeleteRangeRequest {
  return deleteRangeRequest({ ...spanOf("del", call), prevKv: isSet(call, "prev-kv") });
}

const SORT_ORDERS: ReadonlyMap<string, SortOrder> = new Map([
  ["", "none"],
  ["ASCEND", "ascend"],
  ["DESCEND", "descend"],
]);
const SORT_TARGETS: ReadonlyMap<string, SortTarget> = new Map([
  ["", "key"],
  ["CREATE", "create"],
  ["KEY", "key"],
  ["MODIFY", "mod"],
  ["VALUE", "value"],
  ["VERSION", "version"],
]);

function spanOf(command: string, { args, flags }: ParsedOp): { key: Uint8Array; rangeEnd: Uint8Array } {
  const [key, end, ...more] = args;
  const [prefix, fromKey] = [isSet({ flags }, "prefix"), isSet({ flags }, "from-key")];
  // Like etcdctl, `get` ignores extra arguments; a deletion must not.
  if (key === undefined || (command === "del" && more.length > 0)) {
    throw badArgs(`${command} command needs one argument as key and an optional argument as range_end`);
  }
  if (prefix && fromKey) {
    throw badArgs("`--prefix` and `--from-key` cannot be set at the same time, choose one");
  }
  if (end !== undefined && (prefix || fromKey)) {
    throw badArgs("too many arguments, only accept one argument when `--prefix` or `--from-key` is set");
  }
  return keySpan(key, { end, prefix, fromKey });
}

/** The range for a key and its flags. An empty prefix means every key. */
export function keySpan(
  key: string,
  { end, prefix, fromKey }: { end: string | undefined; prefix: boolean; fromKey: boolean },
): { key: Uint8Array; rangeEnd: Uint8Array } {
  const bytes = bytesOfWord(key);
  if ((prefix || fromKey) && bytes.length === 0) return { key: new Uint8Array([0]), rangeEnd: FROM_KEY_END };
  if (prefix) return { key: bytes, rangeEnd: prefixEnd(bytes) };
  return { key: bytes, rangeEnd: fromKey ? FROM_KEY_END : bytesOfWord(end ?? "") };
}

export function printKv(
  call: CtlCall,
  answer: MemberAnswer,
  result: ResponseOp,
  valueOnly = false,
): CtlRun<void> {
  const header = headerOf(answer);
  return printAs(call, {
    simple: () => kvResponsePlain(result, { hex: call.hex, valueOnly }),
    json: () => [goJsonBytes({ header: headerJson(header), ...kvResponseJson(result) })],
    fields: () => [...headerLines(header), ...kvResponseLines(result)],
  });
}
