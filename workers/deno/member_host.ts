// Starts one member as a process: opens its ports and its disk, finds its peers, and recovers the member. All
// errors are found before the first byte is written.

import { InvariantViolation } from "#core/base/assert.ts";
import { imageOf, withOps } from "#core/base/disk.ts";
import type { FirstStart } from "#core/etcd/start/first_start.ts";
import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import { forcedCluster, forceWarnings, refusalOfSecondForce } from "#core/etcd/start/force_cluster.ts";
import { readInitialCluster } from "#core/etcd/flags/initial_cluster.ts";
import { memberOptions } from "#core/etcd/start/member_options.ts";
import { refusalOfDowngradedStart } from "#core/etcd/flags/release_flag.ts";
import { Member } from "#core/member/member.ts";
import type { MemberOptions } from "#core/member/options.ts";
import { DEFAULT_RELEASE, type ReleaseName } from "#core/member/release.ts";
import { ClientPort } from "./api/client_port.ts";
import type { ClientPorts } from "./member_services.ts";
import { refusalOfCorruptData } from "./corruption_checks.ts";
import { type DiskPaths, inspectDataDir, unusable } from "./disk/data_dir.ts";
import type { Reader } from "./diagnosis/cluster_watch.ts";
import type { Log } from "./process/log.ts";
import { logIdentity } from "#core/member/wal/log_identity.ts";
import type { ListenAddress } from "./net/listen.ts";
import { readEtcdPeers } from "./peer/etcd_peers_file.ts";
import { PeerHttp } from "./peer/peer_http.ts";
import { proxyTls, startProxy, storedPeerUrls } from "./proxy/proxy_mode.ts";
import { type Refusal, refusal, refusalFor } from "#core/base/refusal.ts";
import { type Reason, verbatim } from "#core/base/reason.ts";
import { REFUSE } from "#core/etcd/refusal_sentences.ts";
import { runMember, type RunningMember } from "./running_member.ts";
import { ownTls, saveCertificate } from "./credentials/self_certificate.ts";
import { SignedTokens } from "./credentials/signed_tokens.ts";
import type { TlsSides } from "./credentials/tls_files.ts";
import { refusalOfOwner } from "#core/etcd/start/data_dir_owner.ts";
import { refusalOfDamagedLog } from "./start/damaged_log.ts";
import { findCluster, findMembersToServe, mustFindCluster } from "./start/find_cluster.ts";
import { firstStart, type OtherRelease } from "./start/first_start.ts";
import { completeImport, readEtcdMember } from "./start/import_etcd.ts";
import { saveStart, storedRelease, wasForced } from "./start/release_file.ts";
import { withListedSpelling } from "./start/url_aliases.ts";
import { openOwnMember, type StoredMember } from "./start/stored_member.ts";
import { notifySystemd } from "./process/systemd_notify.ts";
import { refusalOfV2Keys } from "./v2/removal.ts";
import { dataIdentityOf } from "./version.ts";

export interface SpecialSettings {
  /** Changed Raft settings, for tests with broken rules. */
  readonly raft?: MemberOptions["raft"];
  /** How long the leader may batch entries for this member, which must be a learner. */
  readonly entriesEveryMs?: number;
  /** The user has listed no members, so the cluster's ID may be that of any other such cluster. */
  readonly isUnlisted?: boolean;
  readonly reader?: Reader;
  /** Only the client requests whose path begins with this are served. */
  readonly secret?: string;
  /** Reads the flags again, with the defaults of a release that the data directory or the cluster implies. */
  readonly configFor?: (release: ReleaseName) => MemberConfig;
}

/**
 * Starts a member, or a proxy if the flags or the cluster require it. After a refusal, everything is closed
 * again.
 * @param special settings that no flag has.
 */
export async function startMember(
  config: MemberConfig,
  log: Log,
  special: SpecialSettings = {},
): Promise<RunningMember | Refusal> {
  const started = await startAsConfigured(config, log, special);
  if (started.kind !== "otherRelease") return started;
  const { release, why } = started;
  log.info("etcdmain", `emulating etcd ${release}, ${why}; --etcd-release chooses another`);
  return await startMember(special.configFor?.(release) ?? { ...config, release }, log, special);
}

