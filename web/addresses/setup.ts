// The members' shared settings in the setup page's address. Sizing writes them, and the setup page keeps them.

import { REVIEW_PARTS, SETUP_RELEASES, type Tuning, TUTORIALS } from "#core/etcd/setup/form.ts";
import { type Check, like, oneOf } from "./address_form.ts";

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

const TIMEOUTS = /^(?<heartbeat>[1-9]\d{0,4})-(?<election>[1-9]\d{0,4})$/;
const QUOTA = /^[1-9]\d{4,12}$/;
/** "30s", "1.5h" or "1000revisions" */
const RETENTION = /^[1-9]\d{0,7}(\.\d{1,16})?[smh]$|^[1-9]\d{0,9}(?=revisions$)/;
const COUNT = /^[1-9]\d{0,7}$/;

/** For every setting but the timeouts, which must also fit each other. */
export const TUNING_CHECKS: Readonly<Record<string, Check>> = {
  "release": oneOf(SETUP_RELEASES),
  "quota": like(QUOTA, `${DEFAULTS.quotaBytes}`),
  "retention": like(RETENTION, "1h"),
  "snapshot-count": like(COUNT, "10000"),
  "max-request-bytes": like(COUNT, "2097152"),
  "without": (text) => text.split(" ").filter(Boolean).map(oneOf(REVIEW_PARTS)).find(Boolean) ?? null,
};

/** A value that fails its check never reaches the files. */
export function tuningIn(query: URLSearchParams): Tuning {
  const matched = (name: string, pattern: RegExp) => query.get(name)?.match(pattern)?.[0];
  const count = (name: string) => Number(matched(name, COUNT)) || null;
  const { heartbeat, election } = query.get("timeouts")?.match(TIMEOUTS)?.groups ?? {};
  return {
    timeouts: heartbeat && election ? { heartbeatMs: Number(heartbeat), electionMs: Number(election) } : null,
    release: SETUP_RELEASES.find((release) => release === query.get("release")) ?? DEFAULTS.release,
    quotaBytes: Number(matched("quota", QUOTA) ?? DEFAULTS.quotaBytes),
    retention: matched("retention", RETENTION) ?? DEFAULTS.retention,
    snapshotCount: count("snapshot-count"),
    requestBytesMax: count("max-request-bytes"),
    without: REVIEW_PARTS.filter((part) => query.get("without")?.split(" ").includes(part)),
  };
}
