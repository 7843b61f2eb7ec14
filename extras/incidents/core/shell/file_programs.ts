// The programs for files and folders.

import { md5 } from "@noble/hashes/legacy.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { utf8 } from "#core/base/bytes.ts";
import { basename, isError, parentOf } from "../machines/file_tree.ts";
import { matchesGlob } from "./patterns.ts";
import {
  eachOperand,
  fail,
  pathIn,
  print,
  printLines,
  type Program,
  type ProgramCall,
  type ProgramRun,
  readOptions,
  readSize,
  sizeText,
} from "./program.ts";

const MISSING = "No such file or directory";

function* ls({ machine: { files }, world, args }: ProgramCall): ProgramRun {
  const { has, rest } = readOptions(args);
  const paths = rest.length === 0 ? ["."] : rest;
  const isOpened = (path: string) => files.isFolder(pathIn(world, path)) && !has("d");
  const show = (folder: string, names: readonly string[]) => {
    const rows = names.map((name) => ({ name, at: pathIn({ folder }, name) }))
      .map((row) => ({ ...row, bytes: files.isFolder(row.at) ? 4096 : files.sizeBytes(row.at) }));
    if (has("S")) rows.sort((a, b) => b.bytes - a.bytes);
    if (has("r")) rows.reverse();
    return printLines(rows.map(({ name, at, bytes }) => {
      const size = `${has("h") ? sizeText(bytes) : bytes}`.padStart(has("h") ? 5 : 9);
      return has("l")
        ? `${
          files.isFolder(at) ? "drwx------" : /\/bin\/|^\/opt\//.test(at) ? "-rwxr-xr-x" : "-rw-r--r--"
        } 1 root root ${size} ${name}`
        : name;
    }));
  };
  const missing = paths.filter((path) => !files.exists(pathIn(world, path)));
  for (const path of missing) yield* fail(`ls: cannot access '${path}': ${MISSING}`);
  yield* show(world.folder, paths.filter((path) => !missing.includes(path) && !isOpened(path)));
  for (
    const path of paths.filter(isOpened).flatMap((one) =>
      has("R") ? below(world, one).filter(isOpened) : [one]
    )
  ) {
    if (paths.length > 1 || has("R")) yield* print(`${path}:`);
    const names = (files.list(pathIn(world, path)) as readonly string[])
      .filter((name) => has("a", "A") || !name.startsWith("."));
    yield* show(pathIn(world, path), has("a") ? [".", "..", ...names] : names);
  }
  return missing.length > 0 ? 2 : 0;
}

/** Lists a path and its descendants, each prefixed with the path as it was typed. */
export function below(world: ProgramCall["world"], path: string, depth = Infinity): readonly string[] {
  const { files } = world.machine, whole = pathIn(world, path);
  const names = depth > 0 && files.isFolder(whole) ? files.list(whole) as readonly string[] : [];
  return [path, ...names.flatMap((name) => below(world, `${path.replace(/\/$/, "")}/${name}`, depth - 1))];
}