async function startAsConfigured(
  config: MemberConfig,
  log: Log,
  special: SpecialSettings,
): Promise<RunningMember | OtherRelease | Refusal> {
  const places = diskPaths(config);
  const incomplete = completeImport(config.dataDir);
  if (incomplete) return incomplete;
  const content = inspectDataDir(places);
  if (typeof content === "object") return content;
  if (content === "proxy" || (content === "empty" && config.start.proxyMode !== "off")) {
    return await startAsProxy(config, storedPeerUrls(config.dataDir), log);
  }
  const isFirst = content === "empty" || content === "unfinished";
  if (content === "member" && !config.isReleaseGiven && config.release === DEFAULT_RELEASE) {
    const release = storedRelease(config.dataDir);
    if (typeof release !== "string") return release;
    if (release !== config.release) {
      return { kind: "otherRelease", release, why: "as at this member's last start" };
    }
  }
  // The flags of a first start are checked before anything is changed. A restart ignores them.
  if (isFirst && !mustFindCluster(config)) {
    config = await withListedSpelling(config);
    const initial = readInitialCluster(config);
    if (initial.kind === "errors") return refusalOfList(initial.reasons);
  }
  const secrets = await readSecrets(config);
  if (secrets.kind === "refused") return secrets;
  const openPort = () => new ClientPort(secrets.clientTls, (...line) => log.warn("embed", ...line));
  const ports = { clientPort: openPort(), httpPort: openPort(), metricsPort: openPort() };
  const network = new PeerHttp(secrets.peerTls, special.entriesEveryMs, config.release);
  const firstPeerUrls = config.initialCluster.split(",").map((entry) => entry.slice(entry.indexOf("=") + 1));
  network.limitHosts(config.hostWhitelist, [...config.advertisePeerUrls, ...firstPeerUrls]);
  const start: Start = { config, log, special, places, isFirst, network, ports, ...secrets };

  const opened = await openStored(start, content === "etcd");
  const started = opened.kind === "opened" ? await runStored(start, opened) : opened;
  if (started.kind === "running") return started;
  if (opened.kind === "opened") opened.stored.close();
  await network.closePorts();
  network.close();
  await Promise.all(Object.values(ports).map((port) => port.close()));
  return started.kind !== "proxy" ? started : await startAsProxy(config, started.peerUrls, log);
}

function diskPaths({ dataDir, walDir }: MemberConfig): DiskPaths {
  return { dataDir, walDir: walDir || null };
}

interface Secrets {
  readonly clientTls: TlsSides | null;
  readonly peerTls: TlsSides | null;
  readonly tokens: SignedTokens | null;
}

/** The context shared by all startup steps. */
interface Start extends Secrets {
  readonly config: MemberConfig;
  readonly log: Log;
  readonly special: SpecialSettings;
  readonly places: DiskPaths;
  readonly isFirst: boolean;
  readonly network: PeerHttp;
  readonly ports: ClientPorts;
}

async function readSecrets(
  config: MemberConfig,
): Promise<({ readonly kind: "secrets" } & Secrets) | Refusal> {
  const { dataDir } = config;
  const clientTls = await ownTls(config.clientTls, { dataDir, endpoints: config.listenClientUrls });
  if (clientTls?.kind === "refused") return clientTls;
  const peerTls = await ownTls(config.peerTls, { dataDir, endpoints: config.listenPeerUrls });
  if (peerTls?.kind === "refused") return peerTls;
  const tokens = config.authToken.kind === "jwt" ? await SignedTokens.open(config.authToken) : null;
  if (tokens !== null && "message" in tokens) return tokens;
  return { kind: "secrets", clientTls, peerTls, tokens };
}

interface Opened {
  readonly kind: "opened";
  readonly stored: StoredMember;
  /** From the log; null for a member that has none yet. */
  readonly identity: ReturnType<typeof logIdentity>;
  /** From the flags and the other members, where the log has no identity. */
  readonly first: FirstStart | null;
}

