// Parses a lesson's `en.md` or `zh.md`, and checks it against lesson.txt, the glossary and the length limits.

import {
  answerKeys,
  type GlossaryTerm,
  type Goal,
  type Inline,
  type LessonText,
  type PredictionText,
  type StepText,
} from "./lesson.ts";
import { type GoalName, GUIDES } from "../moves/guides.ts";
import type { Plan, PlannedStep } from "./lesson_plan.ts";
import {
  CHARACTERS_MAX,
  type Line,
  parseBlocks,
  parseInline,
  plainText,
  type Problem,
  proseOf,
  readingLength,
  TermMarker,
  unexplained,
  WORDS_MAX,
} from "./lesson_prose.ts";
import { linesOf, type Section, sectionsOf } from "./lesson_sections.ts";
import type { Language } from "#core/base/language.ts";

export interface Words {
  readonly lesson: LessonText;
  readonly steps: ReadonlyMap<string, StepText>;
}

interface WordsContext {
  readonly language: Language;
  readonly plan: Plan;
  /** By step. */
  readonly goals: ReadonlyMap<string, readonly Goal[]>;
  readonly introduced: Set<string>;
  readonly glossary: readonly GlossaryTerm[];
  readonly problems: Problem[];
}

export function readWords(text: string, context: WordsContext): Words {
  const { plan, language, problems } = context;
  const lines = linesOf(text);
  const lesson = readFrontMatter(lines, problems);
  const marker = new TermMarker(context.glossary, language, context.introduced);
  const steps = new Map<string, StepText>();
  const sections = sectionsOf(lines.slice(frontMatterEnd(lines)), /^## (.+)$/);
  for (const section of sections) {
    if (section.heading === "") {
      const stray = section.body.find((one) => one.text.trim() !== "");
      if (stray) {
        problems.push({ line: stray.line, message: "expected ## <step>: <title> before the first words" });
      }
      continue;
    }
    const [, id = "", title = ""] = /^([a-z][a-z0-9-]*)[:：]\s*(.+)$/.exec(section.heading) ?? [];
    const step = plan.steps.find((one) => one.id === id);
    if (!step) {
      problems.push({
        line: section.line,
        message: `expected ## <step>: <title>, with a step of lesson.txt`,
      });
      continue;
    }
    steps.set(id, readStepText({ ...section, title }, step, marker, context));
  }
  for (const { id } of plan.steps) {
    if (!steps.has(id)) problems.push({ line: 1, message: `step ${id} has no words in ${language}.md` });
  }
  return { lesson, steps };
}

function readStepText(
  section: Section & { readonly title: string },
  step: PlannedStep,
  marker: TermMarker,
  context: WordsContext,
): StepText {
  const { language, problems } = context;
  const parts = new StepParts(section, step.id, problems);
  const required = (heading: string) => parts.required(heading);
  const { blocks, inline, unlinked } = proseReader(marker, context);
  const before = blocks(parts.optional(""));
  const background = blocks(parts.optional("background"));
  const asks = new Map<string, Pick<PredictionText, "ask" | "options">>();
  for (const { id, options } of step.predictions) {
    const found = required(`ask ${id}`);
    const { items, rest, restLine } = itemsOf(found, problems);
    compareKeys(items, options, `option of ${id}`, found.line, problems);
    asks.set(id, {
      ask: unlinked(rest, restLine),
      options: mapItems(items, ({ text, line }) => unlinked(text, line)),
    });
  }
  const labels = readLabels(parts, context.goals.get(step.id)!, problems);
  const hintText = itemsOf(parts.optional("hint"), problems);
  const hint = unlinked(hintText.rest, hintText.restLine);
  compareKeys(hintText.items, hintKeys(step), "hint", hintText.restLine, problems);
  const moveHints = mapItems(hintText.items, ({ text, line }) => plainText(unlinked(text, line)));
  const afterPart = required("after");
  const after = blocks(afterPart);

  const predictions: Record<string, PredictionText> = {};
  let longestAnswer = 0;
  for (const prediction of step.predictions) {
    const { id } = prediction;
    const found = required(`answer ${id}`);
    const { items } = itemsOf(found, problems);
    const allowed = prediction.kind === "number" ? [...items.keys()].filter((key) => /^\d+$/.test(key)) : [];
    compareKeys(items, [...answerKeys(prediction), ...allowed], `answer of ${id}`, found.line, problems);
    const answers = mapItems(items, ({ text, line }) => inline(text, line));
    predictions[id] = { ...asks.get(id)!, answers };
    longestAnswer += Math.max(0, ...Object.values(answers).map((one) => readingLength([one], language)));
  }

  parts.reportUnused();
  const first = [
    ...proseOf(before),
    ...[...asks.values()].flatMap(({ ask, options }) => [ask, ...Object.values(options)]),
  ];
  const lengths = [
    { what: `step ${step.id}`, line: section.line, length: readingLength(first, language) },
    {
      what: `the verdict of ${step.id}`,
      line: afterPart.line,
      length: readingLength(proseOf(after), language) + longestAnswer,
    },
  ];
  const [max, unit] = language === "en" ? [WORDS_MAX, "words"] : [CHARACTERS_MAX, "characters"];
  for (const { what, line, length } of lengths) {
    if (length > max) problems.push({ line, message: `${what} has ${length} ${unit}, ${max} at most` });
  }
  return { title: section.title, before, background, predictions, hint, moveHints, after, ...labels };
}

/** The turns that a step with free moves can advise. */
function hintKeys({ moves, conditions: [condition] }: PlannedStep): readonly string[] {
  if (moves === null || condition === undefined) return [];
  const verbs = GUIDES[condition.words[0] as GoalName]?.verbs ?? [];
  return condition.impossible ? [...verbs, "concede"] : verbs;
}

/** Two labels fit side by side on a phone. */
const EVIDENCE_COUNT_MAX = 2;

/** The short texts of a step, which have no links or marks. */
function readLabels(parts: StepParts, goals: readonly Goal[], problems: Problem[]) {
  const label = ({ text, line }: Line) => plainText(parseInline(text, line, problems));
  const todo = goals.length > 0 ? parts.required("do") : parts.optional("do");
  const buttons = itemsOf(todo, problems).items;
  compareKeys(buttons, goals.map(({ id }) => id), "goal", todo.line, problems);
  const evidence = itemsOf(parts.optional("evidence"), problems).items;
  for (const [at, [key, { line }]] of [...evidence].entries()) {
    if (at >= EVIDENCE_COUNT_MAX) {
      problems.push({ line, message: `a picture has at most ${EVIDENCE_COUNT_MAX} labels` });
    }
    if (!key.split(",").every((word) => /^(?:n[1-9]|[A-E]|leader|all)$/.test(word))) {
      problems.push({ line, message: `expected members such as n1,n2, a site, leader or all, not "${key}"` });
    }
  }
  const byGoal = (heading: string) => {
    const { items } = itemsOf(parts.optional(heading), problems);
    for (const [key, { line }] of items) {
      if (!buttons.has(key)) problems.push({ line, message: `"${key}" is no goal` });
    }
    return mapItems(items, label);
  };
  const meanwhile = byGoal("meanwhile");
  // The takeaway tells what the last goal did.
  for (const { id } of goals.slice(0, -1)) {
    if (Object.hasOwn(meanwhile, id)) continue;
    const line = buttons.get(id)?.line ?? todo.line;
    problems.push({ line, message: `the action ${id} has no sentence under ### meanwhile` });
  }
  const { rest, restLine } = itemsOf(parts.required("takeaway"), problems);
  return {
    goals: mapItems(buttons, label),
    evidence: mapItems(evidence, label),
    meanwhile,
    table: byGoal("table"),
    takeaway: label({ text: rest, line: restLine }),
    earlier: proseOf(parseBlocks(parts.optional("earlier").body, problems)).map(plainText),
  };
}

/** Reads a step's text, and reports words that a reader may not know. */
function proseReader(marker: TermMarker, { language, problems, glossary }: WordsContext) {
  const blocks = (of: Section) => {
    return marker.markBlocks(parseBlocks(of.body, problems, checkProse));
  };
  const unlinked = (text: string, line: number) => {
    const parsed = parseInline(text, line, problems);
    checkProse(parsed, line);
    return parsed;
  };
  const inline = (text: string, line: number) => marker.mark(unlinked(text, line));
  function checkProse(text: readonly Inline[], line: number): void {
    for (const word of unexplained(text, glossary, language)) {
      problems.push({
        line,
        message: `"${word}" is not in the glossary: explain it there, or say it plainly`,
      });
    }
  }
  return { blocks, inline, unlinked };
}

/** The parts of a step, each under its `###` heading. */
class StepParts {
  readonly #step: Section;
  readonly #id: string;
  readonly #problems: Problem[];
  readonly #unused: Set<Section>;

  constructor(step: Section, id: string, problems: Problem[]) {
    this.#step = step;
    this.#id = id;
    this.#problems = problems;
    this.#unused = new Set(sectionsOf(step.body, /^### (.+)$/));
  }

  find(heading: string): Section | null {
    const found = [...this.#unused].find((one) => one.heading === heading) ?? null;
    if (found) this.#unused.delete(found);
    return found;
  }

  optional(heading: string): Section {
    return this.find(heading) ?? { line: this.#step.line, heading, body: [] };
  }

  required(heading: string): Section {
    const { line } = this.#step;
    const found = this.find(heading);
    if (!found) this.#problems.push({ line, message: `step ${this.#id} has no ### ${heading}` });
    return found ?? { line, heading, body: [] };
  }

  reportUnused(): void {
    for (const { line, heading } of this.#unused) {
      this.#problems.push({ line, message: `"### ${heading}" is not understood` });
    }
  }
}

/** `- key: text` lines, and the other lines as one text. */
function itemsOf(
  section: Section,
  problems: Problem[],
): { readonly items: Map<string, Line>; readonly rest: string; readonly restLine: number } {
  const items = new Map<string, Line>();
  const rest: string[] = [];
  let restLine = section.line;
  let key: string | null = null;
  for (const { line, text } of section.body) {
    const match = /^- ([^:：\s]+)[:：]\s*(.+)$/.exec(text);
    if (match) {
      key = match[1]!;
      if (items.has(key)) problems.push({ line, message: `there are two lines for ${key}` });
      items.set(key, { line, text: match[2]! });
    } else if (text.startsWith("  ") && key !== null) {
      const before = items.get(key)!;
      items.set(key, {
        ...before,
        text: `${before.text}${/[\u3000-\uffef]$/.test(before.text) ? "" : " "}${text.trim()}`,
      });
    } else if (text.trim() !== "") {
      key = null;
      if (rest.length === 0) restLine = line;
      rest.push(text.trim());
    }
  }
  const isHan = rest.some((one) => /[\u4e00-\u9fff]/.test(one));
  return { items, rest: rest.join(isHan ? "" : " "), restLine };
}

function mapItems<T>(items: ReadonlyMap<string, Line>, make: (line: Line) => T): Record<string, T> {
  return Object.fromEntries([...items].map(([key, line]) => [key, make(line)]));
}

function compareKeys(
  items: ReadonlyMap<string, Line>,
  wanted: readonly string[],
  what: string,
  line: number,
  problems: Problem[],
): void {
  for (const key of wanted) {
    if (!items.has(key)) problems.push({ line, message: `no ${what} for ${key}` });
  }
  for (const [key, item] of items) {
    if (!wanted.includes(key)) problems.push({ line: item.line, message: `"${key}" is no ${what}` });
  }
}

function readFrontMatter(lines: readonly Line[], problems: Problem[]): LessonText {
  const fields = new Map<string, string>();
  if (lines[0]?.text !== "---") {
    problems.push({ line: 1, message: "expected --- and title:, question: below it" });
  }
  for (const { line, text } of lines.slice(1, Math.max(1, frontMatterEnd(lines) - 1))) {
    const match = /^(title|question|answer|rigged): (.+)$/.exec(text);
    if (match) fields.set(match[1]!, match[2]!);
    else problems.push({ line, message: "expected title:, question:, answer: or rigged:" });
  }
  for (const field of ["title", "question"]) {
    if (!fields.has(field)) problems.push({ line: 1, message: `expected ${field}:` });
  }
  const field = (name: string) => fields.get(name) ?? "";
  return {
    title: field("title"),
    question: field("question"),
    answer: field("answer"),
    rigged: field("rigged"),
  };
}

/** Index of the first line after the front matter. */
function frontMatterEnd(lines: readonly Line[]): number {
  const end = lines.findIndex(({ text }, place) => place > 0 && text === "---");
  return end < 0 ? lines.length : end + 1;
}
