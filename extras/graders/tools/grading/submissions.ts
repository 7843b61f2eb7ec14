// Reads a class's exercise submissions from files, archives, or folders with one entry per student.

import { CODE_LENGTH_MAX, readCode } from "#extras/write_raft/jobs/code_file.ts";
import { fileErrorSentence } from "#workers/command/flags/file_error.js";
import { ARCHIVE, type Entry, readArchive } from "./archive.ts";
import { DOCUMENT, FOREIGN_ARCHIVE, isNotes, listArchive, listFolder, readSubmitted } from "./listing.ts";
import { platformName } from "./platform_names.ts";

export interface Submission {
  readonly student: string;
  readonly file: string;
  /** Null when it cannot be read; `error` says why. */
  readonly source: string | null;
  readonly error: string | null;
}

interface Found {
  readonly file: string;
  /** An `other` entry is not code, but may be all that a student submitted. */
  readonly kind: "code" | "other" | "ignored";
  /** @throws Error with the reason why it cannot be graded. */
  readonly read: () => Promise<Uint8Array>;
}

const UNPACKED_BYTES_MAX = 64 * 1024 * 1024;
const CODE = /\.(?:js|mjs|txt)$/i;

const ARCHIVE_DEPTH_MAX = 3;

/**
 * A student without a readable answer gets a submission with an error. All other files are named as ignored.
 */
export async function readSubmissions(
  paths: readonly string[],
): Promise<{ readonly submissions: readonly Submission[]; readonly ignored: readonly string[] }> {
  const all: Found[] = [];
  const missing: Submission[] = [];
  for (const path of paths) {
    try {
      all.push(...await filesAt(path));
    } catch (cause) {
      const error = cause instanceof Deno.errors.NotFound ? "there is no such file" : describeError(cause);
      missing.push({ student: baseName(path), file: path, source: null, error });
    }
  }
  // Documents beside the folder of the class must not make that folder look like one student.
  const candidates = all.filter(({ kind }) => kind !== "ignored").map(({ file }) => file);
  const outermost = commonFolder(candidates);
  const inner = candidates.filter((file) => !DOCUMENT.test(file) || file.includes("/", outermost.length));
  const root = inner.length > 1 ? commonFolder(inner) : outermost;
  const found = all.filter(({ file, kind }) =>
    kind === "code" || (kind === "other" && file.startsWith(root))
  );
  const students = studentNames(found.map(({ file }) => file), root);
  const answered = new Set(students.filter((_, at) => found[at]!.kind === "code"));
  const submissions = await Promise.all(found.flatMap((one, at) => {
    if (one.kind === "other" && answered.has(students[at]!)) return [];
    answered.add(students[at]!);
    return readSubmission(students[at]!, one);
  }));
  const used = new Set(submissions.map(({ file }) => file));
  const ignored = all.map(({ file }) => file).filter((file) => !used.has(file) && !file.endsWith("/"));
  return { submissions: [...submissions, ...missing], ignored: [...new Set(ignored)] };
}

async function readSubmission(student: string, { file, read }: Found): Promise<Submission> {
  const reading = await read().then(readCode, describeError);
  if (typeof reading === "string") return { student, file, source: null, error: reading };
  if (reading.kind === "code") return { student, file, source: reading.code, error: null };
  const error = reading.kind === "tooLong"
    ? `it is longer than ${CODE_LENGTH_MAX} characters`
    : "it is not a text file in UTF-8";
  return { student, file, source: null, error };
}

async function filesAt(path: string): Promise<readonly Found[]> {
  const read = () => readSubmitted(path);
  if (Deno.statSync(path).isDirectory) return await classify(path.replace(/\/+$/, ""), listFolder(path), 0);
  if (!ARCHIVE.test(path)) return [{ file: path, kind: "code", read }];
  return await classify(
    path,
    await listArchive(readArchive(path, UNPACKED_BYTES_MAX), UNPACKED_BYTES_MAX),
    1,
  );
}

/** @param depth the number of archives around the entries. */
async function classify(folder: string, entries: readonly Entry[], depth: number): Promise<readonly Found[]> {
  const found: Found[] = [];
  for (const { name, kind, read } of entries.toSorted((a, b) => a.name.localeCompare(b.name, "en"))) {
    const file = `${folder}/${name}`;
    const fileName = name.slice(name.lastIndexOf("/") + 1);
    const isListed = kind === "file" && isNotes(fileName) && platformName(fileName) === null;
    if (kind === "clutter" || /(?:^|\/)\./.test(name) || isListed) {
      found.push({ file, kind: "ignored", read });
    } else if (kind === "folder") found.push(unreadable(`${file}/`, "it has no JavaScript file"));
    else if (kind === "link") found.push(unreadable(file, "links are not followed"));
    else if (CODE.test(name)) found.push({ file, kind: "code", read });
    else if (FOREIGN_ARCHIVE.test(name)) found.push(unreadable(file, "only zip, tar and tar.gz are read"));
    else if (!ARCHIVE.test(name) || depth === ARCHIVE_DEPTH_MAX) {
      found.push(unreadable(file, "it is not a .js file"));
    } else {
      try {
        const inner = await classify(file, await listArchive(await read(), UNPACKED_BYTES_MAX), depth + 1);
        found.push(unreadable(`${file}/`, "it has no JavaScript file"), ...inner);
      } catch (cause) {
        found.push(unreadable(file, describeError(cause)));
      }
    }
  }
  // Keep a folder as a placeholder for its student only if it contains no other entry.
  const parents = new Set(
    found.filter(({ kind }) => kind !== "ignored")
      .flatMap(({ file }) => [...file.matchAll(/\/(?!$)/g)].map(({ index }) => file.slice(0, index + 1))),
  );
  return found.filter(({ file }) => !parents.has(file));
}

function unreadable(file: string, reason: string): Found {
  return { file, kind: "other", read: () => Promise.reject(new Error(reason)) };
}

function describeError(error: unknown): string {
  return fileErrorSentence(error) ?? (error as Error).message;
}

/** The deepest folder that holds all paths. It is empty, or ends with a slash. */
export function commonFolder(paths: readonly string[]): string {
  let folder = paths[0]?.replace(/[^/]*\/?$/, "") ?? "";
  while (!paths.every((path) => path.startsWith(folder))) folder = folder.replace(/[^/]*\/$/, "");
  return folder;
}

/** A student is named by the first part of the path that differs from the root: `hand-in/anna/answer.js`. */
function studentNames(files: readonly string[], root: string): readonly string[] {
  const rootParts = root.split("/");
  const named = files.map((file) => {
    const parts = file.split("/");
    const top = parts.find((part, at) => part !== rootParts[at]) ?? file;
    // A folder keeps its dots, or `a.lee` and `a.li` would be one student.
    const isFile = top === parts.at(-1) || ARCHIVE.test(top);
    return platformName(top) ?? { student: isFile ? baseName(top) : top, id: null };
  });
  // Two students may have one name.
  return named.map(({ student, id }) =>
    id !== null && named.some((other) => other.student === student && other.id !== id)
      ? `${student} (${id})`
      : student
  );
}

export function baseName(path: string): string {
  return path.slice(path.replace(/\/+$/, "").lastIndexOf("/") + 1).replace(/\/+$/, "")
    .replace(/\.(?:tar\.)?\w+$/, "");
}
