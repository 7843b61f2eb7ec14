// The setup form, which describes the cluster to deploy, and presets from etcd tutorials.

export type SetupMethod = "static" | "discovery" | "dns";

export interface SetupMachine {
  readonly name: string;
  /** The URL at which peers reach it: advertised, and also listened on when its host is an address. */
  readonly peerUrl: string;
  readonly clientUrl: string;
  /** The name of its site. In a cluster without several sites, no machine has one. */
  readonly site?: string;
}

export interface SetupForm {
  /** The program to start: etcd itself, or a Flotilla member. Both take the same flags. */
  readonly program: "etcd" | "flotilla";
  readonly method: SetupMethod;
  /** Separates this cluster from others; unused with discovery, where the discovery token does this. */
  readonly token: string;
  /** For discovery: the whole URL with its token. */
  readonly discoveryUrl: string;
  /** For DNS: the domain of the SRV records. */
  readonly domain: string;
  readonly dataDir: string;
  /** The folder with the certificates on each machine. It counts only for URLs with https. */
  readonly certificateDir: string;
  /** Null for etcd's defaults. */
  readonly timeouts: { readonly heartbeatMs: number; readonly electionMs: number } | null;
  /** 1 to 9. */
  readonly machines: readonly SetupMachine[];
  /** The names of machines so far from the others that they should not lead. */
  readonly farMachines?: readonly string[];
  /** Whether slower writes are no matter to the application. Its clients then use the far machines too. */
  readonly acceptsSlowWrites?: boolean;
  /** The etcd release that the generated deployment files (see production/) target. */
  readonly release: SetupRelease;
  readonly quotaBytes: number;
  /** The history that compaction keeps: a Go duration, or a number of revisions. */
  readonly retention: string;
  /** Null for etcd's default, like `requestBytesMax`. */
  readonly snapshotCount: number | null;
  readonly requestBytesMax: number | null;
  /** Optional features to omit from the deployment files, in the order of `REVIEW_PARTS`. */
  readonly without: readonly ReviewPart[];
}

export const SETUP_RELEASES = ["3.4", "3.5", "3.6", "3.7"] as const;
export type SetupRelease = (typeof SETUP_RELEASES)[number];

/** Whether etcd still publishes fixes for it. Support for 3.4 ended in May 2026. */
export function isSupported(release: SetupRelease): boolean {
  return release !== "3.4";
}

/** The client URLs to give to applications. */
export function endpointsOf(form: SetupForm): string[] {
  return form.machines.filter(({ name }) => !avoidedMachinesOf(form).includes(name)).map(({ clientUrl }) =>
    clientUrl
  );
}

/** The machines that are no endpoints, and that raise an alert when they lead. */
export function avoidedMachinesOf({ farMachines = [], acceptsSlowWrites }: SetupForm): readonly string[] {
  return acceptsSlowWrites ? [] : farMachines;
}

/** What is the same on every member, and what Sizing advises. */
export type Tuning = Pick<
  SetupForm,
  "release" | "timeouts" | "quotaBytes" | "retention" | "snapshotCount" | "requestBytesMax" | "without"
>;

/** The optional production features of the deployment files. */
export const REVIEW_PARTS = [
  "sandbox",
  "emptyData",
  "compaction",
  "quota",
  "corruption",
  "renewal",
  "snapshots",
  "defragmentation",
  "repair",
  "metrics",
  "alerts",
  "dashboard",
] as const;
export type ReviewPart = (typeof REVIEW_PARTS)[number];

export const MACHINE_COUNT_MAX = 9;

/** Presets with the machines used in etcd tutorials. */
export const TUTORIALS: Readonly<Record<"local" | "tenNet" | "virtual" | "service", SetupForm>> = {
  local: formOf(
    "etcd-cluster-1",
    "infra.data",
    [1, 2, 3].map((i) => ({
      name: `infra${i}`,
      peerUrl: `http://127.0.0.1:${i}2380`,
      clientUrl: i === 1 ? "http://127.0.0.1:2379" : `http://127.0.0.1:${i}2379`,
    })),
  ),
  tenNet: formOf(
    "my-etcd-cluster",
    "/var/lib/etcd",
    namedAt("etcd", 0, ["10.0.1.10", "10.0.1.11", "10.0.1.12"]),
  ),
  virtual: formOf(
    "etcd-cluster-1",
    "/var/lib/etcd",
    namedAt("etcd0", 1, ["192.168.10.112", "192.168.10.115", "192.168.10.117"]),
  ),
  service: formOf(
    "etcd-cluster-pro",
    "/data/etcd",
    namedAt("etcd", 0, ["172.31.43.166", "172.31.43.114", "172.31.34.237"]),
  ),
};

function formOf(token: string, dataDir: string, machines: readonly SetupMachine[]): SetupForm {
  return {
    program: "etcd",
    method: "static",
    token,
    discoveryUrl: "",
    domain: "",
    dataDir,
    certificateDir: "/etc/etcd/tls",
    timeouts: null,
    machines,
    release: "3.6",
    quotaBytes: 4 * 2 ** 30,
    retention: "1h",
    snapshotCount: null,
    requestBytesMax: null,
    without: [],
  };
}

function namedAt(prefix: string, from: number, hosts: readonly string[]): readonly SetupMachine[] {
  return hosts.map((host, i) => ({
    name: `${prefix}${from + i}`,
    peerUrl: `http://${host}:2380`,
    clientUrl: `http://${host}:2379`,
  }));
}
