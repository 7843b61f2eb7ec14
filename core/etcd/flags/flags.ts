// etcd's command line: reads the arguments and the environment into a member's configuration. Defaults and
// texts are those of etcd 3.4. Every error is one line that ends with what to do.

import { readAuthToken } from "./auth_token_flag.ts";
import {
  checkSupport,
  FlagReader,
  FORMER_RELEASE_FLAG,
  type GivenFlags,
  readArguments,
  readEnvironment,
} from "./flag_reader.ts";
import {
  envNameOf,
  type Flag,
  FLAGS,
  FLAGS_BY_NAME,
  isBoolean,
  MEMBER_LIST_FLAGS,
  nearestFlag,
} from "./flag_table.ts";
import { mayBeProxy, readStartFlags } from "./start_flags.ts";
import { integerOf, integerOfYaml } from "./integer.ts";
import { readPageLists } from "./page_lists.ts";
import { readRecentConfig, type RecentConfig } from "./recent_config.ts";
import { durationOfNumber } from "./duration.ts";
import { givenRelease, readSnapshotCount } from "./release_flag.ts";
import { isNewer } from "../../base/versions.ts";
import { DEFAULT_RELEASE, type ReleaseName } from "../../member/release.ts";
import { MEMBER_DEFAULTS, REQUEST_BYTES_MAX } from "../../member/options.ts";
import { readAutoCompaction } from "./auto_compaction_flags.ts";
import { checkTlsUrls, readTlsFlags } from "./tls_flags.ts";
import { type Endpoint, isBindable } from "./urls.ts";
import { readV2Flags } from "./v2_flags.ts";

const LOG_LEVELS = ["debug", "info", "warn", "error", "panic", "fatal"] as const;
export type LogLevel = typeof LOG_LEVELS[number];

/** etcd's upper limit for the election timeout. */
const ELECTION_MS_MAX = 50_000;

const BCRYPT_COST_MIN = 4;
const BCRYPT_COST_MAX = 31;
const BCRYPT_COST_DEFAULT = 10;

export type MemberConfig = Readonly<ReturnType<typeof buildConfig>>;

export type CommandLine =
  | MemberConfig
  | { readonly kind: "help"; readonly text: string }
  | { readonly kind: "version"; readonly release: ReleaseName }
  /** One line each: first the cause, then what to do. */
  | { readonly kind: "errors"; readonly errors: readonly string[] };

/**
 * @param argv the arguments without the program's name.
 * @param env the environment; variables without the prefix ETCD_ are ignored.
 * @param release applies unless a flag names one.
 */
export function parseCommandLine(
  argv: readonly string[],
  env: ReadonlyMap<string, string>,
  release = DEFAULT_RELEASE,
): CommandLine {
  const given = readArguments(argv);
  if (given.asked?.kind === "help") return given.asked;
  readEnvironment(env, given);
  if (given.asked !== null) {
    return { ...given.asked, release: givenRelease(new FlagReader(given)) ?? release };
  }
  const misspelt = given.warnings.filter((warning) => warning.includes("did you mean"));
  const config = validateConfig(given, release);
  return config.kind === "errors" ? { ...config, errors: [...config.errors, ...misspelt] } : config;
}

/** The file of --config-file or ETCD_CONFIG_FILE; "" for none. */
export function configFileOf(argv: readonly string[], env: ReadonlyMap<string, string>): string {
  const { asked, values } = readArguments(argv);
  if (asked !== null) return "";
  return values.get("config-file")?.text ?? env.get(envNameOf("config-file")) ?? "";
}

/**
 * The configuration from a file. As in etcd, the command line and the environment are ignored then.
 * @param values by the flags' names; an unknown name gives a warning.
 * @param remarks further lines for the log.
 */
