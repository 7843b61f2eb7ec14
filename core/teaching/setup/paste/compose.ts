// Reads the services of a Compose file that run etcd.

import { attemptWithinLimits, CannotTell } from "../cannot_tell.ts";
import type { Block } from "./blocks.ts";
import { startersOf } from "./commands.ts";
import { commandOf, ETCD_IMAGE, publishedPorts, volumeOf } from "./docker.ts";
import { shellVariables } from "./environment_file.ts";
import { type Container, hasSetting, type Starter, unreadableStarter, type Variable } from "./launch.ts";
import type { Shell } from "./shell.ts";
import {
  endOf,
  join,
  replace,
  requireResolved,
  slice,
  type Span,
  startOf,
  type Traced,
  trim,
  unresolved,
  untraced,
} from "./traced.ts";
import { assignmentIn, quotedWords } from "./words.ts";
import { childOf, scalarsOf, type YamlMap, type YamlNode } from "./yaml_tree.ts";

/** These change which containers run, or how they find each other. */
const UNREAD_KEYS = [
  "extends",
  "profiles",
  "scale",
  "extra_hosts",
  "dns",
  "links",
  "external_links",
  "domainname",
];

/** `$$`, `$NAME` or `${NAME:-default}`. */
const INTERPOLATION = /\$\$|\$\w+|\$\{[^${}]*\}/g;
const INTERPOLATION_START = /^\$\{?(?<name>\w*)(?<operator>:?-)?/;

/** @param shell has the variables of the `.env` file, if the paste gives them. */
export function composeStarters(services: YamlMap, { text, span: whole }: Block, shell: Shell): Starter[] {
  const entries = [...services.entries.values()];
  return entries.flatMap(({ key, node }, index) => {
    if (node.kind !== "map") return [];
    const next = entries[index + 1]?.key;
    const span = { from: startOf(key), to: next ? endBefore(text, startOf(next)) : whole.to };
    const starters = attemptWithinLimits(() =>
      new Service(node, shell).starters(key.text, span, `${whole.from}`)
    );
    if (!(starters instanceof CannotTell)) return starters;
    // Another program's service may be unreadable too, and does not matter.
    const values = ["image", "command"].flatMap((one) => scalarsOf(childOf(node, one)));
    const mayRunEtcd = starters.doubt.kind === "image" ||
      [key, ...values].some(({ text }) => /etcd/i.test(text));
    return mayRunEtcd ? [unreadableStarter(span, starters.doubt)] : [];
  });
}

/** The end of the last word before this offset. */
function endBefore(file: Traced, offset: number): number {
  const index = file.at.findIndex((at) => at >= offset);
  return endOf(trim(slice(file, 0, index)));
}

class Service {
  readonly #node: YamlMap;
  readonly #shell: Shell;

  constructor(node: YamlMap, shell: Shell) {
    this.#node = node;
    this.#shell = shell;
  }

  starters(name: string, span: Span, project: string): Starter[] {
    const image = this.#values("image")[0] ?? untraced("");
    const { env, bareVariables } = this.#environment();
    const command = commandOf(image, this.#words("entrypoint"), this.#words("command"));
    const origin = { form: "compose", span, budget: this.#shell.budget } as const;
    if (startersOf(command, env, origin).length === 0) {
      const isMember = env.has("ETCD_INITIAL_CLUSTER") || this.#node.entries.has("extends") ||
        this.#words("command").some(({ text }) => hasSetting(text) || /^--?initial-cluster/.test(text));
      if (isMember) throw new CannotTell("image", image.text || name, span.from);
      return [];
    }
    this.#requireReadable();
    const container = {
      ...this.#network(name, project),
      image,
      mayAddSettings: !this.#node.entries.has("entrypoint") && !ETCD_IMAGE.test(image.text),
      project,
      bareVariables,
      volumes: this.#volumes(),
    };
    return [{
      span,
      environmentFiles: this.#values("env_file").map(({ text }) => text),
      areFilesOptional: false,
      start: (file) => {
        const all = new Map([...(file ? shellVariables(file, this.#shell.budget) : []), ...env]);
        return startersOf(command, all, { ...origin, container }).flatMap((one) => one.start(null));
      },
    }];
  }

  #requireReadable(): void {
    const waitsForHealth = childrenOf(this.#child("depends_on")).some((one) =>
      scalarsOf(childOf(one, "condition")).some(({ text }) => text !== "service_started")
    );
    const hasReplicas = scalarsOf(childOf(this.#child("deploy"), "replicas")).some(({ text }) =>
      text !== "1"
    );
    const unread = [
      ...UNREAD_KEYS,
      ...(waitsForHealth ? ["depends_on"] : []),
      ...(hasReplicas ? ["deploy"] : []),
      ...(this.#values("network_mode").some(({ text }) => !/^(?:host|bridge)$/.test(text))
        ? ["network_mode"]
        : []),
    ].map((key) => this.#node.entries.get(key)?.key).find(Boolean);
    if (unread) throw new CannotTell("setting", unread.text, startOf(unread));
  }

  #environment() {
    const node = this.#child("environment");
    const env = new Map<string, Variable>();
    const bareVariables: Traced[] = [];
    const pass = (name: Traced) => {
      const variable = this.#shell.variables.get(name.text);
      if (variable) env.set(name.text, variable);
      else bareVariables.push(name);
    };
    for (const word of this.#values("environment")) {
      const variable = assignmentIn(word);
      if (variable) env.set(variable.name.text, variable);
      else pass(word);
    }
    for (const [name, entry] of node?.kind === "map" ? node.entries : []) {
      const [value] = scalarsOf(entry.node);
      if (value) env.set(name, { name: entry.key, value: this.#interpolated(value) });
      else pass(entry.key);
    }
    return { env, bareVariables };
  }

  #network(
    name: string,
    project: string,
  ): Pick<Container, "name" | "names" | "addresses" | "networks" | "ports"> {
    const node = this.#child("networks");
    const attachments = childrenOf(node);
    const inEach = (key: string) => attachments.flatMap((one) => this.#values(key, one)).map(requireResolved);
    const named = node?.kind === "map"
      ? [...node.entries.keys()]
      : this.#values("networks").map(requireResolved);
    const attached = named.length > 0 ? named : ["default"];
    const mode = this.#values("network_mode").map(requireResolved);
    const longPorts = childrenOf(this.#child("ports")).filter(({ kind }) => kind === "map").map((port) =>
      join([...this.#values("published", port), ...this.#values("target", port)], ":")
    );
    return {
      name: this.#values("container_name")[0]?.text ?? "",
      names: [
        name,
        ...["container_name", "hostname"].flatMap((key) => this.#values(key)).map(requireResolved),
        ...inEach("aliases"),
      ],
      addresses: inEach("ipv4_address"),
      networks: mode.length > 0 ? mode : attached.map((one) => `${project} ${one}`),
      ports: [...this.#values("ports"), ...longPorts].flatMap(publishedPorts),
    };
  }

  #volumes(): Container["volumes"] {
    const long = childrenOf(this.#child("volumes")).filter(({ kind }) => kind === "map").map((volume) =>
      join([...this.#values("source", volume), ...this.#values("target", volume)], ":")
    );
    return [...this.#values("volumes"), ...long].map(volumeOf);
  }

  #child(key: string): YamlNode | undefined {
    return childOf(this.#node, key);
  }

  #values(key: string, node: YamlNode = this.#node): Traced[] {
    return scalarsOf(childOf(node, key)).map((value) => this.#interpolated(value));
  }

  /** A string is split into words; the items of a list are words already. */
  #words(key: string): Traced[] {
    return this.#child(key)?.kind === "list" ? this.#values(key) : this.#values(key).flatMap(quotedWords);
  }

  #interpolated(value: Traced): Traced {
    this.#shell.budget.spend(value.text.length + 1);
    return replace(value, INTERPOLATION, (found) => {
      if (found.text === "$$") return slice(found, 1);
      const start = INTERPOLATION_START.exec(found.text)!;
      const { name, operator } = start.groups!;
      const variable = this.#shell.variables.get(name!);
      if (variable === undefined) return operator ? slice(found, start[0].length, -1) : unresolved(found);
      this.#shell.expandedOffsets.add(startOf(variable.name));
      this.#shell.budget.spend(variable.value.text.length);
      return variable.value;
    });
  }
}

function childrenOf(node: YamlNode | undefined): readonly YamlNode[] {
  if (node?.kind === "map") return [...node.entries.values()].map((entry) => entry.node);
  return node?.kind === "list" ? node.items : [];
}
