// The programs that read and filter text.

import { base64Decode, base64Encode } from "@bufbuild/protobuf/wire";
import { run as runJq, type Value } from "@gabrielbryk/jq-ts";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { parsedJson } from "#core/base/json.ts";
import { awk } from "./awk.ts";
import { cmp, diff } from "./diff.ts";
import { below } from "./file_programs.ts";
import { formatted, unescaped } from "./format.ts";
import { escapedPattern, matchesGlob, posixPattern } from "./patterns.ts";
import {
  eachOperand,
  fail,
  linesOf,
  type Options,
  pathIn,
  print,
  printLines,
  type Program,
  type ProgramCall,
  type ProgramRun,
  readInput,
  readOptions,
  sizeText,
  table,
  WORDS_MAX,
  write,
} from "./program.ts";
import { substitute } from "./sed.ts";

/** A program that turns the lines of its files, or of its input, into other lines. */
function filter(
  name: string,
  withValue: string,
  change: (lines: string[], options: Options) => readonly string[],
): Program {
  return function* (call) {
    // "head -3" is "head -n 3".
    const options = readOptions(
      call.args.map((arg, at) => at === 0 ? arg.replace(/^-(\d+)$/, "-n$1") : arg),
      withValue,
    );
    const { text, status } = yield* readableText(call, name, options.rest);
    if (text !== null) yield* printLines(change(linesOf(text), options));
    return status;
  };
}

/** The terminal scrolls, so a pager prints everything. */
function* cat(call: ProgramCall): ProgramRun {
  const { has, rest } = readOptions(call.args.filter((arg) => !arg.startsWith("+")));
  const { text, status } = yield* readableText(call, "cat", rest);
  if (text === null) return 1;
  yield* has("n")
    ? printLines(linesOf(text).map((line, at) => `${`${at + 1}`.padStart(6)}\t${line}`))
    : write(text);
  return status;
}

/** The text of the files that can be read; null when none can. The others are reported. */
function* readableText(call: ProgramCall, program: string, files: readonly string[]) {
  const texts: (string | null)[] = [];
  for (const file of files.length === 0 ? ["-"] : files) texts.push(yield* readInput(call, program, [file]));
  return {
    text: texts.every((one) => one === null) ? null : texts.join(""),
    status: Number(texts.includes(null)),
  };
}

const LONG_OF_GREP = new Map(Object.entries({
  "--ignore-case": "-i",
  "--invert-match": "-v",
  "--count": "-c",
  "--only-matching": "-o",
  "--extended-regexp": "-E",
  "--recursive": "-r",
  "--quiet": "-q",
  "--line-number": "-n",
}));

function* grep(call: ProgramCall): ProgramRun {
  const { has, value, values, rest } = readOptions(
    call.args.map((arg) => LONG_OF_GREP.get(arg) ?? arg),
    "e A B C m include",
  );
  const patterns = has("e") ? values("e") : rest.slice(0, 1), given = rest.slice(has("e") ? 0 : 1);
  if (patterns.length === 0) return yield* fail("Usage: grep [OPTION]... PATTERNS [FILE]...", 2);
  const isExtended = has("E", "P", "F");
  const read = patterns.map((one) =>
    posixPattern(has("F") ? escapedPattern(one) : one.replace(/^(.*)\\K/, "(?<=$1)"), { isExtended })
  );
  if (read.includes(null)) {
    return yield* fail(`grep: ${patterns[read.indexOf(null)]}: this pattern cannot be read`, 2);
  }
  const edge = has("x") ? "(?:^|$)" : has("w") ? "\\b" : "";
  const expression = new RegExp(
    `${edge}(?:${read.map((one) => one!.source).join("|")})${edge}`,
    has("i") ? "gi" : "g",
  );
  const { world, machine } = call;
  const files = has("r", "R")
    ? (given.length > 0 ? given : ["."]).flatMap((root) => below(world, root)).filter((path) =>
      !machine.files.isFolder(pathIn(world, path)) && matchesGlob(path, `*${value("include") ?? ""}`)
    )
    : given;
  const [before, after] = ["B", "A"].map((name) => Number(value(name, "C")) || 0) as [number, number];
  let count = 0, hasFailed = false;
  for (const file of files.length === 0 && !has("r", "R") ? ["-"] : files) {
    const text = yield* readInput(call, "grep", [file]);
    hasFailed ||= text === null;
    if (text === null) continue;
    const lines = linesOf(text), name = (files.length > 1 || has("r", "R")) && !has("h") ? `${file}:` : "";
    const found = lines.flatMap((line, at) => (line.search(expression) >= 0) !== has("v") ? [at] : []).slice(
      0,
      Number(value("m") ?? Infinity),
    );
    count += found.length;
    if (has("q")) continue;
    const shown = new Set(
      found.flatMap((at) =>
        [...lines.slice(Math.max(0, at - before), at + after + 1).keys()].map((by) =>
          Math.max(0, at - before) + by
        )
      ),
    );
    if (has("c")) yield* print(name + found.length);
    else if (has("l")) yield* printLines(found.length > 0 ? [file] : []);
    else if (text.includes("\0")) {
      yield* printLines(found.length > 0 ? [`grep: ${file}: binary file matches`] : []);
    } else {
      yield* printLines(
        [...shown].flatMap((at) =>
          (has("o") ? lines[at]!.match(expression) ?? [] : [lines[at]!]).filter((one) =>
            one !== "" || !has("o")
          )
            .map((one) => `${name}${has("n") ? `${at + 1}:` : ""}${one}`)
        ),
      );
    }
  }
  return hasFailed ? 2 : Number(count === 0);
}

