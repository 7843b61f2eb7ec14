// Parses the command line of `flotilla go test`: Go's own flag syntax, plus Flotilla's flags.

import { durationMs as readDuration } from "#core/etcd/flags/duration.ts";
import { defineCommand, expect, LANG_FLAG, UsageError } from "#workers/tools/cli/tool.ts";
import { FLOTILLA } from "#core/base/command_name.ts";

export const GO = defineCommand({
  name: `${FLOTILLA} go`,
  usage: ["test [PACKAGE] [FLAGS]", "maelstrom [PACKAGE] [--seed N] [--count N] [--seconds N] [--nodes N]"],
  about:
    `test runs a Go lab's tests deterministically (one clock, one thread, one seed), seed after seed, until one fails.
-run PATTERN, -skip PATTERN, -v, -short, -tags LIST and -args … work as in go test.
maelstrom runs a program for Maelstrom's lin-kv workload in the same way, and checks all responses.`,
  flags: {
    count: { value: "N", help: "seeds for each test" },
    timeout: {
      value: "10m",
      default: "2m30s",
      help: "virtual time after which a test counts as hung",
    },
    time: {
      value: "30s",
      help: "how long to search; without it, until Ctrl-C, or for a minute if there is no terminal",
    },
    seed: {
      value: "N",
      help: "repeat this seed's run with all its output; with --count or --time, start at this seed",
    },
    "keep-going": { help: "continue after a failure, and count how often each one occurs" },
    cores: { value: "N", help: "use this many cores instead of all" },
    "lab-only": { help: "skip Flotilla's own tests, which add delayed messages and crashes" },
    json: { help: "print the result as JSON" },
    ...LANG_FLAG,
    "no-page": { help: "do not serve the failing run to the browser" },
  },
  notes:
    "exit code: 0 nothing failed, 1 a run failed, 2 invalid command line or build error, 3 a test did not finish",
});

export interface GoCommand {
  readonly target: string;
  readonly run: string;
  readonly skip: string;
  readonly buildFlags: readonly string[];
  readonly testFlags: readonly string[];
  readonly seed: number | null;
  readonly count: number | null;
  readonly timeMs: number | null;
  readonly limitMs: number;
  readonly coreCount: number;
  readonly lang: "en" | "zh";
  /** The flags without a value that were given. */
  readonly switches: ReadonlySet<string>;
}

const BUILD_VALUES = ["tags", "mod", "modfile", "gcflags", "ldflags"];
/** The flags that take a value. The last three are accepted but ignored. */
const VALUES = [
  ...BUILD_VALUES,
  ...["run", "skip", "count", "timeout", "time", "seed", "cores", "p", "lang", "vet", "cpu", "parallel"],
];
const SWITCHES = ["v", "short", "race", "failfast", "keep-going", "lab-only", "json", "no-page"];
/** The lab fails a test after 120 s. */
const LIMIT_MS = 150_000;

/** @throws UsageError */
export function readCommand([verb, ...words]: readonly string[]): GoCommand {
  expect(verb === "test", `go has two subcommands here: test and maelstrom`);
  const [values, switches] = [new Map<string, string>(), new Set<string>()];
  const [targets, passed]: [string[], string[]] = [[], []];
  for (let word; (word = words.shift()) !== undefined;) {
    const [, name, value] = /^--?(?:test\.)?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === undefined) targets.push(word);
    else if (name === "args") passed.push(...words.splice(0));
    else if (SWITCHES.includes(name)) value === "false" ? switches.delete(name) : switches.add(name);
    else if (!VALUES.includes(name)) throw new UsageError(`${word} is not supported`);
    else {
      expect(value !== undefined || words.length > 0, `${word} needs a value`);
      values.set(name, value ?? words.shift()!);
    }
  }
  expect(targets.length <= 1, `one package at a time, not ${targets.join(" ")}`);
  const read = <Value>(name: string, parse: (text: string, name: string) => Value) =>
    values.has(name) ? parse(values.get(name)!, name) : null;
  const lang = values.get("lang") ?? "en";
  if (lang !== "en" && lang !== "zh") throw new UsageError(`--lang must be en or zh, not ${lang}`);
  return {
    target: targets[0] ?? ".",
    run: values.get("run") ?? "",
    skip: values.get("skip") ?? "",
    buildFlags: BUILD_VALUES.flatMap((name) => read(name, (value) => `-${name}=${value}`) ?? []),
    testFlags: [
      ...["v", "short"].filter((name) => switches.has(name)).map((name) => `-test.${name}`),
      ...passed,
    ],
    seed: read("seed", wholeNumber(0, 2 ** 31)),
    count: read("count", wholeNumber(1, 2 ** 31)),
    timeMs: read("time", durationMs),
    limitMs: read("timeout", durationMs) ?? LIMIT_MS,
    coreCount: read("cores", wholeNumber(1, 256)) ?? read("p", wholeNumber(1, 256)) ??
      navigator.hardwareConcurrency,
    lang,
    switches,
  };
}

export function wholeNumber(least: number, most: number): (text: string, name: string) => number {
  return (text, name) => {
    const isRight = /^\d+$/.test(text) && Number(text) >= least && Number(text) <= most;
    expect(isRight, `-${name} must be a whole number from ${least} to ${most}, not ${text}`);
    return Number(text);
  };
}

/** JavaScript timers overflow after about 24 days. */
const DURATION_MS_MAX = 500 * 3_600_000;

/** Parses a Go duration such as 90s or 1m30s. A bare number means seconds. */
function durationMs(text: string, name: string): number {
  const ms = readDuration(/^[\d.]+$/.test(text) ? `${text}s` : text) ?? Infinity;
  expect(ms <= DURATION_MS_MAX, `-${name} must be a duration such as 30s or 1h30m, up to 500h, not ${text}`);
  return ms;
}
