// "Will it start?": what etcd would do with the pasted members, on empty disks.

import { SETUP_RELEASES, type SetupRelease } from "../../etcd/setup/form.ts";
import { isAddress } from "../../etcd/start/member_flags.ts";
import type { MachineView } from "../lessons/start_view.ts";
import { bootstrap } from "./bootstrap.ts";
import { CannotTell, type DoubtKind } from "./cannot_tell.ts";
import { disagreement, unreachability } from "./disagreements.ts";
import { discover } from "./discovery.ts";
import { hasAllFlags } from "./etcd_flags.ts";
import { type Fault, fault, FAULT_KINDS } from "./fault.ts";
import { ADVERTISE_PEER, PastedMember } from "./member.ts";
import { isLocal, isolated, Network } from "./network.ts";
import { type Paste, readPaste } from "./paste/read_paste.ts";
import { startOf, withoutHoles } from "./paste/traced.ts";
import { configFault, listFault, refuseUnmodelled } from "./refusals.ts";

/** All serve as one cluster; one cluster serves without some; several serve apart; none serves. */
export type Outcome = "forms" | "partly" | "split" | "none" | "unknown";

export type Assumption =
  | "data"
  | "firewall"
  | "addresses"
  | "oneMachine"
  | "names"
  | "certificates"
  | "discovery"
  | "absent"
  | "rules";

export interface CheckedMember {
  readonly pasted: PastedMember;
  readonly view: MachineView;
  /** The address of its machine; empty if it has none. */
  readonly home: string;
  readonly fault: Fault | null;
}

export interface Check {
  readonly outcome: Outcome;
  readonly release: SetupRelease;
  readonly isReleaseNamed: boolean;
  readonly members: readonly CheckedMember[];
  /** The names of the members that are listed, but not pasted. */
  readonly missing: readonly string[];
  /** The members with the fault that stops a start earliest. Where a cluster forms, it is only a warning. */
  readonly culprits: readonly CheckedMember[];
  readonly doubt: { readonly kind: DoubtKind; readonly subject: string; readonly at: number } | null;
  readonly assumptions: readonly Assumption[];
}

/** The release that the rules were compared with most. */
const DEFAULT_RELEASE = "3.5";

/** @param picked overrides the release that the text names. */
export function checkPaste(text: string, picked: SetupRelease | null = null): Check {
  let release = picked ?? DEFAULT_RELEASE, isReleaseNamed = false, cutAt: number | undefined;
  try {
    const paste = readPaste(text);
    if (paste.launches.length === 0) throw new CannotTell("nothing");
    cutAt = paste.launches.find((launch) => launch.cutAt !== undefined)?.cutAt;
    const named = picked === null ? releaseIn(paste) : null;
    [release, isReleaseNamed] = [named ?? release, named !== null];
    return { ...judge(paste, release), release, isReleaseNamed };
  } catch (error) {
    if (!(error instanceof CannotTell)) throw error;
    // A command that has lost its flags is the likelier cause of whatever else is unclear.
    const { kind, subject, at } = cutAt === undefined ? error : new CannotTell("syntax", "\\", cutAt - 1);
    const doubt = { kind, subject: withoutHoles(subject), at };
    return {
      outcome: "unknown",
      release,
      isReleaseNamed,
      members: [],
      missing: [],
      culprits: [],
      doubt,
      assumptions: [],
    };
  }
}

export function serves({ view }: CheckedMember): boolean {
  return view.state === "leader" || view.state === "follower";
}

function releaseIn({ launches, surroundings }: Paste): SetupRelease | null {
  const tagged = launches.flatMap(({ container }) => {
    const tag = /:v?(\d+\.\d+)[^:/]*$/.exec(container?.image.text ?? "")?.[1];
    return tag === undefined ? [] : [[tag, startOf(container!.image)] as const];
  });
  const named = new Map(tagged.length > 0 ? tagged : surroundings.releases);
  const release = SETUP_RELEASES.find((one) => named.has(one));
  if (named.size === 0 || (named.size === 1 && release)) return release ?? null;
  throw new CannotTell("release", [...named.keys()].join(", "), [...named.values()][0]);
}

function judge(
  { launches, surroundings }: Paste,
  release: SetupRelease,
): Omit<Check, "release" | "isReleaseNamed"> {
  const pasted = launches.map((launch) => new PastedMember(launch, release));
  for (const member of pasted) {
    member.exit = configFault(member);
    if (member.exit === null) refuseUnmodelled(member, release);
    else if (member.launch.isFlotilla) {
      throw new CannotTell("setting", member.exit.flag, member.exit.places[0]);
    }
  }
  discover(pasted, surroundings, release);
  const network = new Network(pasted, surroundings);
  refuseRepeats(pasted, network);
  refuseSpreadProcfile(pasted, network);
  openPorts(pasted, network);
  if (pasted.some(({ exit }) => exit === null)) network.requireOwnAddresses();

  const missing = missingFrom(pasted), { added } = surroundings;
  const views = bootstrap({ members: pasted, network, added, missing });
  const running = pasted.filter(({ exit }) => exit === null);
  const members = pasted.map((member, index): CheckedMember => {
    const found = member.exit ?? disagreement(member, pasted, added) ??
      unreachability(member, running, network);
    const { cutAt } = member.launch;
    const cut = found && cutAt !== undefined ? fault("cut", { places: [cutAt - 1], log: found.log }) : null;
    return { pasted: member, view: views[index]!, home: network.homeOf(member), fault: cut ?? found };
  });
  const rankOf = (one: CheckedMember) => one.fault ? FAULT_KINDS.indexOf(one.fault.kind) : Infinity;
  const culprits = members.filter((one) => one.fault && rankOf(one) === Math.min(...members.map(rankOf)));
  const outcome = outcomeOf(members);
  // A Procfile or a Compose file shows every process that runs, and a member that exits needs no others to fail.
  const isComplete = outcome === "forms"
    ? launches.every(({ form }) => form === "procfile" || form === "compose")
    : culprits.some((one) => rankOf(one) <= FAULT_KINDS.indexOf("list"));
  if (outcome !== "forms" && missing.length === 0 && culprits.length === 0) {
    throw new CannotTell("join", "", added.at(-1)?.at);
  }
  const doubt = missing.length > 0 && !isComplete ? { kind: "missing", subject: "", at: -1 } as const : null;
  const assumptions = assumptionsOf(members, release, missing.length > 0 && doubt === null);
  return { outcome: doubt ? "unknown" : outcome, members, missing, culprits, doubt, assumptions };
}

