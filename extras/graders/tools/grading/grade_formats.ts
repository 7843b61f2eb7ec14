// Formats grades for people, spreadsheets and course platforms, following each format's documentation.

import { tableLines } from "#workers/tools/cli/columns.ts";
import type { Grade, Item } from "./grades.ts";
import { csvField } from "#core/base/plain_text.ts";

/** `isQuiet` forces exit code 0, for platforms that treat any other code as a grader failure. */
interface Format {
  readonly isQuiet?: true;
  readonly write: (grades: readonly Grade[]) => string;
}

export const GRADE_FORMATS: Readonly<Record<string, Format>> = {
  csv: { write: csv },
  junit: { write: junit },
  tap: { write: tap },
  gradescope: { isQuiet: true, write: gradescope },
  classroom50: { isQuiet: true, write: classroom50 },
};

/** A line for each student, and a last one for the class. */
export function summaryOf(grades: readonly Grade[]): string {
  const lines = tableLines(grades.map(({ student, items, points, pointsMax, review, remark }) => {
    const open = items.filter((item) => item.points < item.pointsMax).map(({ name }) => name);
    const failed = open.length === 0 ? "" : `  not passed: ${open.join(", ")}`;
    const note = review === undefined ? "" : `  Please review: ${remark}`;
    return [student, `${points} of ${pointsMax}${failed}${note}`];
  }));
  const done = grades.filter(({ points, pointsMax }) => points === pointsMax).length;
  return [...lines, `${done} of ${grades.length} passed everything`].join("\n");
}

const allItems = (grades: readonly Grade[]) =>
  grades.flatMap(({ student, items }) => items.map((item) => ({ student, ...item })));

const isPassed = ({ points, pointsMax }: Item) => points === pointsMax;

function csv(grades: readonly Grade[]): string {
  const names = [...new Set(grades.flatMap(({ items }) => items.map(({ name }) => name)))];
  const more = (["id", "remark", "review", "project"] as const).filter((name) =>
    grades.some((grade) => grade[name] !== undefined)
  );
  const rows = grades.map((grade) => [
    grade.student,
    grade.review === "ungraded" ? "" : grade.points,
    grade.pointsMax,
    ...names.map((name) =>
      grade.review === "ungraded" ? "" : grade.items.find((item) => item.name === name)?.points ?? ""
    ),
    ...more.map((name) => grade[name] ?? ""),
  ]);
  const head = ["student", "points", "of", ...names, ...more];
  return [head, ...rows].map((row) => row.map(csvField).join(",")).join("\r\n");
}

function junit(grades: readonly Grade[]): string {
  const escape = (text: string) =>
    text.replace(/[<>&"]/g, (sign) => `&#${sign.charCodeAt(0)};`)
      // deno-lint-ignore no-control-regex -- control characters are what is removed
      .replace(/[\x00-\x08\x0b\x0c\x0e-\x1f]/g, "");
  const suites = grades.map(({ student, items, remark }) => {
    const cases = items.map((item) => {
      const failure = isPassed(item)
        ? ""
        : `<failure message="${escape(remark ?? item.text.split("\n")[1]?.trim() ?? "")}">${
          escape(item.text)
        }</failure>`;
      return `    <testcase classname="${escape(student)}" name="${escape(item.name)}">${failure}</testcase>`;
    });
    const failures = items.filter((item) => !isPassed(item)).length;
    return [
      `  <testsuite name="${escape(student)}" tests="${items.length}" failures="${failures}">`,
      ...cases,
      "  </testsuite>",
    ].join("\n");
  });
  return ['<?xml version="1.0" encoding="UTF-8"?>', "<testsuites>", ...suites, "</testsuites>"].join("\n");
}

function tap(grades: readonly Grade[]): string {
  const items = allItems(grades);
  const lines = items.flatMap((item, at) => [
    `${isPassed(item) ? "ok" : "not ok"} ${at + 1} - ${
      `${item.student}: ${item.name}`.replaceAll("#", "\\#")
    }`,
    ...(isPassed(item) ? [] : item.text.split("\n").map((line) => `# ${line}`)),
  ]);
  return ["TAP version 14", `1..${items.length}`, ...lines].join("\n");
}

/** `results.json`. Gradescope grades one submission at a time. */
function gradescope(grades: readonly Grade[]): string {
  const tests = allItems(grades).map(({ student, name, points, pointsMax, text }) => ({
    name: grades.length === 1 ? name : `${student}: ${name}`,
    score: points,
    max_score: pointsMax,
    output: text,
  }));
  const { project, review, remark }: Partial<Grade> = grades.length === 1 ? grades[0]! : {};
  const output = [review && `Please ask your instructor to review this grade: ${remark}`, project];
  return JSON.stringify({ output: output.filter(Boolean).join("\n") || undefined, tests }, null, 2);
}

/** Formats `result.json`. The runner identifies the submission through environment variables. */
function classroom50(grades: readonly Grade[]): string {
  const tests = allItems(grades).map((item) => ({
    "test-name": item.name,
    passed: isPassed(item),
    score: item.points,
    "max-score": item.pointsMax,
    output: item.text,
  }));
  const own = (name: string) => Deno.env.get(name) ?? "";
  const commit = own("COMMIT_URL");
  return JSON.stringify(
    {
      schema: "classroom50/result/v1",
      classroom: own("CLASSROOM"),
      assignment: own("ASSIGNMENT"),
      assignment_type: own("ASSIGNMENT_TYPE") || "individual",
      owner: own("OWNER") || own("USERNAME"),
      submission: own("SUBMISSION_TAG"),
      commit,
      release: own("RELEASE_URL"),
      review: own("REVIEW_URL") || commit,
      datetime: new Date().toISOString().replace(/\.\d+Z$/, "Z"),
      score: tests.reduce((all, { score }) => all + score, 0),
      "max-score": tests.reduce((all, test) => all + test["max-score"], 0),
      tests,
    },
    null,
    2,
  );
}
