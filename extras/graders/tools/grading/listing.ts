// Lists a class's folder or archive, with every entry that could stand for a student.

import { existsSync } from "node:fs";
import { entriesInArchive, type Entry, unreadEntry } from "./archive.ts";
import { MIB, readLimited } from "#workers/deno/process/read_limited.ts";

const ENTRIES_MAX = 200_000;
/** Left behind by version control, editors, package managers and file managers. */
const CLUTTER =
  /(?:^|\/)(?:\.git|\.idea|\.vscode|\.DS_Store|node_modules|__MACOSX|\._[^/]*|Thumbs\.db|desktop\.ini)(?=\/|$)/;
const NOTES =
  /^(?:read-?me|notes?|index|grades?|roster|rubric|instructions?|licen[cs]e|说明|名单)(?:\.(?:txt|md|html?|pdf|docx?|json))?$|\.(?:csv|tsv|xlsx?|ods|ya?ml)$/i;
export const DOCUMENT = /\.(?:txt|md|html?|pdf|docx?|pptx?|odt|rtf|json|png|jpe?g)$/i;
/** Archives that students use, and that we cannot read. */
export const FOREIGN_ARCHIVE = /\.(?:rar|7z|xz|txz|bz2|tbz2?|zst|zipx)$|(?<!\.tar)\.gz$/i;

/** Whether the file name suggests a roster or a teacher's notes rather than a submission. */
export function isNotes(fileName: string): boolean {
  return NOTES.test(fileName);
}

/**
 * Links are not followed: one could lead to another student's answer.
 * @throws Error for too many entries.
 */
export function listFolder(folder: string): readonly Entry[] {
  const entries: Entry[] = [];
  const walk = (inner: string): void => {
    for (const entry of Deno.readDirSync(`${folder}/${inner}`)) {
      const name = inner + entry.name;
      if (CLUTTER.test(name)) entries.push(unreadEntry(name, "clutter"));
      else if (entry.name.includes("\ufffd") && !existsSync(`${folder}/${name}`)) {
        // Deno cannot open it, and reports the names of two such students as the same.
        const error = new Error(
          `the name of ${folder}/${name} is not UTF-8; rename it, or give the archive itself`,
        );
        if (!entry.isFile || inner === "") throw error;
        entries.push({ name, kind: "file", read: () => Promise.reject(error) });
      } else if (entry.isFile) {
        entries.push({ name, kind: "file", read: () => readSubmitted(`${folder}/${name}`) });
      } else if (!entry.isDirectory) {
        entries.push(unreadEntry(name, "link"));
      } else {
        entries.push(unreadEntry(name, "folder"));
        walk(`${name}/`);
      }
      if (entries.length > ENTRIES_MAX) throw new Error(`${folder} has more than ${ENTRIES_MAX} files`);
    }
  };
  walk("");
  return entries;
}

/**
 * Like `listFolder`.
 * @throws Error that says what is wrong with the archive.
 */
export async function listArchive(archive: Uint8Array, bytesMax: number): Promise<readonly Entry[]> {
  return (await entriesInArchive(archive, bytesMax)).flatMap((entry) => {
    const name = entry.name.replace(/^(?:\.?\/)+|\/+$|^\.$/g, "");
    const clutter = CLUTTER.exec(name);
    if (clutter === null) return name === "" ? [] : { ...entry, name };
    // Add the parent folder: archives need not list folders, and it may be this student's only entry.
    const parent = clutter.index === 0 ? [] : [unreadEntry(name.slice(0, clutter.index), "folder")];
    return [...parent, unreadEntry(name.slice(0, clutter.index + clutter[0].length), "clutter")];
  });
}

export function onlyFiles(entries: readonly Entry[]): readonly Entry[] {
  return entries.filter(({ kind }) => kind === "file");
}

/** @throws FileTooLarge */
export async function readSubmitted(path: string): Promise<Uint8Array> {
  return readLimited(path, { what: "a student's file", bytesMax: 500 * MIB });
}
