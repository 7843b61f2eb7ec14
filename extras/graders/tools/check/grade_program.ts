// Builds and grades a submission, in place or in a sandbox.

import { existsSync } from "node:fs";
import { dirname, isAbsolute, join, relative, resolve } from "node:path";
import { failsWith } from "#extras/write_raft/core/verdict.ts";
import type { GradeProgress, WholeGrade } from "#extras/write_raft/core/whole_algorithm/grade_whole.ts";
import type { PackedFile } from "../grading/archive.ts";
import type { GradingSettings } from "./command.ts";
import { withCleanup } from "./cleanup.ts";
import { installedAt, type Isolation, type Launch, Sandbox } from "./sandbox.ts";
import { runGrader } from "./grader.ts";
import { type Language, starterFiles } from "./languages.ts";
import { LineProgram } from "./line_program.ts";
import { Programs } from "./programs.ts";
import {
  filesFor,
  findProjects,
  mayBeSeveralStudents,
  type Project,
  projectName,
  renamedProject,
} from "./projects.ts";
import { reviewReason } from "./review.ts";
import { commonFolder } from "../grading/submissions.ts";

export interface ProgramGrade extends WholeGrade {
  /** Why no program was started: "Build failed". */
  readonly unbuilt?: string;
  readonly isolation?: Isolation;
  /**
   * The file that was graded, and the submission's other projects. Their `milestonesHeld` is null when they
   * were not run.
   */
  readonly graded?: {
    readonly name: string;
    readonly others: readonly { readonly name: string; readonly milestonesHeld: number | null }[];
  };
  /**
   * Asks for a teacher's review. `ungraded`: it could not be scored. `doubtful`: it may deserve more points.
   */
  readonly review?: "ungraded" | "doubtful";
  readonly reviewReason?: string;
}

/** The commands that build and run a project. */
export interface Recipe {
  /** A shell command, or null if there is nothing to build. */
  readonly build: string | null;
  readonly run: readonly string[];
}

export interface GradeOptions extends GradingSettings {
  readonly onProgress: (progress: GradeProgress) => void;
}

interface SubmissionOptions extends GradeOptions {
  /** Paths to hide from the submission. */
  readonly hidden: readonly string[];
  /** Grades only the top-level folder, ignoring projects in subfolders. */
  readonly isAtTop?: true;
}

/** The grading machine lacks a tool. That is not the student's fault, so no grade is given. */
export class MissingTool extends Error {}

const BUILD_MINUTES_MAX = 5;
/** How many projects of one submission are run. */
const PROJECTS_MAX = 4;
/** `go run` and `cargo run` compile before the first answer. A program that was built only has to start. */
const [FIRST_ANSWER_MS_MAX, BUILT_ANSWER_MS_MAX] = [180_000, 20_000];
/** The limit on a submission's total size. */
export const SUBMISSION_BYTES_MAX = 256 * 1024 * 1024;

