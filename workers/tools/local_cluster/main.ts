// `flotilla cluster`: runs a cluster of real processes from one terminal, and breaks it from another.

import { FLOTILLA } from "#core/base/command_name.ts";
import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import type { Placement } from "#core/cluster/sites/placement.ts";
import { parsePlacement, printPlacement } from "#core/cluster/sites/placement_text.ts";
import type { Language } from "#core/base/language.ts";
import { pathOf } from "../../command/project.js";
import { exists } from "../../deno/disk/files.ts";
import { helpOf } from "../../command/flags/flags.js";
import { type ArgumentsOf, defineCommand, expect, LANG_FLAG, runTool, UsageError } from "../cli/tool.ts";
import { askRunner, CONTROL_PORT, isListening } from "./run/control_port.ts";
import { ClusterError } from "./text/cluster_error.ts";
import { ClusterOperator } from "./managed/cluster_operator.ts";
import { execWithCluster } from "./commands/exec.ts";
import { voterShortage } from "./readiness.ts";
import { performOnExternal } from "./run/member_request.ts";
import { localClusterOf } from "./managed/placed_cluster.ts";
import { procfileCluster, procfileOf, readProcfile } from "./procfile/procfile_cluster.ts";
import { loadRoster } from "./managed/roster_file.ts";
import { VERBS } from "./run/run_request.ts";
import { runCluster } from "./commands/start.ts";
import { dataLocation } from "./managed/startup.ts";
import { viewCluster } from "./commands/view.ts";
import { RUN } from "./text/sentences.ts";
import { phraseIn } from "./text/sentences_zh.ts";
import { languageAt } from "../../deno/process/language.ts";

const CLUSTER = defineCommand({
  name: `${FLOTILLA} cluster`,
  usage: [
    "start [--members N | --sites PLACEMENT] [FLAGS] [PROCESS…] [-- ETCD_FLAG…]",
    "exec [--members N | --sites PLACEMENT] [FLAGS] [-- ETCD_FLAG…] -- COMMAND…",
    "run COMMAND…",
    "view [ADDRESS,…]",
    "check",
  ],
  about:
    `start runs a cluster on this machine until Ctrl-C: three members, as in etcd's tutorials, or the processes of the
Procfile in this folder, where etcd and bin/etcd stand for Flotilla's member. check validates that Procfile.

exec runs COMMAND against a temporary cluster on free ports, and returns its exit code. COMMAND finds the members
in $ETCDCTL_ENDPOINTS, and can use run.

view opens the live view of members that you started yourself, by default those that run finds.

run controls the cluster from another terminal. A and B are sites, members, or the word leader:
  fail A, recover A      kill its processes, or start them again
  pause A, resume A      freeze its processes, or let them continue
  wipe A                 kill its processes and delete their data
  isolate A, cut A B     partition it from all others, or from B
  delay A B 100ms        add latency to each direction
  heal [A B]             remove all partitions and delays, or those between A and B
  add [SITE], promote A  add and start a member, or make a learner a voter
  remove A               remove it from the cluster and delete its data
  stop|start|restart A…  control members or Procfile processes; stop sends SIGTERM
  wait                   wait until there is a leader
  list, status           print the processes, or the members with the leader and faults

Members that you started yourself on this machine take isolate, cut, delay, heal, wait and status. etcd's
own, and those behind a login or client certificates, take only status and wait.`,
  operandsMax: Infinity,
  takesProgram: true,
  flags: {
    members: { value: "N", range: [1, MEMBER_COUNT_MAX], help: "number of members, in one site" },
    sites: {
      value: "PLACEMENT",
      help: "members per site, as for sizing: 2+2+1, 3+1L or room1=2,room2=2,room3=1",
    },
    rtt: { value: "LIST", help: "round trips between the sites in ms, such as A-B=2,A-C=30,B-C=30" },
    etcd: { value: "PATH", help: "run this etcd instead of Flotilla's members" },
    "first-port": {
      value: "PORT",
      range: [1_024, 65_500],
      help: "use three ports per member from here on, instead of the tutorials' ports",
    },
    open: { help: "open the cluster's page in the browser" },
    "no-open": { help: "view: print the address, and do not open a browser" },
    "raw-logs": {
      help: "start: print the members' logs on a terminal too, instead of one line for each event",
    },
    json: { help: "start, run status, run wait: print the members, the leader and the faults as JSON" },
    lang: {
      choices: LANG_FLAG.lang.choices,
      ignores: LANG_FLAG.lang.ignores,
      help: "start, run, view: language of the output; at a terminal, the locale sets it",
    },
    learner: { help: "run add: add a learner" },
    user: {
      value: "NAME:PASSWORD",
      help:
        "run add, promote, remove, status, wait: the login, if authentication is on (default: $ETCDCTL_USER)",
    },
    f: { value: "FILE", help: "the Procfile" },
    p: {
      value: "PORT",
      range: [0, 65_535],
      help: `control port; 0 picks a free one (default: $GOREMAN_RPC_PORT, or ${CONTROL_PORT})`,
    },
  },
});
type Flags = ArgumentsOf<typeof CLUSTER>["flags"];

