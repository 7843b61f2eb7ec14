// The members' shared settings in the setup page's address. Sizing writes them, and the setup page keeps them.

import { REVIEW_PARTS, SETUP_RELEASES, type Tuning, TUTORIALS } from "#core/etcd/setup/form.ts";
import { like, oneOf, type Parser, Refusal, valuesIn } from "./address_form.ts";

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

/** etcd's limit. */
const ELECTION_MS_MAX = 50_000;

export const TUNING_PARSERS = {
  "timeouts": timeoutsIn,
  "release": oneOf(SETUP_RELEASES),
  "quota": numberLike(QUOTA, DEFAULTS.quotaBytes),
  "retention": like(RETENTION, "1h"),
  "snapshot-count": numberLike(COUNT, 10_000),
  "max-request-bytes": numberLike(COUNT, 2_097_152),
  "without": partsIn,
};

export function tuningIn(query: URLSearchParams): Tuning {
  const values = valuesIn(query, TUNING_PARSERS);
  return {
    timeouts: values.timeouts ?? null,
    release: values.release ?? DEFAULTS.release,
    quotaBytes: values.quota ?? DEFAULTS.quotaBytes,
    retention: values.retention ?? DEFAULTS.retention,
    snapshotCount: values["snapshot-count"] ?? null,
    requestBytesMax: values["max-request-bytes"] ?? null,
    without: values.without ?? [],
  };
}

/** Refuses those with which etcd would not start. */
function timeoutsIn(text: string): Tuning["timeouts"] | Refusal {
  const { heartbeat, election } = TIMEOUTS.exec(text)?.groups ?? {};
  const [heartbeatMs, electionMs] = [Number(heartbeat), Number(election)];
  const starts = 5 * heartbeatMs <= electionMs && electionMs <= ELECTION_MS_MAX;
  return starts ? { heartbeatMs, electionMs } : new Refusal({ kind: "notTimeouts" });
}

function numberLike(pattern: RegExp, example: number): Parser<number> {
  return (text) =>
    pattern.test(text) ? Number(text) : new Refusal({ kind: "notLike", example: `${example}` });
}

function partsIn(text: string): Tuning["without"] | Refusal {
  const named = text.split(" ").filter(Boolean).map(oneOf(REVIEW_PARTS));
  return named.find((part) => part instanceof Refusal) ?? REVIEW_PARTS.filter((part) => named.includes(part));
}