/** A member that appears twice, beyond what the list has room for, is probably a second attempt. */
function refuseRepeats(members: readonly PastedMember[], network: Network): void {
  const size = Math.max(...members.map(({ entries }) => entries.size));
  const repeated = members.find((one, index) =>
    (one.exit === null || one.settings.has("name")) &&
    members.slice(0, index).some((other) =>
      other.name === one.name && (size > 1 || network.shareMachine(one, other))
    )
  );
  if (repeated && members.length > size) {
    throw new CannotTell("twice", repeated.name, repeated.launch.span.from);
  }
}

/** A Procfile runs on one machine. With several addresses, it may be one file or one for each machine. */
function refuseSpreadProcfile(members: readonly PastedMember[], network: Network): void {
  const processes = members.filter(({ launch }) => launch.form === "procfile" && !launch.host);
  const apart = processes.find((one) => !network.shareMachine(one, processes[0]!));
  if (apart) throw new CannotTell("machines", apart.name, apart.launch.span.from);
}

/** Starts the members in order, up to the point where they look for each other. */
function openPorts(members: readonly PastedMember[], network: Network): void {
  const running: PastedMember[] = [];
  for (const member of members) {
    member.exit = network.containerFault(member, running) ?? member.exit;
    if (member.exit !== null && !/^(?:noCertificate|bareVariable)$/.test(member.exit.kind)) continue;
    const refusal = member.exit ?? listFault(member, network);
    try {
      // etcd may fail at a port first. The other fault explains more, so it is shown, without a log line.
      const bind = network.bindFault(member, running);
      member.exit = refusal && bind ? { ...refusal, log: "" } : refusal ?? bind;
    } catch (error) {
      if (refusal === null || !(error instanceof CannotTell)) throw error;
      member.exit = { ...refusal, log: "" };
    }
    const holder = member.exit ? undefined : network.dataHolder(member, running);
    if (holder) {
      const details = { flag: "data-dir", value: member.text("data-dir"), other: holder.name };
      member.exit = fault("sharedData", { ...details, places: member.places("data-dir") });
    }
    if (member.exit === null) running.push(member);
  }
}

function missingFrom(members: readonly PastedMember[]): string[] {
  const names = new Set(members.map(({ name }) => name.trim()));
  const urls = new Set(members.flatMap((member) => member.urls(ADVERTISE_PEER).map(({ url }) => url)));
  const listed = members.filter(({ exit }) => exit === null).flatMap(({ entries }) => [...entries]);
  const absent = listed.filter(([name, own]) => !names.has(name.trim()) && !own.some((url) => urls.has(url)));
  return [...new Set(absent.map(([name]) => name.trim()))];
}

function outcomeOf(members: readonly CheckedMember[]): Outcome {
  const leaderCount = members.filter(({ view }) => view.state === "leader").length;
  if (!members.some(serves)) return "none";
  return leaderCount > 1 ? "split" : members.every(serves) ? "forms" : "partly";
}

function assumptionsOf(
  members: readonly CheckedMember[],
  release: SetupRelease,
  hasAbsent: boolean,
): Assumption[] {
  const some = (test: (member: PastedMember) => boolean) => members.some(({ pasted }) => test(pasted));
  const holds: Record<Assumption, boolean> = {
    data: true,
    firewall: members.some(({ home }) => home !== ""),
    addresses: members.some(({ home }) => home !== ""),
    oneMachine: members.filter(({ home }) => home === "").length > 1,
    names: some((one) =>
      !isolated(one) && one.listedUrls.some(({ host }) => !isAddress(host) && !isLocal(host))
    ),
    certificates: some((one) => one.text("cert-file") + one.text("peer-cert-file") !== ""),
    discovery: some((one) => one.text("discovery") !== ""),
    absent: hasAbsent,
    rules: !hasAllFlags(release),
  };
  return (Object.keys(holds) as Assumption[]).filter((one) => holds[one]);
}

/** The lines at fault, counted from 1. The first is where to show the fault. */
export function markedLines(text: string, { culprits, doubt }: Check): number[] {
  const places = [...(doubt ? [doubt.at] : []), ...culprits.flatMap(({ fault }) => fault!.places)];
  return [...new Set(places.filter((at) => at >= 0).map((at) => lineAt(text, at)))];
}

export function lineAt(text: string, offset: number): number {
  return (text.slice(0, offset).match(/\r\n?|\n/g)?.length ?? 0) + 1;
}
