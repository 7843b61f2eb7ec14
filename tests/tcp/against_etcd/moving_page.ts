// Runs the commands of docs/moving.md in a shell, at free ports.

import { freePorts, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import type { EtcdRelease } from "../../support/etcd_releases.ts";
import type { Bench } from "../../support/tools.ts";

const PAGE = Deno.readTextFileSync(new URL("../../../docs/moving.md", import.meta.url));
/** Deno's cache stays where it is while the shell has a home of its own. */
const DENO_DIR = Deno.env.get("DENO_DIR") ?? `${Deno.env.get("HOME")}/.cache/deno`;
/** The page's client ports: three of etcd, then three of Flotilla. */
const TYPED_PORTS = [2379, 22379, 32379, 3379, 4379, 5379];

const [functions = "", login = "", toFlotilla = "", toEtcd = ""] = [...PAGE.matchAll(/```sh\n([^]*?)```/g)]
  .map(([, block]) => block);
export const BLOCKS = { functions, login, toFlotilla, toEtcd };

/** Short timers, and no wait before each change. */
export const FAST_SETTINGS = Deno.args.includes("--as-typed") ? [] : [
  "--heartbeat-interval=50",
  "--election-timeout=500",
  "--strict-reconfig-check=false",
  "--snapshot-count=1000",
];

/** For each of the page's client ports, a free one and the next. */
export function pagePorts(): [number, number][] {
  const pairs: [number, number][] = [];
  while (pairs.length < TYPED_PORTS.length) {
    const [pair] = freePorts(1) as [[number, number]];
    if (pair[1] === pair[0] + 1) pairs.push(pair);
  }
  return pairs;
}

/** Resolves after the last command. The members that it has started run until the bench ends. */
export async function runCommands(
  bench: Bench,
  commands: string,
  { pairs, program, ourFlags }: Pick<EtcdRelease, "program" | "ourFlags"> & {
    readonly pairs: [number, number][];
  },
): Promise<void> {
  const here = commands
    .replace(/\b(?:\d?2|[345])379\b/g, (port) => String(pairs[TYPED_PORTS.indexOf(Number(port))]![0]))
    .replace(/ etcd$/gm, ["", program, ...FAST_SETTINGS].join(" "))
    .replace(/ bin\/etcd$/gm, ["$&", ...ourFlags, ...FAST_SETTINGS].join(" "));
  const script = `trap 'kill $(jobs -p)' EXIT\n${here}echo moved\nread -r`;
  const shell = new MemberProcess("bash", ["-c", script], { HOME: bench.root, DENO_DIR }, { stdin: "piped" });
  bench.keep({ kill: () => shell.kill("SIGTERM") });
  // Each replacement has its own deadline. As typed, six take about as long as one deadline.
  for (let count = 1; count <= commands.match(/^replace /gm)!.length; count++) {
    await shell.printed(new RegExp(`^(?:[^]*?removed from cluster){${count}}`));
  }
  await shell.printed(/^moved$/m);
}
