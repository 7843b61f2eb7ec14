// Where the members of a step's picture stand. Its other layers, and the controls under it, follow their columns.

import type { MemberId } from "#core/base/ids.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { type LessonStep, optionOf } from "#core/teaching/lessons/mod.ts";
import { groupsOf, type MemberGroup } from "./groups.ts";
import { HEADING_WIDTH, placesOf, type RowLayout, rowLayout } from "./row_layout.ts";

export interface SceneLayout extends RowLayout {
  readonly width: number;
  readonly groups: readonly MemberGroup[];
  /** The x coordinate of each member. */
  readonly xs: ReadonlyMap<MemberId, number>;
}

export function sceneLayout(
  frame: ClusterFrame,
  step: LessonStep,
  { width, isCompact }: { readonly width: number; readonly isCompact: boolean },
): SceneLayout {
  const { logs, keys, gauge } = step.shows;
  const groups = groupsIn(frame, step);
  const hasHeadings = logs !== null || keys.length > 0 || gauge === "lease" || gauge === "revisions";
  const hasVotes = step.showsBallot || step.moves?.kinds.includes("campaign");
  const isForced = frame.forced !== undefined || step.solution.includes("force-new-cluster");
  const hasNotes = hasVotes || isForced || frame.plan.literal ||
    frame.members.some(({ disk }) => disk?.slowMs);
  const hasLongLogs = logs !== null && (logs.to === null || logs.to - logs.from! >= 2);
  const layout = rowLayout(groups.map(({ members }) => members.length), {
    left: hasHeadings ? HEADING_WIDTH[isCompact ? "compact" : "wide"] : 0,
    right: width,
    isCompact,
    isLow: hasLongLogs,
    lineCount: hasNotes ? 3 : 2,
  });
  return { ...layout, width, groups, xs: placesOf(groups, layout) };
}

function groupsIn(frame: ClusterFrame, { goals, moves }: LessonStep): readonly MemberGroup[] {
  const plannedSites = goals.flatMap(({ commands }) => optionOf(commands[0]!, "site") ?? []);
  const groups = groupsOf(frame, plannedSites);
  if (moves === null || frame.layout !== undefined) return groups;
  // With free moves, the members stay in one box and in their order, so that no button moves.
  const hasQuorum = groups.some(({ state }) => state === "quorum");
  return [{ site: null, members: frame.members, state: hasQuorum ? "quorum" : "noQuorum" }];
}
