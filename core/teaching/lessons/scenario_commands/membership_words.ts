// Membership changes: `member add n4 learner`, `start n4`, `member promote n4`, `member remove n2`. Each is a
// real request through the log; starting an added member is a second step, as it is for an operator.

import { isEtcdError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { clientUrlsOf, peerUrlOf, placeOfName } from "#core/cluster/identity.ts";
import type { ClientRequest, MemberInfo } from "#core/member/io.ts";
import { readMember } from "./action_words.ts";
import type { Arguments } from "./arguments.ts";
import { longName } from "../member_names.ts";
import { type ScriptCluster, type Waits, withShortNames } from "../script_cluster.ts";

export const MEMBERSHIP_USAGES = {
  member:
    "member <member> | add <name> [learner] [site=] [at=] | remove <member> [at=] | promote <member> [at=] | list [at=]",
  start: "start <name>",
  voters: "voters <member>,… [at=]",
} as const;

export const MEMBERSHIP_VERBS = ["add", "remove", "promote", "list"] as const;

/** Committed additions by name: the values that `start` needs. */
export type Announced = Map<string, { readonly info: MemberInfo; readonly members: readonly MemberInfo[] }>;

export function* changeMembers(args: Arguments, cluster: ScriptCluster, announced: Announced): Waits<string> {
  const at = args.named("at");
  const site = args.named("site");
  const isLearner = args.flag("learner");
  const verb = args.oneOf("what to do", MEMBERSHIP_VERBS);
  if (isLearner && verb !== "add") args.fail("only a member to add can be a learner");
  if (site !== null && verb !== "add") args.fail("only a member to add takes site=");
  const name = verb === "list" ? null : args.word("a member");
  const request = readChange(verb, name, isLearner, args, cluster);
  const asked = at === null ? cluster.defaultEndpoint() : readMember(args, cluster, at);
  args.end();
  if (asked === null) return "nobody runs";
  const notPlaced = site === null ? null : cluster.act({ kind: "move", name: longName(name!), site });
  if (notPlaced !== null) args.fail(notPlaced);

  const { response } = yield* cluster.askAndWait(asked, request);
  if (response === null) return "no answer";
  if (isEtcdError(response)) return `error: ${response.message}`;
  if (response.result.kind !== "members") return "ok";
  const { members, changed } = response.result;
  if (verb === "add" && changed) {
    const long = longName(name!);
    cluster.names.announce(long, changed.id);
    announced.set(long, {
      info: { ...changed, name: long, clientUrls: clientUrlsOf(memberIndex(long, args)) },
      members,
    });
  }
  return listText(members, cluster);
}

/** Under the paper's literal rules: makes these members the voters. */
export function* changeVoters(args: Arguments, cluster: ScriptCluster): Waits<string> {
  const at = args.named("at");
  const names = args.rest().join(",").split(",").filter((name) => name !== "");
  if (names.length === 0) args.fail("expected members like n1,n2,n3");
  const voters = names.map((name) => readMember(args, cluster, name));
  const asked = at === null ? cluster.defaultEndpoint() : readMember(args, cluster, at);
  args.end();
  if (asked === null) return "nobody runs";
  const { response } = yield* cluster.askAndWait(asked, { kind: "voters", voters });
  if (response === null) return "no answer";
  return isEtcdError(response) ? `error: ${response.message}` : "the change is in the leader's log";
}

function readChange(
  verb: (typeof MEMBERSHIP_VERBS)[number],
  name: string | null,
  isLearner: boolean,
  args: Arguments,
  cluster: ScriptCluster,
): ClientRequest {
  switch (verb) {
    case "add": {
      const peerUrls = [peerUrlOf(memberIndex(longName(name!), args))];
      const { unixSeconds } = cluster.sim;
      return { kind: "memberAdd", peerUrls, isLearner, unixSeconds };
    }
    case "remove":
      return { kind: "memberRemove", member: readMember(args, cluster, name!) };
    case "promote":
      return { kind: "memberPromote", member: readMember(args, cluster, name!) };
    case "list":
      return { kind: "memberList", linearizable: false };
  }
}

function memberIndex(name: string, args: Arguments): number {
  return placeOfName(name) ?? args.fail(`expected a name from n1 to n9, not "${name}"`);
}

/** Starts a member that was added, on an empty disk. */
export function startMember(args: Arguments, cluster: ScriptCluster, announced: Announced): string {
  const name = longName(args.word("a name"));
  args.end();
  const addition = announced.get(name);
  if (!addition) return args.fail(`no member called ${name} was added`);
  announced.delete(name);
  cluster.act({ kind: "join", ...addition });
  const { id } = addition.info, shown = cluster.names.shown(id);
  const refusal = cluster.sim.ids.includes(id) ? cluster.sim.member(id).refusal : null;
  return refusal ? `${shown} exited: ${withShortNames(refusal.text)}` : `${shown} started with an empty disk`;
}

function listText(members: readonly MemberInfo[], cluster: ScriptCluster): string {
  const text = (id: MemberId, { name, isLearner }: MemberInfo) =>
    `${cluster.names.shown(id)}${isLearner ? " (learner)" : ""}${name === "" ? " (unstarted)" : ""}`;
  return `members: ${members.map((member) => text(member.id, member)).sort().join(", ")}`;
}
