// Handles the "+" and "−" buttons, which add or remove one member of the running cluster. Where that is not
// possible, the visitor is told why, and is offered a new cluster of the wanted size.

import { reasonOf } from "#core/base/reason.ts";
import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import { currentMembers, isUp, leaderOf, workingLeader } from "#core/cluster/frame/reading.ts";
import { isAbortError } from "#web/base/abortable.ts";
import type { Strings } from "#web/text/en.ts";
import { refusalOf } from "#web/watch/text/account/words.ts";
import { rootOf } from "#web/watch/model/lane.ts";
import type { Session } from "#web/watch/state/session.ts";
import { type ActionRow, clusterActions } from "#web/watch/drawings/menus/action_table.ts";
import { memberActions } from "#web/watch/drawings/menus/member_actions.ts";

export type Resize = "add" | "remove";

/** The full stop at the end of an English or a Chinese sentence. */
const FINAL_FULL_STOP = /[.。]$/;

/** The member that "−" removes: a stopped one if there is one, and never the leader. Null in a cluster of one. */
export function memberToRemove(frame: ClusterFrame): HostedMember | null {
  const members = currentMembers(frame);
  if (members.length < 2) return null;
  const others = members.filter((member) => member !== leaderOf(frame));
  const isStopped = (member: HostedMember) => !isUp(member) && member.state !== "starting";
  return others.findLast(isStopped) ?? others.at(-1)!;
}

export async function resize(session: Session, change: Resize): Promise<void> {
  const { page, player, operator, display: { frame } } = session;
  const size = currentMembers(frame).length + (change === "add" ? 1 : -1);
  const menuRow = () => menuRowOf(change, { frame, text: page.text });
  const { disabledReason, commands } = menuRow();
  session.proposal.withdraw();
  if (disabledReason !== null) {
    // The reason is passed as a function, so that it follows a change of the page's language.
    return offerNewCluster(session, { size, why: () => menuRow().disabledReason! });
  }
  const runAtStart = rootOf(player.lane);
  try {
    await operator.act(...commands);
  } catch (error) {
    const showsAnotherRun = rootOf(player.lane) !== runAtStart;
    if (isAbortError(error) || showsAnotherRun) return;
    // The proposal explains the failure, so the general notice of it is dropped.
    page.notice = null;
    offerNewCluster(session, { size, why: () => failureText(error, { change, text: page.text }) });
  }
}

/** The offer is withdrawn when the cluster's health changes, since its reason may no longer hold. */
function offerNewCluster(session: Session, { size, why }: { size: number; why: () => string }): void {
  session.proposal.propose({ size }, why);
  const proposal = session.proposal.pending;
  const health = healthOf(session.player.frame);
  const stop = session.player.subscribe((frame) => {
    if (session.proposal.pending === proposal && healthOf(frame) !== health) session.proposal.withdraw();
    if (session.proposal.pending !== proposal || proposal === null) stop();
  });
}

function healthOf(frame: ClusterFrame): string {
  const upIds = currentMembers(frame).filter(isUp).map(({ id }) => id);
  return JSON.stringify([workingLeader(frame) !== null, upIds, frame.cuts]);
}

/** The buttons do what this row of the cluster's or a member's menu does. */
function menuRowOf(
  change: Resize,
  { frame, text }: { readonly frame: ClusterFrame; readonly text: Strings },
): ActionRow {
  const rows = change === "add"
    ? clusterActions(frame, text)
    : memberActions(frame, memberToRemove(frame)!, text);
  return rows.find(({ verb }) => verb === change)!;
}

function failureText(
  error: unknown,
  { change, text }: { readonly change: Resize; readonly text: Strings },
): string {
  const reason = reasonOf(error);
  const refusal = refusalOf(reason.text);
  const risksQuorum = refusal === "unhealthy" || refusal === "memberNotEnoughStarted";
  if (risksQuorum) return text.top.refused[change];
  const clause = text.reason(reason).replace(FINAL_FULL_STOP, "");
  return text.top.notChanged(clause);
}
