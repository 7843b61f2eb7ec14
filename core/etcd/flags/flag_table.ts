// Every flag of etcd, with its support in Flotilla. Parsing, defaults, environment variables and --help all
// use this table. Where a release renamed a flag, both names work.

import { FLOTILLA } from "../../base/command_name.ts";
import { nearestWord } from "../../base/nearest_word.ts";

/** The supported flags, in the format of --help. `FLAGS` parses their names and defaults from this text. */
const SUPPORTED_HELP = `
  --name 'default'
    Human-readable name for this member; unique in the cluster.
  --data-dir ''
    Directory of this member's data. Empty: \${name}.etcd in the current directory.

Member:
  --etcd-release '3.4'
    The etcd release to emulate: 3.4, 3.5, 3.6 or 3.7. The data directory remembers it, and a joining member adopts its cluster's. Not an etcd flag.
  --wal-dir ''
    Directory of the write-ahead log. Empty: inside the data directory.
  --snapshot-count '100000'
    Number of applied entries between two snapshots.
  --heartbeat-interval '100'
    Milliseconds between a leader's heartbeats.
  --election-timeout '1000'
    Milliseconds without a leader before an election; at least 5 heartbeats.
  --listen-peer-urls 'http://localhost:2380'
    URLs to listen on for other members; comma-separated.
  --listen-client-urls 'http://localhost:2379'
    URLs to listen on for clients; comma-separated.
  --max-txn-ops '128'
    Most operations in one transaction.
  --max-request-bytes '1572864'
    Largest client request, in bytes.
  --max-concurrent-streams '4294967295'
    Most open streams of one client connection; the JSON gateway counts as one connection.
  --grpc-keepalive-interval '2h0m0s'
    Idle time after which a gRPC client is pinged. 0s: never.
  --grpc-keepalive-timeout '20s'
    Time to wait for the response to that ping before the connection is closed.
  --quota-backend-bytes '0'
    Database size in bytes at which an alarm is raised. 0: 2 GiB; below 0: no limit.
  --initial-election-tick-advance 'true'
    Shorten the first election timeout after a start.
  --enable-grpc-gateway 'true'
    Serve the JSON gateway.
  --config-file ''
    Path of a YAML file with values for these flags. All other flags and environment variables are then ignored.
  --listen-client-http-urls ''
    URLs for HTTP requests only; --listen-client-urls then serve gRPC only. Comma-separated.
  --snapshot-catchup-entries '5000'
    Entries to keep before a snapshot, for slow followers.
  --experimental-snapshot-catchup-entries '5000'
    Older name of --snapshot-catchup-entries.
  --watch-progress-notify-interval '10m0s'
    Interval of the progress notifications.
  --feature-gates ''
    Features as NAME=true, comma-separated. InitialCorruptCheck and CompactHashCheck have an effect.
  --bootstrap-defrag-threshold-megabytes '0'
    Defragment at startup if that would free this much.
  --experimental-bootstrap-defrag-threshold-megabytes '0'
    Older name of the same.

Clustering:
  --initial-advertise-peer-urls 'http://localhost:2380'
    This member's peer URLs, as the other members can reach them. First start only.
  --initial-cluster 'default=http://localhost:2380'
    All members of the new cluster, as name=peer-url, comma-separated. First start only.
  --initial-cluster-state 'new'
    'new' for a new cluster, 'existing' to join one. First start only.
  --initial-cluster-token 'etcd-cluster'
    Part of every id, so that clusters with different tokens never mix. First start only.
  --advertise-client-urls 'http://localhost:2379'
    This member's client URLs, as clients can reach them.
  --strict-reconfig-check 'true'
    Refuse membership changes that would lose the quorum.
  --max-learners '1'
    Most learners in the cluster. Give all members the same value.
  --pre-vote 'true'
    Request pre-votes before an election (etcd: on since 3.5).
  --discovery ''
    URL of a discovery service, token included. First start only.
  --discovery-fallback 'proxy'
    What to do when the cluster is full: 'proxy' or 'exit'.
  --discovery-proxy ''
    HTTP proxy for the discovery service.
  --discovery-srv ''
    DNS domain with SRV records for the members. First start only.
  --discovery-srv-name ''
    Suffix of the SRV records' service name.
  --auto-compaction-retention '0'
    History to keep in automatic compaction: '5' hours, '5m', or a number of revisions. 0: no compaction.
  --auto-compaction-mode 'periodic'
    Unit of the retention: 'periodic' for time, or 'revision'.
  --enable-v2 'false'
    Serve the v2 API. Release 3.4 of Flotilla always does.
  --discovery-token ''
    Token of a v3 discovery service. First start only.
  --discovery-endpoints ''
    Client URLs of the v3 discovery service, comma-separated.
  --discovery-dial-timeout '2s'
    Time to connect to the v3 discovery service.
  --discovery-request-timeout '5s'
    Time for an answer of the v3 discovery service.
  --discovery-user ''
    User at the v3 discovery service, as NAME or NAME:PASSWORD.
  --discovery-password ''
    Password of that user.
  --discovery-cacert ''
    CA certificates to verify the v3 discovery service.
  --discovery-cert ''
    Client certificate for the v3 discovery service.
  --discovery-key ''
    Key of that certificate.
  --discovery-insecure-skip-tls-verify 'false'
    Do not verify the v3 discovery service's certificate. For tests only.
  --v2-deprecation 'not-yet'
    Phase of the removal of the v2 API, which is served in 'not-yet' alone.
  --next-cluster-version-compatible 'false'
    Start on the data of the next release, and lower the cluster's version.

Logging:
  --log-level 'info'
    debug, info, warn, error, panic or fatal.
  --debug 'false'
    The same as --log-level=debug.
  --logger 'capnslog'
    'zap' for JSON lines, 'capnslog' for text.
  --log-outputs 'default'
    Outputs of the log: stderr, stdout or files; comma-separated. A file or a list implies --logger=zap.
  --log-output 'default'
    Older name of --log-outputs.
  --log-format 'json'
    'json' or 'console'. Implies --logger=zap.

Security:
  --cert-file ''
    Server certificate for clients.
  --key-file ''
    Key of that certificate.
  --client-cert-auth 'false'
    Require a certificate from clients; with authentication on, its common name is the user.
  --trusted-ca-file ''
    Trusted authorities for client certificates. With this flag, clients must have one.
  --auto-tls 'false'
    Serve clients over TLS with a self-signed certificate.
  --client-crl-file ''
    Revoked client certificates.
  --client-cert-allowed-hostname ''
    Host names that client certificates may be valid for, comma-separated.
  --peer-cert-allowed-hostname ''
    Host names that peer certificates may be valid for, comma-separated.
  --peer-crl-file ''
    Revoked peer certificates.
  --cipher-suites ''
    Allowed TLS 1.2 cipher suites; comma-separated. Connections with another suite are closed after the handshake.
  --peer-cert-file ''
    Certificate for peer connections.
  --peer-key-file ''
    Key of that certificate.
  --peer-client-cert-auth 'false'
    Require a certificate from peers.
  --peer-trusted-ca-file ''
    Trusted authorities for peer certificates.
  --peer-auto-tls 'false'
    Use TLS between peers, with self-signed certificates.
  --peer-cert-allowed-cn ''
    Common names that peer certificates may have, comma-separated.
  --cors 'local'
    Origins that may use the HTTP API from a web page, comma-separated. 'local': pages on localhost, at any port.
  --host-whitelist 'local'
    Host names accepted in HTTP requests without TLS, comma-separated. 'local': addresses, private and advertised names.
  --tls-min-version 'TLS1.2'
    Oldest accepted TLS version: TLS1.2 or TLS1.3.
  --tls-max-version ''
    Newest accepted TLS version: TLS1.2 or TLS1.3. Empty: the newest.
  --self-signed-cert-validity '1'
    Years for which a self-signed certificate is valid.
  --peer-client-cert-file ''
    Certificate for connections to other members. Empty: --peer-cert-file.
  --peer-client-key-file ''
    Key of that certificate.

Auth:
  --auth-token 'simple'
    Kind of tokens: simple, or jwt,pub-key=FILE,priv-key=FILE,sign-method=RS256,ttl=10m for signed ones.
  --bcrypt-cost '10'
    Cost of hashing a password, 4 to 31. Each step doubles the time.
  --auth-token-ttl '300'
    Seconds after its last use until a token expires.

Monitoring:
  --metrics 'basic'
    'extensive' adds histograms of the duration of gRPC calls.
  --listen-metrics-urls ''
    Additional URLs for metrics and health; comma-separated.
  --corrupt-check-time '0s'
    Interval at which the leader compares the members' data and raises the alarm CORRUPT. 0s: never.
  --compact-hash-check-time '1m'
    The same interval, for the feature CompactHashCheck.
  --experimental-compact-hash-check-enabled 'false'
    Older name of CompactHashCheck.
  --experimental-compact-hash-check-time '1m'
    Older name of --compact-hash-check-time.

Proxy:
  --proxy 'off'
    'on' or 'readonly': run a proxy to the given members instead of a member.
  --proxy-failure-wait '5000'
    Milliseconds until a failed endpoint is tried again.
  --proxy-refresh-interval '30000'
    Milliseconds between two updates of the endpoints.
  --proxy-dial-timeout '1000'
    Timeout for connecting, in milliseconds.
  --proxy-write-timeout '5000'
    Timeout for writing, in milliseconds.
  --proxy-read-timeout '0'
    Timeout for reading, in milliseconds.

Experimental:
  --experimental-flotilla-trace 'false'
    Serve a live trace of votes, messages, timers and log at GET /flotilla/trace on the client port. Not an etcd flag.
    Without this flag, it is served while the JSON gateway is on and authentication is off. false also ends injected faults.
  --experimental-enable-lease-checkpoint 'false'
    Write the remaining time of long leases to the log, so that a new leader does not give them all of it again.
  --experimental-initial-corrupt-check 'false'
    Compare the data with the other members' before serving; stop when it differs.
  --experimental-corrupt-check-time '0s'
    Interval at which the leader compares the members' data and raises the alarm CORRUPT. 0s: never.
  --experimental-watch-progress-notify-interval '10m0s'
    Interval of the progress notifications.

Unsafe:
  --force-new-cluster 'false'
    Make a new cluster of this member alone, with its data.
  --unsafe-no-fsync 'false'
    Do not wait for the disk. A power failure can lose acknowledged writes.
`;

