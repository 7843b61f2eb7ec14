// What every reader produces: one start of etcd, with its arguments, its environment and its place.

import { FLAGS_BY_NAME } from "#core/etcd/flags/flag_table.ts";
import type { Budget } from "./budget.ts";
import type { Span, Traced } from "./traced.ts";
import type { YamlMap } from "./yaml_tree.ts";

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
  readonly args: readonly Traced[];
  readonly env: Environment;
  /** The content of --config-file. */
  readonly file?: YamlMap;
  readonly container?: Container;
  /** The machine in the prompt. */
  readonly host?: string;
  /** Where a line lacks its backslash, so that the flags after it are lost. */
  readonly cutAt?: number;
  /** The command runs Flotilla's member, which accepts more than etcd. */
  readonly isFlotilla?: boolean;
}

/** What a command's launches take from the text around it. */
export interface Origin extends Pick<Launch, "form" | "span" | "host" | "cutAt" | "container"> {
  readonly budget: Budget;
  readonly depth?: number;
}

export interface Container {
  readonly image: Traced;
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
  start(file: Traced | null): readonly Launch[];
}

export const PLACEHOLDER = /\{\{|\{%|<[A-Za-z][\w -]{0,30}>|\bx{1,3}\.x{1,3}\b|\.x{1,3}:|\*\*\*|\.\.\.|…/i;

export function started(launch: Launch): Starter {
  return { span: launch.span, environmentFiles: [], areFilesOptional: true, start: () => [launch] };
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

/** Whether the text sets something that decides a start. Such text must not be skipped. */
export function hasSetting(text: string): boolean {
  return /(?:initial|listen|advertise)-[a-z-]{1,30}["']?[=:： ]\s{0,9}["']?[^\s:]{0,80}(?::\/\/|\$)/.test(
    text,
  ) ||
    /\bETCD_(?:NAME|INITIAL_|LISTEN_|ADVERTISE_|DISCOVERY)\w{0,30}["']?\s?[=:]/.test(text);
}
