// The files generated from the form, and the parts of them that a warning refers to.

import type { SetupForm, SetupPlan, SetupWarning } from "#core/etcd/setup/mod.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { fileNameOf } from "#core/etcd/setup/file_name.ts";

export const OUTPUT_KINDS = [
  "certificates",
  "commands",
  "units",
  "procfile",
  "records",
  "checks",
  "kubernetes",
  "review",
] as const;
export type OutputKind = (typeof OUTPUT_KINDS)[number];

export interface OutputFile {
  /** Name under which it is saved. */
  readonly name: string;
  /** The machine that it belongs to; null for a file shared by all. */
  readonly machine: string | null;
  /** Where to use it, shown above the file: a machine's address and site; empty when any machine will do. */
  readonly host: string;
  readonly text: string;
}

/** The kinds of files that this form produces. */
export function kindsOf(plan: SetupPlan): readonly OutputKind[] {
  return OUTPUT_KINDS.filter((kind) => {
    if (kind === "procfile") return plan.procfile !== null;
    if (kind === "records") return plan.records.length > 0;
    return kind !== "certificates" || plan.certificates !== null;
  });
}

export function filesOf(plan: SetupPlan, kind: OutputKind): readonly OutputFile[] {
  const whole = (name: string, text: string): OutputFile[] => [{ name, machine: null, host: "", text }];
  const forMachines = (
    fileOf: (machine: SetupPlan["machines"][number]) => Pick<OutputFile, "name" | "text">,
  ) =>
    plan.machines.map((machine) => ({
      ...fileOf(machine),
      machine: machine.name,
      host: machine.site === null ? machine.host : `${machine.host} (${machine.site})`,
    }));
  return {
    certificates: () => whole("certificates.sh", plan.certificates ?? ""),
    commands: () =>
      forMachines(({ name, command }) => ({ name: `start-${fileNameOf(name)}.sh`, text: `${command}\n` })),
    units: () => forMachines(({ name, unit }) => ({ name: `etcd-${fileNameOf(name)}.service`, text: unit })),
    procfile: () => whole("Procfile", plan.procfile ?? ""),
    records: () => whole("etcd.zone", `${plan.records.join("\n")}\n`),
    kubernetes: () => [
      ...whole("kubeadm.yaml", plan.kubernetes.kubeadm),
      ...whole("kube-apiserver.sh", plan.kubernetes.apiServer),
    ],
    // Its files are a folder in the page's language: `ReviewFiles` shows them.
    review: () => [],
    checks: () => whole("check.sh", `${plan.checks.join("\n")}\n`),
  }[kind]();
}

/**
 * A copied script is pasted into a terminal. There, zsh would run a comment, and `set -e` would outlast the
 * script.
 */
export function copiedText({ name, host, text }: OutputFile, onHost: (host: string) => string): string {
  if (!name.endsWith(".sh")) return host === "" ? text : `${onHost(host)}\n${text}`;
  const commands = text.replace(/^# .*\n/, "");
  return commands.startsWith("set -e") ? `(\n${commands.trimEnd()}\n)\n` : commands;
}

export function startsMembers(kind: OutputKind): boolean {
  return kind === "commands" || kind === "units" || kind === "procfile";
}

/** All files of a kind as one text for "Will it start?", with what discovery or DNS would answer. */
export function checkedText(plan: SetupPlan, kind: OutputKind, form: SetupForm): string {
  const size = `curl -X PUT ${
    shellWord(`${form.discoveryUrl}/_config/size`)
  } -d value=${form.machines.length}\n`;
  const before = form.method === "discovery"
    ? [size]
    : form.method === "dns"
    ? [filesOf(plan, "records")[0]!.text]
    : [];
  return [...before, ...filesOf(plan, kind).map(({ text }) => text)].join("\n");
}

/** A saved shell script needs a first line that names its shell; on the page it does not. */
export function savedText({ name, text }: OutputFile): string {
  return name.endsWith(".sh") ? `#!/bin/sh\n${text}` : text;
}

/** The exact texts that warnings refer to: they are underlined wherever they occur. */
export function underlinedTexts(warnings: readonly SetupWarning[], form: SetupForm): readonly string[] {
  const machineOf = (name: string | null) => form.machines.find((machine) => machine.name === name);
  const found = warnings.flatMap((warning): readonly (string | undefined)[] => {
    const machine = machineOf(warning.machine);
    switch (warning.key) {
      case "url.localhost":
        return [machine?.peerUrl];
      case "client.localhost":
        return [machine?.clientUrl];
      case "url.twice":
      case "dns.address":
        return [warning.values.url];
      case "url.bad":
      case "url.everywhere":
      case "port.same":
        return [machine?.peerUrl, machine?.clientUrl];
      case "token.default":
        return [form.token];
      case "discovery.removed":
      case "discovery.public":
        return [form.discoveryUrl];
      default:
        return [];
    }
  });
  return [...new Set(found.filter((text): text is string => text !== undefined && text !== ""))];
}

/** Splits a text so that the parts at odd indexes are the ones to underline. */
export function splitAtMatches(text: string, suspects: readonly string[]): readonly string[] {
  if (suspects.length === 0) return [text];
  const escaped = [...suspects].sort((a, b) => b.length - a.length)
    .map((one) => one.replace(/[.*+?^${}()|[\]\\/]/g, "\\$&"));
  // A URL matches only as a whole: http://a:1 is no part of http://a:12.
  return text.split(new RegExp(`(${escaped.join("|")})(?![\\w.:])`));
}
