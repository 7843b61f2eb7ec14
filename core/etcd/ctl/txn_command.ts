// txn: comparisons, the operations if they are true, and the operations if they are not. Each part is entered
// on its own lines and ends with an empty line.

import {
  type Compare,
  compare,
  type CompareResult,
  type RequestOp,
  txnRequest,
} from "../../member/kv/requests.ts";
import { int64ToId, saturate } from "../../member/wire/integers.ts";
import { badArgs, bool, type CtlCommand, sendRequest } from "./call.ts";
import { type FlagSpec, parseFlags } from "./flag_words.ts";
import { parseInteger } from "./go_text.ts";
import {
  DEL_FLAGS,
  GET_FLAGS,
  parseDelete,
  type ParsedOp,
  parsePut,
  parseRange,
  printKv,
  PUT_FLAGS,
} from "./kv_commands.ts";
import { CtlFailure, type CtlRun, EXIT, readLine } from "./step.ts";
import { bytesOfWord, splitWords, unescapeGo } from "./words.ts";

export const TXN_COMMAND: CtlCommand = {
  path: ["txn"],
  about: "Runs a transaction: compares keys, then applies one of two lists of requests",
  usage: "[options]",
  flags: [bool("interactive", "name the three parts before each", "i")],
  *run(call) {
    if (call.args.length > 0) throw badArgs("txn command does not accept argument");
    const compares = yield* readPart("compares:", parseCompare);
    const success = yield* readPart("success requests (get, put, del):", parseOp);
    const failure = yield* readPart("failure requests (get, put, del):", parseOp);
    const { answer, result } = yield* sendRequest(
      call,
      txnRequest({ compare: compares, success, failure }),
      "txn",
    );
    yield* printKv(call, answer, result);
  },
};

/** Reads lines up to an empty one. A wrong line is refused before the next is read. */
function* readPart<Item>(prompt: string, parse: (line: string) => Item): CtlRun<Item[]> {
  const items: Item[] = [];
  for (;;) {
    const line = yield* readLine(items.length === 0 ? prompt : "");
    if (line === null || line.trim() === "") return items;
    items.push(parse(line.trim()));
  }
}

const RESULTS: ReadonlyMap<string, CompareResult> = new Map([
  ["=", "equal"],
  ["!=", "notEqual"],
  [">", "greater"],
  ["<", "less"],
]);

/** Matches plain characters in runs: one by one, a large value would overflow the engine's stack. */
const QUOTED = String.raw`"([^"\\]*(?:\\.[^"\\]*)*)"`;
const COMPARISON = new RegExp(String.raw`^([^(]*)\(${QUOTED}\)\s*(\S+)\s+${QUOTED}\s*$`);

/**
 * `mod("key") > "0"`.
 * @throws CtlFailure with etcdctl's text, or where etcdctl crashes.
 */
export function parseCompare(line: string): Compare {
  const parts = COMPARISON.exec(line);
  if (parts === null) throw invalid(`malformed comparison: ${line}`);
  const target = parts[1]!.trim();
  const [key, value] = [unescapeGo(parts[2]!), unescapeGo(parts[4]!)];
  const targets = ["ver", "version", "c", "create", "m", "mod", "val", "value", "lease"];
  if (!targets.includes(target)) {
    throw invalid(`malformed comparison: ${line} (unknown target ${target})`);
  }
  const result = RESULTS.get(parts[3]!);
  if (result === undefined) throw invalid(`malformed comparison: ${line} (unknown result op ${parts[3]})`);
  const on = { key: bytesOfWord(key), result };
  if (target === "val" || target === "value") {
    return compare({ ...on, target: { kind: "value", value: bytesOfWord(value) } });
  }
  const number = parseInteger(value, { base: target === "lease" ? 16 : 10, signed: true });
  if (typeof number === "string") throw invalid(`invalid txn compare request: ${line}`);
  if (target === "lease") {
    return compare({ ...on, target: { kind: "lease", value: number === 0n ? "" : int64ToId(number) } });
  }
  const kind = target.startsWith("v") ? "version" : target.startsWith("c") ? "create" : "mod";
  return compare({ ...on, target: { kind, value: saturate(number) } });
}

/**
 * `put key value`, `get key`, `del key`, with the flags of those commands.
 * @throws CtlFailure with etcdctl's text.
 */
export function parseOp(line: string): RequestOp {
  const split = splitWords(line, { hasGoStrings: true });
  if (split.kind === "open") throw invalid(`invalid txn request: ${line}`);
  const [verb = "", ...words] = split.words;
  switch (verb) {
    case "put":
      return parsePut(read(words, PUT_FLAGS));
    case "get":
      return parseRange(read(words, GET_FLAGS));
    case "del":
      return parseDelete(read(words, DEL_FLAGS));
    default:
      throw invalid(`invalid txn request: ${line}`);
  }
}

function read(words: readonly string[], specs: readonly FlagSpec[]): ParsedOp {
  const parsed = parseFlags(words, specs);
  if ("why" in parsed) throw invalid(parsed.why);
  return { args: parsed.rest, flags: parsed.flags };
}

function invalid(message: string): CtlFailure {
  return new CtlFailure(message, EXIT.invalidInput);
}
