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
import { hasUnresolved, requireResolved, slice, startOf, type Traced, untraced } from "./traced.ts";
import { assignmentIn } from "./words.ts";

/** Options without a value, such as `-dit` and `--rm`. */
const SWITCH =
  /^(?:-[ditP]+|--(?:detach|rm|interactive|tty|privileged|init|read-only|publish-all|replace))(?:=.*)?$/;
/** Options that change neither etcd's settings nor its network. */
const HARMLESS_OPTION =
  /^(?:restart|u|user|w|workdir|l|label|log-\w+|m|memory.*|cpu.*|ulimit|platform|pull|expose|health-.*|cap-\w+|security-opt|stop-\w+|tmpfs|shm-size)$/;
const READ_OPTIONS = "publish volume mount env env-file hostname network network-alias name ip entrypoint"
  .split(" ");
const LONG_NAMES: ReadonlyMap<string, string> = new Map(
  Object.entries({ p: "publish", v: "volume", e: "env", h: "hostname", net: "network" }),
);
/** `--name`, `--name=` or `-p`. */
const OPTION = /^--(?<long>[^=]*)=?|^-(?<short>.?)=?/;
/** In `--mount type=bind,source=/srv,target=/data`. */
const MOUNT_SOURCE = /\b(?:source|src)=(?<path>[^,]*)/;
const MOUNT_TARGET = /\b(?:destination|target|dst)=(?<path>[^,]*)/;

interface Option {
  readonly name: string;
  readonly value: Traced;
}

/** @param run finds etcd in the container's command. */
export function dockerRun(
  args: readonly Traced[],
  outer: Environment,
  origin: Origin,
  run: (command: readonly Traced[], env: Environment, origin: Origin) => Starter[],
): Starter[] {
  const { options, operands: [image, ...words] } = parsed(args);
  if (image === undefined || !args.some(({ text }) => /etcd/i.test(text) || hasSetting(text))) return [];
  const all = (name: string) => valuesOf(options, name);
  const command = commandOf(image, all("entrypoint"), words);
  const env = new Map<string, Variable>();
  const bareVariables: Traced[] = [];
  for (const word of all("env")) {
    const variable = assignmentIn(word) ?? outer.get(requireResolved(word));
    if (variable) env.set(variable.name.text, variable);
    else bareVariables.push(word);
  }
  if (run(command, env, origin).length === 0) return [];
  const unread = options.find(({ name }) => !READ_OPTIONS.includes(name) && !HARMLESS_OPTION.test(name));
  if (unread) throw new CannotTell("setting", `--${unread.name}`, startOf(unread.value));

  const container = { ...containerOf(image, options), bareVariables };
  const inside = { ...origin, container, form: origin.form === "unit" ? "unit" : "docker" } as const;
  return [{
    span: origin.span,
    environmentFiles: all("env-file").map(({ text }) => text),
    areFilesOptional: false,
    start(file) {
      const withFile = new Map([...(file ? dockerVariables(file) : []), ...env]);
      return run(command, withFile, inside).flatMap((one) => one.start(null));
    },
  }];
}

/** The options end at the image. */
function parsed(args: readonly Traced[]): { options: Option[]; operands: Traced[] } {
  const options: Option[] = [];
  const rest = [...args];
  while (rest[0]?.text.startsWith("-")) {
    const word = rest.shift()!;
    if (SWITCH.test(word.text)) continue;
    const match = OPTION.exec(word.text)!;
    const name = match.groups!.long ?? match.groups!.short!;
    const value = word.text === match[0] ? rest.shift() : slice(word, match[0].length);
    options.push({ name: LONG_NAMES.get(name) ?? name, value: value ?? untraced("") });
  }
  return { options, operands: rest };
}

function valuesOf(options: readonly Option[], name: string): Traced[] {
  return options.filter((option) => option.name === name).map(({ value }) => value);
}

function containerOf(image: Traced, options: readonly Option[]): Omit<Container, "bareVariables"> {
  const all = (name: string) => valuesOf(options, name);
  const mounts = all("mount").map(({ text }) => ({
    source: MOUNT_SOURCE.exec(text)?.groups?.path ?? "",
    target: MOUNT_TARGET.exec(text)?.groups?.path ?? "",
  }));
  return {
    image,
    mayAddSettings: all("entrypoint").length === 0 && !ETCD_IMAGE.test(image.text),
    project: "",
    name: all("name").at(-1)?.text ?? "",
    names: ["name", "hostname", "network-alias"].flatMap(all).map(({ text }) => text),
    addresses: all("ip").map(requireResolved),
    networks: all("network").length > 0 ? all("network").map(requireResolved) : ["bridge"],
    ports: all("publish").flatMap(publishedPorts),
    volumes: [...all("volume").map(volumeOf), ...mounts],
  };
}

/** Such as `quay.io/coreos/etcd:v3.5.30` or `etcd-arm64`. */
export const ETCD_IMAGE = /(?:^|\/)etcd(?:-a\w+64)?(?:[:@]|$)/;

/** What the container runs. An image of etcd runs etcd, unless it is told otherwise. */
export function commandOf(
  image: Traced,
  entrypoint: readonly Traced[],
  command: readonly Traced[],
): readonly Traced[] {
  const isEtcdImage = ETCD_IMAGE.test(image.text);
  const hasProgram = command.length > 0 && !command[0]!.text.startsWith("-");
  // Bitnami's entry point rewrites the settings before it starts etcd.
  const isWrapped = isEtcdImage && /bitnami/.test(image.text) && entrypoint.length === 0;
  // etcd's own images have no entry point, so flags alone replace their command.
  const lacksProgram = /coreos|etcd-development|k8s/.test(image.text) && command.length > 0 && !hasProgram;
  if (isWrapped || (lacksProgram && entrypoint.length === 0)) {
    throw new CannotTell("image", image.text, startOf(image));
  }
  if (entrypoint.length > 0 || hasProgram) return [...entrypoint, ...command];
  if (hasUnresolved(image) && !isEtcdImage) requireResolved(image);
  return isEtcdImage ? [untraced("etcd"), ...command] : [];
}

/** `[ADDRESS:][OUTER:]INNER[/tcp]`, where both ports may be ranges: `127.0.0.1:2379-2380:2379-2380`. */
const PORTS =
  /^(?:(?<host>[\d.]+):(?=.*:))?(?:(?<outer>\d{0,5})(?:-\d+)?:)?(?<inner>\d{1,5})(?:-(?<last>\d{1,5}))?(?:\/(?<protocol>tcp|udp))?$/;
const RANGE_LENGTH_MAX = 100;

export function publishedPorts(word: Traced): PublishedPort[] {
  const { host = "", outer, inner, last = inner, protocol } = PORTS.exec(requireResolved(word))?.groups ?? {};
  const count = Number(last) - Number(inner) + 1;
  if (!(count >= 1 && count <= RANGE_LENGTH_MAX)) throw new CannotTell("setting", word.text, startOf(word));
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