export function parseConfigValues(
  path: string,
  values: ReadonlyMap<string, string>,
  remarks: readonly string[] = [],
  release = DEFAULT_RELEASE,
): CommandLine {
  const given: GivenFlags = { values: new Map(), errors: [], warnings: [], asked: null };
  const unknownKeys: string[] = [];
  given.warnings.push(
    `loaded server configuration from "${path}"; other flags and environment variables are ignored`,
  );
  for (const [name, text] of values) {
    const flag = FLAGS_BY_NAME.get(name);
    if (flag !== undefined) {
      given.values.set(name, { text: yamlToFlagText(flag, text), source: `${name} in ${path}` });
    } else if (name === FORMER_RELEASE_FLAG) {
      given.errors.push(`${name} in ${path} no longer exists; use etcd-release, the key of --etcd-release`);
    } else unknownKeys.push(`${name} in ${path} is not the name of a flag${adviceFor(name)}`);
  }
  given.warnings.push(...unknownKeys, ...remarks);
  // Before 3.6, the default compaction mode applies only to flags: a file that sets just a numeric retention
  // compacts nothing.
  const hasDefaultMode = isNewer(givenRelease(new FlagReader(given)) ?? release, "3.5");
  if (!hasDefaultMode && /^\d+$/.test(values.get(RETENTION) ?? "") && !values.has(COMPACTION_MODE)) {
    given.values.delete(RETENTION);
    if (values.get(RETENTION) !== "0") {
      given.warnings.push(`${RETENTION} in ${path} has no effect without ${COMPACTION_MODE}`);
    }
  }
  const config = validateConfig(given, release);
  // Report unknown keys too: a missing setting may just be misspelt.
  return config.kind === "errors" ? { ...config, errors: [...config.errors, ...unknownKeys] } : config;
}

const RETENTION = "auto-compaction-retention";
const COMPACTION_MODE = "auto-compaction-mode";

/** Converts a YAML 1.1 value (yes, 10_000, octal 010, nanoseconds) to its command-line form. */
function yamlToFlagText(flag: Flag, text: string): string {
  if (isBoolean(flag)) {
    return /^(?:y|yes|on)$/i.test(text) ? "true" : /^(?:n|no|off)$/i.test(text) ? "false" : text;
  }
  if (/^\d.*[a-z]$/.test(flag.default)) return durationOfNumber(integerOfYaml(text));
  if (!/^\d+$/.test(flag.default) || flag.name === RETENTION) return text;
  return integerOfYaml(text);
}

/** The sections for TLS have names of their own, without the prefix of the flag. */
function adviceFor(name: string): string {
  const [, section, key] = /^((?:client|peer)-transport-security)\.(?:peer|client)-(.+)$/.exec(name) ?? [];
  if (section !== undefined) return `; in ${section} it is ${key}`;
  const meant = nearestFlag(name);
  return meant === null ? "" : `; did you mean ${meant}?`;
}

function validateConfig(given: GivenFlags, release: ReleaseName): CommandLine {
  const { errors, warnings, values } = given;
  for (const [name, { source }] of values) checkSupport(FLAGS_BY_NAME.get(name)!, source, given);
  const reader = new FlagReader(given);
  warnings.push(...deprecations(reader));
  const config = buildConfig(reader, givenRelease(reader) ?? release, warnings);
  // Clients and peers share some flags, and their errors.
  return errors.length > 0 ? { kind: "errors", errors: [...new Set(errors)] } : config;
}

/** Flags that etcd 3.5 reports as deprecated. */
const DEPRECATED_IN_35 = [
  ...["enable-v2", "experimental-enable-v2v3", "proxy", "proxy-failure-wait", "proxy-refresh-interval"],
  ...["proxy-dial-timeout", "proxy-write-timeout", "proxy-read-timeout"],
];

function deprecations(reader: FlagReader): string[] {
  if (givenRelease(reader) !== "3.5") return [];
  return DEPRECATED_IN_35.filter((name) => reader.isGiven(name))
    .map((name) => `--${name} is deprecated in 3.5 and will be decommissioned in 3.6.`);
}