function* sed(call: ProgramCall): ProgramRun {
  const backup = call.args.map((arg) => /^-i(\.\S+)$/.exec(arg)?.[1]).find((suffix) => suffix !== undefined);
  const { has, values, rest } = readOptions(call.args.map((arg) => arg.replace(/^-i\.\S+$/, "-i")), "e");
  const script = has("e") ? values("e").join("\n") : rest[0], files = rest.slice(has("e") ? 0 : 1);
  if (script === undefined) return yield* fail("Usage: sed [OPTION]... {script} [input-file]...");
  if (has("i") && files.length === 0) return yield* fail("sed: no input files");
  return yield* eachOperand(files.length === 0 ? ["-"] : files, function* (file) {
    const text = yield* readInput(call, "sed", [file]);
    if (text === null) return 2;
    const changed = substitute(script, text, { isExtended: has("E", "r"), isQuiet: has("n") });
    if (changed === null) {
      return yield* fail(
        "sed: -e expression #1: cannot be read; there are s/OLD/NEW/, d, p, =, a, i, c and q",
      );
    }
    if (backup !== undefined) call.machine.files.writeText(pathIn(call.world, file + backup), text);
    const error = has("i")
      ? call.machine.files.writeText(pathIn(call.world, file), changed)
      : yield* write(changed);
    if (error) return yield* fail(`sed: couldn't flush ${file}: ${error.why}`, 4);
  });
}

function* jq(call: ProgramCall): ProgramRun {
  const args = [...call.args], vars: Record<string, Value> = {};
  for (let at; (at = args.findIndex((arg) => /^--arg(json)?$/.test(arg))) >= 0;) {
    const [how, name = "", text = ""] = args.splice(at, 3);
    vars[name] = how === "--arg" ? text : parsedJson(text) as Value ?? null;
  }
  const { has, rest: [program = ".", ...files] } = readOptions(args);
  const text = has("n") ? "null" : yield* readInput(call, "jq", files);
  if (text === null) return 2;
  let results: readonly Value[];
  try {
    // IDs have 64 bits. Wrap them as strings to keep all their digits, as jq 1.7 does.
    const exact = text.replace(
      /"(?:[^"\\]|\\.)*"|(?<![\d.])\d{16,}(?![\d.])/g,
      (one) => one[0] === '"' ? one : `"\\u0001${one}"`,
    );
    const values = (/^\s*[[{]\s*\n/.test(text) ? exact.split(/(?<=^[\]}])\n/m) : linesOf(exact))
      .filter((one) => one.trim() !== "").map((one): Value => JSON.parse(one));
    const now = call.world.site.time.unixSeconds;
    results = (has("s") ? [values] : values).flatMap((value) => runJq(program, value, { vars, now }));
  } catch (cause) {
    return yield* fail(`jq: error: ${(cause as Error).message}`, 5);
  }
  yield* printLines(
    results.map((value) =>
      (has("r") && typeof value === "string" ? value : JSON.stringify(value, null, has("c") ? 0 : 2))
        .replace(/"\\u0001(\d+)"/g, "$1").replaceAll("\u0001", "").replaceAll("\\u0001", "")
    ),
  );
  return Number(has("e") && [undefined, null, false].includes(results.at(-1) as never));
}

function* tee({ machine, world, args, input }: ProgramCall): ProgramRun {
  const { has, rest } = readOptions(args);
  yield* write(input ?? "");
  return yield* eachOperand(rest, function* (file) {
    const error = machine.files.writeText(pathIn(world, file), input ?? "", { appends: has("a") });
    if (error !== null) return yield* fail(`tee: ${file}: ${error.why}`);
  });
}

function printf({ args: given, world }: ProgramCall): ProgramRun {
  const [format = "", ...args] = given.slice(given[0] === "-v" ? 2 : given[0] === "--" ? 1 : 0);
  let text = "", count: number;
  do {
    count = args.length;
    text += formatted(unescaped(format), args);
  } while (args.length > 0 && args.length < count);
  if (given[0] === "-v") world.variables.set(given[1] ?? "", text);
  return write(given[0] === "-v" ? "" : text);
}

