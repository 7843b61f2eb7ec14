// Models cluster bootstrap without a network: what happens when each machine starts with given flags. Data
// directories, the discovery service and DNS are in-memory maps. Flags, error messages and ids come from the
// code that starts a real member (core/etcd). There is no log or election: the model only reports when a
// majority is running. The "table" is the list of machines that the page shows.
//
// etcd: embed.Config.PeerURLsMapAndToken, etcdserver.NewServer, v2discovery (era "v2"), v3discovery (era
// "today").

import { type MemberConfig, parseCommandLine } from "../../etcd/flags.ts";
import { readInitialCluster } from "../../etcd/initial_cluster.ts";
import { shortId } from "../../base/ids.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import { memberIdFor } from "../../member/wire/etcd_ids.ts";
import type { Reason } from "../../base/reason.ts";
import { diagnoseMachine, type Machine } from "./start_diagnosis.ts";

/** The two versions of etcd's discovery: over the v2 API until 3.5, and only over v3 since 3.6. */
export type Era = "v2" | "today";

export type StartResult =
  /** The flags were refused; `output` has the reason. */
  | "refused"
  /** Registered; fewer members than the token's size have registered so far. */
  | "registered"
  /** Has its list of members; no majority of them runs yet. */
  | "waits"
  /** A majority of its cluster runs: a leader can be elected. */
  | "quorum"
  /** Runs, but the members at the URLs in its flags belong to another cluster. */
  | "stranger"
  /** Runs on its existing data; the initial flags were ignored. */
  | "restarted"
  /** More members than the size of the discovery token: it became a v2 proxy, or was refused. */
  | "proxy"
  | "full";

export interface StartOutcome {
  readonly kind: "start";
  readonly name: string;
  readonly method: "static" | "discovery" | "dns";
  readonly era: Era;
  readonly result: StartResult;
  /** The cluster's id; empty when the machine belongs to none. */
  readonly clusterId: string;
  /** The number of that cluster's members that run, and of all its members. */
  readonly runningCount: number;
  readonly memberCount: number;
  /** initial-* flags that a restart ignored. */
  readonly ignoredFlags: readonly string[];
  /** The output for the operator, one line each, in etcd's words where etcd has a message. */
  readonly output: readonly string[];
}

/** A machine on the page's table, as plain data. */
export interface MachineView
  extends
    Pick<StartOutcome, "name" | "clusterId" | "runningCount" | "memberCount" | "ignoredFlags" | "output"> {
  readonly dataDir: string;
  /** Flags and values of its last start, or of the next one. */
  readonly argv: readonly string[];
  readonly state:
    /** Not started yet. */
    | "ready"
    | "refused"
    /** Registered with discovery, waiting for the other members. */
    | "registered"
    /** It runs, but the members in its flags belong to another cluster. */
    | "stranger"
    | "proxy"
    | "runs"
    | "stopped";
  /** The member id in its data directory; empty while there is no directory. */
  readonly id: string;
  /** What a real member would say now: the sentences of each finding. */
  readonly diagnosis: readonly (readonly Reason[])[];
  /** Of its last start. */
  readonly result: StartResult | null;
}

interface Registry {
  size: number;
  /** In the order of registration: member id, and `name=url` pairs. */
  readonly entries: { readonly id: string; readonly text: string }[];
}

/** Removed before etcd's other flags are parsed: members of this release do not support them. */
const DISCOVERY_FLAGS = [
  "discovery",
  "discovery-fallback",
  "discovery-srv",
  "discovery-token",
  "discovery-endpoints",
] as const;
type DiscoveryFlag = (typeof DISCOVERY_FLAGS)[number];

export class StartModel {
  era: Era = "v2";
  /** By data directory: the data in a directory takes precedence over the flags. */
  readonly #machines = new Map<string, Machine>();
  readonly #registries = new Map<string, Registry>();
  /** SRV records by service name: targets in the order they were added. */
  readonly #srv = new Map<string, string[]>();