type Defaults = Readonly<Record<string, string>>;

/** Flags that are ignored with a warning, because no client can depend on them. Grouped by reason. */
const IGNORED: Readonly<Record<string, Defaults>> = {
  "files are removed as soon as they are not needed": { "max-snapshots": "5", "max-wals": "5" },
  "Flotilla has no bbolt backend; its log is written and synced in groups": {
    "backend-batch-interval": "",
    "backend-batch-limit": "0",
    "experimental-backend-bbolt-freelist-type": "array",
    "experimental-compaction-batch-limit": "1000",
    "backend-bbolt-freelist-type": "map",
    "memory-mlock": "false",
    "experimental-memory-mlock": "false",
    "compaction-batch-limit": "1000",
    "compaction-sleep-interval": "10ms",
    "experimental-compaction-sleep-interval": "10ms",
    "experimental-txn-mode-write-with-shared-buffer": "true",
  },
  "client pings are not limited": { "grpc-keepalive-min-time": "5s" },
  "there is one level for all packages: --log-level": { "log-package-levels": "" },
  "a peer's source address is never compared with its certificate": {
    "experimental-peer-skip-client-san-verification": "false",
    "peer-skip-client-san-verification": "false",
  },
  "runtime profiles are not supported": { "enable-pprof": "false" },
  "keys of the v2 API are always kept under __v2__/, which v3 clients do not see": {
    "experimental-enable-v2v3": "",
  },
  "the log has it until the next snapshot": { "experimental-enable-lease-checkpoint-persist": "false" },
  "not supported; nothing depends on it": {
    "experimental-warning-apply-duration": "100ms",
    "warning-apply-duration": "100ms",
    "warning-unary-request-duration": "300ms",
    "experimental-warning-unary-request-duration": "300ms",
  },
  "a defragmentation takes no time here": { "experimental-stop-grpc-service-on-defrag": "false" },
  "a connection without data for five seconds is replaced": {
    "raft-read-timeout": "5s",
    "raft-write-timeout": "5s",
  },
  "a port can be used again at once after its member has ended": {
    "socket-reuse-address": "false",
    "socket-reuse-port": "false",
  },
  "the scheme of --discovery-endpoints decides about TLS": { "discovery-insecure-transport": "true" },
  "TCP keep-alive probes the connection": {
    "discovery-keepalive-time": "2s",
    "discovery-keepalive-timeout": "6s",
  },
  "the leader checks every second": {
    "downgrade-check-time": "5s",
    "experimental-downgrade-check-time": "5s",
  },
  "log files are not rotated; use logrotate or the journal": {
    "enable-log-rotation": "false",
    "log-rotation-config-json":
      '{"maxsize": 100, "maxage": 0, "maxbackups": 0, "localtime": false, "compress": false}',
  },
  "the JSON gateway needs no connection of its own": { "client-cert-file": "", "client-key-file": "" },
  "no traces are sent": {
    "enable-distributed-tracing": "false",
    "experimental-enable-distributed-tracing": "false",
    "distributed-tracing-address": "localhost:4317",
    "distributed-tracing-service-name": "etcd",
    "distributed-tracing-instance-id": "",
    "distributed-tracing-sampling-rate": "0",
    "experimental-distributed-tracing-address": "localhost:4317",
    "experimental-distributed-tracing-service-name": "etcd",
    "experimental-distributed-tracing-instance-id": "",
    "experimental-distributed-tracing-sampling-rate": "0",
  },
};

