// Starts the pasted members in the bootstrap lessons' model, which derives their IDs, joins and elections.

import { flagArguments, startFlags } from "../../etcd/start/member_flags.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import { StartModel } from "../lessons/start_model.ts";
import type { MachineView } from "../lessons/start_view.ts";
import { CannotTell } from "./cannot_tell.ts";
import { fault } from "./fault.ts";
import { LIST, type PastedMember, STATE, TOKEN } from "./member.ts";
import type { Network } from "./network.ts";
import type { AddedMember } from "./paste/surroundings.ts";
import { withoutHoles } from "./paste/traced.ts";

export interface Bootstrap {
  readonly members: readonly PastedMember[];
  readonly network: Network;
  readonly added: readonly AddedMember[];
  /** The listed members that the paste lacks. */
  readonly missing: readonly string[];
}

/** One view for each member, in order. A member that cannot join gets its `exit`. */
export function bootstrap(setup: Bootstrap): MachineView[] {
  const { members, added } = setup, model = new StartModel();
  const running = members.filter(({ exit }) => exit === null);
  const dataDirOf = (member: PastedMember) => `${members.indexOf(member)}`;
  for (const [member, part] of partition(running, setup.network)) model.networks.set(dataDirOf(member), part);
  const start = (member: PastedMember) => model.start(argvOf(member, dataDirOf(member)));
  const additionOf = (member: PastedMember) =>
    added.find(({ peerUrls }) => member.listedUrls.some(({ url }) => peerUrls.includes(url)));

  const founders = running.filter((member) => !member.isJoining && additionOf(member) === undefined);
  for (const member of founders) {
    if (start(member).result === "refused") {
      throw new CannotTell("twice", member.name, member.launch.span.from);
    }
  }
  let isHealthy = true;
  for (const addition of added) {
    // etcd refuses to add a member while an earlier one is absent.
    if (
      !isHealthy || founders[0] === undefined || !model.addMember(dataDirOf(founders[0]), addition.peerUrls)
    ) {
      throw new CannotTell("join", "", addition.at);
    }
    const member = running.find((one) => additionOf(one) === addition);
    const outcome = member && start(member);
    if (outcome?.result === "refused") member!.exit = joinFault(member!, outcome.output[0]!);
    isHealthy = outcome?.result === "quorum" && member!.isJoining;
  }
  for (const member of running.filter((one) => one.isJoining && additionOf(one) === undefined)) {
    const serves = model.view().machines.some(({ state }) => state === "leader");
    // It joins if it was added by a command that is not in the paste, or if it starts after a majority.
    if (serves || setup.missing.length > 0) {
      throw new CannotTell("join", member.name, member.places(STATE)[0]);
    }
    const log = founders.length === 0 ? "cannot fetch cluster info from peer urls" : "";
    member.exit = fault("noCluster", { flag: STATE, places: member.places(STATE), log });
  }
  const { machines } = model.view();
  return members.map((member) => viewOf(member, dataDirOf(member), machines));
}

/** Only what decides a member's identity. The model would refuse names that etcd accepts, so they are numbered. */
function argvOf(member: PastedMember, dataDir: string): string[] {
  const names = [...member.entries.keys()];
  const list = [...member.entries.values()].flatMap((urls, index) => urls.map((url) => `m${index}=${url}`))
    .join();
  const flags = startFlags({
    name: `m${names.indexOf(member.name)}`,
    dataDir,
    peerUrls: member.listedUrls.map(({ url }) => url),
    clientUrls: ["http://localhost:2379"],
    listenPeerUrls: ["http://localhost:2380"],
  }, {
    state: member.isJoining ? "existing" : "new",
    list,
    token: member.text("discovery") || member.text(TOKEN),
  });
  return [...flagArguments(flags), "--peer-auto-tls"];
}

function joinFault(member: PastedMember, refusal: string) {
  const log = /member count is unequal|unmatched member while checking PeerURLs/.exec(refusal)?.[0];
  // etcd resolves names before it compares them, and the model does not.
  if (log === undefined || (log.startsWith("unmatched") && /\/\/[a-z]/i.test(member.list))) {
    throw new CannotTell("join", member.name, member.places(LIST)[0]);
  }
  return fault("joinList", { flag: LIST, places: member.places(LIST), log });
}

function viewOf(member: PastedMember, dataDir: string, machines: readonly MachineView[]): MachineView {
  const view = machines.find((one) => one.dataDir === dataDir),
    name = withoutHoles(member.name).replace(/(?<=.)#.*/, "");
  const argv = [`--initial-advertise-peer-urls=${member.listedUrls[0]?.url ?? ""}`];
  if (view?.stored && member.exit === null) {
    return { ...view, name, log: [] };
  }
  return { name, dataDir, argv, state: "refused", stored: null, isRestart: false, log: [] };
}

/**
 * Numbers the groups of members that can talk. One direction is enough: a member that cannot be dialled gets its
 * messages on the streams that it opens itself. (rafthttp)
 */
function partition(running: readonly PastedMember[], network: Network): Map<PastedMember, number> {
  const lists = (one: PastedMember, other: PastedMember) =>
    other.listedUrls.some(({ url }) => one.list.includes(url));
  const arePeers = (one: PastedMember, other: PastedMember) =>
    one !== other && (lists(one, other) || lists(other, one));
  const links = new Map(running.map((one) => [
    one,
    running.filter((other) =>
      arePeers(one, other) && (!network.dialFault(one, other) || !network.dialFault(other, one))
    ),
  ]));
  const parts = new Map<PastedMember, number>();
  for (const [index, first] of running.entries()) {
    if (parts.has(first)) continue;
    const group = new Set([first]);
    for (const member of group) for (const other of links.get(member)!) group.add(other);
    for (const member of group) parts.set(member, index);
    // Where some of a group cannot talk directly, the outcome depends on who wins the election.
    const apart = [...group].find((one) =>
      [...group].some((other) => arePeers(one, other) && !links.get(one)!.includes(other))
    );
    if (apart && group.size >= majorityOf(apart.entries.size)) {
      throw new CannotTell("timing", apart.name, apart.places("listen-peer-urls")[0]);
    }
  }
  return parts;
}
