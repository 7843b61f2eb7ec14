// `expect …`: returns `ok`, or the actual state. Scenario tests compare the text; lessons treat `ok` as done.

import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { checkHistory } from "#core/cluster/verification/kv_model.ts";
import { findLostWrites } from "#core/cluster/verification/lost_writes.ts";
import { rangeRequest } from "#core/member/kv/requests.ts";
import { readMember } from "./action_words.ts";
import type { Arguments } from "./arguments.ts";
import { requestText } from "./client_words.ts";
import { spelledRole } from "#core/cluster/frame/reading.ts";
import { readKind } from "./show_words.ts";
import type { ScriptCluster } from "../script_cluster.ts";

export const EXPECT_USAGE = "expect leader [<member>] [term=N] | no-leader | role <member> <role> | " +
  "term <member> N | committed <key>=<value> | value <key>=<value> at=<member> | absent <key> at=<member> | " +
  "hashes equal | lost-writes N | linearizable | event <kind> [of=<member>] [at-least=N]";

const OK = "ok";

type Expectation = (args: Arguments, cluster: ScriptCluster) => string;

/** The check behind each subcommand of `expect`. */
const EXPECTATIONS = {
  leader: expectLeader,
  "no-leader": (_args, cluster) => {
    const leader = cluster.sim.leader();
    return leader === null ? OK : leaderText(leader, cluster);
  },
  role: expectRole,
  term: (args, cluster) => {
    const member = readMember(args, cluster);
    const term = args.number(args.word("a term"), "the term");
    const view = cluster.sim.view(member);
    if (!view) return `${cluster.names.shown(member)} is ${cluster.sim.member(member).state}`;
    return view.term === term ? OK : `${cluster.names.shown(member)} is in term ${view.term}`;
  },
  committed: expectCommitted,
  value: (args, cluster) => expectValue(args, cluster, readAt(args, cluster)),
  absent: (args, cluster) => {
    const at = readAt(args, cluster);
    const key = args.word("a key");
    const value = valueAt(cluster, at, key);
    return value === null ? OK : `${cluster.names.shown(at)} has ${key}=${value}`;
  },
  hashes: expectHashes,
  "lost-writes": expectLostWrites,
  linearizable: (_args, cluster) => expectLinearizable(cluster),
  event: (args, cluster) => {
    const of = args.named("of");
    const least = args.namedNumber("at-least", 1);
    const member = of === null ? null : readMember(args, cluster, of);
    const kind = readKind(args.word("an event"), args);
    const count = member === null
      ? cluster.journal.countOf(kind)
      : cluster.journal.events.filter((entry) => entry.member === member && entry.event.kind === kind).length;
    return count >= least ? OK : `it happened ${count === 1 ? "once" : `${count} times`}`;
  },
} satisfies Readonly<Record<string, Expectation>>;

const SUBJECTS = Object.keys(EXPECTATIONS) as (keyof typeof EXPECTATIONS)[];

export function expectation(args: Arguments, cluster: ScriptCluster): string {
  return EXPECTATIONS[args.oneOf("what is expected", SUBJECTS)](args, cluster);
}

function expectLeader(args: Arguments, cluster: ScriptCluster): string {
  const term = args.named("term");
  const word = args.maybeWord();
  const wanted = word === null ? null : readMember(args, cluster, word);
  const leader = cluster.sim.leader();
  if (leader === null) return "nobody leads";
  const inTerm = cluster.sim.view(leader)!.term;
  const isMember = wanted === null || wanted === leader;
  const isTerm = term === null || args.number(term, "term=") === inTerm;
  return isMember && isTerm ? OK : leaderText(leader, cluster);
}

function leaderText(leader: MemberId, cluster: ScriptCluster): string {
  return `${cluster.names.shown(leader)} leads term ${cluster.sim.view(leader)!.term}`;
}

const ROLES = [
  "leader",
  "follower",
  "candidate",
  "pre-candidate",
  "learner",
  "stopped",
  "paused",
  "refused",
  "removed",
] as const;

function expectRole(args: Arguments, cluster: ScriptCluster): string {
  const member = readMember(args, cluster);
  const wanted = args.oneOf("a role", ROLES);
  const { state } = cluster.sim.member(member);
  const is = state === "running" ? spelledRole(cluster.sim.view(member)!.role) : state;
  return is === wanted ? OK : `${cluster.names.shown(member)} is ${is}`;
}

function readAt(args: Arguments, cluster: ScriptCluster): MemberId {
  const word = args.named("at");
  return word === null ? args.fail("expected at=<member>") : readMember(args, cluster, word);
}

/**
 * A pair is committed when the member that has applied most of the log has it: only committed entries are
 * applied.
 */
function expectCommitted(args: Arguments, cluster: ScriptCluster): string {
  let best: { id: MemberId; applied: number } | null = null;
  for (const id of cluster.running()) {
    const { applied } = cluster.sim.member(id).member!;
    if (!best || applied > best.applied) best = { id, applied };
  }
  return best ? expectValue(args, cluster, best.id) : "nobody runs";
}

function expectValue(args: Arguments, cluster: ScriptCluster, at: MemberId): string {
  const [, key, value] = /^([^=]+)=(.*)$/.exec(args.word("<key>=<value>")) ?? [];
  if (key === undefined) return args.fail("expected <key>=<value>");
  const found = valueAt(cluster, at, key);
  if (found === value) return OK;
  const name = cluster.names.shown(at);
  return found === null ? `${name} has no ${key}` : `${name} has ${key}=${found}`;
}

/**
 * The value in a member's own store, which may be stale; null when the store lacks the key or the member does
 * not run.
 */
function valueAt(cluster: ScriptCluster, at: MemberId, key: string): string | null {
  const answer = cluster.sim.member(at).member?.read(rangeRequest({ key: utf8(key) }));
  if (!answer || isEtcdError(answer)) return null;
  const kv = answer.kvs[0];
  return kv ? fromUtf8(kv.value) : null;
}

function expectHashes(args: Arguments, cluster: ScriptCluster): string {
  args.oneOf("what hashes should be", ["equal"]);
  const shown = cluster.running().map((id) => ({ id, hash: cluster.sim.member(id).member!.kvHash }));
  if (shown.length === 0) return "nobody runs";
  if (shown.every(({ hash }) => hash === shown[0]!.hash)) return OK;
  return shown.map(({ id, hash }) => `${cluster.names.shown(id)} ${hash}`).join(", ");
}

function expectLostWrites(args: Arguments, cluster: ScriptCluster): string {
  const wanted = args.number(args.word("how many"), "how many");
  const leader = cluster.sim.leader();
  if (leader === null) return "nobody leads, so nobody can be asked";
  const lost = findLostWrites(cluster.journal.history.operations, cluster.sim.member(leader).member!);
  if (lost.length === wanted) return OK;
  return `${lost.length} lost${lost.map(({ request }) => `, ${requestText(request)}`).join("")}`;
}

function expectLinearizable(cluster: ScriptCluster): string {
  const verdict = checkHistory(cluster.journal.history.operations);
  switch (verdict.kind) {
    case "linearizable":
      return OK;
    case "unknown":
      return `unknown: ${verdict.why}`;
    case "violation": {
      const { operations } = cluster.journal.history;
      const place = operations.findIndex(({ requestId }) => requestId === verdict.operation.requestId);
      return `the answer to #${place + 1} ${requestText(operations[place]!.request)} cannot be true`;
    }
  }
}
