// Stores and compares what page tests leave on the page. Each test file has one transcript in tests/transcripts,
// with a section for each of its tests. `./flotilla test --rewrite` writes them.

import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { diffLines } from "#tests/support/diff_lines.ts";
import { withoutClockReadings } from "./clock_readings.ts";
import { ROOT } from "./dom/bundle.ts";

export const TRANSCRIPTS_FOLDER = "tests/transcripts";
/**
 * Its transcript has the lines that most pages show, such as the top bar. The other transcripts only count
 * those, so that a new label there changes one file and not all.
 */
export const USUAL_TEXT_TEST = "tests/web/usual_text_test.ts";

/** Its buttons change with most features, so only the transcripts of these tests have the action bar. */
const ACTION_BAR = {
  selector: ".actions[role=group]:has([data-tool=write])",
  tests: [USUAL_TEXT_TEST, "tests/web/actions/act_test.ts", "tests/web/actions/undo_test.ts"],
};

/** It depends on the runtime's zlib. */
const LINK_LENGTH = /(?<=This link has )[\d,]+/;

const IS_REWRITING = Deno.args.includes("--rewrite");
/** Starts a section. A page's lines never have it, because their runs of spaces are collapsed. */
const HEADING = "===  ";

type Sections = Map<string, readonly string[]>;

/** The names of each file's page tests, in their order. */
const namesByFile = new Map<string, string[]>();

/** One test's section of its file's transcript. */
export class Transcript {
  readonly #testFile: string;
  readonly #name: string;

  /** @param testFile its path from the root of the clone. */
  constructor(testFile: string, name: string) {
    const names = namesByFile.get(testFile) ?? [];
    assert(!names.includes(name), `${testFile} has two page tests with the name "${name}"`);
    namesByFile.set(testFile, [...names, name]);
    this.#testFile = testFile;
    this.#name = name;
  }

  /** A selector for the parts of the page that this transcript does not show. */
  get leftOut(): string | undefined {
    return ACTION_BAR.tests.includes(this.#testFile) ? undefined : ACTION_BAR.selector;
  }

  /** Fails unless the page's lines are the stored ones. With `--rewrite`, it stores them instead. */
  compare(pageLines: readonly string[]): void {
    const masked = pageLines.map((line) => withoutClockReadings(line).replace(LINK_LENGTH, "#"));
    const lines = this.#testFile === USUAL_TEXT_TEST ? masked : countUsual(masked, usualLines());
    if (IS_REWRITING) return this.#store(lines);
    const stored = readSections(this.#testFile).get(this.#name);
    const command = `./flotilla test ${this.#testFile} --rewrite`;
    assert(stored !== undefined, `this test has no transcript yet; write it with ${command}`);
    if (stored.join("\n") === lines.join("\n")) return;
    const changes = diffLines(stored, lines).filter((line) => /^[-+]/.test(line));
    assert.fail(
      [`the page's final text has changed; if you meant that, run ${command}`, ...changes].join("\n"),
    );
  }

  /** Also drops the sections of tests that are gone. */
  #store(lines: readonly string[]): void {
    const sections = readSections(this.#testFile).set(this.#name, lines);
    const texts = namesByFile.get(this.#testFile)!
      .filter((name) => sections.has(name))
      .map((name) => [HEADING + name, ...sections.get(name)!, ""].join("\n"));
    const path = join(ROOT, transcriptOf(this.#testFile));
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, texts.join("\n"));
  }
}

/** tests/web/story_test.ts has tests/transcripts/web/story.txt. */
export function transcriptOf(testFile: string): string {
  const name = testFile.replace("tests/", "").replace(/_test\.ts$/, "");
  return `${TRANSCRIPTS_FOLDER}/${name}.txt`;
}

/** Replaces each run of usual lines by its length. */
export function countUsual(lines: readonly string[], usual: ReadonlySet<string>): readonly string[] {
  const parts: (string | number)[] = [];
  for (const line of lines) {
    const last = parts.at(-1);
    if (!usual.has(line)) parts.push(line);
    else if (typeof last === "number") parts[parts.length - 1] = last + 1;
    else parts.push(1);
  }
  return parts.map((part) => typeof part === "number" ? `(${part} as usual)` : part);
}

function usualLines(): ReadonlySet<string> {
  return new Set([...readSections(USUAL_TEXT_TEST).values()].flat());
}

function readSections(testFile: string): Sections {
  const path = join(ROOT, transcriptOf(testFile));
  const text = existsSync(path) ? readFileSync(path, "utf8") : "";
  const sections: Sections = new Map();
  for (const section of text.split(HEADING).slice(1)) {
    const [name, ...lines] = section.trimEnd().split(/\r?\n/);
    sections.set(name!, lines);
  }
  return sections;
}
