// `deno task cluster`: runs a cluster of real processes from one terminal, and breaks it from another.

import { delimiter, dirname, join, resolve } from "node:path";
import { parseEnv } from "node:util";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";
import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { parsePlacement, printPlacement } from "#core/cluster/placement_text.ts";
import { pathOf } from "../../command/project.js";
import { exists } from "../../deno/files.ts";
import { readTextFile, type TextFile } from "../../deno/text_file.ts";
import { helpOf } from "../cli/command.js";
import { type ArgumentsOf, defineCommand, expect, runTool, UsageError } from "../cli/tool.ts";
import { askRunner, CONTROL_PORT } from "./cluster_control.ts";
import { ClusterRunner } from "./cluster_runner.ts";
import { ClusterError, LocalCluster } from "./local_cluster.ts";
import { membersOfProcfile } from "./members.ts";
import { localClusterOf } from "./placed_cluster.ts";
import { checkCommands, parseProcfile, type Procfile, shellCommandOf } from "./procfile.ts";
import { runCluster } from "./start.ts";

const CLUSTER = defineCommand({
  name: "deno task cluster",
  usage: ["start [--members N | --sites PLACEMENT] [FLAGS] [PROCESS…]", "run COMMAND…", "check"],
  about:
    `start runs a cluster on this machine until Ctrl-C: three members, as in etcd's tutorials, or the processes of the
Procfile in this folder, where etcd and bin/etcd stand for Flotilla's member. check validates that Procfile.

run controls the cluster from another terminal. A and B are sites or members:
  fail A, recover A      kill its processes, or start them again
  isolate A, cut A B     partition it from all others, or from B
  delay A B 100ms        add latency to each direction
  heal [A B]             remove all partitions and delays, or those between A and B
  stop|start|restart M…  control members or Procfile processes; stop sends SIGTERM
  list, status [--json]  print the processes, or their state`,
  operandsMax: Infinity,
  flags: {
    members: { value: "N", range: [1, MEMBER_COUNT_MAX], help: "number of members, in one site" },
    sites: { value: "PLACEMENT", help: "members per site, as for sizing: 2+2+1, 3+1L or fra=2,ams=2,lon=1" },
    rtt: { value: "LIST", help: "round trips between the sites in ms, such as A-B=2,A-C=30,B-C=30" },
    etcd: { value: "PATH", help: "run this etcd instead of Flotilla's members" },
    "first-port": {
      value: "PORT",
      range: [1_024, 65_500],
      help: "use three ports per member from here on, instead of the tutorials' ports",
    },
    open: { help: "open the cluster's page in the browser" },
    json: { help: "run status: print the members and their faults as JSON" },
    f: { value: "FILE", help: "the Procfile" },
    p: {
      value: "PORT",
      range: [0, 65_535],
      help: `control port (default: $GOREMAN_RPC_PORT, or ${CONTROL_PORT})`,
    },
  },
});
type Flags = ArgumentsOf<typeof CLUSTER>["flags"];

const OUTPUT = {
  write: (line: string) => console.log(line),
  isColoured: Deno.stdout.isTerminal() && !Deno.noColor,
};

async function main({ flags, operands: [verb, ...rest] }: ArgumentsOf<typeof CLUSTER>): Promise<number> {
  if (verb === undefined || verb === "help") {
    console.log(helpOf(CLUSTER));
    return 0;
  }
  const port = flags.p ?? Number(Deno.env.get("GOREMAN_RPC_PORT") ?? CONTROL_PORT);
  expect(Number.isInteger(port) && port >= 0 && port <= 65_535, "GOREMAN_RPC_PORT must be a port");
  try {
    switch (verb) {
      case "check": {
        const names = valid(readProcfile(procfileOf(flags.f))).entries.map(({ name }) => name).sort();
        console.log(`valid procfile detected (${names.join(", ")})`);
        return 0;
      }
      case "start":
        return await start(flags, port, rest);
      case "run":
        expect(!flags.json || rest[0] === "status", "--json applies only to run status");
        return await control(port, flags.json ? [...rest, "--json"] : rest);
      default:
        throw new UsageError(`unknown command "${verb}"`);
    }
  } catch (error) {
    if (!(error instanceof ClusterError)) throw error;
    return fail(error.message);
  }
}

