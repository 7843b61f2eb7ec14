// `check --class FOLDER`: builds and grades every submission, then writes a grade table and a page per
// student.

import { padded, widthOf } from "#workers/tools/cli/columns.ts";
import { join, relative } from "node:path";
import { GRADE_FORMATS } from "../grading/grade_formats.ts";
import type { Grade } from "../grading/grades.ts";
import { expect } from "#workers/tools/cli/tool.ts";
import type { ClassCommand } from "./command.ts";
import { gradeSubmission, MissingTool, type ProgramGrade, ungraded } from "./grade_program.ts";
import type { Isolation } from "./sandbox.ts";
import { readClass, type Submission } from "./class_listing.ts";
import { printable } from "./printed.ts";
import { classPage, studentPage } from "./report_page.ts";
import { milestoneGrade } from "./milestone_grade.ts";
import type { CheckWords } from "./words.ts";
import { fileErrorSentence } from "#workers/command/flags/file_error.js";

/** @returns the exit code: 0 when no submission needs a review. */
export async function checkClass(options: ClassCommand): Promise<number> {
  const { path, out, format, site, words } = options;
  expect(
    relative(path, out).startsWith(".."),
    words.error(`--out ${out} lies among the hand-ins; name a folder beside them`),
  );
  const listing = await readClass(path).catch((error: Error) => error);
  if (listing instanceof Error) {
    console.error(fileErrorSentence(listing, words.lang) ?? `${path}: ${words.error(listing.message)}`);
    return 2;
  }
  const { submissions, ignored } = listing;
  if (ignored.length > 0 && (format !== null || submissions.length === 0)) {
    console.error(printable(words.ignored(ignored)));
  }
  if (submissions.length === 0) {
    console.error(`${path}: ${words.error("it contains no submissions")}`);
    return 2;
  }
  await Deno.mkdir(out, { recursive: true, mode: 0o700 });
  const names = fileNames(submissions);
  const reportedIsolations = new Set<Isolation | undefined>([undefined]);
  let doneCount = 0;
  const grades = await mapConcurrently(submissions, options.jobs, async (submission, at): Promise<Grade> => {
    const result = withSkipped(await tryGrade(submission, options), submission);
    const grade = {
      ...milestoneGrade(submission.student, result, options),
      ...(submission.id === null ? {} : { id: submission.id }),
    };
    const run = result.verdict.kind === "breaks" ? result.verdict.run : null;
    const file = join(out, names[at]!);
    await Deno.writeTextFile(`${file}.html`, await studentPage(grade, { run, site, words }));
    // Remove any failing run of an earlier submission, since it shows a bug that has been fixed.
    await (run === null
      ? Deno.remove(`${file}.json`).catch(() => {})
      : Deno.writeTextFile(`${file}.json`, run));
    if (!reportedIsolations.has(result.isolation)) console.error(words.isolations[result.isolation!]);
    reportedIsolations.add(result.isolation);
    console.error(printable(words.progress(++doneCount, submissions.length, grade.student)));
    return grade;
  });
  // Excel needs the byte order mark to read the names as UTF-8.
  await Deno.writeTextFile(join(out, "grades.csv"), `\ufeff${GRADE_FORMATS.csv!.write(grades)}\r\n`);
  const rows = grades.map((grade, at) => ({ grade, file: `${names[at]}.html` }));
  await Deno.writeTextFile(join(out, "index.html"), classPage({ rows, ignored }, words));
  if (format === null) {
    console.log(`\n${formatTable(grades, words)}\n`);
    if (ignored.length > 0) console.log(printable(words.ignored(ignored)));
    console.log(words.written(join(out, "index.html")));
  } else {
    console.log(format === "json" ? JSON.stringify(grades, null, 2) : GRADE_FORMATS[format]!.write(grades));
  }
  return grades.some(({ review }) => review !== undefined) ? 1 : 0;
}

/** Grades one submission and catches its errors, so that the others are still graded. */
async function tryGrade(submission: Submission, options: ClassCommand): Promise<ProgramGrade> {
  const files = await submission.files().catch((error: Error) => error);
  if (files instanceof Error) return ungraded("Unreadable submission", files.message);
  try {
    return await gradeSubmission(files, {
      ...options,
      hidden: [options.path, options.out],
      onProgress: () => {},
    });
  } catch (error) {
    const { message } = error as Error;
    return ungraded(
      error instanceof MissingTool ? message : "The grader failed",
      message,
    );
  }
}

function withSkipped(grade: ProgramGrade, { skipped: [first] }: Submission): ProgramGrade {
  if (first === undefined || grade.verdict.kind === "held") return grade;
  return {
    ...grade,
    review: grade.review ?? "doubtful",
    reviewReason: grade.reviewReason ?? `${first} was not read`,
  };
}

async function mapConcurrently<Item, Result>(
  items: readonly Item[],
  jobs: number,
  work: (item: Item, at: number) => Promise<Result>,
): Promise<readonly Result[]> {
  const results: Result[] = [];
  const waiting = items.entries();
  await Promise.all(Array.from({ length: jobs }, async () => {
    for (const [at, item] of waiting) results[at] = await work(item, at);
  }));
  return results;
}

/** Returns a file name for each submission that is unique even on case-insensitive file systems. */
function fileNames(submissions: readonly Submission[]): readonly string[] {
  const taken = new Set(["index"]);
  return submissions.map(({ student, id }) => {
    const plain = [student, id ?? ""].join(" ").replace(/[^\p{L}\p{M}\p{N}]+/gu, "-").slice(0, 60).replace(
      /^-|-$/g,
      "",
    );
    let name = plain || "student";
    for (let number = 2; taken.has(name.toLowerCase()); number++) name = `${plain}-${number}`;
    taken.add(name.toLowerCase());
    return name;
  });
}

function formatTable(grades: readonly Grade[], words: CheckWords): string {
  const width = Math.max(...grades.map(({ student }) => widthOf(student)));
  return printable(
    grades.flatMap(({ student, points, pointsMax, remark, review, project }) => [
      `${padded(student, width)}  ${words.points(review === "ungraded" ? "?" : points, pointsMax)}  ${
        review === undefined ? "" : `${words.reviews[review]}: `
      }${remark}`,
      ...(project === undefined ? [] : [`${" ".repeat(width + 10)}${project}`]),
    ]).join("\n"),
  );
}
