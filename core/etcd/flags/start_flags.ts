// The flags that are not part of the member's own configuration: finding the cluster (discovery, DNS), what
// to do without a free place in it, proxy mode, logging and --force-new-cluster. (etcdmain/config.go:
// configProxy; embed.Config)

import type { FlagReader } from "./flag_reader.ts";
import { readLogger } from "./release_flag.ts";
import { readV3Discovery } from "./v3_discovery_flags.ts";

/** etcd's error for contradicting flags. (embed.ErrConflictBootstrapFlags) */
const CONFLICT =
  'multiple discovery or bootstrap flags are set. Choose one of "initial-cluster", "discovery", or "discovery-srv"';

type StartFlags = Readonly<ReturnType<typeof readStartFlags>>;

/** Timeouts of the proxies, in milliseconds. */
export type ProxyTiming = StartFlags["proxyTiming"];

export function readStartFlags(reader: FlagReader) {
  const url = reader.text("discovery"), domain = reader.text("discovery-srv");
  const v3Discovery = readV3Discovery(reader);
  const waysGiven = [url !== "", domain !== "", v3Discovery !== null, reader.isGiven("initial-cluster")];
  if (waysGiven.filter((given) => given).length > 1) {
    reader.fail(`${CONFLICT}; leave the others out`);
  }
  if (url !== "" && !/^https?:\/\/[^/]+\/./.test(url)) {
    reader.fail(
      `invalid value "${url}" for --discovery: must be the URL of a token; ask the service for one, as in ` +
        "curl 'http://127.0.0.1:8087/new?size=3'",
    );
  }
  const logger = readLogger(reader);
  const fallback = reader.choice("discovery-fallback", ["exit", "proxy"]);
  return {
    /**
     * The service that returns the other members, with the token in its URL, and an HTTP proxy to it or "".
     */
    discovery: url === "" ? null : { url, proxy: reader.text("discovery-proxy"), fallback },
    v3Discovery,
    /** The DNS records of the other members. `serviceName` is added to "etcd-server-" in their names. */
    dns: domain === "" ? null : { domain, serviceName: reader.text("discovery-srv-name") },
    /** Runs a proxy instead of a member. A readonly proxy forwards no writes. */
    proxyMode: reader.choice("proxy", ["off", "readonly", "on"]),
    proxyTiming: {
      /** Time after a failure until an endpoint is tried again. */
      failureWaitMs: reader.count("proxy-failure-wait", 0),
      /** Interval of reading the member list. */
      refreshIntervalMs: reader.count("proxy-refresh-interval", 1),
      dialTimeoutMs: reader.count("proxy-dial-timeout", 1),
      /** 0: no limit. The same holds for the next one. */
      writeTimeoutMs: reader.count("proxy-write-timeout", 0),
      readTimeoutMs: reader.count("proxy-read-timeout", 0),
    },
    /** zap writes lines in the form of `logFormat`, capnslog plain text. */
    logger,
    logFormat: reader.choice("log-format", ["json", "console"]),
    /** "stderr", "stdout" or paths of files, at least one. */
    logOutputs: readLogOutputs(reader, logger),
    /** Removes all other members from the log. */
    forceNewCluster: reader.boolean("force-new-cluster"),
    /** Shortens the first election timeout when the other members are connected. */
    hastensElection: reader.boolean("initial-election-tick-advance"),
    /** Writes of the log are acknowledged before they are synced. */
    skipsSyncs: reader.boolean("unsafe-no-fsync"),
  };
}

/** True when this start may end as a proxy, which has no advertised URLs. (etcdmain: mayBeProxy) */
export function mayBeProxy(reader: FlagReader): boolean {
  return reader.text("proxy") !== "off" ||
    (reader.text("discovery") !== "" && reader.text("discovery-fallback") === "proxy");
}

/** (embed/config_logging.go) */
function readLogOutputs(reader: FlagReader, logger: "zap" | "capnslog"): readonly string[] {
  const flag = reader.isGiven("log-outputs") ? "log-outputs" : "log-output";
  const outputs = [...new Set(reader.text(flag).split(",").map((output) => output.trim()))];
  if (reader.isGiven("log-outputs") && reader.isGiven("log-output")) {
    reader.fail("both '--log-output' and '--log-outputs' are set; only set '--log-outputs'");
  }
  if (outputs.includes("")) {
    reader.fail(`invalid value "${reader.text(flag)}" for --${flag}: name stderr, stdout or a file`);
  }
  if (outputs.includes("systemd/journal")) {
    reader.fail(
      `--${flag}: the journal's socket is not written to; use stderr, which systemd hands to the journal`,
    );
  }
  if (outputs.length > 1 && outputs.includes("default")) {
    reader.fail(`--${flag}: multi logoutput for "default" is not supported yet; write stderr for it`);
  }
  if (logger === "capnslog") {
    if (outputs.length > 1) {
      reader.fail(
        `--logger=capnslog supports only 1 value in '--${flag}', got "${
          reader.text(flag)
        }"; use --logger=zap`,
      );
    } else if (!["default", "stderr", "stdout"].includes(outputs[0]!)) {
      reader.fail(
        `unknown log-output "${
          outputs[0]
        }" (only supports "default", "stderr", "stdout"); --logger=zap writes to files`,
      );
    }
  }
  return outputs.map((output) => output === "default" ? "stderr" : output);
}
