// Programs that check whether a machine or a member answers.

import { parseUrl } from "#core/etcd/flags/urls.ts";
import { RELEASES } from "#core/member/release.ts";
import type { EtcdProcess } from "../machines/etcd_process.ts";
import type { Machine } from "../machines/machine.ts";
import { metricsText } from "../machines/metrics.ts";
import { unescaped } from "./format.ts";
import {
  fail,
  pathIn,
  print,
  printLines,
  type Program,
  type ProgramCall,
  type ProgramRun,
  readOptions,
  type ShellRun,
  type ShellWorld,
  table,
  write,
} from "./program.ts";
import { processesOf } from "./processes.ts";

const SECOND_MS = 1_000;
/** `ping` without -c ends by Ctrl+C. */
const PINGS_MAX = 10_000;
const COULD_NOT_CONNECT = 7;
const TIMED_OUT = 28;
/** The address shown for clients that run on none of the machines. */
const CLIENTS_ADDRESS = "10.0.2.20";

/** Resolves an ssh host. On failure, prints ssh's error and returns null. */
export function* reach({ site, machine: here }: ShellWorld, name: string): ShellRun<Machine | null> {
  const machine = name === "localhost" ? here : site.machine(name);
  if (machine === null) yield* fail(`ssh: Could not resolve hostname ${name}: Name or service not known`);
  else if (!machine.isOn) yield* fail(`ssh: connect to host ${name} port 22: No route to host`);
  return machine?.isOn ? machine : null;
}

/** The call of a network program, on simulated machines or on real processes. */
interface NetworkCall<Host> {
  readonly world: {
    readonly site: {
      machine(name: string): Host | null;
      reaches(from: Host, to: Host): boolean;
      listens(to: Host, port: number): boolean;
    };
  };
  readonly machine: Host;
  readonly args: readonly string[];
}

/** `ping infra2`, with -c. */
export function* ping<Host extends { readonly address: string }>(
  { world: { site }, machine: here, args }: NetworkCall<Host>,
): ProgramRun {
  const { value, rest: [host = ""] } = readOptions(args, "c W w i s");
  const count = Math.min(PINGS_MAX, Number(value("c") ?? PINGS_MAX) || 1);
  const machine = site.machine(host);
  if (machine === null) return yield* fail(`ping: ${host}: Name or service not known`, 2);
  yield* print(`PING ${host} (${machine.address}) 56(84) bytes of data.`);
  let received = 0;
  for (let sent = 1; sent <= count; sent++) {
    if (site.reaches(here, machine)) {
      received += 1;
      yield* print(`64 bytes from ${machine.address}: icmp_seq=${sent} ttl=64 time=0.21 ms`);
    }
    yield { kind: "wait", ms: SECOND_MS };
  }
  const lost = Math.round(100 * (1 - received / count));
  yield* print(
    `\n--- ${host} ping statistics ---\n${count} packets transmitted, ${received} received, ${lost}% packet loss`,
  );
  return received > 0 ? 0 : 1;
}

/** `nc -zv infra2 2380` */
export function* nc<Host>({ world: { site }, machine, args }: NetworkCall<Host>): ProgramRun {
  const [host = "", port = ""] = readOptions(args, "w").rest;
  const to = /^(localhost|127\.0\.0\.)/.test(host) ? machine : site.machine(host);
  if (to === null) {
    return yield* fail(`nc: getaddrinfo for host "${host}" port ${port}: Name or service not known`);
  }
  const why = !site.reaches(machine, to)
    ? "Connection timed out"
    : site.listens(to, Number(port))
    ? null
    : "Connection refused";
  if (!site.reaches(machine, to)) yield { kind: "wait", ms: 3 * SECOND_MS };
  return why === null
    ? yield* print(`Connection to ${host} ${port} port [tcp/*] succeeded!`)
    : yield* fail(`nc: connect to ${host} port ${port} (tcp) failed: ${why}`);
}

