// Starts the members in order, up to the point where they look for each other: each needs its container, its
// addresses, its ports and its data directory.

import { overlap } from "#core/etcd/flags/urls.ts";
import { isAddress } from "#core/etcd/start/member_flags.ts";
import { attempt, CannotTell } from "../cannot_tell.ts";
import { type Fault, fault, opensPorts } from "../fault.ts";
import { isLocal, resolved } from "../member/hosts.ts";
import { type JudgedMember, likelierFault } from "../member/judge_member.ts";
import {
  ADVERTISE_FLAGS,
  dataDirOf,
  isolatedContainer,
  type Member,
  placeOf,
  placesOf,
  textOf,
} from "../member/member.ts";
import { type Listener, listenersOf, portFault } from "../member/refusals.ts";
import { isInProcessList, type Machines, requireOneMachine, shareMachine } from "./machines.ts";

/** Docker gives containers addresses from 172.17 to 172.31 unless it is told otherwise. */
export const DOCKER_ADDRESS = /^172\.(?:1[7-9]|2\d|3[01])\./;

/** Why each of the members that do not get that far exits. */
export function earlyExits(members: readonly JudgedMember[], machines: Machines): Map<Member, Fault> {
  const exits = new Map<Member, Fault>();
  for (const [index, member] of members.entries()) {
    const neighbours = members.slice(0, index).filter((one) =>
      !exits.has(one) && shareMachine(member, one, machines)
    );
    const exit = containerFault(member, neighbours, machines) ?? startFault(member, neighbours, machines);
    if (exit !== null) exits.set(member, exit);
  }
  return exits;
}

/** @param neighbours the members that already run on its machine. */
function startFault(member: JudgedMember, neighbours: readonly Member[], machines: Machines): Fault | null {
  const { exit } = member;
  if (exit === null) {
    return bindFault(member, neighbours, machines) ?? dataFault(member, neighbours, machines);
  }
  if (!opensPorts(exit)) return exit;
  const atPort = attempt(() => bindFault(member, neighbours, machines));
  if (atPort instanceof CannotTell) return { ...exit, log: "" };
  return likelierFault(exit, atPort);
}

function bindFault(member: Member, neighbours: readonly Member[], machines: Machines): Fault | null {
  const rivals = isolatedContainer(member) ? [] : neighbours.filter((one) => !isolatedContainer(one));
  for (const listener of listenersOf(member)) {
    const { flag, url } = listener;
    if (isForeign(member, listener, machines)) {
      const log = "bind: cannot assign requested address";
      return fault("foreignAddress", {
        flag,
        value: `${url.host}:${url.port}`,
        places: placesOf(member, flag),
        log,
      });
    }
    const holder = rivals.find((one) => listenersOf(one).some((theirs) => overlap(theirs.url, url)));
    if (holder === undefined) continue;
    requireOneMachine(member, machines);
    if (holder.name !== member.name) return portFault(member, listener, holder);
    // A copied file may be meant for another machine, where the error would be another.
    return fault("sameName", { flag: "name", value: member.name, places: placesOf(member, "name", flag) });
  }
  return null;
}

/** Whether the address is certainly not on the member's machine, or in its container. */
function isForeign(member: Member, { flag, url: { host } }: Listener, machines: Machines): boolean {
  const { machineByMember, hosts } = machines;
  const container = isolatedContainer(member);
  if (isLocal(host) || container?.addresses.includes(host)) return false;
  if (container) {
    const isPublished = container.ports.some(({ outer }) => outer > 0) && !DOCKER_ADDRESS.test(host);
    if (container.addresses.length > 0 || isPublished) return true;
    throw new CannotTell("address", host, placeOf(member, flag));
  }
  if (host === machineByMember.get(member)) return false;
  if (
    [...machineByMember].some(([other, machine]) =>
      machine === host && !shareMachine(member, other, machines)
    )
  ) {
    return true;
  }
  const advertised = ADVERTISE_FLAGS.flatMap((one) => member.urls[one]).map((url) =>
    resolved(url.host, hosts)
  );
  if (advertised.some((one) => one === host || !isAddress(one))) return false;
  throw new CannotTell("address", host, placeOf(member, flag));
}

/** Why Docker does not create a member's container. */
function containerFault(
  member: Member,
  neighbours: readonly Member[],
  { machineByMember }: Machines,
): Fault | null {
  const own = member.launch.container;
  if (own === undefined) return null;
  for (const neighbour of neighbours) {
    const theirs = neighbour.launch.container;
    if (theirs === undefined) continue;
    const port = isolatedContainer(member)?.ports.find(({ outer, host }) =>
      outer > 0 &&
      theirs.ports.some((one) => one.outer === outer && (one.host === host || !one.host || !host))
    );
    const sharesAddress = own.addresses.some((one) => theirs.addresses.includes(one));
    const sharesName = own.name !== "" && own.name === theirs.name;
    if (port === undefined && !sharesAddress && !sharesName) continue;
    // Compose then starts only some of its services, and separate commands may be for separate machines.
    const isOneMachine = own.project !== "" || machineByMember.get(member) !== "";
    if (port === undefined || !isOneMachine) {
      throw new CannotTell("machines", member.name, port?.at ?? member.launch.span.from);
    }
    return fault("container", { value: `${port.outer}`, other: neighbour.name, places: [port.at] });
  }
  return null;
}

function dataFault(member: Member, neighbours: readonly Member[], machines: Machines): Fault | null {
  const walPath = pathOnMachine(member, textOf(member, "wal-dir"));
  if (walPath && neighbours.some((one) => pathOnMachine(one, textOf(one, "wal-dir")) === walPath)) {
    throw new CannotTell("setting", "wal-dir", placeOf(member, "wal-dir"));
  }
  const path = pathOnMachine(member, dataDirOf(member));
  const holder = neighbours.find((one) => pathOnMachine(one, dataDirOf(one)) === path);
  if (path === null || holder === undefined) return null;
  requireOneMachine(member, machines);
  const places = placesOf(member, "data-dir");
  // Commands in separate terminals may run in separate folders.
  if (!path.startsWith("/") && !isInProcessList(member)) {
    throw new CannotTell("setting", "data-dir", places[0]);
  }
  return fault("sharedData", { flag: "data-dir", value: dataDirOf(member), other: holder.name, places });
}

/** Null for a directory inside a container. */
function pathOnMachine({ launch: { container } }: Member, directory: string): string | null {
  const path = withoutFinalSlash(directory);
  if (container === undefined) return path;
  const volume = container.volumes.find(({ target }) =>
    `${path}/`.startsWith(`${withoutFinalSlash(target)}/`)
  );
  return volume?.source ? volume.source + path.slice(withoutFinalSlash(volume.target).length) : null;
}

function withoutFinalSlash(path: string): string {
  return path.endsWith("/") ? path.slice(0, -1) : path;
}