/** `head` and `tail`. */
function ends(
  name: string,
  take: (count: string, length: number) => readonly [from: number, to?: number],
): Program {
  return function* (call) {
    const { has, value, rest } = readOptions(
      call.args.map((arg, at) =>
        /^-[nc]$/.test(call.args[at - 1] ?? "") ? arg : arg.replace(/^-(\d+)(f?)$/, "-$2n$1")
      ),
      "n c lines",
    );
    return yield* eachOperand(rest.length === 0 ? ["-"] : rest, function* (file) {
      const text = yield* readInput(call, name, [file]);
      if (text === null) return 1;
      if (rest.length > 1) yield* print(`${file === rest[0] ? "" : "\n"}==> ${file} <==`);
      const pieces = has("c") ? [...text] : text.match(/.*\n|.+/g) ?? [];
      yield* write(pieces.slice(...take(value("c", "n", "lines") ?? "10", pieces.length)).join(""));
    });
  };
}

function* paste(call: ProgramCall): ProgramRun {
  const { has, value, rest } = readOptions(call.args, "d"),
    files = rest.length === 0 ? ["-"] : rest,
    columns: string[][] = [];
  // Each "-" takes the next line of the input.
  const shares = files.filter((file) => file === "-").length;
  for (const [at, file] of files.entries()) {
    const text = yield* readInput(call, "paste", [file]),
      share = files.slice(0, at).filter((one) => one === "-").length;
    if (text === null) return 1;
    columns.push(linesOf(text).filter((_, line) => file !== "-" || line % shares === share));
  }
  const length = Math.max(...columns.map((lines) => lines.length));
  const rows = has("s")
    ? columns
    : Array.from({ length }, (_, at) => columns.map((lines) => lines[at] ?? ""));
  yield* printLines(rows.map((row) => row.join(value("d") ?? "\t")));
}

/** Evaluates `bc` and `expr` expressions with awk. */
function calculated({ run }: ProgramCall, terms: readonly string[], digits: number): ProgramRun {
  const steps = terms.map((term) => `printf "%.${digits}f\\n", int((${term}) * 10^${digits}) / 10^${digits}`);
  return run(["awk", `BEGIN { ${steps.join("; ")} }`]);
}

function tr({ args, input }: ProgramCall): ProgramRun {
  const { has, rest } = readOptions(args);
  const [from = "", to = ""] = rest.map((set) =>
    unescaped(set).replace("[:upper:]", "A-Z").replace("[:lower:]", "a-z").replace("[:digit:]", "0-9")
      .replace("[:space:]", " \t\n").replace(
        /([!-~])-([!-~])/g,
        (_, a: string, z: string) =>
          String.fromCharCode(...Array(127).keys()).slice(a.charCodeAt(0), z.charCodeAt(0) + 1),
      )
  );
  const text = [...input ?? ""].map((sign) =>
    !from.includes(sign) ? sign : has("d") ? "" : to[from.indexOf(sign)] ?? to.at(-1) ?? sign
  ).join("");
  return write(
    has("s") ? text.replace(/([^])\1+/g, (all, sign) => (to || from).includes(sign) ? sign : all) : text,
  );
}

function* base64(call: ProgramCall): ProgramRun {
  const { has, rest } = readOptions(call.args, "w"), text = yield* readInput(call, "base64", rest);
  if (text === null) return 1;
  if (!has("d", "decode")) return yield* print(base64Encode(utf8(text)));
  if (!/^([A-Za-z\d+/]{2,}=*\s*)*$/.test(text.replace(/[A-Za-z\d+/]{4}/g, ""))) {
    return yield* fail("base64: invalid input");
  }
  yield* write(linesOf(text).map((line) => fromUtf8(base64Decode(line))).join(""));
}

/** Whether a place is in a list such as "1,3-5". */
function isListed(list: string, place: number): boolean {
  return list.split(",").map((part) => part.split("-")).some(([from, to = from]) =>
    place >= Number(from) && place <= Number(to || Infinity)
  );
}

const cut = filter("cut", "d f c", (lines, { value }) => {
  const delimiter = value("c") === undefined ? value("d") ?? "\t" : "";
  return lines.map((line) =>
    line.includes(delimiter)
      ? line.split(delimiter).filter((_, at) => isListed(value("f", "c") ?? "1", at + 1)).join(delimiter)
      : line
  );
});