export interface Flag {
  readonly name: string;
  readonly default: string;
  readonly support:
    | { readonly kind: "served" }
    | { readonly kind: "ignored"; readonly why: string };
}

/** In the order of --help. */
export const FLAGS: readonly Flag[] = [
  ...[...SUPPORTED_HELP.matchAll(/^ {2}--(\S+) '(.*)'$/gm)].map(([, name = "", value = ""]): Flag => ({
    name,
    default: value,
    support: { kind: "served" },
  })),
  ...Object.entries(IGNORED).flatMap(([why, defaults]) =>
    Object.entries(defaults).map(([name, value]): Flag => ({
      name,
      default: value,
      support: { kind: "ignored", why },
    }))
  ),
];

export const FLAGS_BY_NAME: ReadonlyMap<string, Flag> = new Map(FLAGS.map((flag) => [flag.name, flag]));

/** Flotilla's own flags, which join/shorthand.ts replaces with etcd's. */
export const SHORTHAND_FLAGS: ReadonlyMap<string, Flag> = new Map(
  ["join", "host"].map((name) => [name, { name, default: "", support: { kind: "served" } }]),
);

/** Without any of these, a new member starts a cluster of its own. */
export const MEMBER_LIST_FLAGS = ["initial-cluster", "discovery", "discovery-srv", "discovery-token"];

