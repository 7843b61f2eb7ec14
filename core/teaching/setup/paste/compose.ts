// Reads the services of a Compose file that run etcd.

import { CannotTell } from "../cannot_tell.ts";
import { startersOf } from "./commands.ts";
import { commandOf, publishedPorts, volumeOf } from "./docker.ts";
import { shellVariables } from "./environment_file.ts";
import { type Container, hasSetting, type Starter, type Variable } from "./launch.ts";
import type { Shell } from "./shell.ts";
import {
  assignmentIn,
  hole,
  join,
  known,
  quotedWords,
  replace,
  slice,
  type Span,
  startOf,
  type Traced,
  untraced,
} from "./traced.ts";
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

/** @param shell has the variables of the `.env` file, if the paste gives them. */
export function composeStarters(services: YamlMap, whole: Span, shell: Shell): Starter[] {
  const entries = [...services.entries.values()];
  return entries.flatMap(({ key, node }, index) => {
    if (node.kind !== "map") return [];
    const next = entries[index + 1]?.key;
    const span = { from: startOf(key), to: next ? startOf(next) - 1 : whole.to };
    return new Service(node, shell).starters(key.text, span, `${whole.from}`);
  });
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
    this.#refuseUnread();
    const container = {
      ...this.#network(name, project),
      image,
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

  #refuseUnread(): void {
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
    const node = this.#child("environment"), env = new Map<string, Variable>(), bareVariables: Traced[] = [];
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
    const node = this.#child("networks"), attachments = childrenOf(node);
    const inEach = (key: string) => attachments.flatMap((one) => this.#values(key, one)).map(known);
    const named = node?.kind === "map" ? [...node.entries.keys()] : this.#values("networks").map(known);
    const mode = this.#values("network_mode").map(known);
    const longPorts = childrenOf(this.#child("ports")).filter(({ kind }) => kind === "map").map((port) =>
      join([...this.#values("published", port), ...this.#values("target", port)], ":")
    );
    return {
      name: this.#values("container_name")[0]?.text ?? "",
      names: [
        name,
        ...["container_name", "hostname"].flatMap((key) => this.#values(key)).map(known),
        ...inEach("aliases"),
      ],
      addresses: inEach("ipv4_address"),
      networks: mode.length > 0
        ? mode
        : (named.length > 0 ? named : ["default"]).map((one) => `${project} ${one}`),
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
    return replace(value, /\$\$|\$\w+|\$\{[^${}]*\}/g, (found) => {
      if (found.text === "$$") return slice(found, 1);
      const [head, name, operator] = /^\$\{?(\w*)(:?-)?/.exec(found.text)!;
      const variable = this.#shell.variables.get(name!);
      if (variable === undefined) return operator ? slice(found, head.length, -1) : hole(found);
      this.#shell.used.add(startOf(variable.name));
      this.#shell.budget.spend(variable.value.text.length);
      return variable.value;
    });
  }
}

function childrenOf(node: YamlNode | undefined): readonly YamlNode[] {
  if (node?.kind === "map") return [...node.entries.values()].map((entry) => entry.node);
  return node?.kind === "list" ? node.items : [];
}