async function main({ flags, operands, program }: ArgumentsOf<typeof CLUSTER>): Promise<number> {
  const passed = program ?? [];
  const isForEtcd = passed[0]?.startsWith("-") ?? false;
  const [verb, ...rest] = operands[0] === "exec" || isForEtcd ? operands : [...operands, ...passed];
  if (verb === undefined || verb === "help") {
    console.log(helpOf(CLUSTER));
    return 0;
  }
  const port = flags.p ?? Number(Deno.env.get("GOREMAN_RPC_PORT") ?? CONTROL_PORT);
  expect(Number.isInteger(port) && port >= 0 && port <= 65_535, "GOREMAN_RPC_PORT must be a port");
  expect(!flags.learner || (verb === "run" && rest[0] === "add"), "--learner applies only to run add");
  expect(flags.user === null || verb === "run", "--user applies only to run");
  expect(!isForEtcd || verb === "start" || verb === "exec", "only start and exec take etcd's flags");
  const isTranslated = ["start", "run", "view"].includes(verb);
  expect(flags.lang === null || isTranslated, "--lang applies only to start, run and view");
  // A script may read either stream.
  const isAllOnTerminal = isTranslated && Deno.stderr.isTerminal();
  const language = flags.lang ?? (isAllOnTerminal ? languageAt(Deno.stdout) : "en");
  try {
    switch (verb) {
      case "check":
        console.log(
          `valid procfile detected (${
            readProcfile(procfileOf(flags.f)).entries.map(({ name }) => name).sort().join(", ")
          })`,
        );
        return 0;
      case "start":
        return await start(flags, { port, language }, rest, isForEtcd ? passed : []);
      case "exec": {
        const end = isForEtcd ? [...passed, "--"].indexOf("--") : -1;
        expect(rest.length === 0 && end + 1 < passed.length, "exec needs a command after --");
        return await exec(flags, passed.slice(0, Math.max(0, end)), passed.slice(end + 1));
      }
      case "view":
        return await viewCluster(rest, { opensPage: !flags["no-open"], language });
      case "run":
        return await run(flags, { port, language }, rest);
      default:
        throw new UsageError(`unknown command "${verb}"`);
    }
  } catch (error) {
    if (!(error instanceof ClusterError)) throw error;
    // An error that exists only in English keeps its English label.
    console.error(phraseIn(error.reason.kind === "" ? "en" : language)(RUN.error(error.reason)));
    return 1;
  }
}

async function start(
  flags: Flags,
  { port: controlPort, language }: { port: number; language: Language },
  names: readonly string[],
  etcdFlags: readonly string[],
): Promise<number> {
  const isAsked = [flags.members, flags.sites, flags.rtt, flags.etcd, flags["first-port"]].some((flag) =>
    flag !== null
  );
  expect(!isAsked || flags.f === null, "-f cannot be combined with placement flags");
  const file = procfileOf(flags.f);
  // The project's own Procfile has the tutorials' three members, but no relays.
  const isPlaced = isAsked || (flags.f === null && file === pathOf("Procfile"));
  expect(
    isPlaced || etcdFlags.length === 0,
    `write etcd's flags in ${file}, or ignore that file with --members 3`,
  );
  const operator = isPlaced ? placed(flags, etcdFlags) : await procfileCluster(file, outputOf(flags));
  const { runner, members } = operator.cluster;
  const asked = names.map((name) =>
    runner.names.includes(name)
      ? name
      : operator.status.members.find((member) => member.name === name)?.process ?? name
  );
  const unknown = asked.filter((name) => !runner.names.includes(name));
  if (unknown.length > 0) {
    throw new ClusterError(`unknown proc: ${unknown.join(", ")}; there are ${runner.names.join(", ")}`);
  }
  for (const { name, process } of members) if (asked.includes(process)) operator.refuseIfWiped(name);
  const wiped = members.filter((member) => operator.wiped.has(member)).map(({ process }) => process);
  return await runCluster(operator, {
    processes: runner.names.filter((name) => asked.length > 0 ? asked.includes(name) : !wiped.includes(name)),
    controlPort,
    needsPortFlag: flags.p !== null || controlPort === 0,
    opensPage: flags.open,
    isJson: flags.json,
    language,
    isPlain: members.length > 0 && !flags["raw-logs"] &&
      (flags.json ? Deno.stderr : Deno.stdout).isTerminal(),
    write: outputOf(flags).write,
  });
}

