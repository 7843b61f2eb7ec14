// Reads `docker run`, and holds what it shares with Compose: images, published ports and volumes.

import { CannotTell } from "../cannot_tell.ts";
import { dockerVariables } from "./environment_file.ts";
import {
  type Container,
  type Environment,
  hasSetting,
  type Origin,
  type PublishedPort,
  type Starter,
  type Variable,
} from "./launch.ts";
import { assignmentIn, hasHole, known, slice, startOf, type Traced, untraced } from "./traced.ts";

const SWITCH =
  /^(?:-[ditP]+|--(?:detach|rm|interactive|tty|privileged|init|read-only|publish-all|replace))(?:=.*)?$/;
const HARMLESS_OPTION =
  /^(?:restart|u|user|w|workdir|l|label|log-\w+|m|memory.*|cpu.*|ulimit|platform|pull|expose|health-.*|cap-\w+|security-opt|stop-\w+|tmpfs|shm-size)$/;
const OPTION_NAMES: Readonly<Record<string, string>> = {
  p: "publish",
  v: "volume",
  e: "env",
  h: "hostname",
  net: "network",
};
const READ_OPTION =
  /^(?:publish|volume|mount|env|env-file|hostname|network|network-alias|name|ip|entrypoint)$/;

/** @param run finds etcd in the container's command. */
export function dockerRun(
  args: readonly Traced[],
  outer: Environment,
  origin: Origin,
  run: (command: readonly Traced[], env: Environment, origin: Origin) => Starter[],
): Starter[] {
  const options: { name: string; value: Traced }[] = [];
  let at = 0;
  for (; args[at]?.text.startsWith("-"); at++) {
    const word = args[at]!,
      [head, name] = /^--([^=]*)=?|^-(.?)=?/.exec(word.text)!.filter((part) => part !== undefined);
    if (SWITCH.test(word.text)) continue;
    const value = word.text === head ? args[++at] ?? untraced("") : slice(word, head!.length);
    options.push({ name: Object.hasOwn(OPTION_NAMES, name!) ? OPTION_NAMES[name!]! : name!, value });
  }
  const image = args[at],
    all = (name: string) => options.filter((one) => one.name === name).map(({ value }) => value);
  if (image === undefined || !args.some(({ text }) => /etcd/i.test(text) || hasSetting(text))) return [];
  const command = commandOf(image, all("entrypoint"), args.slice(at + 1));
  const env = new Map<string, Variable>(), bareVariables: Traced[] = [];
  for (const word of all("env")) {
    const variable = assignmentIn(word) ?? outer.get(known(word));
    if (variable) env.set(variable.name.text, variable);
    else bareVariables.push(word);
  }
  if (run(command, env, origin).length === 0) return [];
  const unread = options.find(({ name }) => !READ_OPTION.test(name) && !HARMLESS_OPTION.test(name));
  if (unread) throw new CannotTell("setting", `--${unread.name}`, startOf(unread.value));
  const mounts = all("mount").map(({ text }) => ({
    source: /\b(?:source|src)=([^,]*)/.exec(text)?.[1] ?? "",
    target: /\b(?:destination|target|dst)=([^,]*)/.exec(text)?.[1] ?? "",
  }));
  const container: Container = {
    image,
    project: "",
    name: all("name").at(-1)?.text ?? "",
    names: ["name", "hostname", "network-alias"].flatMap(all).map(({ text }) => text),
    addresses: all("ip").map(known),
    networks: all("network").length > 0 ? all("network").map(known) : ["bridge"],
    ports: all("publish").flatMap(publishedPorts),
    volumes: [...all("volume").map(volumeOf), ...mounts],
    bareVariables,
  };
  const inside = { ...origin, container, form: origin.form === "unit" ? "unit" : "docker" } as const;
  return [{
    span: origin.span,
    environmentFiles: all("env-file").map(({ text }) => text),
    areFilesOptional: false,
    start: (file) =>
      run(command, new Map([...(file ? dockerVariables(file) : []), ...env]), inside).flatMap((one) =>
        one.start(null)
      ),
  }];
}

/** What the container runs. An image of etcd runs etcd, unless it is told otherwise. */
export function commandOf(
  image: Traced,
  entrypoint: readonly Traced[],
  command: readonly Traced[],
): readonly Traced[] {
  const isEtcdImage = /(?:^|\/)etcd(?:-a\w+64)?(?:[:@]|$)/.test(image.text);
  const hasProgram = command.length > 0 && !command[0]!.text.startsWith("-");
  // Bitnami's entry point rewrites the settings before it starts etcd.
  const isWrapped = isEtcdImage && /bitnami/.test(image.text) && entrypoint.length === 0;
  // etcd's own images have no entry point, so flags alone replace their command.
  const lacksProgram = /coreos|etcd-development|k8s/.test(image.text) && command.length > 0 && !hasProgram;
  if (isWrapped || (lacksProgram && entrypoint.length === 0)) {
    throw new CannotTell("image", image.text, startOf(image));
  }
  if (entrypoint.length > 0 || hasProgram) return [...entrypoint, ...command];
  if (hasHole(image) && !isEtcdImage) known(image);
  return isEtcdImage ? [untraced("etcd"), ...command] : [];
}

/** `[ADDRESS:][OUTER:]INNER[/tcp]`, where both ports may be ranges. */
export function publishedPorts(word: Traced): PublishedPort[] {
  const parts = /^(?:([\d.]+):(?=.*:))?(?:(\d{0,5})(?:-\d+)?:)?(\d{1,5})(?:-(\d{1,5}))?(?:\/(tcp|udp))?$/
    .exec(known(word));
  const [, host = "", outer, inner, last = inner, protocol] = parts ?? [],
    count = Number(last) - Number(inner) + 1;
  if (!(count >= 1 && count <= 100)) throw new CannotTell("setting", word.text, startOf(word));
  return Array.from({ length: protocol === "udp" ? 0 : count }, (_, index) => ({
    host,
    outer: outer ? Number(outer) + index : 0,
    inner: Number(inner) + index,
    at: startOf(word),
  }));
}

export function volumeOf({ text }: Traced): Container["volumes"][number] {
  const [source = "", target] = text.split(":");
  return target === undefined ? { source: "", target: source } : { source, target };
}