function* find({ world, machine: { files }, args, run }: ProgramCall): ProgramRun {
  const first = args.findIndex((arg) => /^[-(!]/.test(arg)), roots = first < 0 ? args : args.slice(0, first);
  const exec = args.indexOf("-exec"), tests = args.slice(roots.length, exec < 0 ? undefined : exec);
  const known = /^-(i?name|path|type|size|m(ax|in)depth|delete|ls|print|xdev|o|or|a|not|\d+\w?)$/;
  const unknown = tests.find((test) => test.startsWith("-") && !known.test(test));
  if (unknown !== undefined) {
    return yield* fail(
      `find: unknown predicate \`${unknown}'; files have no times here, and there are -name, -path, -type, -size, -maxdepth, -o, !, -delete and -exec`,
    );
  }
  const holds = (path: string, test: string, value: string): boolean => {
    const whole = pathIn(world, path);
    if (test === "-name") return matchesGlob(basename(path), value);
    if (test === "-iname") return matchesGlob(basename(path).toLowerCase(), value.toLowerCase());
    if (test === "-path") return matchesGlob(path, value);
    if (test === "-type") return value === (files.isFolder(whole) ? "d" : "f");
    if (test === "-mindepth") return value === "0" || !roots.includes(path);
    if (test !== "-size") return true;
    const limit = readSize(value.replace(/^[+-]|c$/g, "")) ?? 0;
    return !files.isFolder(whole) && files.sizeBytes(whole) > limit === (value[0] !== "-");
  };
  const passes = (path: string, words = [...tests]): boolean => {
    let any = false, all = true, isWanted = true;
    for (let word = words.shift(); word !== undefined && word !== ")"; word = words.shift()) {
      if (word === "!" || word === "-not") isWanted = !isWanted;
      else if (word === "-o" || word === "-or") [any, all] = [any || all, true];
      else {
        [all, isWanted] = [
          (word === "(" ? passes(path, words) : holds(path, word, words[0] ?? "")) === isWanted && all,
          true,
        ];
      }
    }
    return any || all;
  };
  const depth = tests.includes("-maxdepth") ? Number(tests[tests.indexOf("-maxdepth") + 1]) : Infinity;
  const command = exec >= 0
    ? args.slice(exec + 1, -1)
    : tests.includes("-delete")
    ? ["rm", "-f", "{}"]
    : tests.includes("-ls")
    ? ["ls", "-ld", "{}"]
    : null;
  return yield* eachOperand(roots.length === 0 ? ["."] : roots, function* (root) {
    if (!files.exists(pathIn(world, root))) return yield* fail(`find: '${root}': ${MISSING}`);
    const found = below(world, root, depth).filter((path) => passes(path));
    if (command === null) return yield* printLines(found);
    for (const path of found) yield* run(command.map((word) => word.split("{}").join(path)));
  });
}

function* du({ world, machine: { files }, args }: ProgramCall): ProgramRun {
  const { has, value, rest } = readOptions(args, "d max-depth");
  return yield* eachOperand(rest.length === 0 ? ["."] : rest, function* (root) {
    if (!files.exists(pathIn(world, root))) return yield* fail(`du: cannot access '${root}': ${MISSING}`);
    const paths = below(world, root, has("s") ? 0 : Number(value("d", "max-depth") ?? Infinity))
      .filter((path) => path === root || has("a") || files.isFolder(pathIn(world, path)));
    yield* printLines(
      paths.toReversed().map((path) => {
        if (has("b")) return `${files.sizeBytes(pathIn(world, path))}\t${path}`;
        const kib = Math.ceil(files.sizeBytes(pathIn(world, path)) / 1024);
        return `${has("h") ? sizeText(1024 * kib) : has("m") ? Math.ceil(kib / 1024) : kib}\t${path}`;
      }),
    );
  });
}

function* rm({ machine: { files }, world, args }: ProgramCall): ProgramRun {
  const { has, rest } = readOptions(args);
  const isForced = has("f", "force");
  if (rest.length === 0) return isForced ? 0 : yield* fail("rm: missing operand");
  let status = 0;
  for (const path of rest) {
    const whole = pathIn(world, path);
    if (!has("r", "R", "recursive") && files.isFolder(whole)) {
      status = yield* fail(`rm: cannot remove '${path}': Is a directory`);
      continue;
    }
    const error = files.remove(whole);
    if (error === null || (isForced && error.why === MISSING)) continue;
    status = yield* fail(`rm: cannot remove '${path}': ${error.why}`);
  }
  return status;
}

function* mkdir({ machine: { files }, world, args }: ProgramCall): ProgramRun {
  const { has, rest } = readOptions(args, "m");
  return yield* eachOperand(rest, function* (path) {
    const whole = pathIn(world, path);
    const why = files.exists(whole) ? "File exists" : files.isFolder(parentOf(whole)) ? null : MISSING;
    if (why !== null && !has("p")) return yield* fail(`mkdir: cannot create directory '${path}': ${why}`);
    files.addFolder(whole);
  });
}

/** `truncate -s 16K FILE`, and `fallocate -l 2G FILE`. */
function resizer(program: string): Program {
  return function* ({ machine: { files }, world, args }) {
    const { value, rest } = readOptions(args, "s size l");
    const sizeBytes = readSize(value("s", "size", "l") ?? "");
    if (sizeBytes === null || rest.length === 0) {
      return yield* fail(`${program}: give a size, such as 16K, and a file`);
    }
    return yield* eachOperand(rest, function* (file) {
      const error = files.resize(pathIn(world, file), sizeBytes);
      if (error !== null) {
        return yield* fail(`${program}: cannot open '${file}' for writing: ${error.why}`);
      }
    });
  };
}

function* checksum(
  { machine: { files }, world, args, input }: ProgramCall,
  name: string,
  hash: (bytes: Uint8Array) => Uint8Array,
): ProgramRun {
  return yield* eachOperand(args.length === 0 ? ["-"] : args, function* (file) {
    const bytes = file === "-" ? utf8(input ?? "") : files.read(pathIn(world, file));
    if (isError(bytes)) return yield* fail(`${name}: ${file}: ${bytes.why}`);
    yield* print(`${bytesToHex(hash(bytes))}  ${file}`);
  });
}

function* touch({ machine: { files }, world, args }: ProgramCall): ProgramRun {
  return yield* eachOperand(readOptions(args).rest, function* (file) {
    const error = files.exists(pathIn(world, file)) ? null : files.writeText(pathIn(world, file), "");
    if (error !== null) return yield* fail(`touch: cannot touch '${file}': ${error.why}`);
  });
}

function* stat({ machine: { files }, world, args }: ProgramCall): ProgramRun {
  const { value, rest } = readOptions(args, "c format");
  return yield* eachOperand(rest, function* (path) {
    const whole = pathIn(world, path), isFolder = files.isFolder(whole);
    if (!files.exists(whole)) return yield* fail(`stat: cannot statx '${path}': ${MISSING}`);
    const parts: Record<string, unknown> = {
      n: path,
      s: isFolder ? 4096 : files.sizeBytes(whole),
      U: "root",
      G: "root",
      ...isFolder ? { F: "directory", a: 700 } : { F: "regular file", a: 644 },
    };
    const format = value("c", "format") ?? "  File: %n\n  Size: %s\t%F\nAccess: (0%a)  Uid: %U  Gid: %G";
    yield* print(format.replace(/%(\w)/g, (_, name) => `${parts[name] ?? "?"}`));
  });
}

function tree({ world, args }: ProgramCall): ProgramRun {
  const { value, rest: [root = "."] } = readOptions(args, "L"),
    depthOf = (path: string) => path.replace(/\/$/, "").split("/").length;
  if (!world.machine.files.exists(pathIn(world, root))) return fail(`${root}  [error opening dir]`, 2);
  const [, ...inner] = below(world, root, Number(value("L") ?? Infinity));
  return printLines([
    root,
    ...inner.map((path) =>
      `${"│   ".repeat(Math.max(0, depthOf(path) - depthOf(root) - 1))}├── ${basename(path)}`
    ),
  ]);
}

/** `readlink` and `realpath`. There are no symlinks, so they only make paths absolute. */
const wholePaths: Program = ({ world, args }) =>
  printLines(readOptions(args).rest.map((path) => pathIn(world, path)));

/** `chown` and `chmod` only check that the files exist, since everything runs as root. */
function owner(program: string): Program {
  return function* ({ machine: { files }, world, args }) {
    return yield* eachOperand(readOptions(args).rest.slice(1), function* (path) {
      if (!files.exists(pathIn(world, path))) {
        return yield* fail(`${program}: cannot access '${path}': ${MISSING}`);
      }
    });
  };
}

export const FILE_PROGRAMS: Readonly<Record<string, Program>> = {
  ls,
  find,
  du,
  rm,
  mkdir,
  touch,
  tree,
  chown: owner("chown"),
  chmod: owner("chmod"),
  truncate: resizer("truncate"),
  fallocate: resizer("fallocate"),
  ll: (call) => ls({ ...call, args: ["-l", ...call.args] }),
  sha256sum: (call) => checksum(call, "sha256sum", sha256),
  md5sum: (call) => checksum(call, "md5sum", md5),
  stat,
  readlink: wholePaths,
  realpath: wholePaths,
  rmdir: ({ world, args, run }) =>
    eachOperand(
      args.length === 0 ? [""] : args,
      (path) =>
        below(world, path).length > 1
          ? fail(`rmdir: failed to remove '${path}': Directory not empty`)
          : run(["rm", "-r", path]),
    ),
  *mktemp({ world, args, run }) {
    const path = `/tmp/tmp.${world.site.time.nowMs.toString(36)}${below(world, "/tmp", 1).length}`;
    return (yield* run([args.includes("-d") ? "mkdir" : "touch", path])) || (yield* print(path));
  },
  install: ({ args, run }) => {
    const { has, rest } = readOptions(args, "m o g");
    return run([...has("d") ? ["mkdir", "-p"] : ["cp"], ...rest]);
  },
  pwd: ({ world }) => print(world.folder),
  basename: ({ args: [path = ""] }) => print(basename(path)),
  dirname: ({ args: [path = ""] }) => print(path.includes("/") ? parentOf(path) : "."),
};