  /** The machines on the table, by data directory, in the order in which they were added. */
  readonly #table = new Map<
    string,
    { readonly argv: readonly string[]; readonly outcome: StartOutcome | null }
  >();

  /** Adds a machine with these flags to the table, for the reader to edit and start. */
  offer(argv: readonly string[]): void {
    this.#table.set(dataDirIn(argv), { argv, outcome: null });
  }

  /** Stops all machines and removes them from the table. Their data directories stay. */
  clear(): void {
    for (const machine of this.#machines.values()) machine.runs = false;
    this.#table.clear();
  }

  /** Every machine on the table, as it is now. */
  table(): readonly MachineView[] {
    return [...this.#table].map(([dataDir, { argv, outcome }]) => {
      const machine = this.#machines.get(dataDir);
      return {
        name: nameIn(argv),
        dataDir,
        argv,
        state: stateOf(machine, outcome),
        id: machine?.id ?? "",
        diagnosis: machine?.runs ? diagnoseMachine(machine, [...this.#machines.values()]) : [],
        result: outcome?.result ?? null,
        ignoredFlags: outcome?.ignoredFlags ?? [],
        output: outcome?.output ?? [],
        ...(machine ? this.#countsOf(machine) : { clusterId: "", runningCount: 0, memberCount: 0 }),
      };
    });
  }

  /** Discovery's lists, by token. */
  get registries(): ReadonlyMap<
    string,
    { readonly size: number; readonly entries: readonly { readonly text: string }[] }
  > {
    return this.#registries;
  }

  /** SRV records: their targets, by service. */
  get zone(): ReadonlyMap<string, readonly string[]> {
    return this.#srv;
  }

  /** Starts etcd with these arguments, as a shell would pass them. */
  start(argv: readonly string[]): StartOutcome {
    const outcome = this.#start(argv);
    this.#table.set(dataDirIn(argv), { argv, outcome });
    return outcome;
  }

  /**
   * Removes a data directory: the next start there creates a new member.
   * @returns why it had no effect, or null.
   */
  removeData(dataDir: string): string | null {
    if (this.#machines.get(dataDir)?.runs) return `${dataDir} is in use`;
    return this.#machines.delete(dataDir) ? null : `${dataDir}: no such directory`;
  }

  #start(argv: readonly string[]): StartOutcome {
    const { plain, discovery } = takeDiscoveryFlags(argv);
    const method = discovery.has("discovery-srv") ? "dns" : discovery.size > 0 ? "discovery" : "static";
    const config = parseCommandLine(plain, new Map());
    const outcome = (
      name: string,
      result: StartResult,
      output: readonly string[],
      more: Partial<StartOutcome> = {},
    ): StartOutcome => ({
      kind: "start",
      name,
      method,
      era: this.era,
      result,
      clusterId: "",
      runningCount: 0,
      memberCount: 0,
      ignoredFlags: [],
      output,
      ...more,
    });
    if (config.kind === "errors") return outcome(nameIn(argv), "refused", config.errors);
    if (config.kind !== "config") return outcome(nameIn(argv), "refused", ["expected flags of a member"]);
    const { name } = config;

    const known = this.#machines.get(config.dataDir);
    if (known?.runs) return outcome(name, "refused", [`${config.dataDir} is in use: ${name} runs already`]);
    if (known) {
      known.runs = known.isRestart = true;
      known.flags = config;
      const ignored = config.initialFlagsGiven.map((flag) => `--${flag.replace(/^--/, "")}`);
      const output = [
        `the data directory ${config.dataDir} says who this is: member ${shortId(known.id)}`,
        ...(ignored.length > 0 ? [`not looked at on a restart: ${ignored.join(" ")}`] : []),
      ];
      return outcome(name, "restarted", output, { ...this.#countsOf(known), ignoredFlags: ignored });
    }

    if (method === "discovery") return this.#discover(config, discovery, outcome);
    const initial = method === "dns" ? this.#initialFromDns(config, discovery.get("discovery-srv")!) : config;
    if (typeof initial === "string") return outcome(name, "refused", [initial]);
    return this.#join(initial, outcome);
  }

  /**
   * Stops a machine; its data directory stays.
   * @returns why it had no effect, or null.
   */
  kill(dataDir: string): string | null {
    const machine = this.#machines.get(dataDir) ?? this.#machines.get(`${dataDir}.etcd`);
    if (!machine?.runs) return `nothing runs on ${dataDir}`;
    machine.runs = false;
    return null;
  }

  /** Sets the number of members for a token. (PUT …/_config/size) */
  setSize(token: string, size: number): void {
    this.#registries.set(token, { size, entries: this.#registries.get(token)?.entries ?? [] });
  }

  /** Creates a token like those of the public service: 40 hex digits, different each time. */
  newToken(size: number): string {
    const count = this.#registries.size;
    const token = [0, 1, 2].map((i) => memberIdFor([`${i}`], `token ${count}`)).join("").slice(0, 40);
    this.setSize(token, size);
    return token;
  }

  registry(token: string): { readonly size: number; readonly entries: readonly string[] } | null {
    const found = this.#registries.get(token);
    return found ? { size: found.size, entries: found.entries.map(({ id, text }) => `${id} ${text}`) } : null;
  }

  /**
   * Adds an SRV record.
   * @param target `host:port`.
   */
  addSrv(service: string, target: string): void {
    this.#srv.set(service, [...this.#srv.get(service) ?? [], target]);
  }

  #join(config: MemberConfig, outcome: Outcome): StartOutcome {
    const initial = readInitialCluster(config);
    if (initial.kind === "errors") return outcome(config.name, "refused", initial.errors);
    const machine: Machine = {
      id: initial.self,
      clusterId: initial.clusterId,
      members: initial.members,
      peerUrls: initial.members.find(({ id }) => id === initial.self)!.peerUrls,
      flags: config,
      isRestart: false,
      runs: true,
    };
    this.#machines.set(config.dataDir, machine);
    const counts = this.#countsOf(machine);
    const { runningCount, memberCount } = counts;
    const who = `${config.name} is member ${shortId(initial.self)} of cluster ${shortId(initial.clusterId)}`;
    const listedUrls = initial.members.flatMap(({ peerUrls }) => peerUrls);
    const other = [...this.#machines.values()].find((one) =>
      one.runs && one.clusterId !== machine.clusterId &&
      one.peerUrls.some((url) => listedUrls.includes(url))
    );
    // A minority does not keep the majority from electing a leader, whichever of them started first.
    if (other && runningCount < majorityOf(memberCount)) {
      const output = `request cluster ID mismatch: ${
        listedUrls.find((url) => other.peerUrls.includes(url))
      } ` +
        `belongs to cluster ${shortId(other.clusterId)}`;
      return outcome(config.name, "stranger", [who, output], counts);
    }
    const quorum = majorityOf(memberCount);
    const has = runningCount >= quorum;
    const output = `${runningCount} of ${memberCount} run, ${quorum} are needed: ${
      has ? "a leader can be elected" : "waits for the others"
    }`;
    return outcome(config.name, has ? "quorum" : "waits", [who, output], counts);
  }

  #discover(
    config: MemberConfig,
    flags: ReadonlyMap<DiscoveryFlag, string>,
    outcome: Outcome,
  ): StartOutcome {
    const { name } = config;
    const { era } = this;
    if (era === "today" && flags.has("discovery")) {
      return outcome(name, "refused", [
        "--discovery was the v2 way and is gone; give --discovery-token and --discovery-endpoints",
      ]);
    }
    if (era === "today" && flags.get("discovery-fallback") === "proxy") {
      return outcome(name, "refused", [
        'unknown value "proxy" for --discovery-fallback; only "exit" is left',
      ]);
    }
    const token = era === "v2"
      ? (flags.get("discovery") ?? "").split("/").at(-1)!
      : flags.get("discovery-token") ?? "";
    const registry = this.#registries.get(token);
    if (!registry) return outcome(name, "refused", ["discovery: size key not found"]);
    const id = memberIdFor(config.advertisePeerUrls, token);
    if (registry.entries.some((entry) => entry.id === id)) {
      return outcome(name, "refused", ["discovery: found duplicate id"]);
    }
    if (registry.entries.length >= registry.size) {
      if (era === "v2" && flags.get("discovery-fallback") !== "exit") {
        return outcome(name, "proxy", ["discovery cluster full, falling back to proxy"]);
      }
      return outcome(name, "full", ["discovery: cluster is full"]);
    }
    registry.entries.push({
      id,
      text: config.advertisePeerUrls.map((url) => `${name}=${url}`).join(","),
    });
    const initialCluster = registry.entries.map(({ text }) => text).join(",");
    const missing = registry.size - registry.entries.length;
    this.#waiting.set(token, [...this.#waiting.get(token) ?? [], config]);
    if (missing > 0) {
      const output = `found ${registry.entries.length} peer(s), waiting for ${missing} more`;
      return outcome(name, "registered", [output], { memberCount: registry.size });
    }
    // This was the last missing member: now all of them get the list and start with it.
    const starts = this.#waiting.get(token)!.map((one) =>
      this.#join({ ...one, initialCluster, initialClusterToken: token }, outcome)
    );
    this.#waiting.get(token)!.forEach(({ dataDir }, at) => {
      const { argv } = this.#table.get(dataDir) ?? { argv: [] };
      this.#table.set(dataDir, { argv, outcome: starts[at]! });
    });
    return starts.at(-1)!;
  }