function buildConfig(reader: FlagReader, release: ReleaseName, warnings: readonly string[]) {
  const name = readName(reader);
  const advertisePeerUrls = advertisedUrls(reader, "initial-advertise-peer-urls");
  const byDefault = reader.text("initial-cluster") === FLAGS_BY_NAME.get("initial-cluster")!.default;
  const recent = readRecentConfig(reader);
  return {
    kind: "config" as const,
    name,
    dataDir: reader.text("data-dir") || `${name}.etcd`,
    /** Empty: inside `dataDir`. */
    walDir: reader.text("wal-dir"),
    ...readPorts(reader, recent),
    advertisePeerUrls,
    advertiseClientUrls: advertisedUrls(reader, "advertise-client-urls"),
    // `etcd --name infra1` alone starts a cluster of infra1.
    /** As written; see `readInitialCluster`. */
    initialCluster: byDefault && name !== "default"
      ? advertisePeerUrls.map((url) => `${name}=${url}`).join(",")
      : reader.text("initial-cluster"),
    initialClusterToken: reader.text("initial-cluster-token"),
    initialClusterState: reader.choice("initial-cluster-state", ["new", "existing"]),
    ...timing(reader),
    snapshotCount: readSnapshotCount(reader, release),
    maxTxnOps: reader.count("max-txn-ops", 1),
    maxRequestBytes: requestBytes(reader),
    /** Streams that one connection may have open at the same time. */
    maxConcurrentStreams: reader.count("max-concurrent-streams", 1),
    /** Less than 0: no limit. */
    quotaBackendBytes: quotaBytes(reader),
    autoCompaction: readAutoCompaction(reader),
    jsonGateway: reader.boolean("enable-grpc-gateway"),
    ...readPageLists((flag) => reader.list(flag)),
    recent,
    /** Whether the member serves its live trace at /flotilla/trace. */
    traceServed: reader.boolean("experimental-flotilla-trace"),
    isTraceGiven: reader.isGiven("experimental-flotilla-trace"),
    /** Whether the flags list the other members, or configure discovery. */
    namesMembers: MEMBER_LIST_FLAGS.some((flag) => reader.isGiven(flag)),
    /** The member answers like this etcd release. */
    release,
    isReleaseGiven: givenRelease(reader) !== null,
    v2: readV2Flags(reader, release),
    ...authentication(reader),
    strictReconfigCheck: reader.boolean("strict-reconfig-check"),
    learnerCountMax: reader.count("max-learners", 0),
    preVote: reader.boolean("pre-vote"),
    logLevel: readLogLevel(reader),
    start: readStartFlags(reader),
    /** The initial-* flags that were given. A restart warns that it ignores them. */
    initialFlagsGiven: FLAGS.map((flag) => flag.name).filter((flag) =>
      flag.startsWith("initial-") && reader.isGiven(flag)
    ),
    /** Lines for the log: flags without effect, and variables that are overridden or unknown. */
    warnings,
  };
}

/** In any letter case, as etcd 3.5 and later take it. */
function readLogLevel(reader: FlagReader): LogLevel {
  if (reader.boolean("debug")) return "debug";
  const text = reader.text("log-level").toLowerCase() || "info";
  if (text === "dpanic") return "panic";
  return LOG_LEVELS.find((level) => level === text) ?? reader.choice("log-level", LOG_LEVELS);
}

function readName(reader: FlagReader): string {
  const name = reader.text("name");
  if (name === "" || /[,=]/.test(name)) {
    reader.fail(
      `invalid value "${name}" for --name: must be a name without "," or "="; choose one such as infra1`,
    );
  }
  return name;
}

