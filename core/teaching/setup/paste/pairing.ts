// Decides which command reads which file. One unit often serves every machine, each with a file of its own.

import { attemptWithinLimits, CannotTell, type Doubt, doubt } from "../cannot_tell.ts";
import type { ExpansionBudget } from "./budget.ts";
import { configFileOf } from "./config_file.ts";
import { shellVariables, systemdVariables } from "./environment_file.ts";
import { memberFiles } from "./excerpts.ts";
import {
  baseName,
  isEtcdVariable,
  type Launch,
  type PastedFile,
  type Starter,
  unreadableLaunch,
} from "./launch.ts";
import type { Reading } from "./reader.ts";
import { type Span, startOf } from "./traced.ts";

/** The units of etcd's packages read these. */
const PACKAGED_FILES = ["/etc/default/etcd", "/etc/etcd/etcd.conf"];

/** In the order of the text. */
export function launchesOf(
  { starters, variableFiles, configFiles }: Reading,
  budget: ExpansionBudget,
): Launch[] {
  const launches = withVariableFiles(starters, variableFiles, budget);
  const readers = launches.filter((launch) => configPathOf(launch) !== undefined);
  const others = launches.filter((launch) => !readers.includes(launch));
  const all = [...others, ...withConfigFiles(readers, memberFiles(configFiles, readers.length > 0))];
  const members = all.filter(hasAnySetting).sort((a, b) => a.span.from - b.span.from);
  // Beside other members, `etcd` without any address is a sentence about it, or is meant to read their files.
  return members.map((launch) => {
    const isUnclear = members.length > 1 && isAnonymous(launch);
    return isUnclear ? { ...launch, doubt: doubt("pairing", "", launch.span.from) } : launch;
  });
}

function hasVariables({ env }: Launch): boolean {
  return [...env.keys()].some(isEtcdVariable);
}

function hasAnySetting(launch: Launch): boolean {
  return launch.doubt !== undefined || launch.file !== undefined || launch.args.length > 0 ||
    hasVariables(launch);
}

/** A URL, a port or `--name`. */
const IDENTIFYING_ARGUMENT = /:\/\/|:\d|^--?name\b/;

function isAnonymous(launch: Launch): boolean {
  if (launch.doubt !== undefined || launch.file !== undefined || hasVariables(launch)) return false;
  return !launch.args.some(({ text }) => IDENTIFYING_ARGUMENT.test(text));
}

function hasFlag({ args }: Launch, flag: string): boolean {
  return args.some(({ text }) => text.replace(/^--?/, "").split("=")[0] === flag);
}

/** The launches that `start` gives, or one that says why they cannot be read. */
function tried(span: Span, start: () => readonly Launch[]): readonly Launch[] {
  const result = attemptWithinLimits(start);
  return result instanceof CannotTell ? [unreadableLaunch(span, result.doubt)] : result;
}

function withVariableFiles(
  starters: readonly Starter[],
  pasted: readonly PastedFile[],
  budget: ExpansionBudget,
): Launch[] {
  const readers = starters.filter(({ environmentFiles }) => environmentFiles.length > 0);
  const files = memberFiles(pasted, readers.length > 0);
  if (files.length === 0) return starters.flatMap(startedWithoutFile);
  const others = starters.filter((starter) => !readers.includes(starter)).flatMap(startedWithoutFile);
  if (readers.length > 0) return [...others, ...startedWithFiles(readers, files)];
  // Such a command ignores the files, unless something that is not in the paste loads them.
  const unsure = others.find((launch) =>
    !hasFlag(launch, "name") && configPathOf(launch) === undefined &&
    (launch.form !== "shell" || hasAnySetting(launch))
  );
  const unpaired = unsure && (unsure.doubt ?? doubt("pairing", "", unsure.span.from));
  const ofFiles = files.flatMap((file) => tried(file.span, () => [launchOfFile(file, budget)]));
  return [
    ...others.filter((launch) => launch !== unsure),
    ...ofFiles.map((launch) => ({ ...launch, doubt: launch.doubt ?? unpaired })),
  ];
}

function startedWithoutFile({ environmentFiles: [path], areFilesOptional, span, start }: Starter): Launch[] {
  return tried(span, () => start(null)).map((launch) => {
    const isComplete = path === undefined || configPathOf(launch) !== undefined ||
      (areFilesOptional && hasFlag(launch, "initial-cluster"));
    return isComplete ? launch : { ...launch, doubt: launch.doubt ?? doubt("file", path, span.from) };
  });
}

