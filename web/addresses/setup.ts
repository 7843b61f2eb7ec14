// The members' shared settings in the setup page's address. Sizing writes them, and the setup page keeps them.

import { REVIEW_PARTS, SETUP_RELEASES, type Tuning, TUTORIALS } from "#core/etcd/setup/form.ts";

const DEFAULTS: Tuning = TUTORIALS.tenNet;

export function tuningQuery(tuning: Tuning): URLSearchParams {
  const { timeouts, release, quotaBytes, retention, snapshotCount, requestBytesMax, without } = tuning;
  const query = new URLSearchParams();
  if (timeouts !== null) query.set("timeouts", `${timeouts.heartbeatMs}-${timeouts.electionMs}`);
  if (release !== DEFAULTS.release) query.set("release", release);
  if (quotaBytes !== DEFAULTS.quotaBytes) query.set("quota", `${quotaBytes}`);
  if (retention !== DEFAULTS.retention) query.set("retention", retention.replace(/\d$/, "$&revisions"));
  if (snapshotCount !== null) query.set("snapshot-count", `${snapshotCount}`);
  if (requestBytesMax !== null) query.set("max-request-bytes", `${requestBytesMax}`);
  if (without.length > 0) query.set("without", without.join(" "));
  return query;
}

/** An address can be typed by hand, so an invalid value gets its default. */
export function tuningIn(query: URLSearchParams): Tuning {
  const matched = (name: string, pattern: RegExp) => query.get(name)?.match(pattern)?.[0];
  const count = (name: string) => Number(matched(name, /^[1-9]\d{0,7}$/)) || null;
  const [heartbeat, election] = matched("timeouts", /^\d{1,5}-\d{1,5}$/)?.split("-") ?? [];
  return {
    timeouts: heartbeat && election ? { heartbeatMs: Number(heartbeat), electionMs: Number(election) } : null,
    release: SETUP_RELEASES.find((release) => release === query.get("release")) ?? DEFAULTS.release,
    quotaBytes: Number(matched("quota", /^[1-9]\d{4,12}$/) ?? DEFAULTS.quotaBytes),
    retention: matched("retention", /^[1-9]\d{0,7}(\.\d{1,16})?[smh]$|^[1-9]\d{0,9}(?=revisions$)/) ??
      DEFAULTS.retention,
    snapshotCount: count("snapshot-count"),
    requestBytesMax: count("max-request-bytes"),
    without: REVIEW_PARTS.filter((part) => query.get("without")?.split(" ").includes(part)),
  };
}