/** `ss -tlnp` shows the ports, `ss -tnp` the connections. */
function ss({ world: { site, clients }, machine, args }: ProgramCall, isNetstat = false): ProgramRun {
  const { has } = readOptions(args), { etcd, address } = machine;
  const owner = (name: string, pid = 534) => isNetstat ? `${pid}/${name}` : `users:(("${name}",pid=${pid}))`;
  const process = owner("etcd", processesOf(machine)[0]?.pid);
  const { listenClientUrls = [], listenPeerUrls = [] } = etcd?.config ?? {};
  const listening = [...listenClientUrls, ...listenPeerUrls].map((
    { host, port },
  ) => ["LISTEN", 0, `${host}:${port}`, "0.0.0.0:*", process]);
  const peers = site.machines.filter((other) =>
    other !== machine && other.etcd?.clusterId === etcd?.clusterId && site.reaches(machine, other)
  );
  const hasClients = clients?.endpoints.some((url) => {
    const contact = site.clientPort(url, null);
    return contact.kind === "process" && contact.etcd === etcd;
  });
  const app = site.machines.find(({ appUnit }) => appUnit !== null)?.address ?? CLIENTS_ADDRESS;
  const connected = etcd === null ? [] : [
    ...peers.map((other) => ({ from: other.address, bytes: 0, port: listenPeerUrls[0]?.port })),
    ...hasClients ? [{ from: app, bytes: 0, port: listenClientUrls[0]?.port }] : [],
    ...[...etcd.lists].map(({ from }) => ({ from, bytes: 4_194_304, port: listenClientUrls[0]?.port })),
  ].map((
    { from, bytes, port },
    at,
  ) => ["ESTAB", bytes, `${address}:${port}`, `${from}:${41_002 + 14 * at}`, process]);
  const [, port] = /[:=] ?(\d+)/.exec(args.join(" ")) ?? [],
    state = args.includes("state") ? args[args.indexOf("state") + 1] : undefined;
  const rows = [
    ...has("l", "a") || state === "listening"
      ? [["LISTEN", 0, "0.0.0.0:22", "0.0.0.0:*", owner("sshd")], ...listening]
      : [],
    ...has("l") || state === "listening" ? [] : connected,
  ].filter(([, , local]) => port === undefined || `${local}`.endsWith(`:${port}`));
  const lines = isNetstat
    ? [
      ["Proto", "Recv-Q", "Send-Q", "Local Address", "Foreign Address", "State", "PID/Program name"],
      ...rows.map((
        [how, sent, local, peer, who],
      ) => ["tcp", 0, sent!, local!, peer!, how === "ESTAB" ? "ESTABLISHED" : how!, who!]),
    ]
    : [
      ["State", "Recv-Q", "Send-Q", "Local Address:Port", "Peer Address:Port", "Process"],
      ...rows.map((row) => row.toSpliced(1, 0, 0)),
    ].map((row) => row.slice(Number(state !== undefined)));
  return printLines(table(lines).split("\n").slice(Number(has("H"))));
}

function ip({ machine: { address }, world: { site }, args }: ProgramCall): ProgramRun {
  const [object = "a"] = args.filter((arg) => !arg.startsWith("-"));
  if (object[0] === "r") {
    return print(`default via 10.0.1.1 dev eth0\n10.0.1.0/24 dev eth0 scope link src ${address}`);
  }
  if (object[0] === "n") {
    const here = site.machine(address)!;
    return printLines(
      site.machines.filter((to) => to !== here).map((to) =>
        `${to.address} dev eth0 ${site.reaches(here, to) ? "REACHABLE" : "FAILED"}`
      ),
    );
  }
  const links = [
    ["lo", "LOOPBACK", "UNKNOWN", "127.0.0.1/8"],
    ["eth0", "BROADCAST,MULTICAST", "UP", `${address}/24`],
  ] as const;
  if (args.some((arg) => arg.startsWith("-br"))) {
    return print(table(links.map(([name, , state, own]) => [name, state, own])));
  }
  return printLines(
    links.map(([name, kind, state, own], at) =>
      `${at + 1}: ${name}: <${kind},UP,LOWER_UP> mtu 1500 state ${state}${
        object[0] === "a" ? `\n    inet ${own} scope ${at === 0 ? "host" : "global"} ${name}` : ""
      }`
    ),
  );
}

/** All machines are on one switch. */
function* traceroute({ world: { site }, machine, args }: ProgramCall): ProgramRun {
  const host = args.at(-1) ?? "", to = site.machine(host);
  if (to === null) return yield* fail(`${host}: Name or service not known`, 2);
  yield* print(
    `traceroute to ${host} (${to.address})\n 1  ${
      site.reaches(machine, to) ? `${to.address}  0.21 ms` : "* * *"
    }`,
  );
}

function* lookUp({ world: { site }, args }: ProgramCall): ProgramRun {
  const found = args.flatMap((arg) => site.machine(arg) ?? []);
  yield* printLines(
    found.map(({ name, address }) =>
      args.includes("+short") ? args.includes("-x") ? name : address : `${address} ${name}`
    ),
  );
  return found.length === 0 ? 2 : 0;
}

