// Reads a member's settings as etcd does: from its flags and variables, or else from its file. Unlike Flotilla's
// members, etcd stops at the first mistake. (etcdmain/config.go, pkg/flags, embed.ConfigFromFile)

import { durationMs } from "../../etcd/flags/duration.ts";
import { envNameOf, FLAGS_BY_NAME } from "../../etcd/flags/flag_table.ts";
import { integerOf } from "../../etcd/flags/integer.ts";
import { visible } from "../../etcd/flags/stray_characters.ts";
import { type Endpoint, parseUrl } from "../../etcd/flags/urls.ts";
import type { SetupRelease } from "../../etcd/setup/form.ts";
import { CannotTell } from "./cannot_tell.ts";
import { flagsOf, type FlagType, hasAllFlags, NOT_FILE_KEYS } from "./etcd_flags.ts";
import { type Fault, fault } from "./fault.ts";
import { flagOfVariable, type Launch, PLACEHOLDER } from "./paste/launch.ts";
import { hasHole, known, slice, type Span, startOf, type Traced, untraced } from "./paste/traced.ts";
import type { YamlMap, YamlNode } from "./paste/yaml_tree.ts";

export interface Setting {
  readonly source: "flag" | "variable" | "file";
  readonly value: Traced;
  /** Where its name is written. */
  readonly at: number;
  /** A flag with its value. */
  readonly whole?: Span | undefined;
}

export type Settings = ReadonlyMap<string, Setting>;

/** The verdict does not depend on these values, so a part of them may be unknown. */
const PATH_FLAG = /-(?:dir|file)$/;
const TRUE = /^(?:1|t|T|true|TRUE|True)$/;

/** The settings are read to the end even after a fault, to name the member and to compare it with the others. */
export function readSettings(launch: Launch, release: SetupRelease): { settings: Settings; faults: Fault[] } {
  const settings = new Map<string, Setting>(), faults: Fault[] = [];
  readFlags(launch.args, release, settings, faults);
  if (launch.file === undefined) readVariables(launch, release, settings, faults);
  else {
    settings.clear();
    readFile(launch.file, release, settings, faults);
  }
  return { settings, faults };
}

export function isTrue(setting: Setting | undefined): boolean {
  return TRUE.test(setting?.value.text ?? "");
}