function placed(flags: Flags, etcdFlags: readonly string[]): ClusterOperator {
  const { etcd, "first-port": firstPort } = flags;
  const placement = placementOf(flags);
  // Each kind of cluster keeps its data in a folder of its own, because a data directory remembers its peers.
  const kind = [printPlacement(placement), etcd && "etcd", firstPort].filter(Boolean).join("-");
  const isTutorial = kind === "3";
  const folder = isTutorial ? "." : `cluster-${kind}.flotilla`;
  const roster = loadRoster(folder);
  const defaultFlags = isTutorial ? ["--enable-pprof"] : ["--pre-vote"];
  const cluster = localClusterOf(placement, {
    etcd,
    firstPort,
    folder,
    roster,
    defaultFlags,
    flags: etcdFlags,
    ...outputOf(flags),
  });
  const operator = new ClusterOperator(cluster);
  const { members } = cluster;
  const wiped = roster === null ? [] : members.filter(({ dataDir }) => !exists(dataDir));
  for (const member of wiped) operator.wiped.add(member);
  const withData = operator.status.members.map((one) => ({
    ...one,
    running: !operator.status.wiped.includes(one.name),
  }));
  if (voterShortage({ members: withData, cuts: [] }) === null) return operator;
  throw new ClusterError(
    `the data of ${operator.status.wiped.join(", ")} is gone, and the other members are not a quorum; ` +
      `move ${dataLocation(cluster)} elsewhere to start over: it may hold the last copy`,
  );
}

function exec(flags: Flags, etcdFlags: readonly string[], command: readonly string[]): Promise<number> {
  const unused = (["first-port", "open", "raw-logs", "json", "f"] as const).find((name) => flags[name]);
  expect(unused === undefined, `${unused === "f" ? "-" : "--"}${unused} does not apply to exec`);
  const options = {
    etcd: flags.etcd,
    flags: etcdFlags,
    defaultFlags: ["--pre-vote"],
    controlPort: flags.p ?? 0,
  };
  return execWithCluster(command, placementOf(flags), options);
}

async function run(
  flags: Flags,
  { port, language }: { port: number; language: Language },
  words: readonly string[],
): Promise<number> {
  const [verb] = words;
  if (verb === undefined) {
    throw new ClusterError(RUN.needsVerb());
  }
  expect(
    !flags.json || verb === "status" || verb === "wait",
    "--json applies only to run status, run wait and start",
  );
  const switches = (["json", "learner"] as const).filter((name) => flags[name]).map((name) => `--${name}`);
  const user = ["add", "promote", "remove", "status", "wait"].includes(verb)
    ? flags.user ?? Deno.env.get("ETCDCTL_USER")
    : null;
  const [, name, password = Deno.env.get("ETCDCTL_PASSWORD") ?? ""] =
    /^([^:]+)(?::(.*))?$/s.exec(user ?? "") ?? [];
  const login = name === undefined ? undefined : { name, password };
  const request = [...words, ...switches], options = { login, language, onWait: console.error };
  const isRunnerMeant = flags.p !== null || Deno.env.has("GOREMAN_RPC_PORT") || !VERBS.includes(verb) ||
    await isListening(port);
  const external = isRunnerMeant ? null : await performOnExternal(request, options);
  for (const line of external?.map(phraseIn(language)) ?? await askRunner(port, request, options)) {
    console.log(line);
  }
  return 0;
}

function placementOf({ members, sites, rtt }: Flags): Placement {
  expect(members === null || sites === null, "give --members or --sites, not both");
  const parsed = parsePlacement(sites ?? String(members ?? 3), rtt ?? "");
  if (!parsed.ok) throw new UsageError(parsed.error.text);
  return parsed.placement;
}

/** With --json, standard output has nothing but the JSON. */
function outputOf({ json }: Flags) {
  const write = (line: string) => json ? console.error(line) : console.log(line);
  return { write, isColoured: (json ? Deno.stderr : Deno.stdout).isTerminal() && !Deno.noColor };
}

await runTool(CLUSTER, main);
