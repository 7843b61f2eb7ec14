// Reads the settings of a service from its unit file and its drop-ins. (systemd.syntax, systemd.service,
// systemd.exec)

import { splitWords } from "../ctl/words.ts";

export interface UnitText {
  readonly path: string;
  readonly text: string;
}

export interface UnitSettings {
  /** The words of each ExecStart=. A service needs exactly one. */
  readonly commands: readonly (readonly string[])[];
  readonly environment: ReadonlyMap<string, string>;
  /** A name that begins with "-" may be missing. */
  readonly environmentFiles: readonly string[];
  /** Null: a process that fails stays down. */
  readonly restartMs: number | null;
  /** What systemd logs when it loads the files. */
  readonly warnings: readonly string[];
}

const RESTART_MS_DEFAULT = 100;

/** @param files the unit file, and then its drop-ins in order. */
export function readUnit(files: readonly UnitText[]): UnitSettings {
  const lists = new Map<string, string[]>();
  const warnings: string[] = [];
  for (const { path, text } of files) {
    let section: string | null = null;
    for (const { number, line } of logicalLines(text)) {
      const warn = (why: string) => warnings.push(`${path}:${number}: ${why}`);
      const [, key, value = ""] = /^([^=]*?)\s*=\s*(.*)$/.exec(line) ?? [];
      if (line.startsWith("[")) section = line.slice(1, -1);
      else if (section === null) warn("Assignment outside of section. Ignoring.");
      else if (key === undefined) warn("Missing '=', ignoring line.");
      else if (!/^[A-Z][\w-]*$/.test(key)) {
        warn(`Unknown key name '${key}' in section '${section}', ignoring.`);
      } // An empty value resets the list.
      else if (section === "Service") lists.set(key, value === "" ? [] : [...lists.get(key) ?? [], value]);
    }
  }
  const all = (key: string) => lists.get(key) ?? [];
  const restarts = /^(always|on-failure|on-abnormal)$/.test(all("Restart").at(-1) ?? "");
  const [, count, unit] = /^(\d{1,6})(ms|s|min)?$/.exec(all("RestartSec").at(-1) ?? "") ?? [];
  const restartMs = Number(count) * (unit === "ms" ? 1 : unit === "min" ? 60_000 : 1_000) ||
    RESTART_MS_DEFAULT;
  return {
    commands: all("ExecStart").map(wordsOf),
    environment: assignments(all("Environment").flatMap(wordsOf)),
    environmentFiles: all("EnvironmentFile"),
    restartMs: restarts ? restartMs : null,
    warnings,
  };
}

export interface LogicalLine {
  /** Of its last line, counted from 1. */
  readonly number: number;
  readonly line: string;
  /** The offsets of its lines in the text, each without its backslash. */
  readonly spans: readonly (readonly [from: number, to: number])[];
}

/** A backslash at the end joins two lines. A comment line between them is left out, and ends nothing. */
export function logicalLines(text: string): readonly LogicalLine[] {
  const lines: LogicalLine[] = [];
  let spans: [number, number][] = [], number = 0;
  for (const { 1: line = "", index } of `${text}\n\n`.matchAll(/([^\r\n]*)(?:\r\n?|\n)/g)) {
    number += 1;
    if (/^\s*[#;]/.test(line)) continue;
    const continues = line.endsWith("\\");
    spans.push([index, index + line.length - Number(continues)]);
    if (continues) continue;
    lines.push({ number, line: spans.map((span) => text.slice(...span)).join(" ").trim(), spans });
    spans = [];
  }
  return lines.filter(({ line }) => line !== "");
}

/** No shell reads the line: only quotes and spaces count. */
function wordsOf(value: string): readonly string[] {
  const split = /["']/.test(value) ? splitWords(value) : null;
  return split?.kind === "words" ? split.words : value.split(/\s+/);
}

function assignments(words: readonly string[]): ReadonlyMap<string, string> {
  return new Map(words.flatMap((word) => {
    const [, name, value] = /^([A-Za-z_]\w*)=(.*)$/.exec(word) ?? [];
    return name === undefined ? [] : [[name, value!] as const];
  }));
}

/** The variables of an EnvironmentFile=, such as the lines that `etcdctl member add` prints. */
export function readEnvironmentFile(text: string): ReadonlyMap<string, string> {
  return assignments(logicalLines(text).map(({ line }) => line.replace(/=(["'])(.*)\1$/, "=$2")));
}

/** `$NAME` as a word of its own becomes the words of its value, `${NAME}` its value. */
export function withVariables(
  words: readonly string[],
  variables: ReadonlyMap<string, string>,
): readonly string[] {
  return words.flatMap((word) =>
    /^\$\w+$/.test(word)
      ? (variables.get(word.slice(1)) ?? "").split(/\s+/).filter((one) => one !== "")
      : [word.replace(/\$\{(\w+)\}/g, (_, name) => variables.get(name) ?? "")]
  );
}
