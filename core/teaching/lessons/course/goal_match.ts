// Recognises a goal's action when the reader performs it from a menu, with a key or in the terminal.

import { fromUtf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import { MEMBER_ACTIONS } from "#core/cluster/actions/action_rows.ts";
import type { OperatorAction } from "#core/cluster/actions/actions.ts";
import type { ClientOperation } from "#core/cluster/verification/history.ts";
import type { ParsedCommand } from "../parse.ts";
import { optionOf } from "./goals.ts";
import { type ClusterNow, leaderIn, type LessonMoment, memberIn, type MemberNow } from "../lesson_events.ts";

export type GoalMatch =
  | "same"
  /** It counts, but the run now differs from the script: a write of another value, for example. */
  | "similar"
  /** One of several actions that the command stands for, such as the first crash in a failing site. */
  | "part"
  | "other";

/** @returns null when the moment is not an action, or is one that changes nothing. */
export function matchGoal(
  command: ParsedCommand | undefined,
  { what, cluster }: LessonMoment,
): GoalMatch | null {
  const { name, words = [] } = command ?? {};
  switch (what.kind) {
    case "act":
      return command ? matchAction(command, what.action, cluster!) : "other";
    case "asked": {
      const match = command ? matchRequest(command, what.operation, cluster!) : "other";
      const { request } = what.operation;
      // The page's panels read from members by themselves.
      return match === "other" && request.kind === "range" && request.serializable ? null : match;
    }
    case "deed":
      return [words.join(" "), command?.text].includes(what.words.join(" ")) ||
          (name === "ask" && what.words[0] === "ask" && what.words[1] === words[0])
        ? "same"
        : null;
    case "start":
      return name === "etcd" && words[words.indexOf("--name") + 1] === what.name ? "similar" : "other";
    case "years":
    case "stress":
      return name === what.kind && words[0] === `${what.size}` ? "same" : null;
    case "cluster":
      return "other";
    default:
      return null;
  }
}

function matchAction(command: ParsedCommand, action: OperatorAction, cluster: ClusterNow): GoalMatch {
  const { name, words: [first = "", site] } = command;
  if (["cut", "mend", "cutBoth", "mendBoth", "partition", "heal"].includes(action.kind)) {
    return matchLinks(command, cluster);
  }
  if (action.kind === "transfer") return sameIf(name === "transfer" && isNamed(first, action.to, cluster));
  if (action.kind === "join") {
    return sameIf(name === "start" && action.info.name === first.replace("n", "infra"));
  }
  if (!("member" in action)) return "other";
  if (name === "site" && action.kind === { fail: "crash", recover: "restart" }[first]) {
    const own = cluster.members.filter((member) => member.site === site);
    if (!own.some(({ id }) => id === action.member)) return "other";
    return own.every(({ state }) => (state === "running") === (first === "recover")) ? "same" : "part";
  }
  if (MEMBER_ACTIONS.find(({ word }) => word === name)?.kind !== action.kind) return "other";
  // An action is reported after it has happened, when a crashed leader has lost its role.
  if (first === "leader" && action.kind === "crash") return sameIf(leaderIn(cluster) === null);
  return sameIf(isNamed(first, action.member, cluster));
}

/** Links are compared by their state, since a partition can be made in many ways. */
function matchLinks({ name, words }: ParsedCommand, { members, isCut }: ClusterNow): GoalMatch {
  const [verb, ...sites] = words;
  const pairs = members.flatMap((a) => members.filter((b) => a !== b).map((b) => [a, b] as const));
  const cuts = pairs.filter(([a, b]) => isCut(a.id, b.id));
  if (name === "heal" || (name === "site" && verb === "heal")) return cuts.length === 0 ? "same" : "part";
  if (name !== "partition" && !(name === "site" && verb === "cut")) return "other";
  const sideOf = ({ name }: MemberNow) =>
    words.join("").split("|").findIndex((side) => side.split(",").includes(name));
  const wanted = pairs.filter(([a, b]) =>
    name === "partition"
      ? sideOf(a) !== sideOf(b)
      : a.site !== b.site && sites.every((site) => site === a.site || site === b.site)
  );
  if (cuts.some((pair) => !wanted.includes(pair))) return "other";
  return cuts.length === wanted.length ? "same" : "part";
}

function matchRequest(
  command: ParsedCommand,
  { member, request }: ClientOperation,
  cluster: ClusterNow,
): GoalMatch {
  const { name, words } = command;
  const [first = "", second = ""] = words;
  const at = optionOf(command, "at");
  const isThere = at === undefined || isNamed(at, member, cluster);
  switch (request.kind) {
    case "put":
      if (name !== "put" || !isThere) return "other";
      return fromUtf8(request.key) === first && fromUtf8(request.value) === second ? "same" : "similar";
    case "range":
      return sameIf(
        name === "get" && isThere && fromUtf8(request.key) === first &&
          request.serializable === words.includes("serializable"),
      );
    case "moveLeader":
      return sameIf(name === "transfer" && isNamed(first, request.target, cluster));
    case "memberAdd":
      return name === "member" && first === "add" && request.isLearner === words.includes("learner")
        ? "similar"
        : "other";
    case "memberPromote":
    case "memberRemove":
      return sameIf(request.kind.toLowerCase() === name + first && isNamed(second, request.member, cluster));
    default:
      return request.kind === name ? "similar" : "other";
  }
}

function isNamed(word: string, id: MemberId, cluster: ClusterNow): boolean {
  const member = memberIn(cluster, id);
  return member?.name === word || member?.role === word;
}

function sameIf(isSame: boolean): GoalMatch {
  return isSame ? "same" : "other";
}