/** Fills in the language's defaults. The default build applies only to the default run command. */
export function recipeFor(language: Language | null, { command, build }: GradingSettings): Recipe {
  const run = command.length > 0 ? command : language?.run.split(" ") ?? [];
  const plain = (words: readonly string[]) => words.join(" ").replace(/^\.\//, "");
  const isOwn = language !== null && plain(run) === plain([language.run]);
  return { build: (build ?? (isOwn ? language.build : null)) || null, run };
}

/**
 * Grades the user's own program in this folder, without a sandbox.
 * @throws MissingTool
 */
export async function gradeInPlace(recipe: Recipe, options: GradeOptions): Promise<ProgramGrade> {
  return await buildAndGrade(recipe, (command) => ({ command, surroundings: {} }), options);
}

/** Caches whether each language's starter project builds and starts on this machine. */
const starterWorks = new Map<string, Promise<boolean>>();

/**
 * Grades a submission's projects under one shared time limit, and returns the best grade.
 * @throws MissingTool, also when a library is missing or a compiler is too old.
 */
export async function gradeSubmission(
  files: readonly PackedFile[],
  options: SubmissionOptions,
): Promise<ProgramGrade> {
  const paths = files.map(({ name }) => name);
  const found = findProjects(paths);
  const projects = (found.length > 0 || options.command.length > 0 ? found : renamedProject(paths))
    .filter(({ root }) => !options.isAtTop || root === "");
  if (projects.length === 0) return await gradeInSandbox(files, null, options);
  const minutesLeft = countdown(options.minutesMax);
  const grades: ProgramGrade[] = [];
  for (const project of projects.slice(0, PROJECTS_MAX)) {
    const minutesMax = grades.length === 0 ? options.minutesMax : minutesLeft();
    if (minutesMax <= 0 || grades.at(-1)?.milestonesHeld === options.milestone) break;
    grades.push(await gradeProject(files, project, { ...options, minutesMax }));
  }
  const best = grades.reduce((best, grade) => (grade.milestonesHeld > best.milestonesHeld ? grade : best));
  const all = projects.map((project, at) => ({
    name: projectName(project),
    milestonesHeld: grades[at]?.milestonesHeld ?? null,
  }));
  const { name } = all.splice(grades.indexOf(best), 1)[0]!;
  const mayDeserveMore = best.milestonesHeld < options.milestone &&
    (grades.length < projects.length || grades.some(({ review }) => review !== undefined));
  const reason = mayBeSeveralStudents(projects)
    ? "these projects may belong to different students"
    : best.milestonesHeld >= options.milestone
    ? null
    : await reviewReason(files, {
      project: projects[grades.indexOf(best)]!,
      points: best.milestonesHeld,
      error: grades.map(({ verdict }) => verdict.kind === "fails" ? verdict.message : "").join("\n"),
    }) ??
      (found.length === 0 && best.milestonesHeld === 0 ? "it may not be based on a starter project" : null);
  return {
    ...best,
    graded: { name, others: all },
    review: best.review ?? (mayDeserveMore || reason !== null ? "doubtful" : undefined),
    reviewReason: reason ?? undefined,
  };
}

/** @returns a function that tells how many of the minutes are left. */
function countdown(minutes: number): () => number {
  const startMs = performance.now();
  return () => minutes - (performance.now() - startMs) / 60_000;
}

async function gradeProject(
  files: readonly PackedFile[],
  project: Project,
  options: SubmissionOptions,
): Promise<ProgramGrade> {
  const { language } = project;
  const isOwnCommand = ["", language.run].includes(options.command.join(" "));
  // A custom command may refer to the original file names, so do not normalize them.
  const grade = await gradeInSandbox(isOwnCommand ? filesFor(project, files) : files, project, options);
  const isUsual = options.build === null && isOwnCommand;
  if (grade.milestonesHeld > 0 || grade.verdict.kind !== "fails" || !isUsual) return grade;
  if (!starterWorks.has(language.key)) {
    const start = [...starterFiles(language)].map(([name, bytes]) => ({ name, read: async () => bytes }));
    const trial = gradeInSandbox(
      start,
      { language, root: "", source: null },
      { ...options, milestone: 1, seeds: [0], minutesMax: BUILD_MINUTES_MAX },
    );
    starterWorks.set(language.key, trial.then(({ verdict }) => verdict.kind !== "fails"));
  }
  if (await starterWorks.get(language.key)) return grade;
  throw new MissingTool(
    `a new project in ${language.name} does not run here either; it needs ${language.needs}`,
  );
}

async function gradeInSandbox(
  files: readonly PackedFile[],
  project: Project | null,
  options: SubmissionOptions,
): Promise<ProgramGrade> {
  const paths = files.map(({ name }) => name);
  const { build, run } = recipeFor(project?.language ?? null, options);
  if (run.length === 0) {
    const has = paths.length === 0 ? "It is empty" : `It has ${paths.slice(0, 6).join(", ")}`;
    const message = `No file of a project that \`check --new\` writes was found. ${has}.`;
    return (paths.length === 0 ? notRun : ungraded)("No project found", message);
  }
  const words = run.map(resolveOutsidePath);
  const needed = [...requiredTools({ build, run: words }), ...words.filter(isAbsolute)];
  const sandbox = new Sandbox({ needed, hidden: options.hidden });
  return await withCleanup(() => sandbox.close(), async () => {
    try {
      const root = project?.root ?? (options.isAtTop ? "" : commonFolder(paths));
      await copy(files, {
        root,
        to: sandbox.project,
        language: project?.language ?? null,
        isBuilt: build !== null,
      });
    } catch (error) {
      return ungraded("Unreadable submission", (error as Error).message);
    }
    await sandbox.enter();
    const grade = await buildAndGrade({ build, run: words }, (command) => sandbox.launch(command), options);
    const { verdict } = grade;
    const message = verdict.kind === "fails" &&
      { message: verdict.message.replaceAll(`${sandbox.project}/`, "") };
    return { ...grade, verdict: { ...verdict, ...message }, isolation: sandbox.isolation };
  });
}

/** Nothing is known about the program, so the teacher decides. */
export function ungraded(unbuilt: string, message: string): ProgramGrade {
  return { ...notRun(unbuilt, message), review: "ungraded" };
}

function notRun(unbuilt: string, message: string): ProgramGrade {
  const verdict = { ...failsWith({ reason: "syntax", place: null, message }), test: null };
  return { milestonesHeld: 0, verdict, seeds: [], unbuilt };
}

async function buildAndGrade(
  recipe: Recipe,
  launch: (command: readonly string[]) => Launch,
  { seeds, milestone, minutesMax, onProgress }: GradeOptions,
): Promise<ProgramGrade> {
  const { build, run } = recipe;
  const missing = requiredTools(recipe).find((name) => installedAt(name) === null);
  if (missing !== undefined) throw new MissingTool(`${missing} is not installed on this machine`);
  const minutesLeft = countdown(minutesMax);
  const unbuilt = build === null
    ? null
    : await buildWith(build, launch, Math.min(BUILD_MINUTES_MAX, minutesMax));
  if (unbuilt !== null) return unbuilt;
  const mayCompile = build === null && !/^(?:python|node)/.test(run[0]!);
  const programs = new Programs(launch(run), mayCompile ? FIRST_ANSWER_MS_MAX : BUILT_ANSWER_MS_MAX);
  const command = run.join(" ");
  const grade = await withCleanup(
    () => programs.end(),
    () => runGrader(programs, { command, seeds, milestone, minutesMax: minutesLeft(), onProgress }),
  );
  // The timeout may be due to a busy machine, so ask for a review.
  return minutesLeft() <= 0 && grade.milestonesHeld < milestone ? { ...grade, review: "doubtful" } : grade;
}

/**
 * Runs the build.
 * @returns null on success, otherwise the failing grade.
 */
async function buildWith(
  build: string,
  launch: (command: readonly string[]) => Launch,
  minutesMax: number,
): Promise<ProgramGrade | null> {
  const isWindows = Deno.build.os === "windows";
  const shell = isWindows
    ? ["cmd", "/c", `${build} 1>&2`]
    : ["/bin/sh", "-c", `exec >&2 </dev/null; ${build}`];
  const { command, surroundings } = launch(shell);
  const compiler = new LineProgram(command, surroundings);
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    compiler.end();
  }, minutesMax * 60_000);
  const { success } = await withCleanup(() => compiler.end(), () => compiler.status());
  clearTimeout(timer);
  if (success) return null;
  const message = `${build} ${isLate ? "ran out of time" : "failed"}:\n${compiler.printed.beginning()}`;
  return (isLate ? ungraded : notRun)("Build failed", message);
}