function readFlags(
  args: readonly Traced[],
  release: SetupRelease,
  settings: Map<string, Setting>,
  faults: Fault[],
): void {
  for (let index = 0; index < args.length; index++) {
    const word = args[index]!, at = startOf(word);
    const [head, flag] = /^--?([^-=][^=]*)=?/.exec(word.text) ?? [];
    if (head === undefined || flag === undefined) {
      const value = known(word), before = args[index - 1]?.written?.to ?? at;
      // Windows continues a line with a caret or a backtick.
      if (/^(?:--|[\^`]$)/.test(value) || PLACEHOLDER.test(value)) throw new CannotTell("unread", value, at);
      const places = [/^\w+=/.test(value) ? before - 1 : at, at];
      faults.push(
        fault("strayWord", {
          value,
          other: args[index - 1]?.text ?? "",
          places,
          log: `'${value}' is not a valid flag`,
        }),
      );
      continue;
    }
    const type = typeOf(known(slice(word, 0, head.length)) && flag, release, at);
    if (type === undefined) {
      faults.push(
        fault("unknownFlag", {
          flag,
          other: release,
          places: [at],
          log: `flag provided but not defined: -${flag}`,
        }),
      );
      continue;
    }
    const value = head.endsWith("=")
      ? slice(word, head.length)
      : type === "boolean"
      ? untraced("true")
      : args[++index];
    if (value === undefined) {
      faults.push(fault("noValue", { flag, places: [at], log: `flag needs an argument: -${flag}` }));
      continue;
    }
    const end = args[index]!.written?.to;
    const setting = {
      source: "flag",
      value,
      at,
      whole: end === undefined ? undefined : { from: at, to: end },
    } as const;
    settings.set(flag, setting);
    faults.push(...valueFaults(flag, type, setting, `for flag -${flag}`));
  }
}

function typeOf(flag: string, release: SetupRelease, at: number): FlagType | undefined {
  const type = flagsOf(release).get(flag);
  if (type === undefined && !hasAllFlags(release) && FLAGS_BY_NAME.has(flag)) {
    throw new CannotTell("setting", flag, at);
  }
  return type;
}

function readVariables(
  { env }: Launch,
  release: SetupRelease,
  settings: Map<string, Setting>,
  faults: Fault[],
): void {
  for (const [variable, { name, value }] of env) {
    const flag = flagOfVariable(variable), at = startOf(name), shadow = settings.get(flag);
    if (variable !== envNameOf(flag)) continue;
    // --version is a flag like any other, so ETCD_VERSION=v3.5.30 stops etcd.
    const type = flag === "version" ? "boolean" : typeOf(flag, release, at);
    if (type === undefined) continue;
    if (shadow !== undefined) {
      const log = "conflicting environment variable is shadowed by corresponding command-line flag";
      faults.push(fault("setTwice", { flag, value: variable, places: [shadow.at, at], log }));
    } else if (value.text !== "") {
      const setting = { source: "variable", value, at } as const;
      settings.set(flag, setting);
      faults.push(...valueFaults(flag, type, setting, `for ${variable}`));
    }
  }
}

function valueFaults(flag: string, type: FlagType, { value, at }: Setting, where: string): Fault[] {
  if (PATH_FLAG.test(flag) && hasHole(value)) return [];
  const text = known(value), placeholder = PLACEHOLDER.exec(text)?.[0];
  if (placeholder) throw new CannotTell("placeholder", placeholder, at);
  if (type === "urls" && text === "" && !/metrics|http/.test(flag)) throw new CannotTell("setting", flag, at);
  const why = type === "urls" && text !== ""
    ? text.split(",").map((url) => urlError(url, at)).find((error) => error !== undefined)
    : undefined;
  const isValid = {
    text: flag !== "initial-cluster-state" || text === "new" || text === "existing",
    urls: why === undefined,
    boolean: TRUE.test(text) || /^(?:0|f|F|false|FALSE|False)$/.test(text),
    unsigned: integerOf(text) !== null && !/^[-+]/.test(text),
    integer: integerOf(text) !== null,
    duration: durationMs(text.replace(/^-/, "")) !== null,
  }[type];
  const isSwitch = type === "boolean" && where.startsWith("for flag");
  const log = where === ""
    ? why ?? ""
    : isSwitch
    ? "invalid boolean value"
    : `invalid value "${visible(text).replaceAll('"', '\\"')}" ${where}`;
  return isValid
    ? []
    : [fault("badValue", { flag, value: text, other: type, places: [at, startOf(value)], log })];
}

/** etcd's error for one URL. It refuses the final slash that Flotilla allows. (types.NewURLs) */
export function urlError(text: string, at: number): string | undefined {
  const url = parseUrl(text);
  if (
    /^\s*unix|[@?#%]/.test(text) && /^\s*(?:unix|http)\S*\s*$/.test(text) ||
    ("why" in url && url.why.startsWith("port"))
  ) {
    throw new CannotTell("setting", text, at);
  }
  if (!("why" in url)) return text.trim().endsWith("/") ? "URL must not contain a path" : undefined;
  // Go's URL parser words its own refusals, which are not repeated here.
  return /^\s*(?:https?:\/\/[\w.-]+(?::\d+\/\S*)?)?\s*$/.test(text) ? url.why.split(": ")[0] : "";
}

export function endpointsOf(text: string): Endpoint[] {
  return [...new Set(text.split(",").map((url) => url.trim()))].map(parseUrl).filter((url): url is Endpoint =>
    !("why" in url)
  );
}

const SECTION_KEYS = ["cert-file", "key-file", "client-cert-auth", "trusted-ca-file", "auto-tls"];
const FILE_TYPES = {
  text: "string",
  urls: "string",
  boolean: "bool",
  unsigned: "number",
  integer: "number",
  duration: "number",
};

function readFile(
  file: YamlMap,
  release: SetupRelease,
  settings: Map<string, Setting>,
  faults: Fault[],
): void {
  const read = (flag: string, key: Traced, node: YamlNode) => {
    const at = startOf(key), type = typeOf(flag, release, at);
    if (type === undefined || node.kind === "null") return;
    const isList = /^(?:log-outputs?|cipher-suites)$/.test(flag),
      expected = isList ? "list" : FILE_TYPES[type];
    if (node.kind !== expected) {
      if (
        /^(?:proxy|discovery-fallback|cors|host-whitelist)$/.test(flag) ||
        ("text" in node && hasHole(node.text))
      ) {
        throw new CannotTell("setting", flag, at);
      }
      const value = "text" in node ? node.text.text : "";
      faults.push(fault("fileType", { flag, value, other: expected, places: [at], log: "cannot unmarshal" }));
    }
    if (node.kind === "list") {
      const items = node.items.map((item) => "text" in item ? item.text.text : "");
      settings.set(flag, { source: "file", value: untraced(items.join()), at });
    }
    if (
      !("text" in node) ||
      (node.text.text === "" && flag !== "initial-cluster-token" && flag !== "initial-cluster")
    ) return;
    const isText = node.kind === "string" || expected === "string";
    const value = isText
      ? node.text
      : { ...node.text, ...(node.text.text !== `${node.value}` && untraced(`${node.value}`)) };
    const setting = {
      source: "file",
      value: type === "duration" ? untraced(`${value.text}ns`) : value,
      at,
    } as const;
    settings.set(flag, setting);
    if (node.kind === expected) faults.push(...valueFaults(flag, type, setting, ""));
  };
  for (const [name, { key, node }] of file.entries) {
    const side = /^(client|peer)-transport-security$/.exec(name)?.[1];
    if (side === undefined) {
      // Go matches the keys without regard to case.
      if (!NOT_FILE_KEYS.has(name.toLowerCase())) read(name.toLowerCase(), key, node);
    } else if (node.kind === "map") {
      for (const [inner, entry] of node.entries) {
        if (SECTION_KEYS.includes(inner)) {
          read(side === "peer" ? `peer-${inner}` : inner, entry.key, entry.node);
        }
      }
    } else if (node.kind !== "null") throw new CannotTell("setting", name, startOf(key));
  }
}
