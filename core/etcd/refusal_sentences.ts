// Why a member does not start, and the next step. Where etcd has words for a cause, they are kept, because people and
// scripts search for them. A line that starts with two spaces is a command.

import { assert } from "../base/assert.ts";
import { FLOTILLA } from "../base/command_name.ts";
import { singleLine } from "../base/plain_text.ts";
import { type Reason, reasonsOf } from "../base/reason.ts";
import { type Refusal, refusalFor } from "../base/refusal.ts";

export const REFUSAL_SENTENCES = {
  above: (text: string, line: string) => `${text}\n${singleLine(line)}`,
  fullStop: (remedy: string) => `${remedy}.`,
  alsoWrong: (first: string, next: string) => `${first}; ${next}`,

  cannotListen: (url: string, flag: string, why: string) => `cannot listen on ${url} (--${flag}): ${why}`,
  portTaken: () => "the port is taken",
  freePort: () => "stop the process that uses it, or choose another port",
  ifMemberThere: () => "If a member runs there, add a second one to its cluster:",
  orOwnCluster: () => "Or stop it, and run a new cluster of three in one terminal:",
  overlaps: (url: string, flag: string) => `it overlaps with this member's own ${url} (--${flag})`,
  keepOne: () => "keep only one of the two",
  separatePorts: () => "give each of the two flags a port of its own",
  portDenied: () => "this user may not listen on that port",
  useHighPort: () => "choose a port above 1023, or run with the required rights",
  foreignAddress: () => "this machine has no such address",
  useOwnAddress: () => "use an address of this machine, or 0.0.0.0 for all of them",

  standIn: (standIn: string, host: string) => `${standIn} for ${host}`,
  useLoopback: (pairs: string, shared: string) =>
    `To run all members on this machine, use ${pairs} in the flags of each.${
      shared && ` Only one member can also listen at ${shared}.`
    }`,
  addAliases: () => "First add those addresses:",
  runThis: () => "For this member, run:",

  alreadyRuns: (name: string) => `${name} is already running`,
  useItsTerminal: () => "use its terminal, or stop it first",
  severalMembers: (count: number) => `this folder holds ${count} members that this command could start`,
  orNewName: () => "To found a new, empty cluster instead, give a new --name.",
  otherOwner: (dataDir: string, owner: string, id: string, clusterId: string, urls: string, name: string) =>
    `data-dir ${dataDir} was written by member "${owner}" (${id}) of cluster ${clusterId} at ${urls}, not by "${name}"`,
  useOwnDataDir: () => "give this member a --data-dir of its own, or start it with that member's flags",

  bootstrapped: (id: string) => `member ${id} has already been bootstrapped, and its data directory is empty`,
  startedOnce: (id: string) => `member ${id} has already started once, and its data directory is empty`,
  useEarlierData: (name: string, ifLost: string) =>
    `start ${name} with its earlier --data-dir; if that data is lost, ${ifLost}`,
  majorityGone: (advice: string) => `no majority can return. ${advice}`,
  addOnceMore: (command: string) =>
    `once the others have a majority, start it with the settings from:\n  ${command}`,

  noClusterInfo: (urls: string) =>
    `cannot fetch cluster info from peer urls: could not retrieve cluster information from ${
      urls || "no member"
    }`,
  checkList: () =>
    "check that --initial-cluster names the running members and that they can be reached, or start a cluster of its own with --initial-cluster-state new",
  countUnequal: (urls: string, count: number, listedCount: number) =>
    `error validating peerURLs ${urls}: member count is unequal (the cluster has ${count}, --initial-cluster ${listedCount})`,
  unmatched: (urls: string, unmatched: string) =>
    `error validating peerURLs ${urls}: unmatched member while checking PeerURLs (${unmatched})`,
  listExactly: () =>
    `let --initial-cluster list exactly the members that ${FLOTILLA} ctl member list shows, this one included (after member add, which prints the line to use)`,

  halfPair: (keyFile: string, certFile: string) =>
    `KeyFile and CertFile must both be present[key: ${keyFile}, cert: ${certFile}]`,
  nameBoth: (prefix: string) => `name both --${prefix}cert-file and --${prefix}key-file`,
  badPair: (certFile: string, keyFile: string, error: string) =>
    `${certFile} and ${keyFile} cannot be used: ${error}`,
  useLongerKey: () => "an RSA key needs at least 2048 bits, so issue a new certificate with a longer key",
  namePair: () => "name a certificate in PEM form and the key that belongs to it",
  badFile: (path: string, flag: string, error: string) => `cannot use ${path} (--${flag}): ${error}`,
  namePem: () => "name a file in PEM form",

  cannotJoin: (address: string, why: string) => `cannot join ${address}: ${why}`,
  nothingListens: () => "nothing listens there",
  startFirstMember: () =>
    "name a running member, or start the first one, in its own folder if it has run before:",
  startWithHost: () => "a member accepts other machines only with --host, so start it there with:",
  nameUnresolved: () => "that name does not resolve",
  checkName: () => "check it, or use the IP address",
  machineSilent: () => "that machine does not answer",
  checkNetwork: () => "check the address, the network and its firewall",
  memberSilent: () => "it accepts connections but does not answer, like a member that has no quorum",
  startItsPeers: () => "start the other members of its cluster first: its terminal prints their commands",
  otherProgram: () => "another program listens there",
  giveClientPort: () => "give a member's client port, which is 2379 by default",
  isPeerPort: () => "that is a member's peer port",
  useClientPort: () => "use its client port:",
  peerPortClosed: (name: string, urls: string) => `this machine cannot reach ${name} at ${urls}`,
  openPeerPort: () => "restart it with --host and its present address, or open that port in its firewall",
  needsTls: () => "the cluster uses TLS, and --join cannot issue certificates",
  needsPassword: () => "the cluster requires a password",
  addByHand: () =>
    "add the member by hand, then start it with the settings that this prints (see docs/tcp.md):",
  hasEtcd: () => "the cluster has real etcd members, and --join adds voters only to Flotilla clusters",
  observeIt: () => "watch it as a learner:",
  orSeparateCluster: () => "Or start a separate cluster on other ports:",
  listedAtLoopback: (name: string, urls: string) =>
    `${name} is listed at ${urls}, which only its own machine can reach`,
  restartWithHost: (host: string) => `restart it there with --host ${host}`,
  ownLoopback: () => "its members cannot reach a loopback address on this machine",
  omitHost: () => "omit --host and the URL flags",
  noQuorum: () => "the cluster has no quorum",
  startThemFirst: (names: string) => `start ${names} first.`,
  terminalsSayWhy: () => "its members' terminals say why",
  removedBefore: (name: string) => `${name} was removed, and only a cluster with a quorum can add it again`,
  startOthersFirst: () => "start the other members first, or give the address of one that runs.",
  voterDown: (name: string, urls: string) => `${name} does not answer at ${urls}`,
  startVoter: () => "start it, or open that port in its firewall.",
  ifGone: () => "If it is gone for good, remove it:",
  hasLearner: (name: string) => `the cluster already has a learner, ${name}, which --join did not add`,
  promoteOrRemove: () => "promote it once it has caught up, or remove it:",
  askedLearner: () => "that member is a learner",
  giveVoter: () => "give the address of a voter",
  nameTaken: (name: string) => `the cluster already has a member named ${name}`,
  chooseName: () => "choose another --name, or run this in the folder that holds that member's data",
  urlTaken: () => "another member already has this member's URLs",
  choosePorts: () => "choose other ports, or let --join pick them",
  joinedOther: (dataDir: string) =>
    `it is not the cluster that ${dataDir} joined, and that directory may hold the last copy of its keys`,
  resumeOrMove: (address: string, dataDirs: string) =>
    `to resume the old cluster, stop the member at ${address} first. To join the new one, move ${dataDirs} to another folder`,
};

export const REFUSE = reasonsOf(REFUSAL_SENTENCES);

/** Each on a line of its own. */
export function stacked(first: Reason, ...rest: readonly (string | Reason)[]): Reason {
  return rest.reduce<Reason>((text, line) => REFUSE.above(text, line), first);
}

/**
 * For a refusal from `refusalFor`.
 * @param extend gets the remedy as a finished sentence, and adds to it.
 */
export function withAdvice({ reasons }: Refusal, extend: (remedy: Reason) => Reason): Refusal {
  assert(reasons !== undefined, "advice is added only to a refusal that can be translated");
  return refusalFor(reasons.cause, extend(REFUSE.fullStop(reasons.remedy)));
}
