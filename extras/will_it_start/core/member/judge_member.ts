// The second stage of "Will it start?": predicts what etcd does with one member's settings, whatever the other
// members have. The member exits with a fault, starts with a warning, is sound, or is in doubt.

import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { attempt, CannotTell, type Doubt, doubt } from "../cannot_tell.ts";
import { isAboutValue, isCertain } from "../certainty.ts";
import { type Fault, fault, type FaultKind, opensPorts, withoutLogLine } from "../fault.ts";
import type { Launch } from "../paste/launch.ts";
import { startOf, type Traced } from "../paste/traced.ts";
import type { Hosts } from "./hosts.ts";
import type { Judgement } from "./judgement.ts";
import { hasOutlines, hasSeparateUrls, type Member, memberOf, usesDiscovery } from "./member.ts";
import { listenerWarning, UNSERVED_URL_CHECKS } from "./listeners.ts";
import { listFault, misspeltHostWarning, repeatedUrlFault } from "./own_entry.ts";
import { CONFIG_CHECKS, ownPortFault, walFault } from "./refusals.ts";
import { type ReadSettings, readSettings } from "./settings.ts";
import { blameSpacedBackslash } from "./spaced_backslash.ts";
import { unmodelledDoubts } from "./unmodelled.ts";

export interface JudgedMember extends Member, Judgement {
  /** Everything that etcd refuses while it reads the settings. */
  readonly readingFaults: readonly Fault[];
  /** The names of the settings that etcd skips. */
  readonly ignored: readonly Traced[];
}

export interface Context {
  readonly release: SetupRelease;
  readonly hosts: Hosts;
}

export function judgeMember(launch: Launch, context: Context): JudgedMember {
  const { settings, faults, doubts, ignored } = readSettings(launch, context.release);
  const member = memberOf(launch, settings);
  const ofSettings = doubts.map((one) =>
    isAboutValue(one.kind)
      ? { ...one, isPartial: hasSeparateUrls(member, one.flag), isInHost: hasOutlines(member, one.flag) }
      : one
  );
  const ofLaunch = [launch.doubt, launch.container?.doubt, launch.variableDoubts];
  const readingDoubts = [...ofLaunch.flatMap((some) => some ?? []), ...ofSettings];
  let judgement = judge(member, { faults, doubts: readingDoubts }, context);
  const excuse = judgement.exit && excuseFor(judgement.exit, launch);
  if (excuse) {
    const warning = excuse.kind === "unit" ? judgement.warning : null;
    judgement = { exit: null, warning, doubts: [...judgement.doubts, excuse] };
  }
  judgement = blameLostFlags(judgement, launch);
  judgement = blameSpacedBackslash(judgement, member);
  return { ...member, ...judgement, readingFaults: faults, ignored };
}

/** Applies etcd's checks in its order, and keeps the first fault that no doubt could change. */
function judge(member: Member, read: Pick<ReadSettings, "faults" | "doubts">, context: Context): Judgement {
  const doubts = [...read.doubts];
  const firstCertain = (...checks: ((member: Member, hosts: Hosts) => Fault | null)[]) => {
    for (const check of checks) {
      const found = attempt(() => check(member, context.hosts));
      if (found instanceof CannotTell) doubts.push({ ...found.doubt, flag: flagAt(member, found.doubt) });
      else if (found && isCertain(found, doubts)) return doubts.length > 0 ? withoutLogLine(found) : found;
    }
    return null;
  };
  const invalidConfig = firstCertain(...read.faults.map((found) => () => found), ...CONFIG_CHECKS);
  if (invalidConfig !== null) return { exit: invalidConfig, warning: null, doubts };

  doubts.push(...unmodelledDoubts(member, context.release));
  // With discovery, the list of members comes from the others, so it is checked with the cluster.
  const hasList = !usesDiscovery(member);
  const refusal = hasList ? firstCertain(listFault, repeatedUrlFault, walFault) : firstCertain(walFault);
  const exit = likelierFault(refusal, firstCertain(ownPortFault));
  const misspelt = hasList && doubts.some(({ kind }) => kind === "resolve")
    ? misspeltHostWarning(member)
    : null;
  const warning = misspelt ?? (hasList ? firstCertain(listenerWarning) : null) ??
    firstCertain(...UNSERVED_URL_CHECKS);
  return { exit, warning, doubts };
}

function flagAt({ settings }: Member, { places }: Doubt): string | undefined {
  return [...settings].find(([, { at }]) => at === places[0])?.[0];
}

/** With both faults, etcd may log either. The refusal explains more, so it is shown, but without a log line. */
export function likelierFault(refusal: Fault | null, atPort: Fault | null): Fault | null {
  if (refusal === null) return atPort;
  return atPort === null ? refusal : withoutLogLine(refusal);
}

/** The faults that an added setting would fix. */
const ABSENCES: readonly FaultKind[] = ["noClientUrl", "noCertificate", "noName", "defaultList"];
/** Debian's unit sets `ETCD_NAME` to the host name before it reads this file. */
const DEBIAN_FILE = "/etc/default/etcd";

/** Why the member may start despite this fault, through something that the paste does not show. */
function excuseFor(exit: Fault, launch: Launch): Doubt | null {
  const { isFlotilla, container, paths } = launch;
  // Flotilla's member accepts more than etcd does before it opens a port.
  if (isFlotilla && !opensPorts(exit)) return doubt("setting", exit.flag || exit.value, exit.places[0]);
  if (container?.mayAddSettings && ABSENCES.includes(exit.kind)) {
    return doubt("image", container.image.text, startOf(container.image));
  }
  const unitDoubt = { ...doubt("unit", "", exit.places[0]), flag: "name" };
  return lacksName(launch) && paths?.includes(DEBIAN_FILE) && !isCertain(exit, [unitDoubt])
    ? unitDoubt
    : null;
}

/** Whether a file of variables has no name, and the unit that reads it is not pasted. */
export function lacksName({ form, starter, env }: Launch): boolean {
  return form === "environment" && starter === undefined && !env.has("ETCD_NAME");
}

/** A command that has lost its flags is the likelier cause of whatever else is wrong or unclear. */
function blameLostFlags(judgement: Judgement, launch: Launch): Judgement {
  if (launch.cutAt === undefined) return judgement;
  const at = launch.cutAt - 1;
  if (!isCertain({ kind: "lostFlags", flag: "" }, judgement.doubts)) {
    return { exit: null, warning: null, doubts: [doubt(launch.cutBy ? "syntax" : "backslash", "", at)] };
  }
  return { ...judgement, warning: fault("lostFlags", { value: launch.cutBy ?? "", places: [at] }) };
}
