// GET /debug/vars: the process and Raft's state as JSON, as Go's package expvar shows them. (etcdserver:
// raft.status)

import { shortId } from "#core/base/ids.ts";
import { flagsOf, withoutSecrets } from "#core/etcd/join/remembered.ts";
import type { Member } from "#core/member/member.ts";
import type { MemberView, PeerProgress } from "#core/member/view/view.ts";

const ROLES: Readonly<Record<MemberView["role"], string>> = {
  follower: "StateFollower",
  learner: "StateFollower",
  preCandidate: "StatePreCandidate",
  candidate: "StateCandidate",
  leader: "StateLeader",
};
const PROGRESS: Readonly<Record<PeerProgress["state"], string>> = {
  probe: "StateProbe",
  replicate: "StateReplicate",
  snapshot: "StateSnapshot",
};

export function debugVars(member: Pick<Member, "view">): string {
  const { heapTotal, heapUsed, rss } = Deno.memoryUsage();
  const view = member.view({ hashed: false });
  const progress = view.progress.map(({ peer, match, next, state }) =>
    [shortId(peer), { match, next, state: PROGRESS[state] }] as const
  );
  // As in etcd, a leader is among its peers.
  const own = { match: view.durableIndex, next: view.lastIndex + 1, state: PROGRESS.replicate };
  if (view.role === "leader") progress.push([shortId(view.id), own]);
  const vars = {
    cmdline: [Deno.execPath(), ...publicArguments()],
    memstats: { Alloc: heapUsed, Sys: rss, HeapAlloc: heapUsed, HeapSys: heapTotal },
    "raft.status": {
      id: shortId(view.id),
      term: view.term,
      vote: shortId(view.votedFor ?? "0"),
      commit: view.commit,
      lead: shortId(view.leader ?? "0"),
      raftState: ROLES[view.role],
      applied: view.applied,
      progress: Object.fromEntries(progress),
      leadtransferee: "0",
    },
  };
  const lines = Object.entries(vars).map(([name, value]) => `"${name}": ${JSON.stringify(value)}`);
  return `{\n${lines.join(",\n")}\n}\n`;
}

/** This page needs no login, so it shows only a member's own flags, and those without their secrets. */
function publicArguments(): string[] {
  return Object.entries(withoutSecrets(flagsOf(Deno.args))).flatMap(([name, value]) =>
    value === "true" || value === "false" ? `--${name}=${value}` : [`--${name}`, value]
  );
}