/** Lists the executables that the recipe needs on the PATH. */
function requiredTools({ build, run }: Recipe): readonly string[] {
  const built = (build ?? "").split(/&&|\|\||[;|\n]/).map((part) => part.trim().split(" ")[0]!);
  const isBuiltIn = (name: string) => /^(?:cd|exit|export|set|if|then|else|fi|for|do|done)$/.test(name);
  return [...built, run[0]!].filter((name) => /^\w[\w+.-]*$/.test(name) && !isBuiltIn(name));
}

/** Makes a path outside the project absolute, because that file is not copied into the sandbox. */
function resolveOutsidePath(word: string): string {
  return word.startsWith("../") && existsSync(word) ? resolve(word) : word;
}

/** Copies the submission, skipping stale binaries. Missing files are taken from the starter project. */
async function copy(
  files: readonly PackedFile[],
  { root, to, language, isBuilt }: {
    readonly root: string;
    readonly to: string;
    readonly language: Language | null;
    readonly isBuilt: boolean;
  },
): Promise<void> {
  const own = files.filter(({ name }) => name.startsWith(root));
  const made = isBuilt || language?.build === null ? language?.made ?? [] : [];
  let left = SUBMISSION_BYTES_MAX;
  const write = (path: string, bytes: Uint8Array) => {
    const file = join(to, path);
    if (relative(to, file).startsWith("..")) throw new Error(`${path} lies outside the hand-in`);
    left -= bytes.length;
    if (left < 0) throw new Error(`it is larger than ${SUBMISSION_BYTES_MAX / 2 ** 20} MB`);
    Deno.mkdirSync(dirname(file), { recursive: true });
    Deno.writeFileSync(file, bytes, { mode: 0o755 });
  };
  // A project that includes its host file may have any layout, so it gets only the manifest.
  const hasHost = language === null || own.some(({ name }) => name === root + language.host);
  for (const [path, bytes] of language === null ? [] : starterFiles(language)) {
    if (!hasHost || path === "go.mod" || path === "package.json") write(path, bytes);
  }
  for (const { name, read } of own) {
    const path = name.slice(root.length);
    if (!made.includes(path.split("/")[0]!)) write(path, await read());
  }
}
