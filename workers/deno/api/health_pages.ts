// Health checks for supervisors and load balancers: /health (with etcd 3.5's `serializable` parameter and,
// from that release on, a `reason`), /livez and /readyz. (etcdserver/api/etcdhttp: metrics.go, health.go)

import { utf8 } from "#core/base/bytes.ts";
import { rangeRequest } from "#core/member/kv/requests.ts";
import type { MemberDriver } from "#core/member/driver.ts";
import type { Member } from "#core/member/member.ts";
import { ALARM_WIRE_NAMES } from "#core/member/replication/alarms.ts";
import type { Versions } from "../version.ts";

export interface HealthSource {
  readonly driver: MemberDriver;
  readonly member: Pick<Member, "leader" | "isLearner" | "machine">;
  readonly versions: () => Versions;
}

export interface HealthAnswer {
  readonly status: 200 | 503;
  readonly contentType: string;
  readonly body: string;
}

/** The timeout for the health check's read in release 3.4. Later releases use the request timeout. */
const OLD_READ_MS_MAX = 1_000;
/** How often a pending read checks that there is still a leader. */
const LEADER_CHECK_MS = 100;
const LEADER_CHANGED = "etcdserver: leader changed";
const PLAIN_TEXT = "text/plain; charset=utf-8";

/** Null when the check passes, otherwise why it fails. */
type Check = (source: HealthSource) => Promise<string | null>;

const CHECKS = {
  data_corruption: ({ member }) =>
    Promise.resolve(member.machine.alarms.has("corrupt") ? "alarm activated: CORRUPT" : null),
  // Always passes: a running member can read its local store.
  serializable_read: () => Promise.resolve(null),
  linearizable_read: (source) => readThroughCluster(source),
  non_learner: ({ member }) => Promise.resolve(member.isLearner ? "not supported for learner" : null),
} satisfies Record<string, Check>;

type CheckName = keyof typeof CHECKS;

const CHECKS_OF: Readonly<Record<string, readonly CheckName[]>> = {
  "/livez": ["serializable_read"],
  "/readyz": ["data_corruption", "serializable_read", "linearizable_read", "non_learner"],
};

/** Returns null if the path is not a health endpoint. */
export function healthPage(
  pathname: string,
  query: string,
  source: HealthSource,
): Promise<HealthAnswer> | null {
  const parameters = new URLSearchParams(query);
  const excluded = parameters.getAll("exclude");
  if (pathname === "/health") {
    return health(source, excluded, parameters.get("serializable") === "true");
  }
  const [, root = "", single = null] = /^(\/[^/]+)(?:\/([^/]+))?$/.exec(pathname) ?? [];
  const isOld = source.versions().release.name === "3.4";
  const names = (CHECKS_OF[root] ?? []).filter((name) =>
    (single === null || name === single) && !(isOld && name === "non_learner")
  );
  if (names.length === 0) return null;
  return runChecks(names.filter((name) => !excluded.includes(name)), source, parameters.has("verbose"));
}

/** A member is healthy if no alarm is active and a linearizable read succeeds. */
async function health(
  source: HealthSource,
  excluded: readonly string[],
  isSerializable: boolean,
): Promise<HealthAnswer> {
  const alarms = source.member.machine.alarms.list("none").map(({ alarm }) => ALARM_WIRE_NAMES[alarm]);
  const raised = alarms.find((name) => !excluded.includes(name));
  const isOld = source.versions().release.name === "3.4";
  const reason = raised !== undefined
    ? `ALARM ${raised}`
    : isSerializable
    ? ""
    : source.member.leader === null
    ? "RAFT NO LEADER"
    : await readThroughCluster(source, isOld ? OLD_READ_MS_MAX : undefined)
      .then((why) => why === null ? "" : `RANGE ERROR:${why}`);
  const status = reason === "" ? 200 : 503, health = String(status === 200);
  if (isOld) return { status, contentType: "application/json", body: JSON.stringify({ health }) };
  const line = JSON.stringify({ health, reason });
  return { status, contentType: PLAIN_TEXT, body: status === 200 ? line : `${line}\n` };
}

async function runChecks(
  names: readonly CheckName[],
  source: HealthSource,
  isVerbose: boolean,
): Promise<HealthAnswer> {
  const failures = await Promise.all(names.map((name) => CHECKS[name](source)));
  const report = names.map((name, i) =>
    failures[i] === null ? `[+]${name} ok\n` : `[-]${name} failed: ${failures[i]}\n`
  ).join("");
  if (failures.some((why) => why !== null)) {
    return { status: 503, contentType: PLAIN_TEXT, body: `${report}\n` };
  }
  return { status: 200, contentType: PLAIN_TEXT, body: `${isVerbose ? report : ""}ok\n` };
}

/**
 * Tries a linearizable read. Without `msMax`, the member's request timeout applies.
 * @returns the error, or null.
 */
function readThroughCluster({ driver, member }: HealthSource, msMax = Infinity): Promise<string | null> {
  // etcd gives this error to reads that are pending when the leader is lost.
  if (member.leader === null) return Promise.resolve(LEADER_CHANGED);
  return new Promise((resolve) => {
    const startedAt = performance.now();
    const finish = (why: string | null) => {
      clearInterval(leaderCheck);
      resolve(why);
    };
    const read = rangeRequest({ key: utf8("health"), countOnly: true });
    const requestId = driver.request(
      read,
      (reply) => finish(reply.kind === "ok" ? null : "etcdserver: request timed out"),
      { kind: "member" },
    );
    const leaderCheck = setInterval(() => {
      const isLate = performance.now() - startedAt > msMax;
      if (!isLate && member.leader !== null) return;
      driver.cancel(requestId);
      finish(isLate ? "context deadline exceeded" : LEADER_CHANGED);
    }, LEADER_CHECK_MS);
  });
}