/** Where a member listens, and with which TLS. */
function readPorts(reader: FlagReader, { listenClientHttpUrls }: RecentConfig) {
  const mustAdvertise = reader.isGiven("listen-client-urls") && !mayBeProxy(reader);
  if (mustAdvertise && !reader.isGiven("advertise-client-urls")) {
    reader.fail(
      "--advertise-client-urls is required when --listen-client-urls is set explicitly; give the URL at which clients reach " +
        "this member",
    );
  }
  const clientTls = readTlsFlags(reader, ""), peerTls = readTlsFlags(reader, "peer-");
  const listenClientUrls = listenUrls(reader, "listen-client-urls");
  const listenPeerUrls = listenUrls(reader, "listen-peer-urls");
  const hasMetricsUrls = reader.text("listen-metrics-urls") !== "";
  const listenMetricsUrls = hasMetricsUrls ? listenUrls(reader, "listen-metrics-urls") : [];
  checkTlsUrls(reader, { endpoints: listenClientUrls, flag: "listen-client-urls", tls: clientTls });
  checkTlsUrls(reader, { endpoints: listenPeerUrls, flag: "listen-peer-urls", tls: peerTls });
  checkTlsUrls(reader, { endpoints: listenClientHttpUrls, flag: "listen-client-http-urls", tls: clientTls });
  checkTlsUrls(reader, { endpoints: listenMetricsUrls, flag: "listen-metrics-urls", tls: clientTls });
  return { listenPeerUrls, listenClientUrls, listenMetricsUrls, clientTls, peerTls };
}

/** The election timeout is at least five heartbeats. */
function timing(reader: FlagReader) {
  const heartbeatMs = reader.count("heartbeat-interval", 1);
  const electionMs = reader.count("election-timeout", 1);
  if (5 * heartbeatMs > electionMs) {
    reader.fail(
      `--election-timeout[${electionMs}ms] should be at least as 5 times as --heartbeat-interval[${heartbeatMs}ms]; ` +
        `set --election-timeout=${Math.min(10 * heartbeatMs, ELECTION_MS_MAX)} or a shorter heartbeat`,
    );
  }
  if (electionMs > ELECTION_MS_MAX) {
    reader.fail(
      `--election-timeout[${electionMs}ms] is too long, and should be set less than ${ELECTION_MS_MAX}ms; ` +
        "1000 suits most networks",
    );
  }
  return { heartbeatMs, electionMs };
}

function authentication(reader: FlagReader) {
  const cost = reader.count("bcrypt-cost", 0);
  const isCost = cost >= BCRYPT_COST_MIN && cost <= BCRYPT_COST_MAX;
  return {
    // Like etcd, this uses the default for an invalid cost.
    bcryptCost: isCost ? cost : BCRYPT_COST_DEFAULT,
    authToken: readAuthToken(reader),
    tokenTtlSeconds: reader.count("auth-token-ttl", 1),
  };
}

function requestBytes(reader: FlagReader): number {
  const bytes = reader.count("max-request-bytes", 1);
  if (bytes > REQUEST_BYTES_MAX) {
    reader.invalid("max-request-bytes", `the log takes ${REQUEST_BYTES_MAX} bytes at most as one entry`);
  }
  return bytes;
}

/** For etcd, 0 means its default, and a negative number no limit. */
function quotaBytes(reader: FlagReader): number {
  const bytes = integerOf(reader.text("quota-backend-bytes"));
  if (bytes === null) reader.invalid("quota-backend-bytes", "must be a whole number of bytes");
  return bytes || MEMBER_DEFAULTS.quotaBackendBytes;
}

function listenUrls(reader: FlagReader, name: string): readonly Endpoint[] {
  const endpoints = reader.urls(name);
  for (const endpoint of endpoints) {
    if (!isBindable(endpoint)) {
      reader.fail(
        `--${name}: expected IP in URL for binding (${endpoint.url}); give this machine's address, localhost, or ` +
          "0.0.0.0 for all of them",
      );
    }
    if (endpoint.scheme === "unixs") {
      reader.fail(`--${name}: unix sockets are not served over TLS (${endpoint.url}); use unix://`);
    }
  }
  return endpoints;
}

function advertisedUrls(reader: FlagReader, name: string): readonly string[] {
  const endpoints = reader.urls(name);
  for (const { host, url } of endpoints) {
    if (host === "") {
      reader.fail(
        `--${name} "${url}" must be "host:port" (unexpected empty host (${url})); give a host that others can reach`,
      );
    }
  }
  return endpoints.map(({ url }) => url);
}
