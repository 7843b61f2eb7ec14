// The procedures that repair an etcd cluster. The guide, the production files, Sizing and the live view print
// them from here, each for the cluster that it knows. tests/setup/procedures runs that text on etcd.

import type { Language } from "../../base/language.ts";
import { shellWord } from "../../base/shell_word.ts";
import { type CommandContext, type Variable, VARIABLES } from "./context.ts";
import { PROCEDURES_EN, type ProcedureWords } from "./en.ts";
import { REVISION_BUMP } from "./restore_commands.ts";
import { type StepDefinition, type StepName, STEPS } from "./steps.ts";
import { PROCEDURES_ZH } from "./zh.ts";

export const PROCEDURES = {
  // The stop comes first: a quorum that returned would accept writes that the copy lacks.
  restore: ["stopAll", "replay", "compare", "copy", "restore", "startAll", "check", "verify"],
  restoreBackup: ["stopAll", "token", "restoreBackup", "startAll", "check", "verify"],
  force: ["stopAll", "replay", "compare", "backUp", "force", "unforce"],
  grow: ["keepData", "addLearner", "join", "promote"],
  replace: ["list", "remove", "keepData", "add", "join", "check"],
  freeSpace: ["findDown", "compact", "defragment", "defragmentLearner", "disarm"],
  raiseQuota: ["findLeader", "raiseQuota", "disarm"],
} as const satisfies Record<string, readonly StepName[]>;

export type ProcedureName = keyof typeof PROCEDURES;

const MAY_HAVE_SPACES: readonly Variable[] = ["NAME", "MEMBERS", "DATA_DIR"];

/** What is known about the cluster to repair. The guide knows nothing. */
export interface KnownCluster {
  /** "3.5" */
  readonly release?: string;
  readonly hasLearners?: boolean;
  readonly revision?: number;
  readonly values?: Partial<Record<Variable, string>>;
  /** The voters before a restore, which the reader may shorten. Unlike `values`, they are not quoted. */
  readonly oldVoters?: Readonly<Record<"MEMBERS" | "VOTERS", string>>;
  readonly etcdctl?: CommandContext["etcdctl"];
  /** The folder of etcd's programs, if it may not be on the PATH. */
  readonly programs?: string;
  /** Steps that the cluster's own scripts carry out. Null for one that another step's script includes. */
  readonly scripted?: Partial<Record<StepName, Partial<PrintedStep> | null>>;
}

export interface PrintedStep {
  readonly place: string;
  readonly text: string;
  /** To put into the member's configuration before the command runs. */
  readonly settings: string | null;
  readonly command: string;
}

/** Its texts mark code with backticks. */
export interface PrintedProcedure {
  readonly title: string;
  /** When to use it. */
  readonly purpose: string;
  /** What following it loses, if anything. */
  readonly loss?: string;
  readonly assumptions: string;
  /** One line for each variable that the reader has to set. */
  readonly variables: readonly string[];
  /** Sets some of them to the old voters. */
  readonly presets: string | null;
  readonly steps: readonly PrintedStep[];
}

export function procedureWords(language: Language): ProcedureWords {
  return language === "zh" ? PROCEDURES_ZH : PROCEDURES_EN;
}

export function printProcedure(
  name: ProcedureName,
  language: Language,
  cluster: KnownCluster = {},
): PrintedProcedure {
  const words = procedureWords(language);
  const steps = PROCEDURES[name]
    .filter((step) => cluster.scripted?.[step] !== null)
    .filter((step) => STEPS[step].place !== "eachLearner" || cluster.hasLearners !== false)
    .map((step) => printStep(step, words, cluster));
  const typed = steps.flatMap(({ settings, command }) => [settings, command]).join();
  const variables = VARIABLES.filter((variable) => typed.includes(`$${variable}`))
    .map((variable) => words.variable(variable, words.variables[variable]));
  const presets = Object.entries(cluster.oldVoters ?? {})
    .map(([variable, value]) => `${variable}=${shellWord(value)}`).join("\n");
  const mayLackEtcdutl = cluster.release === undefined && typed.includes("etcdutl");
  const assumptions = words.assumptions + (mayLackEtcdutl ? words.space + words.withoutEtcdutl : "");
  return { ...words.procedures[name], assumptions, variables, presets: presets || null, steps };
}

function printStep(name: StepName, words: ProcedureWords, cluster: KnownCluster): PrintedStep {
  const definition: StepDefinition = STEPS[name];
  const context = commandContext(cluster);
  const command = cluster.scripted?.[name]?.command ??
    (definition.settings ? "systemctl daemon-reload\n" : "") + definition.command(context);
  const { release } = cluster;
  const mayLackBump = release === undefined || release === "3.4" || release === "3.5";
  return {
    place: words.places[definition.place],
    text: [
      words.steps[name],
      ...(mayLackBump && command.includes(REVISION_BUMP) ? [words.withoutBump] : []),
    ].join(words.space),
    settings: definition.settings?.(context) ?? null,
    command,
    ...cluster.scripted?.[name],
  };
}

export function commandContext(
  { release, revision, values, etcdctl, programs }: KnownCluster,
): CommandContext {
  const unknown = (name: Variable) => MAY_HAVE_SPACES.includes(name) ? `"$${name}"` : `$${name}`;
  const variables = Object.fromEntries(VARIABLES.map((name) => [name, values?.[name] ?? unknown(name)]));
  const folder = programs ? `${programs}/` : "";
  return {
    ...variables as Record<Variable, string>,
    // Always a flag: etcdctl refuses --endpoints once ETCDCTL_ENDPOINTS is set.
    etcdctl: etcdctl ?? ((endpoints, words) => `etcdctl --endpoints=${endpoints} ${words}`),
    etcd: `${folder}etcd`,
    // etcdutl came with 3.5, and etcdctl lost its commands for files in 3.6.
    etcdutl: folder + (release === "3.4" ? "etcdctl" : "etcdutl"),
    revision: revision ?? null,
  };
}

/** Twice the quota, but not past the 8 GiB that etcd advises unless it is there already. */
export function raisedQuotaBytes(quotaBytes: number): number {
  const advisedMax = 8 * 2 ** 30;
  return quotaBytes < advisedMax ? Math.min(2 * quotaBytes, advisedMax) : Math.ceil(1.25 * quotaBytes);
}
