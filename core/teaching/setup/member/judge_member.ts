// The second stage of "Will it start?": predicts what etcd does with one member's settings, whatever the other
// members have. The member exits with a fault, starts with a warning, is sound, or is in doubt.

import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { attempt, CannotTell, type Doubt, doubt } from "../cannot_tell.ts";
import { type Fault, fault, type FaultKind, opensPorts, withoutLogLine } from "../fault.ts";
import type { Launch } from "../paste/launch.ts";
import { startOf, type Traced } from "../paste/traced.ts";
import type { Hosts } from "./hosts.ts";
import { type Member, memberOf, usesDiscovery } from "./member.ts";
import { listenerWarning, listFault } from "./own_entry.ts";
import { certificateFault, configFault, ownPortFault, walFault } from "./refusals.ts";
import { readSettings } from "./settings.ts";
import { requireModelled } from "./unmodelled.ts";

export interface JudgedMember extends Member, Judgement {
  /** Everything that etcd refuses while it reads the settings. */
  readonly readingFaults: readonly Fault[];
  /** The names of the settings that etcd skips. */
  readonly ignored: readonly Traced[];
}

/** A member with none of the three is sound. */
export interface Judgement {
  /** Why it exits. If there is a doubt too, it exits whatever the unknown value is. */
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
  const attempted = attempt(() => {
    if (launch.doubt !== undefined) return { ...SOUND, doubt: launch.doubt };
    if (doubts.length > 0) return { ...SOUND, exit: certainFault(faults, doubts), doubt: doubts[0]! };
    if (faults.length > 0) return { ...SOUND, exit: faults[0]! };
    return judge(member, context);
  });
  let judgement = attempted instanceof CannotTell ? { ...SOUND, doubt: attempted.doubt } : attempted;
  judgement = doubtIfFlotillaMayAccept(judgement, launch);
  judgement = doubtIfImageMayAddSetting(judgement, launch);
  judgement = blameLostFlags(judgement, launch);
  return { ...member, ...judgement, readingFaults: faults, ignored };
}

/** These faults lie in names and syntax, so they do not depend on the value of any setting. */
const VALUE_INDEPENDENT: readonly FaultKind[] = ["notYaml", "unknownFlag", "setTwice"];

/** A fault with which the member exits, whatever its unknown variables hold. */
function certainFault(faults: readonly Fault[], doubts: readonly Doubt[]): Fault | null {
  const found = faults.find(({ kind }) => VALUE_INDEPENDENT.includes(kind));
  const lacksOnlyValues = doubts.every(({ kind }) => kind === "variable");
  return found && lacksOnlyValues ? withoutLogLine(found) : null;
}

/** Applies etcd's checks, in its order, to settings that it could read. */
function judge(member: Member, { release, hosts }: Context): Judgement {
  const invalidConfig = configFault(member);
  if (invalidConfig !== null) return { ...SOUND, exit: invalidConfig };
  const missingCertificate = certificateFault(member);
  if (missingCertificate === null) requireModelled(member, release);
  // With discovery, the list of members comes from the others, so it is checked with the cluster.
  const hasList = !usesDiscovery(member);
  const refusal = missingCertificate ?? (hasList ? listFault(member, hosts) : null) ?? walFault(member);
  const exit = likelierFault(refusal, ownPortFault(member));
  if (exit !== null) return { ...SOUND, exit };
  return { ...SOUND, warning: hasList ? listenerWarning(member, hosts) : null };
}

/** With both faults, etcd may log either. The refusal explains more, so it is shown, but without a log line. */
export function likelierFault(refusal: Fault | null, atPort: Fault | null): Fault | null {
  if (refusal === null) return atPort;
  return atPort === null ? refusal : withoutLogLine(refusal);
}

/** Flotilla's member accepts more than etcd does before it opens a port. */
function doubtIfFlotillaMayAccept(judgement: Judgement, { isFlotilla }: Launch): Judgement {
  const { exit } = judgement;
  if (!isFlotilla || exit === null || opensPorts(exit)) return judgement;
  return { ...SOUND, doubt: doubt("setting", exit.flag, exit.places[0]) };
}

/** The faults that an added setting would fix. */
const ABSENCES: readonly FaultKind[] = ["noClientUrl", "noCertificate", "noName", "defaultList"];

function doubtIfImageMayAddSetting(judgement: Judgement, { container }: Launch): Judgement {
  const lacksSetting = judgement.exit !== null && ABSENCES.includes(judgement.exit.kind);
  if (!lacksSetting || !container?.mayAddSettings) return judgement;
  return { ...SOUND, doubt: doubt("image", container.image.text, startOf(container.image)) };
}

/** A command that has lost its flags is the likelier cause of whatever else is wrong or unclear. */
function blameLostFlags(judgement: Judgement, launch: Launch): Judgement {
  if (launch.cutAt === undefined) return judgement;
  const at = launch.cutAt - 1;
  if (judgement.doubt !== null) return { ...SOUND, doubt: doubt("backslash", "", at) };
  return { ...judgement, warning: fault("lostFlags", { places: [at] }) };
}