/** Opens the ports and the log, and determines whose log it is. */
async function openStored(
  start: Start,
  isEtcds: boolean,
): Promise<Opened | FullCluster | OtherRelease | Refusal> {
  const { config, log, places, isFirst, network, ports, peerTls } = start;
  const refused = await openPorts(config, { network, ...ports });
  if (refused) return refused;
  // Peers get no answer while a large log is read.
  if (!isFirst) await network.closePorts();
  let first = isFirst ? await identify(config, peerTls, log) : null;
  if (first !== null && first.kind !== "identity") return first;
  const stored = isEtcds ? readEtcdMember(places, log, config.learnerCountMax) : openOwnMember(places);
  if (stored.kind === "refused") return stored;
  const identity = logIdentity(stored.files);
  // The start of the log is unreadable, due to a crash during the first start or to corruption. Recovery
  // tells which.
  if (identity === null && first === null) {
    first = await identify(config, peerTls, log);
    if (first.kind !== "identity") {
      stored.close();
      return first;
    }
  }
  return { kind: "opened", stored, identity, first };
}

/** Recovers the member from its log, and runs it if the startup checks pass. */
async function runStored(
  start: Start,
  { stored, identity, first }: Opened,
): Promise<RunningMember | Refusal> {
  const { config, log, special, isFirst, network, ports, clientTls, peerTls, tokens } = start;
  const options = {
    ...memberOptions(config, {
      identity,
      first,
      seed: crypto.getRandomValues(new Uint32Array(1))[0]!,
      startId: newStartId(),
    }),
    hashesPlainPasswords: true,
    ...(special.raft ? { raft: special.raft } : {}),
  };
  const etcdPeers = readEtcdPeers(config.dataDir);
  if (etcdPeers.kind === "refused") return etcdPeers;
  const recovered = recoverStored(config, options, { stored, identity });
  if (recovered.kind === "refused") return recovered;
  const { forced, ...recovery } = recovered;
  const objection = await refusalOfRecovered(config, { member: recovery.member, identity, peerTls });
  if (objection) return objection;
  if (forced && wasForced(config.dataDir)) return refusalOfSecondForce(config, forced);
  const taken = isFirst ? null : await network.listen(peerAddresses(config));
  if (taken) return taken;
  const disk = await stored.take(forced?.ops ?? []);
  if ("kind" in disk) return disk;
  if (config.start.skipsSyncs) {
    disk.skipSyncs();
    log.warn("etcdserver", "does not wait for the disk: a power failure can lose acknowledged writes");
  }
  if (forced) { for (const warning of forceWarnings(forced)) log.warn("etcdserver", warning); }
  const unsaved = saveCertificate(clientTls) ?? saveCertificate(peerTls);
  if (unsaved) {
    disk.close();
    return unsaved;
  }
  const forgotten = saveStart(config);
  if (forgotten !== null) log.warn("etcdmain", forgotten);
  const isRestart = identity !== null, namesUsers = clientTls?.namesUsers ?? false;
  return runMember({
    config,
    log,
    network,
    peerTls,
    namesUsers,
    tokens,
    disk,
    options,
    isRestart,
    storedEtcdPeers: etcdPeers.versions,
    isUnlisted: special.isUnlisted ?? false,
    isByHand: special.isUnlisted === true || special.reader?.isTerminal === true,
    data: special.reader && dataIdentityOf(options.id, special.reader.readCreatedAtMs()),
    reader: special.reader,
    secret: special.secret,
    ...ports,
    ...recovery,
  });
}

/** Reads the member's files. With --force-new-cluster, it starts as if `forced` were written already. */
function recoverStored(
  config: MemberConfig,
  options: MemberOptions,
  { stored, identity }: Pick<Opened, "stored" | "identity">,
) {
  try {
    const image = identity !== null && config.start.forceNewCluster ? imageOf(stored.files) : null;
    const forced = image && forcedCluster(config, identity!, image);
    const recovery = Member.recover(options, image ? withOps(image, forced?.ops ?? []) : stored.files);
    if (recovery.kind === "running") return { ...recovery, forced };
    if (recovery.damagedLog !== undefined) {
      return refusalOfDamagedLog(recovery.damagedLog, {
        places: diskPaths(config),
        files: stored.files,
        options,
      });
    }
    return refusal(`data-dir ${config.dataDir}: ${recovery.message}`, recovery.remedy);
  } catch (error) {
    if (error instanceof InvariantViolation) throw error;
    return unusable(diskPaths(config), error);
  }
}

