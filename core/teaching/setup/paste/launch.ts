// What every reader produces: one start of etcd, with its arguments, its environment and its place.

import { FLAGS_BY_NAME } from "#core/etcd/flags/flag_table.ts";
import type { Doubt } from "../cannot_tell.ts";
import type { ExpansionBudget } from "./budget.ts";
import type { Span, Traced } from "./traced.ts";
import { scalarsOf, type YamlMap } from "./yaml_tree.ts";

export type Form = "shell" | "environment" | "yaml" | "unit" | "procfile" | "docker" | "compose";

export interface Variable {
  readonly name: Traced;
  readonly value: Traced;
}
export type Environment = ReadonlyMap<string, Variable>;

export interface Launch {
  readonly form: Form;
  /** The text that describes this member. Several members may share it. */
  readonly span: Span;
  /** The unit or command that reads this member's file. */
  readonly starter?: Span | undefined;
  /** The paths that the paste gives this member's file. */
  readonly paths?: readonly string[];
  readonly args: readonly Traced[];
  readonly env: Environment;
  /** The content of --config-file. */
  readonly file?: ConfigFile;
  readonly container?: Container;
  /** The machine in the prompt. */
  readonly host?: string;
  /** Where a line lacks its backslash, so that the flags after it are lost. */
  readonly cutAt?: number;
  /** The command runs Flotilla's member, which accepts more than etcd. */
  readonly isFlotilla?: boolean;
  /** The settings in its file that a `#` disables. */
  readonly commentedOut?: readonly CommentedOut[];
  /** Set if the text does not show all that etcd gets. */
  readonly doubt?: Doubt | undefined;
}

/** A file of variables or YAML, before it is known which command reads it. */
export interface PastedFile {
  readonly text: Traced;
  readonly span: Span;
  /** From the heading or the command before it; empty if unknown. */
  readonly path: string;
  /** A line of `---` separates it from the file before it. */
  readonly isAfterSeparator: boolean;
  readonly doubt: Doubt | undefined;
}

export interface CommentedOut {
  readonly flag: string;
  readonly value: string;
  /** The `#`, with the blanks after it. */
  readonly hash: Span;
}

export interface ConfigFile {
  readonly entries: YamlMap["entries"];
  /** Keys, each with a colon that YAML does not accept. */
  readonly brokenKeys: readonly Traced[];
}

/** What a command's launches take from the text around it. */
export interface Origin extends Pick<Launch, "form" | "span" | "host" | "cutAt" | "container"> {
  readonly budget: ExpansionBudget;
  readonly depth?: number;
}

export interface Container {
  readonly image: Traced;
  /** The image is not etcd's own, so its entry point may be a script that adds settings. */
  readonly mayAddSettings: boolean;
  /** The same for the services of one Compose file. */
  readonly project: string;
  readonly name: string;
  /** Other containers of its networks resolve these. */
  readonly names: readonly string[];
  readonly addresses: readonly string[];
  /** "host" for the machine's own network, and "bridge" for Docker's default, which resolves no names. */
  readonly networks: readonly string[];
  readonly ports: readonly PublishedPort[];
  readonly volumes: readonly { readonly source: string; readonly target: string }[];
  /** Variables that are passed without a value. */
  readonly bareVariables: readonly Traced[];
}

export interface PublishedPort {
  readonly host: string;
  /** 0 if Docker picks one. */
  readonly outer: number;
  readonly inner: number;
  readonly at: number;
}

/** A unit or container, which can start only once its file of variables is known. */
export interface Starter {
  readonly span: Span;
  readonly environmentFiles: readonly string[];
  /** Whether it starts without those files too. */
  readonly areFilesOptional: boolean;
  readonly start: (file: Traced | null) => readonly Launch[];
}

export function starterOf(launch: Launch): Starter {
  return { span: launch.span, environmentFiles: [], areFilesOptional: true, start: () => [launch] };
}

/** A member of which only the place is known. */
export function unreadableLaunch(span: Span, doubt: Doubt): Launch {
  return { form: "shell", span, args: [], env: new Map(), doubt };
}

export function unreadableStarter(span: Span, doubt: Doubt): Starter {
  return starterOf(unreadableLaunch(span, doubt));
}

/** Adds to the launches of a starter. An earlier cut or doubt stays, because it explains the later ones. */
export function amendedStarter(
  starter: Starter,
  change: Partial<Pick<Launch, "span" | "cutAt" | "doubt">>,
): Starter {
  const amend = (launch: Launch): Launch => ({
    ...change,
    ...launch,
    span: change.span ?? launch.span,
    doubt: launch.doubt ?? change.doubt,
  });
  return { ...starter, start: (file) => starter.start(file).map(amend) };
}

export function baseName(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

export function isEtcd(program: string): boolean {
  return /(?:^|[/\\])etcd(?:\.exe)?$/.test(program);
}

/** Whether these arguments start a member, as opposed to a proxy or a line of help. */
export function startsMember(args: readonly Traced[]): boolean {
  return !/^(grpc-proxy|gateway)$/.test(args[0]?.text ?? "") &&
    !args.some(({ text }) => /^--?(version|help|h)$/.test(text));
}

export function flagOfVariable(name: string): string {
  return name.slice("ETCD_".length).toLowerCase().replaceAll("_", "-");
}

export function isEtcdVariable(name: string): boolean {
  return /^ETCD_[A-Z0-9_]+$/.test(name) && FLAGS_BY_NAME.has(flagOfVariable(name));
}

/** Such as `--listen-peer-urls http://…` or `initial-cluster: $PEERS`. */
const FLAG_WITH_URLS =
  /(?:initial|listen|advertise)-[a-z-]{1,30}["']?[=:： ]\s{0,9}["']?[^\s:]{0,80}(?::\/\/|\$|\{\{)/;
/** Such as `ETCD_NAME=` or `ETCD_INITIAL_CLUSTER:`. */
const IDENTIFYING_VARIABLE = /\bETCD_(?:NAME|INITIAL_|LISTEN_|ADVERTISE_|DISCOVERY)\w{0,30}["']?\s?[=:]/;

/** Whether the text sets something that decides a start. Such text must not be skipped. */
export function hasSetting(text: string): boolean {
  return FLAG_WITH_URLS.test(text) || IDENTIFYING_VARIABLE.test(text);
}

/** Everything that etcd gets from this launch. */
export function valuesOf({ args, env, file }: Launch): Traced[] {
  const variables = [...env.values()].filter(({ name }) => isEtcdVariable(name.text));
  const inFile = [...file?.entries.values() ?? []].flatMap(({ node }) => scalarsOf(node));
  return [...args, ...variables.map(({ value }) => value), ...inFile];
}
