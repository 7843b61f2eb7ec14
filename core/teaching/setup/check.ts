// "Will it start?": cuts a paste into members, judges each alone, and then judges the cluster.

import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { type Doubt, doubt } from "./cannot_tell.ts";
import type { Assumption } from "./cluster/assumptions.ts";
import { type ClusterVerdict, type Fate, judgeCluster, noVerdict } from "./cluster/judge_cluster.ts";
import { couldChangeMember, doubtAbout } from "./cluster/outside_lines.ts";
import { type Fault, fault, rankOf } from "./fault.ts";
import { hasAllFlags } from "./member/etcd_flags.ts";
import { type Hosts, hostsOf } from "./member/hosts.ts";
import { type JudgedMember, judgeMember } from "./member/judge_member.ts";
import { INITIAL_CLUSTER } from "./member/member.ts";
import type { OutsideLine } from "./paste/outside_lines.ts";
import { cutPaste } from "./paste/cut.ts";
import type { Clue } from "./paste/logs.ts";
import type { Span } from "./paste/traced.ts";
import { releaseOf } from "./release.ts";

export interface Check extends Omit<ClusterVerdict, "fates"> {
  readonly release: SetupRelease;
  readonly isReleaseNamed: boolean;
  readonly hosts: Hosts;
  readonly members: readonly CheckedMember[];
  /** The members with the fault that stops a start earliest. Where a cluster forms, it is only a warning. */
  readonly culprits: readonly CheckedMember[];
  /** The lines outside every member that were read for one. */
  readonly shared: readonly Span[];
  /** The offsets of the lines that look like a setting or act on a cluster, and are assumed to change no member. */
  readonly skipped: readonly number[];
  readonly clue: Clue | null;
}

export interface CheckedMember extends JudgedMember {
  /** Null if the cluster could not be judged. */
  readonly fate: Fate | null;
  /** The one to show. */
  readonly fault: Fault | null;
}

/** @param picked overrides the release that the text names. */
export function checkPaste(text: string, picked: SetupRelease | null = null): Check {
  const cut = cutPaste(text);
  const { release, isNamed, doubt: releaseDoubt } = releaseOf(cut, picked);
  const context = { release, hosts: hostsOf(cut.surroundings.hosts) };

  const judged = cut.launches.map((launch) => judgeMember(launch, context));

  const intruders = cut.outsideLines.filter((line) => couldChangeMember(line, judged));
  const harmless = cut.outsideLines.filter((line) => !intruders.includes(line));
  const omissions = cut.doubts.filter(({ kind }) => kind === "placeholder");
  const sharedDoubt = omissions[0] ?? intruders.map(doubtAbout)[0] ?? releaseDoubt;
  const why = firstDoubt(judged, cut.doubts) ?? sharedDoubt;
  const { fates, ...verdict } = why !== null || judged.length === 0
    ? noVerdict(why ?? doubt("nothing"))
    : judgeCluster(judged, cut.surroundings, context);

  const members = judged.map((member, index) => {
    const isUndermined = sharedDoubt !== null && !staysSound(member, intruders);
    return checked(isUndermined ? withDoubt(member, sharedDoubt) : member, fates[index] ?? null);
  });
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
    skipped: harmless.map(({ at }) => at),
    clue: cut.clue,
  };
}

export function serves({ fate }: CheckedMember): boolean {
  return fate?.state === "serves";
}

/** A wrong cut would explain any other doubt, so it comes first. */
function firstDoubt(members: readonly JudgedMember[], ofText: readonly Doubt[]): Doubt | null {
  const doubts = [...members.flatMap((member) => member.doubt ?? []), ...ofText];
  return doubts.find(({ kind }) => kind === "boundary") ?? doubts[0] ?? null;
}

/** An outside line may fix a fault, or be the rest of a file. A whole and sound file is sound as it is written. */
function staysSound({ exit, warning, settings }: JudgedMember, intruders: readonly OutsideLine[]): boolean {
  const lacksSome = intruders.some((line) => line.kind === "setting" && !settings.has(line.flag));
  return exit === null && warning === null && (settings.has(INITIAL_CLUSTER) || !lacksSome);
}

function withDoubt(member: JudgedMember, why: Doubt): JudgedMember {
  return { ...member, exit: null, warning: null, doubt: member.doubt ?? why };
}

function checked(member: JudgedMember, fate: Fate | null): CheckedMember {
  const { exit, warning } = member;
  const found = fate?.fault ?? exit;
  // A command that has lost its flags is the likelier cause of whatever else is wrong.
  const isCut = found !== null && warning?.kind === "lostFlags";
  const shown = isCut ? fault("cut", { places: warning.places, log: found.log }) : found ?? warning;
  return { ...member, fate, fault: shown };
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