/** The flag that a misspelt name probably means; null when none is close. */
export function nearestFlag(name: string, more: Iterable<string> = []): string | null {
  // A name this long is not a typo, and its edit distance would be slow to compute.
  if (name.length > 100) return null;
  return nearestWord(name.toLowerCase().replaceAll("_", "-"), [...FLAGS_BY_NAME.keys(), ...more]);
}

/** Whether a flag needs no value. */
export function isBoolean(flag: Flag): boolean {
  return flag.default === "true" || flag.default === "false";
}

/** The environment variable of a flag: ETCD_INITIAL_CLUSTER for initial-cluster. */
export function envNameOf(flagName: string): string {
  return "ETCD_" + flagName.toUpperCase().replaceAll("-", "_");
}

/** The text of --help. */
export function helpText(): string {
  const ignored = FLAGS.map(({ name, support }) =>
    support.kind === "ignored" ? `  --${name}: ${support.why}\n` : ""
  );
  return `Usage: ${FLOTILLA} member [FLAGS]

Runs one etcd-compatible server. For a cluster of three, run each line in a terminal of its own:
  ${FLOTILLA} member
  ${FLOTILLA} member --join localhost:2379
  ${FLOTILLA} member --join localhost:2379
  ${FLOTILLA} ctl put hello world

Across machines, start the first with its own address, and join it from the others:
  ${FLOTILLA} member --host 192.168.1.5
  ${FLOTILLA} member --join 192.168.1.5

Or run three members in one terminal:
  ${FLOTILLA} cluster start

Main flags:
  --join ADDRESS
    Join the cluster of the member at this client address, or resume after a stop. Picks a name, ports and a directory.
  --host ADDRESS[:PORT]
    Serve clients at this address of this machine, on port 2379 or PORT, and peers on the next port.
  --lang en|zh
    Language of the explanations at a terminal, instead of the locale's. The log stays in English.${SUPPORTED_HELP}
Accepted, without effect:
${ignored.join("")}
Write --flag value, --flag=value or -flag. --version prints the version.
Except for --join, --host and --lang, each flag can also be set by an environment variable: ETCD_DATA_DIR for --data-dir.
The command line takes precedence. Examples are at the top of this text.
`;
}
