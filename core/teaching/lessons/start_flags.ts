// Reads the command lines of the bootstrap model's machines.

/** Removed before etcd's other flags are parsed: the model's era decides which of them exist. */
const DISCOVERY_FLAGS = [
  "discovery",
  "discovery-fallback",
  "discovery-srv",
  "discovery-token",
  "discovery-endpoints",
] as const;
export type DiscoveryFlag = (typeof DISCOVERY_FLAGS)[number];

const FLAG = /^--?([a-z-]+)(?:=(.*))?$/;

export function takeDiscoveryFlags(
  argv: readonly string[],
): { readonly plain: readonly string[]; readonly discovery: ReadonlyMap<DiscoveryFlag, string> } {
  const plain: string[] = [];
  const discovery = new Map<DiscoveryFlag, string>();
  for (let at = 0; at < argv.length; at++) {
    const [, name, value] = FLAG.exec(argv[at]!) ?? [];
    const flag = DISCOVERY_FLAGS.find((one) => one === name);
    if (flag === undefined) plain.push(argv[at]!);
    else discovery.set(flag, value ?? argv[++at] ?? "");
  }
  return { plain, discovery };
}

export function nameIn(argv: readonly string[]): string {
  return flagIn(argv, "name") ?? "default";
}

/** etcd's own default is the name followed by `.etcd`. */
export function dataDirIn(argv: readonly string[]): string {
  return flagIn(argv, "data-dir") || `${nameIn(argv)}.etcd`;
}

/** Reads one flag, even from a command line that etcd would refuse. As in Go, its last value counts. */
export function flagIn(argv: readonly string[], flag: string): string | undefined {
  return argv.flatMap((word, at) => {
    const [, name, value] = FLAG.exec(word) ?? [];
    return name === flag ? value ?? argv[at + 1] ?? [] : [];
  }).at(-1);
}

/** The discovery token, which is the last part of a v2 discovery URL. */
export function tokenIn(argv: readonly string[]): string {
  return flagIn(argv, "discovery-token") ?? flagIn(argv, "discovery")?.split("/").at(-1) ?? "";
}
