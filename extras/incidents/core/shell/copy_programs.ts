// The programs that copy files: on one machine, between two, and into an archive.

import { utf8 } from "#core/base/bytes.ts";
import { basename, type FileCopy, type FileTree, isError, parentOf } from "../machines/file_tree.ts";
import { HOME } from "../machines/home.ts";
import { reach } from "./network_programs.ts";
import {
  eachOperand,
  fail,
  pathIn,
  printLines,
  type Program,
  type ProgramCall,
  type ProgramRun,
  readOptions,
  type ShellRun,
} from "./program.ts";

const NO_ROUTE = 255;
/**
 * The contents of each archive, keyed by its file's bytes. A member's folder is a SimDisk, so it cannot
 * really be packed.
 */
const ARCHIVES = new WeakMap<Uint8Array, readonly (readonly [name: string, copy: FileCopy])[]>();

function* resolveLocation(
  text: string,
  { world, machine }: ProgramCall,
  isRemote: boolean,
): ShellRun<{ files: FileTree; path: string } | null> {
  const [, name, path = ""] = (isRemote ? /^(?:\w+@)?([\w.-]+):(.*)$/.exec(text) : null) ?? [];
  if (name === undefined) return { files: machine.files, path: pathIn(world, text) };
  const there = yield* reach(world, name);
  return there && { files: there.files, path: pathIn({ folder: HOME }, path) };
}

function copier(program: "cp" | "mv" | "scp" | "rsync"): Program {
  const isRemote = program === "scp" || program === "rsync";
  return function* (call) {
    const { has, rest } = readOptions(call.args, isRemote ? "e i o" : "");
    if (rest.length < 2) {
      return yield* fail(`${program}: missing ${rest.length === 0 ? "" : "destination "}file operand`);
    }
    const to = yield* resolveLocation(rest.at(-1)!, call, isRemote);
    if (to === null) return NO_ROUTE;
    if (rest.length > 2 && !to.files.isFolder(to.path)) {
      return yield* fail(`${program}: target '${rest.at(-1)}' is not a directory`);
    }
    return yield* eachOperand(rest.slice(0, -1), function* (source) {
      const from = yield* resolveLocation(source, call, isRemote);
      if (from === null) return NO_ROUTE;
      const isFolder = from.files.isFolder(from.path);
      if (isFolder && program !== "mv" && !has("r", "R", "a", "archive", "recursive")) {
        return yield* fail(`${program}: -r not specified; omitting directory '${source}'`);
      }
      // For rsync, "data/" means the folder's contents and "data" the folder itself.
      const isContent = program === "rsync" ? source.endsWith("/") : source.endsWith("/.");
      const isInto = !isContent && (to.files.isFolder(to.path) || (program === "rsync" && isFolder));
      const target = isInto ? pathIn({ folder: to.path }, basename(from.path)) : to.path;
      const copy = from.files === to.files && `${target}/`.startsWith(`${from.path}/`)
        ? { kind: "error", why: "cannot copy it into itself" } as const
        : from.files.copyTree(from.path, { moves: program === "mv" });
      if (program === "rsync" && !isError(copy)) {
        if (has("delete")) to.files.remove(target);
        to.files.addFolder(parentOf(target));
      }
      const error = isError(copy) ? copy : to.files.put(target, copy, { moves: program === "mv" });
      if (error !== null) {
        return yield* fail(
          `${program}: cannot ${program === "mv" ? "move" : "copy"} '${source}': ${error.why}`,
        );
      }
      if (program === "mv") from.files.remove(from.path);
    });
  };
}

function* tar({ machine: { files }, world, args: [first = "", ...more] }: ProgramCall): ProgramRun {
  const { has, value, rest } = readOptions([first.startsWith("-") ? first : `-${first}`, ...more], "f C");
  const file = value("f"), place = { folder: pathIn(world, value("C") ?? ".") };
  if (file === undefined || !has("c", "x", "t")) {
    return yield* fail("tar: write tar czf FILE PATH, tar tf FILE or tar xf FILE", 2);
  }
  if (has("c")) {
    const copies = rest.map((path) =>
      [path.replace(/^\/+/, ""), files.copyTree(pathIn(place, path))] as const
    );
    const failed = copies.find(([, copy]) => isError(copy));
    if (failed !== undefined && isError(failed[1])) {
      return yield* fail(`tar: ${failed[0]}: Cannot stat: ${failed[1].why}`, 2);
    }
    const bytes = utf8(`archive of ${rest.join(" ")}, ${world.site.time.clockText}\n`);
    ARCHIVES.set(bytes, copies as readonly (readonly [string, FileCopy])[]);
    const error = files.write(
      pathIn(world, file),
      bytes,
      rest.reduce((sum, path) => sum + files.sizeBytes(pathIn(place, path)), 0),
    );
    return error === null ? 0 : yield* fail(`tar: ${file}: Cannot write: ${error.why}`, 2);
  }
  const bytes = files.read(pathIn(world, file));
  if (isError(bytes)) return yield* fail(`tar: ${file}: Cannot open: ${bytes.why}`, 2);
  const held = ARCHIVES.get(bytes);
  if (held === undefined) return yield* fail("tar: This does not look like a tar archive", 2);
  for (const [name, copy] of held) {
    if (has("t", "v")) yield* printLines([...copy.keys()].map((path) => name + path));
    if (!has("x")) continue;
    files.addFolder(parentOf(pathIn(place, name)));
    const error = files.put(pathIn(place, name), copy);
    if (error !== null) return yield* fail(`tar: ${name}: Cannot write: ${error.why}`, 2);
  }
}

export const COPY_PROGRAMS: Readonly<Record<string, Program>> = {
  cp: copier("cp"),
  mv: copier("mv"),
  scp: copier("scp"),
  rsync: copier("rsync"),
  tar,
};