/**
 * Request IDs are derived from this ID. It is random because a machine without a battery-backed clock may
 * boot with the same time twice, and the leader would then treat new requests as duplicates.
 */
export function newStartId(): number {
  const [high, low] = crypto.getRandomValues(new Uint32Array(2)) as unknown as [number, number];
  return (high >>> 16) * 2 ** 32 + low;
}

/** Checks the recovered state. Returns null if the member may run. */
async function refusalOfRecovered(config: MemberConfig, { member, identity, peerTls }: {
  readonly member: Member;
  readonly identity: Opened["identity"];
  readonly peerTls: TlsSides | null;
}): Promise<Refusal | null> {
  const { refusingPhase } = config.v2;
  const v2Keys = refusingPhase === null ? null : refusalOfV2Keys(member, refusingPhase);
  // A member without entries has nothing that could differ, or belong to another one.
  if (v2Keys !== null || identity === null) return v2Keys;
  // Without the flag, a member opens the data of any release.
  const downgraded = config.isReleaseGiven
    ? refusalOfDowngradedStart(
      { release: config.release, mayFall: config.recent.versionMayFall },
      member.machine,
    )
    : null;
  if (downgraded !== null) return downgraded;
  const corrupt = config.recent.corruptionChecks.atStart
    ? await refusalOfCorruptData({ member, tls: peerTls })
    : null;
  return corrupt ?? refusalOfOwner(config, identity, member.view({ hashed: false }));
}

/** The cluster was full when this member tried to join by discovery. */
interface FullCluster {
  readonly kind: "proxy";
  readonly peerUrls: readonly string[];
}

/** Determines the member's identity at its first start, after finding the other members. */
async function identify(
  config: MemberConfig,
  tls: TlsSides | null,
  log: Log,
): Promise<FirstStart | FullCluster | OtherRelease | Refusal> {
  const found = await findCluster(config, log);
  if (found.kind !== "config") return found;
  const initial = readInitialCluster(found.config);
  if (initial.kind === "errors") return refusalOfList(initial.reasons);
  return await firstStart(found.config, initial, tls);
}

async function startAsProxy(
  config: MemberConfig,
  known: readonly string[] | null,
  log: Log,
): Promise<RunningMember | Refusal> {
  const peerUrls = known ?? await findMembersToServe(config, log);
  if ("kind" in peerUrls) return peerUrls;
  const tls = await proxyTls(config);
  if ("message" in tls) return tls;
  const clientPort = new ClientPort(tls.port, (...line) => log.warn("embed", ...line));
  const refused = await clientPort.listen(clientAddresses(config));
  const proxy = refused ?? startProxy(config, { firstPeerUrls: peerUrls, clientPort, tls, log });
  if ("kind" in proxy) {
    await clientPort.close();
    return proxy;
  }
  await notifySystemd(log);
  return {
    kind: "running",
    config,
    serving: Promise.resolve(),
    ended: new Promise(() => {}),
    stop: () => proxy.stop(),
  };
}

/** Each error has its remedy in it. */
function refusalOfList(errors: readonly Reason[]): Refusal {
  return refusalFor(errors.reduce((all, next) => REFUSE.alsoWrong(all, next)), verbatim(""));
}

async function openPorts(
  config: MemberConfig,
  { network, clientPort, metricsPort, httpPort }: ClientPorts & Pick<Start, "network">,
): Promise<Refusal | null> {
  const metrics = config.listenMetricsUrls.map((endpoint) => ({ endpoint, flag: "listen-metrics-urls" }));
  const http = config.recent.listenClientHttpUrls.map((endpoint) => ({
    endpoint,
    flag: "listen-client-http-urls",
  }));
  return await network.listen(peerAddresses(config)) ?? await httpPort.listen(http) ??
    await clientPort.listen(clientAddresses(config)) ??
    await metricsPort.listen(metrics);
}

function peerAddresses(config: MemberConfig): ListenAddress[] {
  return config.listenPeerUrls.map((endpoint) => ({ endpoint, flag: "listen-peer-urls" }));
}

function clientAddresses(config: MemberConfig): ListenAddress[] {
  return config.listenClientUrls.map((endpoint) => ({ endpoint, flag: "listen-client-urls" }));
}
