// The second stage: what etcd does with one member's settings, whatever the other members have.

import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { attempt, CannotTell, type Doubt, doubt } from "../cannot_tell.ts";
import { type Fault, fault, FAULT_KINDS, type FaultKind } from "../fault.ts";
import type { Launch } from "../paste/launch.ts";
import { startOf, type Traced } from "../paste/traced.ts";
import type { Hosts } from "./hosts.ts";
import { type Member, memberOf, usesDiscovery } from "./member.ts";
import { listenerWarning, listFault } from "./own_entry.ts";
import { certificateFault, configFault, ownPortFault, walFault } from "./refusals.ts";
import { readSettings } from "./settings.ts";
import { refuseUnmodelled } from "./unmodelled.ts";

export interface JudgedMember extends Member, Judgement {
  /** Everything that etcd refuses while it reads the settings. */
  readonly readingFaults: readonly Fault[];
  /** The names of the settings that etcd skips. */
  readonly ignored: readonly Traced[];
}

/** A member with none of the three is sound. */
export interface Judgement {
  /** Why it exits. Beside a doubt, it is a fault that no value of the unknown part can mend. */
  readonly exit: Fault | null;
  /** A mistake with which it starts all the same. */
  readonly warning: Fault | null;
  readonly doubt: Doubt | null;
}

export interface Context {
  readonly release: SetupRelease;
  readonly hosts: Hosts;
}

const SOUND: Judgement = { exit: null, warning: null, doubt: null };

export function judgeMember(launch: Launch, context: Context): JudgedMember {
  const { settings, faults, doubts, ignored } = readSettings(launch, context.release);
  const member = memberOf(launch, settings);
  const judgement = attempt(() => {
    if (launch.doubt !== undefined) return { ...SOUND, doubt: launch.doubt };
    if (doubts.length > 0) return { ...SOUND, exit: certainFault(faults, doubts), doubt: doubts[0]! };
    return judge(member, faults[0], context);
  });
  const result = judgement instanceof CannotTell ? { ...SOUND, doubt: judgement.doubt } : judgement;
  return {
    ...member,
    readingFaults: faults,
    ignored,
    ...withLostFlags(forImage(forProgram(result, launch), launch), launch),
  };
}

/** An unknown value may be refused first, so the log line is not certain. */
function certainFault(faults: readonly Fault[], doubts: readonly Doubt[]): Fault | null {
  const found = faults.find(({ kind }) => ["notYaml", "unknownFlag", "setTwice"].includes(kind));
  return found && doubts.every(({ kind }) => kind === "variable") ? { ...found, log: "" } : null;
}

function judge(member: Member, readingFault: Fault | undefined, { release, hosts }: Context): Judgement {
  const early = readingFault ?? configFault(member);
  if (early !== null) return { ...SOUND, exit: early };
  const uncertified = certificateFault(member);
  if (uncertified === null) refuseUnmodelled(member, release);
  // With discovery, the list comes from the other members.
  const hasList = !usesDiscovery(member);
  const refusal = uncertified ?? (hasList ? listFault(member, hosts) : null) ?? walFault(member);
  const exit = likelierFault(refusal, ownPortFault(member));
  return { ...SOUND, exit, warning: exit === null && hasList ? listenerWarning(member, hosts) : null };
}

/** etcd may fail at a port first. The other fault explains more, so it is shown, without a log line. */
export function likelierFault(refusal: Fault | null, atPort: Fault | null): Fault | null {
  return refusal && atPort ? { ...refusal, log: "" } : refusal ?? atPort;
}

/** Flotilla's member accepts more than etcd does before it opens a port. */
function forProgram(judgement: Judgement, { isFlotilla }: Launch): Judgement {
  const { exit } = judgement;
  if (!isFlotilla || exit === null || opensPorts(exit)) return judgement;
  return { ...SOUND, doubt: doubt("setting", exit.flag, exit.places[0]) };
}

/** The faults that an added setting would mend. */
const ABSENCES: readonly FaultKind[] = ["noClientUrl", "noCertificate", "noName", "defaultList"];

function forImage(judgement: Judgement, { container }: Launch): Judgement {
  const lacksSetting = judgement.exit !== null && ABSENCES.includes(judgement.exit.kind);
  if (!lacksSetting || !container?.mayAddSettings) return judgement;
  return { ...SOUND, doubt: doubt("image", container.image.text, startOf(container.image)) };
}

/** Whether etcd gets as far as its ports before it exits with this fault. */
export function opensPorts(exit: Fault): boolean {
  return FAULT_KINDS.indexOf(exit.kind) >= FAULT_KINDS.indexOf("noCertificate");
}

/** A command that has lost its flags is the likelier cause of whatever else is wrong or unclear. */
function withLostFlags(judgement: Judgement, launch: Launch): Judgement {
  if (launch.cutAt === undefined) return judgement;
  const at = launch.cutAt - 1;
  if (judgement.doubt !== null) return { ...SOUND, doubt: doubt("backslash", "", at) };
  return { ...judgement, warning: fault("lostFlags", { places: [at] }) };
}