function iptables({ args }: ProgramCall): ProgramRun {
  return readOptions(args).has("L", "S", "list")
    ? printLines(["INPUT", "FORWARD", "OUTPUT"].map((chain) => `Chain ${chain} (policy ACCEPT)`))
    : fail("iptables: these machines take no rules; stop the service that must not connect");
}

/** `curl http://10.0.1.10:2379/health`, and /version and /metrics. */
function* curl({ world, machine, args }: ProgramCall): ProgramRun {
  const { site } = world;
  const { has, value, rest: [given = ""] } = readOptions(
    args,
    "o output m H X d data w write-out max-time connect-timeout cacert cert key noproxy u",
  );
  const [, base = "", path = "/"] = /^((?:[a-z]+:\/\/)?[^/]+)(\/[^?]*)?/.exec(given) ?? [];
  const url = base.includes("://") ? base : `http://${base}`;
  const endpoint = parseUrl(url), beganMs = site.time.nowMs;
  const end = function* (code: string, status = 0, why = ""): ShellRun {
    if (status !== 0 && (!has("s") || has("S"))) yield* fail(`curl: (${status}) ${why}`);
    const figures = new Map([
      ["http_code", code],
      ["time_total", ((site.time.nowMs - beganMs + 1) / SECOND_MS).toFixed(6)],
    ]);
    yield* write(
      unescaped(value("w", "write-out") ?? "").replace(/%\{(\w+)\}/g, (_, name) => figures.get(name) ?? "0"),
    );
    return status;
  };
  if ("why" in endpoint) return yield* end("000", 3, "URL using bad/illegal format or missing URL");
  const contact = site.clientPort(url, machine),
    failed = `Failed to connect to ${endpoint.host} port ${endpoint.port}`;
  if (contact.kind === "silent") {
    yield {
      kind: "wait",
      ms: Math.ceil(SECOND_MS * (Math.abs(Number(value("m", "max-time", "connect-timeout"))) || 10)),
    };
    return yield* end("000", TIMED_OUT, `${failed}: Connection timed out`);
  }
  if (contact.kind !== "process") {
    return yield* end("000", COULD_NOT_CONNECT, `${failed}: Connection refused`);
  }
  if (path.startsWith("/v3")) {
    return yield* fail(
      "curl: here a member has /health, /version and /metrics; etcdctl -w json does the rest",
    );
  }
  const text = pageOf(contact.etcd, path), file = value("o", "output") ?? "-";
  const code = text.startsWith("404") ? "404" : text.includes('"health":"false"') ? "503" : "200";
  if (has("f", "fail") && code !== "200") {
    return yield* end(code, 22, `The requested URL returned error: ${code}`);
  }
  const error = file === "-" ? yield* print(text) : machine.files.writeText(pathIn(world, file), `${text}\n`);
  return yield* error ? end(code, 23, "Failure writing output to destination") : end(code);
}

function pageOf(etcd: EtcdProcess, path: string): string {
  if (path === "/metrics") return metricsText(etcd);
  if (path === "/health") return JSON.stringify({ health: String(isHealthy(etcd)) });
  if (path !== "/version") return "404 page not found";
  const etcdcluster = etcd.member.machine.clusterVersion ?? "not_decided";
  return JSON.stringify({ etcdserver: RELEASES[etcd.release].version, etcdcluster });
}

/** (etcdserver/api/etcdhttp: checkHealth) */
function isHealthy({ member: { leader, machine: { alarms } } }: EtcdProcess): boolean {
  return leader !== null && !alarms.has("noSpace") && !alarms.has("corrupt");
}

export const NETWORK_PROGRAMS: Readonly<Record<string, Program>> = {
  ping: ping<Machine>,
  nc: nc<Machine>,
  telnet: nc<Machine>,
  curl,
  ss,
  ip,
  iptables,

  traceroute,
  tracepath: traceroute,
  mtr: traceroute,
  getent: lookUp,
  host: lookUp,
  dig: lookUp,
  nslookup: lookUp,
  netstat: (call) => ss(call, true),
  wget: (call) => curl({ ...call, args: call.args.map((arg) => arg.replace(/^-q?O/, "-o")) }),
  arp: (call) => ip({ ...call, args: ["neigh"] }),
  ifconfig: (call) => ip({ ...call, args: ["addr"] }),
};
