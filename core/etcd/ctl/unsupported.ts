// What only the real etcdctl has. It is refused by name, so that it is not taken for a typing error.

import { CtlFailure, type CtlWorld, EXIT } from "./step.ts";

/** A process adds some of them as its own commands. */
export const UNSUPPORTED_COMMANDS: readonly string[] = [
  ...["make-mirror", "migrate", "lock", "elect"],
  ...["auth", "user", "role", "check", "downgrade"],
];

const GLOBAL_FLAGS = ["-d", "--discovery-srv", "--discovery-srv-name", "--insecure-discovery"];
const COMMAND_FLAGS: Readonly<Record<string, readonly string[]>> = {
  get: ["--count-only", "--min-mod-rev", "--max-mod-rev", "--min-create-rev", "--max-create-rev"],
  watch: ["-i", "--interactive", "--progress-notify"],
  defrag: ["--data-dir"],
};

/** @throws CtlFailure if the words use a flag or a form that only the real etcdctl has. */
export function refuseUnsupported(command: string, words: readonly string[], world: CtlWorld): void {
  const end = words.indexOf("--");
  const flags = [...GLOBAL_FLAGS, ...Object.hasOwn(COMMAND_FLAGS, command) ? COMMAND_FLAGS[command]! : []];
  const flag = (end < 0 ? words : words.slice(0, end)).map((word) => word.split("=")[0]!)
    .find((name) => flags.includes(name));
  if (flag !== undefined) throw unsupported(flag, world);
  if (command === "watch" && end >= 0) throw unsupported("watch -- COMMAND", world);
}

export function unsupported(what: string, { program }: Pick<CtlWorld, "program">): CtlFailure {
  const next = program
    ? "get it from https://github.com/etcd-io/etcd/releases"
    : "start the members over TCP and paste it there";
  return new CtlFailure(`"${what}" needs the real etcdctl; ${next}`, EXIT.badFeature);
}