async function start(flags: Flags, controlPort: number, names: readonly string[]): Promise<number> {
  const isAsked = [flags.members, flags.sites, flags.rtt, flags.etcd, flags["first-port"]].some((flag) =>
    flag !== null
  );
  expect(!isAsked || flags.f === null, "-f cannot be combined with placement flags");
  const file = procfileOf(flags.f);
  // The project's own Procfile has the tutorials' three members, but no relays.
  const isPlaced = isAsked || (flags.f === null && file === pathOf("Procfile"));
  const cluster = isPlaced ? placed(flags) : ofProcfile(file);
  const all = cluster.runner.names;
  const unknown = names.filter((name) => !all.includes(name));
  if (unknown.length > 0) return fail(`unknown proc: ${unknown.join(", ")}; there are ${all.join(", ")}`);
  return await runCluster(cluster, {
    processes: names.length > 0 ? names : all,
    controlPort,
    runCommand: `deno task cluster ${flags.p === null ? "" : `-p ${flags.p} `}run`,
    opensPage: flags.open,
    needsAll: isPlaced,
  });
}

function placed({ members, sites, rtt, etcd, "first-port": firstPort }: Flags): LocalCluster {
  expect(members === null || sites === null, "give --members or --sites, not both");
  const parsed = parsePlacement(sites ?? String(members ?? 3), rtt ?? "");
  if (!parsed.ok) throw new UsageError(parsed.error.text);
  // Each kind of cluster keeps its data in a folder of its own, because a data directory remembers its peers.
  const kind = [printPlacement(parsed.placement), etcd && "etcd", firstPort].filter(Boolean).join("-");
  const isTutorial = kind === "3";
  return localClusterOf(parsed.placement, {
    etcd,
    firstPort,
    folder: isTutorial ? "." : `cluster-${kind}.flotilla`,
    flags: isTutorial ? ["--enable-pprof"] : ["--pre-vote"],
    ...OUTPUT,
  });
}

function ofProcfile(file: string): LocalCluster {
  const { entries } = valid(readProcfile(file));
  const runner = new ClusterRunner({
    entries: entries.map(({ name, command }) => ({ name, command: shellCommandOf(command) })),
    cwd: Deno.cwd(),
    env: {
      ...Object.fromEntries(valid(variablesBeside(file))),
      PATH: `${pathOf("bin")}${delimiter}${Deno.env.get("PATH") ?? ""}`,
      DENO: Deno.execPath(),
    },
    ...OUTPUT,
  });
  return new LocalCluster(runner, membersOfProcfile(entries));
}

function valid<T extends object>(result: T | Refusal): T {
  if ("remedy" in result) throw new ClusterError(`${result.message}; ${result.remedy}`);
  return result;
}

async function control(port: number, words: readonly string[]): Promise<number> {
  if (words.length === 0) {
    return fail("run needs a command, such as status or fail infra1; --help lists them");
  }
  const lines = await askRunner(port, words);
  if (lines === null) {
    return fail(
      `no cluster answers "${
        words[0]
      }" on 127.0.0.1:${port}; start one with deno task cluster start, or name its ` +
        "control port with -p",
    );
  }
  const last = lines.at(-1)!;
  for (const line of lines.slice(0, -1)) console.log(line);
  if (last === "ok") return 0;
  console.error(last);
  return 1;
}

function readProcfile(path: string): Procfile | Refusal {
  let file: TextFile | Refusal;
  try {
    file = readTextFile(path);
  } catch (cause) {
    return refusal(
      `cannot read ${path}: ${errorText(cause)}`,
      "name the Procfile with -f",
    );
  }
  if (file.kind === "refused") return file;
  const procfile = parseProcfile(path, file.text);
  if (procfile.kind === "refused") return procfile;
  return checkCommands(path, procfile) ?? procfile;
}

/** The variables of the .env beside a Procfile, as goreman and foreman take them. Those of the shell come first. */
function variablesBeside(procfile: string): ReadonlyMap<string, string> | Refusal {
  const path = join(dirname(procfile), ".env");
  if (!exists(path)) return new Map();
  try {
    const file = readTextFile(path);
    if (file.kind === "refused") return file;
    const variables = Object.entries(parseEnv(file.text)).map(([name, value]) =>
      [name, value ?? ""] as const
    );
    return new Map(variables.filter(([name]) => Deno.env.get(name) === undefined));
  } catch (cause) {
    return refusal(
      `cannot read ${path}: ${(cause as Error).message}`,
      "make it a file that this user can read",
    );
  }
}

/** The named file, or the Procfile of the user's folder; where there is none, the tutorials' three members. */
function procfileOf(named: string | null): string {
  const file = resolve(named ?? "Procfile");
  return named === null && !exists(file) ? pathOf("Procfile") : file;
}

function fail(message: string): number {
  console.error(`error: ${message}`);
  return 1;
}

await runTool(CLUSTER, main);
