// Works out from the addresses which members share a machine.

import { CannotTell } from "../cannot_tell.ts";
import { hasHost, type Hosts, isLocal, resolved } from "../member/hosts.ts";
import { isolatedContainer, type Member, URL_FLAGS } from "../member/member.ts";

export interface Machines {
  readonly hosts: Hosts;
  /** The address or name of each member's machine; empty if it uses only loopback or its container's. */
  readonly machineByMember: ReadonlyMap<Member, string>;
}

export function machinesOf(members: readonly Member[], hosts: Hosts): Machines {
  return {
    hosts,
    machineByMember: new Map(members.map((member) => [member, likeliestMachine(member, members, hosts)])),
  };
}

/** The host that most of its URLs name, so that one URL copied from another member does not move it. */
function likeliestMachine(member: Member, members: readonly Member[], hosts: Hosts): string {
  const urlLists = [member.listedUrls, ...URL_FLAGS.map((flag) => member.urls[flag])];
  const named = urlLists.flatMap((urls) => [...new Set(urls.map(({ host }) => resolved(host, hosts)))]);
  const ofMachines = named.filter((host) =>
    !isLocal(host) && !members.some((one) => hasHost(isolatedContainer(one), host))
  );
  const mentions = [...Map.groupBy(ofMachines, (host) => host).values()];
  return mentions.sort((a, b) => b.length - a.length)[0]?.[0] ?? "";
}

export function shareMachine(one: Member, other: Member, { machineByMember }: Machines): boolean {
  const project = one.launch.container?.project;
  if (one === other || (project && project === other.launch.container?.project)) return true;
  const promptsDiffer = one.launch.host && other.launch.host && one.launch.host !== other.launch.host;
  return !promptsDiffer && machineByMember.get(one) === machineByMember.get(other);
}

/** A Procfile or a Compose file shows every process that runs, and runs them on one machine. */
export function isInProcessList({ launch }: Member): boolean {
  return launch.form === "procfile" || launch.form === "compose";
}

/** Members without any address of their own share a machine only if they list each other there. */
export function requireOneMachine(member: Member, { machineByMember }: Machines): void {
  const isStated = machineByMember.get(member) !== "" || isInProcessList(member) || member.entries.size > 1;
  if (!isStated) throw new CannotTell("machines", member.name, member.launch.span.from);
}

/** A member that appears twice, beyond what the list has room for, is probably a second attempt. */
export function requireNoRepeats(members: readonly Member[], machines: Machines): void {
  const size = Math.max(...members.map(({ entries }) => entries.size));
  if (members.length <= size) return;
  for (const [index, member] of members.entries()) {
    const namesakes = members.slice(0, index).filter(({ name }) => name === member.name);
    const isRepeat = namesakes.some((other) =>
      (size > 1 && member.settings.has("name")) || shareMachine(member, other, machines)
    );
    if (isRepeat) throw new CannotTell("twice", member.name, member.launch.span.from);
  }
}

/** With several addresses, a Procfile may be one file or one for each machine. */
export function requireProcfileOnOneMachine(members: readonly Member[], machines: Machines): void {
  const processes = members.filter(({ launch }) => launch.form === "procfile" && !launch.host);
  const apart = processes.find((one) => !shareMachine(one, processes[0]!, machines));
  if (apart) throw new CannotTell("machines", apart.name, apart.launch.span.from);
}