function startedWithFiles(readers: readonly Starter[], files: readonly PastedFile[]): Launch[] {
  const pairs = paired(readers, files, ({ environmentFiles }) => environmentFiles);
  return pairs.flatMap(({ reader, file, doubt }) =>
    tried(file.span, () => reader.start(file.text)).map((launch): Launch => ({
      ...launch,
      form: launch.form === "unit" ? "environment" : launch.form,
      span: file.span,
      starter: reader.span,
      paths: [file.path, ...reader.environmentFiles],
      doubt: file.doubt ?? doubt ?? launch.doubt,
    }))
  );
}

/** A file without its unit. systemd and a shell must then agree on what it says. */
function launchOfFile(file: PastedFile, budget: ExpansionBudget): Launch {
  const env = systemdVariables(file.text);
  const launch = { form: "environment", span: file.span, paths: [file.path], args: [], env } as const;
  if (file.doubt !== undefined || PACKAGED_FILES.includes(file.path)) return { ...launch, doubt: file.doubt };
  const inShell = shellVariables(file.text, budget);
  const differing = [...env.values()].find(({ name, value }) =>
    isEtcdVariable(name.text) && inShell.get(name.text)?.value.text !== value.text
  );
  return { ...launch, doubt: differing && doubt("comment", differing.name.text, startOf(differing.name)) };
}

function withConfigFiles(readers: readonly Launch[], files: readonly PastedFile[]): Launch[] {
  if (files.length === 0) {
    return readers.map((reader) => {
      const absent = doubt("file", configPathOf(reader), reader.span.from);
      return { ...reader, doubt: reader.doubt ?? absent };
    });
  }
  const launchOf = (file: PastedFile, reader?: Launch, unpaired?: Doubt) =>
    tried(file.span, () => [{
      args: [],
      env: new Map(),
      ...reader,
      form: "yaml",
      span: file.span,
      starter: reader?.starter ?? reader?.span,
      paths: [file.path, ...reader ? [configPathOf(reader)!] : []],
      file: configFileOf(file.text),
      doubt: unpaired ?? reader?.doubt,
    }]).map((launch) => ({ ...launch, doubt: file.doubt ?? launch.doubt }));
  if (readers.length === 0) return files.flatMap((file) => launchOf(file));
  // The file replaces every flag, so outside containers it does not matter which of many commands reads it.
  const arePlain = readers.every(({ container }) => container === undefined);
  const isOneToOne = readers.length === 1 || readers.length === files.length;
  if (arePlain && !isOneToOne) return files.flatMap((file) => launchOf(file));
  const pairs = paired(readers, files, (launch) => [configPathOf(launch)!]);
  return pairs.flatMap(({ reader, file, doubt }) => launchOf(file, reader, doubt));
}

interface Pair<Reader> {
  readonly reader: Reader;
  readonly file: PastedFile;
  readonly doubt?: Doubt | undefined;
}

/** By name where the names tell the files apart, and otherwise in order. */
function paired<Reader extends { readonly span: Span }>(
  readers: readonly Reader[],
  files: readonly PastedFile[],
  pathsOf: (reader: Reader) => readonly string[],
): Pair<Reader>[] {
  const first = readers[0]!;
  const namesakes = readers.map((reader) =>
    files.filter(({ path }) => pathsOf(reader).some((one) => baseName(one) === baseName(path)))
  );
  const areNamed = files.length > 1 && namesakes.every(({ length }) => length === 1) &&
    new Set(namesakes.flat()).size === files.length;
  if (areNamed) return readers.map((reader, at) => ({ reader, file: namesakes[at]![0]! }));
  if (readers.length !== 1 && readers.length !== files.length) {
    return files.map((file) => ({ reader: first, file, doubt: doubt("pairing", "", first.span.from) }));
  }
  return files.map((file, at) => {
    const reader = readers[at] ?? first;
    const paths = pathsOf(reader);
    return {
      reader,
      file,
      doubt: isElsewhere(file, paths) ? doubt("file", paths[0], reader.span.from) : undefined,
    };
  });
}

/** Without variables. */
const ABSOLUTE_PATH = /^\/[\w./-]+$/;

/** Whether the file's heading gives it a path that its reader does not read. */
function isElsewhere({ path }: PastedFile, readPaths: readonly string[]): boolean {
  const hasOwnPath = path.startsWith("/") && !path.endsWith(".service");
  return hasOwnPath && !readPaths.includes(path) && readPaths.every((one) => ABSOLUTE_PATH.test(one));
}

const CONFIG_FILE_FLAG = /^--?config-file(?:=|$)/;

function configPathOf({ args, env }: Launch): string | undefined {
  const at = args.findLastIndex(({ text }) => CONFIG_FILE_FLAG.test(text));
  if (at < 0) return env.get("ETCD_CONFIG_FILE")?.value.text || undefined;
  return args[at]!.text.split("=")[1] ?? args[at + 1]?.text;
}