  readonly #waiting = new Map<string, readonly MemberConfig[]>();

  #initialFromDns(config: MemberConfig, domain: string): MemberConfig | string {
    const service = `_etcd-server._tcp.${domain}`;
    const targets = this.#srv.get(service) ?? [];
    if (targets.length === 0) return `error querying DNS SRV records for ${service}: no such host`;
    const own = (url: string) => config.advertisePeerUrls.includes(url);
    if (!targets.some((target) => own(`http://${target}`))) {
      return `cannot find local etcd member "${config.name}" in SRV records`;
    }
    // The zone has no names for the other members, so etcd numbers them.
    const initialCluster = targets.map((target, place) => {
      const url = `http://${target}`;
      return `${own(url) ? config.name : place}=${url}`;
    }).join(",");
    return { ...config, initialCluster };
  }

  #countsOf(machine: Machine): Pick<StartOutcome, "clusterId" | "runningCount" | "memberCount"> {
    const { clusterId } = machine, memberIds = machine.members.map(({ id }) => id);
    const running = [...this.#machines.values()].filter((one) =>
      one.runs && one.clusterId === clusterId && memberIds.includes(one.id)
    );
    return { clusterId, runningCount: running.length, memberCount: memberIds.length };
  }
}

type Outcome = (
  name: string,
  result: StartResult,
  output: readonly string[],
  more?: Partial<StartOutcome>,
) => StartOutcome;

const FLAG = /^--?([a-z-]+)(?:=(.*))?$/;

function takeDiscoveryFlags(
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

function nameIn(argv: readonly string[]): string {
  return flagIn(argv, "name") ?? "default";
}

/** etcd's own default is the name followed by `.etcd`. */
function dataDirIn(argv: readonly string[]): string {
  return flagIn(argv, "data-dir") || `${nameIn(argv)}.etcd`;
}

/** Reads one flag, even from a command line that etcd would refuse. As in Go, its last value counts. */
function flagIn(argv: readonly string[], flag: string): string | undefined {
  return argv.flatMap((word, at) => {
    const [, name, value] = FLAG.exec(word) ?? [];
    return name === flag ? value ?? argv[at + 1] ?? [] : [];
  }).at(-1);
}

function stateOf(machine: Machine | undefined, outcome: StartOutcome | null): MachineView["state"] {
  if (machine) return !machine.runs ? "stopped" : outcome?.result === "stranger" ? "stranger" : "runs";
  switch (outcome?.result) {
    case "registered":
    case "proxy":
      return outcome.result;
    case "refused":
    case "full":
      return "refused";
    default:
      return "ready";
  }
}
