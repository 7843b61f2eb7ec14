// The entry point of "Will it start?", which predicts whether pasted etcd configurations form a cluster. It cuts the
// paste into members, judges each alone, and then judges the cluster. A fault is a mistake in a member's settings.
// A doubt is a reason for which the check cannot tell.

import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { type Doubt, doubt } from "./cannot_tell.ts";
import { isAboutValue, isCertain, isIncidental } from "./certainty.ts";
import { withLoggedData } from "./logged_data.ts";
import type { Assumption } from "./cluster/assumptions.ts";
import {
  type CheckedMember,
  type ClusterVerdict,
  type Fate,
  faultsWithoutVerdict,
  judgeCluster,
  noVerdict,
} from "./cluster/judge_cluster.ts";
import { couldChangeMember, doubtAbout } from "./cluster/outside_lines.ts";
import { type Fault, rankOf, stopsMember } from "./fault.ts";
import { hasAllFlags } from "./member/etcd_flags.ts";
import { type Hosts, hostsOf } from "./member/hosts.ts";
import { type JudgedMember, judgeMember } from "./member/judge_member.ts";
import { CLUSTER_STATE, INITIAL_CLUSTER, placesOf } from "./member/member.ts";
import { listedNameOf } from "./member/own_entry.ts";
import type { OutsideLine } from "./paste/outside_lines.ts";
import { cutPaste } from "./paste/cut.ts";
import type { Clue } from "./paste/logs.ts";
import type { Span } from "./paste/traced.ts";
import { releaseOf } from "./release.ts";

export interface Check extends Omit<ClusterVerdict, "fates"> {
  readonly release: SetupRelease;
  /** The paste names the release, as opposed to the user picking it or the default applying. */
  readonly isReleaseNamed: boolean;
  readonly hosts: Hosts;
  readonly members: readonly CheckedMember[];
  /** The members with the fault that stops a start earliest. Where a cluster forms, it is only a warning. */
  readonly culprits: readonly CheckedMember[];
  /** The lines outside every member that members use, such as one unit for all machines. */
  readonly shared: readonly Span[];
  /** The offsets of the lines that look like a setting or act on a cluster, and are assumed to change no member. */
  readonly skipped: readonly number[];
  /** The most telling line of a pasted log. */
  readonly clue: Clue | null;
}

export type { CheckedMember };

/** @param picked overrides the release that the text names. */
export function checkPaste(text: string, picked: SetupRelease | null = null): Check {
  const cut = cutPaste(text);
  const { release, isNamed, doubt: releaseDoubt } = releaseOf(cut, picked);
  const context = { release, hosts: hostsOf(cut.surroundings.hosts), surroundings: cut.surroundings };

  const judged = cut.launches.map((launch) => judgeMember(launch, context));

  // Some doubts concern every member: omitted lines, a line that may change a member, and an unclear release.
  const riskyLines = cut.outsideLines.filter((line) => couldChangeMember(line, judged));
  const harmlessLines = cut.outsideLines.filter((line) => !riskyLines.includes(line));
  const omissionDoubts = cut.doubts.filter(({ kind, subject }) =>
    kind === "placeholder" || subject === "template"
  );
  const sharedDoubts = [
    ...omissionDoubts,
    ...riskyLines.map(doubtAbout),
    ...releaseDoubt ? [releaseDoubt] : [],
  ];
  const doubted = judged.map((member) =>
    staysSound(member, riskyLines) ? member : withDoubts(member, sharedDoubts)
  );

  const doubts = [...judged.flatMap((member) => member.doubts), ...cut.doubts, ...sharedDoubts];
  // A wrong boundary between two files would explain any other doubt, so a doubt about one comes first.
  const firstDoubt = doubts.find(({ kind }) => kind === "boundary") ?? doubts[0];
  const { fates, ...ofCluster } = judged.length > 0 && doubts.every(isIncidental)
    ? judgeCluster(doubted, context)
    : noVerdict(doubt("nothing"));
  const candidates = faultsWithoutVerdict(doubted, context);

  const onEmptyDisks = doubted.map((member, index) => {
    const holds = (found: Fault) => {
      const ofOthers = judged.flatMap((other) => doubtsBearingOn(found, other));
      return isCertain(found, [...member.doubts, ...ofOthers, ...sharedDoubts]);
    };
    const fate = fates[index];
    if (fate && (!fate.fault || holds(fate.fault))) return withFate(member, fate, fate.fault);
    const found = candidates[index]!.find(holds) ?? member.exit;
    const exit: Fate = { state: "exits", fault: found, cluster: null };
    return withFate(member, found && stopsMember(found) ? exit : null, found);
  });
  const { members, ...verdict } = withLoggedData({
    ...ofCluster,
    ...firstDoubt && { outcome: "unknown", doubt: firstDoubt },
    members: onEmptyDisks.map((member) => withNameMarked(member, onEmptyDisks)),
  }, cut.log);
  const rules = members.length > 0 ? rulesAssumed(release, releaseDoubt) : [];
  return {
    ...verdict,
    assumptions: [...verdict.assumptions, ...rules],
    release,
    isReleaseNamed: isNamed,
    hosts: context.hosts,
    members,
    culprits: culpritsAmong(members),
    shared: cut.shared,
    skipped: harmlessLines.map(({ at }) => at),
    clue: cut.log.clues[0] ?? null,
  };
}

