// Adds or removes one member of the running cluster. Where that is not possible, it offers to start over.

import { reasonOf } from "#core/base/reason.ts";
import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import { currentMembers, isUp, leaderOf } from "#core/cluster/frame/reading.ts";
import { isAbortError } from "#web/kit/abortable.ts";
import type { Strings } from "#web/text/en.ts";
import { refusalOf } from "../account/words.ts";
import { rootOf } from "../player/runs.svelte.ts";
import type { Session } from "../session.svelte.ts";
import { type ActionRow, clusterActions } from "./action_table.ts";
import { memberActions } from "./member_actions.ts";

export type Resize = "add" | "remove";

/** The member that "−" removes: a stopped one if there is one, and never the leader. Null in a cluster of one. */
export function memberToRemove(frame: ClusterFrame): HostedMember | null {
  const members = currentMembers(frame);
  if (members.length < 2) return null;
  const others = members.filter((member) => member !== leaderOf(frame));
  const isStopped = (member: HostedMember) => !isUp(member) && member.state !== "starting";
  return others.findLast(isStopped) ?? others.at(-1)!;
}

export async function resize(session: Session, change: Resize): Promise<void> {
  const { page, player, operator, frame } = session;
  const size = currentMembers(frame).length + (change === "add" ? 1 : -1);
  const { disabledReason, commands } = rowOf(change, frame, page.text);
  session.proposal = null;
  // The row is looked up again, so that the reason follows the page's language.
  if (disabledReason !== null) {
    return session.proposePlan({ size }, () => rowOf(change, frame, page.text).disabledReason!);
  }
  const run = rootOf(player.lane);
  try {
    await operator.act(...commands);
  } catch (error) {
    if (isAbortError(error) || rootOf(player.lane) !== run) return;
    page.notice = null;
    session.proposePlan({ size }, () => failureOf(change, error, page.text));
  }
}

function rowOf(change: Resize, frame: ClusterFrame, text: Strings): ActionRow {
  const rows = change === "add"
    ? clusterActions(frame, text)
    : memberActions(frame, memberToRemove(frame)!, text);
  return rows.find(({ verb }) => verb === change)!;
}

function failureOf(change: Resize, error: unknown, { top, reason }: Strings): string {
  const why = reasonOf(error);
  const refusal = refusalOf(why.text);
  const risksQuorum = refusal === "unhealthy" || refusal === "memberNotEnoughStarted";
  return risksQuorum ? top.refused[change] : top.notChanged(reason(why).replace(/[.。]$/, ""));
}