const sort = filter("sort", "k t", (lines, { has, value, values }) => {
  const orders = (has("k") ? values("k") : [""]).map((key) => {
    const [from, to] = key.split(",").map((part) => parseInt(part));
    const is = (letter: string) => /[a-z]/i.test(key) ? key.includes(letter) : has(letter);
    const keyOf = (line: string) =>
      key === "" ? line : line.trim().split(value("t") ?? /\s+/).slice(from! - 1, to).join(" ");
    const valueOf = (text: string) =>
      is("n") || is("h") || is("g")
        ? (parseFloat(text) || 0) *
          1024 ** (is("h") ? " KMGT".indexOf(/^[\d.]+([KMGT])/.exec(text)?.[1] ?? " ") : 0)
        : is("V")
        ? text.replace(/\d+/g, (digits) => digits.padStart(20, "0"))
        : text;
    return (a: string, b: string) => order(valueOf(keyOf(a)), valueOf(keyOf(b))) * (is("r") ? -1 : 1);
  });
  const byKeys = (a: string, b: string) => orders.reduce((by, next) => by || next(a, b), 0);
  const sorted = lines.toSorted((a, b) =>
    byKeys(a, b) || (has("s", "u") ? 0 : order(a, b) * (has("r") ? -1 : 1))
  );
  return sorted.filter((line, at) => !has("u") || at === 0 || byKeys(sorted[at - 1]!, line) !== 0);
});

function order<Value>(a: Value, b: Value): number {
  return Number(a > b) - Number(a < b);
}

const uniq = filter("uniq", "", (lines, { has }) => {
  const starts = [...lines.keys()].filter((at) => lines[at] !== lines[at - 1]);
  return starts.map((at, place) => ({ line: lines[at]!, count: (starts[place + 1] ?? lines.length) - at }))
    .filter(({ count }) => has("d") ? count > 1 : !has("u") || count === 1)
    .map(({ line, count }) => has("c") ? `${`${count}`.padStart(7)} ${line}` : line);
});

const wc = filter("wc", "", (lines, { has, rest }) => {
  const counts = {
    l: lines.length,
    w: lines.join(" ").match(/\S+/g)?.length ?? 0,
    c: lines.reduce((sum, line) => sum + utf8(line).length + 1, 0),
  };
  return [
    [
      ...Object.entries(counts).filter(([name]) => has(name) || !has("l", "w", "c")).map(([, count]) =>
        count
      ),
      ...rest,
    ].join(" "),
  ];
});

export const TEXT_PROGRAMS: Readonly<Record<string, Program>> = {
  cat,
  less: cat,
  more: cat,
  grep,
  sed,
  awk,
  jq,
  tee,
  printf,
  tr,
  diff,
  cmp,
  base64,
  cut,
  sort,
  uniq,
  wc,
  egrep: (call) => grep({ ...call, args: ["-E", ...call.args] }),
  fgrep: (call) => grep({ ...call, args: ["-F", ...call.args] }),
  head: ends("head", (count) => [0, Number(count)]),
  tail: ends(
    "tail",
    (count, length) => [count[0] === "+" ? Number(count) - 1 : Math.max(0, length - Math.abs(Number(count)))],
  ),
  nl: (call) => cat({ ...call, args: ["-n", ...call.args] }),
  rev: filter("rev", "", (lines) => lines.map((line) => [...line].reverse().join(""))),
  expr: (call) => calculated(call, [call.args.join(" ")], 0),
  bc: (call) => {
    const [setting = "", digits = call.args.includes("-l") ? "6" : "0"] =
      /scale *= *(\d)\d*/.exec(call.input ?? "") ?? [];
    return calculated(
      call,
      (call.input ?? "").replace(setting, "").split(/[;\n]/).filter((term) => term.trim() !== ""),
      Number(digits),
    );
  },
  numfmt: ({ args, input }) =>
    printLines(
      [...readOptions(args, "to").rest, ...linesOf(input ?? "")].map((bytes) => sizeText(Number(bytes) || 0)),
    ),
  tac: filter("tac", "", (lines) => lines.reverse()),
  paste,
  column: filter(
    "column",
    "s",
    (lines, { value }) => [table(lines.map((line) => line.trim().split(value("s") ?? /\s+/)))],
  ),
  echo: ({ args }) => {
    const switches = /^-[ne]+$/.test(args[0] ?? "") ? args[0]! : "",
      text = args.slice(switches === "" ? 0 : 1).join(" ");
    return write((switches.includes("e") ? unescaped(text) : text) + (switches.includes("n") ? "" : "\n"));
  },
  seq: ({ args: given }) => {
    const args = given.filter((arg) => arg !== "-w"),
      width = args.length < given.length ? args.at(-1)?.length ?? 0 : 0;
    const from = args.length > 1 ? Number(args[0]) : 1, step = args.length > 2 ? Number(args[1]) : 1;
    const length = Math.min(WORDS_MAX, Math.floor((Number(args.at(-1)) - from) / step) + 1);
    return printLines(Array.from({ length }, (_, at) => `${from + at * step}`.padStart(width, "0")));
  },
};
