// Decides which command reads which file. One unit often serves every machine, each with a file of its own.

import { CannotTell } from "../cannot_tell.ts";
import { shellVariables, systemdVariables } from "./environment_file.ts";
import { baseName, isEtcdVariable, type Launch, type Starter } from "./launch.ts";
import type { Budget } from "./budget.ts";
import { type Span, startOf, type Traced } from "./traced.ts";
import type { YamlMap } from "./yaml_tree.ts";

export interface PastedFile {
  readonly text: Traced;
  readonly span: Span;
  /** From the heading or the command before it; empty if unknown. */
  readonly path: string;
}

export interface ConfigFile extends PastedFile {
  readonly tree: YamlMap;
}

/** The units of etcd's packages read these. */
const PACKAGED_FILES = ["/etc/default/etcd", "/etc/etcd/etcd.conf"];

const MEMBER_KEYS_MIN = 4;

export function launchesOf(
  starters: readonly Starter[],
  variableFiles: readonly PastedFile[],
  configFiles: readonly ConfigFile[],
  budget: Budget,
): Launch[] {
  [variableFiles, configFiles].forEach(refuseFragments);
  const launches = withVariableFiles(starters, variableFiles, budget);
  const readers = launches.filter((launch) => configPathOf(launch) !== undefined);
  const configured = readers.length === 0
    ? configFiles.map(({ span, tree }): Launch => ({
      form: "yaml",
      span,
      args: [],
      env: new Map(),
      file: tree,
    }))
    : paired(readers, configFiles, (launch) => [configPathOf(launch)!]).map((
      [launch, { span, tree }],
    ): Launch => (
      { ...launch, form: "yaml", span, file: tree }
    ));
  // Beside other members, `etcd` without any address is a sentence about it, or is meant to read their files.
  const bare = launches.find((launch) =>
    !readers.includes(launch) && ![...launch.env.keys()].some(isEtcdVariable) &&
    !launch.args.some(({ text }) => /:\/\/|:\d|^--?name\b/.test(text))
  );
  if (bare && launches.length + configured.length > 1) throw new CannotTell("pairing", "", bare.span.from);
  return [...launches.filter((launch) => !readers.includes(launch)), ...configured]
    .sort((a, b) => a.span.from - b.span.from);
}

/** Files with hardly any settings, or none in common, may be parts of one file or belong to one member. */
function refuseFragments(files: readonly PastedFile[]): void {
  const keys = files.map(({ text }) =>
    new Set(text.text.match(/^[ \t]*[\w-]+(?=[=:])/gm)?.map((key) => key.trim()))
  );
  const isFragment = (own: Set<string>) =>
    (own.size < MEMBER_KEYS_MIN && !own.has("name") && !own.has("ETCD_NAME")) ||
    keys.some((other) => ![...other].some((key) => own.has(key)));
  const fragment = files.find((_, at) => files.length > 1 && isFragment(keys[at]!));
  if (fragment) throw new CannotTell("pairing", "", fragment.span.from);
}

function withVariableFiles(
  starters: readonly Starter[],
  files: readonly PastedFile[],
  budget: Budget,
): Launch[] {
  const readers = starters.filter(({ environmentFiles }) => environmentFiles.length > 0);
  if (files.length === 0) {
    return starters.flatMap((starter) => {
      const { environmentFiles: [path], areFilesOptional, span } = starter, launches = starter.start(null);
      const isSelfContained = launches.every((launch) =>
        configPathOf(launch) !== undefined ||
        (areFilesOptional && launch.args.some(({ text }) => /^--?initial-cluster\b/.test(text)))
      );
      if (path !== undefined && !isSelfContained) throw new CannotTell("file", path, span.from);
      return launches;
    });
  }
  const others = starters.filter((starter) => !readers.includes(starter)).flatMap((starter) =>
    starter.start(null)
  );
  if (readers.length === 0) {
    // Such a command ignores the files, unless something that is not in the paste loads them.
    const unsure = others.find(({ args }) => !args.some(({ text }) => /^--?name\b/.test(text)));
    if (unsure) throw new CannotTell("pairing", "", unsure.span.from);
    return [...others, ...files.map((file) => launchOfFile(file, budget))];
  }
  const pairs = paired(readers, files, ({ environmentFiles }) => environmentFiles);
  const isShared = readers.length < files.length;
  return [
    ...others,
    ...pairs.flatMap(([starter, { text, span }]) =>
      starter.start(text).map((launch): Launch =>
        isShared ? { ...launch, form: "environment", span } : launch
      )
    ),
  ];
}

/** A file without its unit. systemd and a shell must then agree on what it says. */
function launchOfFile({ text, span, path }: PastedFile, budget: Budget): Launch {
  const env = systemdVariables(text);
  if (!PACKAGED_FILES.includes(path)) {
    const inShell = shellVariables(text, budget);
    const differing = [...env].find(([name, { value }]) =>
      isEtcdVariable(name) && inShell.get(name)?.value.text !== value.text
    );
    if (differing) throw new CannotTell("comment", differing[0], startOf(differing[1].name));
  }
  return { form: "environment", span, args: [], env };
}

/** By name where the names tell the files apart, and otherwise in order. */
function paired<Reader extends { readonly span: Span }, File extends PastedFile>(
  readers: readonly Reader[],
  files: readonly File[],
  pathsOf: (reader: Reader) => readonly string[],
): [Reader, File][] {
  const [first] = readers as [Reader];
  if (files.length === 0) throw new CannotTell("file", pathsOf(first)[0], first.span.from);
  const fits = (reader: Reader, { path }: File) =>
    pathsOf(reader).some((one) => baseName(one) === baseName(path));
  const byName = readers.map((reader) => files.filter((file) => fits(reader, file)));
  if (byName.every(({ length }) => length === 1) && new Set(byName.flat()).size === files.length) {
    if (readers.length >= files.length && files.length > 1) {
      return readers.map((reader, at) => [reader, byName[at]![0]!]);
    }
  }
  if (readers.length !== 1 && readers.length !== files.length) {
    throw new CannotTell("pairing", "", first.span.from);
  }
  return files.map((file, at) => {
    const reader = readers[at] ?? first,
      isElsewhere = file.path.startsWith("/") && !/\.service$/.test(file.path);
    if (
      isElsewhere && !pathsOf(reader).includes(file.path) &&
      pathsOf(reader).every((one) => /^\/[\w./-]+$/.test(one))
    ) {
      throw new CannotTell("file", pathsOf(reader)[0], reader.span.from);
    }
    return [reader, file];
  });
}

function configPathOf({ args, env }: Launch): string | undefined {
  const at = args.findLastIndex(({ text }) => /^--?config-file(?:=|$)/.test(text));
  if (at < 0) return env.get("ETCD_CONFIG_FILE")?.value.text || undefined;
  return args[at]!.text.split("=")[1] ?? args[at + 1]?.text;
}