export function exits({ fate }: CheckedMember): boolean {
  return fate?.state === "exits";
}

export function serves({ fate }: CheckedMember): boolean {
  return fate?.state === "serves";
}

/** Whether its URL is in the list, and it exits only because it has another member's name. */
export function repeatsName(member: CheckedMember, members: readonly CheckedMember[]): boolean {
  return member.fault?.kind === "urlNotListed" && listedNameOf(member) !== "" && hasNamesake(member, members);
}

export function hasNamesake(member: CheckedMember, members: readonly CheckedMember[]): boolean {
  return member.settings.has("name") && members.filter(({ name }) => name === member.name).length > 1;
}

/** etcd complains of the URL, but the line to change is the name's. */
function withNameMarked(member: CheckedMember, members: readonly CheckedMember[]): CheckedMember {
  if (!repeatsName(member, members)) return member;
  return { ...member, fault: { ...member.fault!, places: placesOf(member, "name") } };
}

/**
 * Whether a member keeps its own result despite a doubt that concerns all. A line outside it may fix its fault, or
 * be the rest of its file, so only a member that has no fault and looks complete does.
 */
function staysSound({ exit, warning, settings }: JudgedMember, riskyLines: readonly OutsideLine[]): boolean {
  const lacksOutsideSetting = riskyLines.some((line) => line.kind === "setting" && !settings.has(line.flag));
  const looksComplete = settings.has(INITIAL_CLUSTER) || !lacksOutsideSetting;
  return exit === null && warning === null && looksComplete;
}

/** The doubts about another member that could change this fault. */
function doubtsBearingOn({ kind, value, other }: Fault, { name, doubts }: JudgedMember): readonly Doubt[] {
  // A member whose state is open has already been counted as a founder.
  const isCounted = (one: Doubt) => one.flag === CLUSTER_STATE && isAboutValue(one.kind);
  if (kind === "noCluster") return doubts.filter((one) => !isCounted(one));
  const holder = kind === "sameName" ? value : ["portInUse", "sharedData"].includes(kind) && other;
  return name === holder || kind === "joinList" ? doubts : [];
}

function withDoubts(member: JudgedMember, doubts: readonly Doubt[]): JudgedMember {
  const kept = (found: Fault | null) => found && isCertain(found, doubts) ? found : null;
  return {
    ...member,
    exit: kept(member.exit),
    warning: kept(member.warning),
    doubts: [...member.doubts, ...doubts],
  };
}

function withFate(member: JudgedMember, fate: Fate | null, found: Fault | null): CheckedMember {
  const { warning, doubts } = member;
  // A command that has lost its flags is the likelier cause of whatever else is wrong.
  const isCut = found !== null && found.kind !== "spacedBackslash" && warning?.kind === "lostFlags";
  const first = warning?.kind === "spacedBackslash" ? warning : found ?? warning;
  const shown = isCut ? { ...warning, kind: "cut" as const, log: found.log } : first;
  return { ...member, fate, fault: shown, doubt: doubts[0] ?? null };
}

function culpritsAmong(members: readonly CheckedMember[]): CheckedMember[] {
  const faulty = members.filter((member) => member.fault !== null);
  const earliest = Math.min(...faulty.map((member) => rankOf(member.fault!)));
  return faulty.filter((member) => rankOf(member.fault!) === earliest);
}

function rulesAssumed(release: SetupRelease, releaseDoubt: Doubt | null): Assumption[] {
  if (releaseDoubt !== null) return ["otherRelease"];
  return hasAllFlags(release) ? [] : ["rules"];
}
