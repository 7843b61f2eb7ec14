// Fills in the shared repair procedures with what the attached cluster reports.

import { shellWord } from "#core/base/shell_word.ts";
import {
  commandContext,
  type KnownCluster,
  type ProcedureName,
  raisedQuotaBytes,
} from "#core/etcd/procedures/procedures.ts";
import { type StepName, STEPS } from "#core/etcd/procedures/steps.ts";
import type { ListedMember } from "../connection/responses.ts";
import { isAnswering, type KnownMember, type Situation } from "./situation.ts";
import { type Advice, etcdctlAt, ownJoinCommand } from "./steps.ts";

interface Subject {
  /** The members that commands are sent to. Default: the working voters. */
  readonly at?: readonly KnownMember[];
  /** The member that is being repaired. */
  readonly member?: ListedMember;
}

/** A whole procedure, for when the advice's own steps are not enough. */
export interface Fallback {
  readonly name: ProcedureName;
  readonly cluster: KnownCluster;
}

/** Null where the command would control a service, which members that were started by hand do not have. */
export function stepCommand(situation: Situation, step: StepName, subject: Subject = {}): string | null {
  const command = STEPS[step].command(commandContext(knownCluster(situation, subject)));
  return situation.isByHand && command.includes("systemctl") ? null : command;
}

/** What stands for a procedure if the members were started by hand. */
export function ownCommands(situation: Situation, { name, cluster }: Fallback): readonly string[] {
  if (name === "raiseQuota") return [`--quota-backend-bytes=${commandContext(cluster).QUOTA}`];
  if (name !== "replace") return [];
  const lost = situation.members.filter(({ state }) => state === "silent");
  const join = ownJoinCommand(situation);
  return [
    ...lost.flatMap((member) => stepCommand(situation, "remove", { member }) ?? []),
    ...(join ? [join] : []),
  ];
}

export function fallbacksFor(situation: Situation, { kind }: Advice): readonly Fallback[] {
  const voters = situation.members.filter(({ isLearner }) => !isLearner);
  const cluster = knownCluster(situation, { at: voters });
  switch (kind) {
    case "noLeader":
      return [{ name: "restore", cluster: clusterToRestore(situation, voters) }];
    case "corruptNoMajority":
      return [{ name: "restoreBackup", cluster: clusterToRestore(situation, voters) }];
    case "noSpace":
    case "nearlyFull":
      return [{ name: "raiseQuota", cluster }];
    case "down": {
      // With several members down, only the reader knows which one is lost.
      const [member, ...others] = situation.members.filter(({ state }) => state === "silent");
      const isKnown = member !== undefined && others.length === 0;
      return [{
        name: "replace",
        cluster: isKnown ? knownCluster(situation, { at: voters, member }) : cluster,
      }];
    }
    default:
      return [];
  }
}

/** The reader chooses the new voters, so the old ones are only a suggestion. */
function clusterToRestore(situation: Situation, voters: readonly KnownMember[]): KnownCluster {
  const started = voters.filter(({ name }) => name !== "");
  const MEMBERS = started.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`)).join(",");
  return {
    ...knownCluster(situation, { at: voters }),
    values: {},
    scripted: {},
    oldVoters: { MEMBERS, VOTERS: clientUrlsOf(started) },
  };
}

function clientUrlsOf(members: readonly KnownMember[]): string {
  return members.flatMap(({ endpoint, clientUrls }) => endpoint ?? clientUrls.slice(0, 1)).join(",");
}

function knownCluster(situation: Situation, { at = situation.working, member }: Subject): KnownCluster {
  const { members, working } = situation;
  // Only addresses at which a member has answered: an advertised localhost may be another cluster.
  const endpoints = shellWord(at.flatMap(({ endpoint }) => endpoint ?? []).join(","));
  const advertised = shellWord(clientUrlsOf(at));
  const etcdctl = (endpoints: string, words: string) => etcdctlAt(situation, endpoints, words);
  const quotaBytes = Math.max(0, ...members.map(({ figures }) => figures?.quotaBytes ?? 0));
  const release = [...at, ...members].find(isAnswering)?.status.version.match(/^\d+\.\d+/)?.[0];
  return {
    ...(release !== undefined && { release }),
    ...(working.length > 0 && { revision: Math.max(...working.map(({ status }) => status.header.revision)) }),
    etcdctl,
    // The final check changes nothing, and must include the members that have not answered yet.
    scripted: {
      check: { command: STEPS.check.command(commandContext({ etcdctl, values: { VOTERS: advertised } })) },
    },
    values: {
      ...(at.some(({ endpoint }) => endpoint !== null) && { VOTERS: endpoints, CLIENT_URL: endpoints }),
      ...(quotaBytes > 0 && { QUOTA: `${raisedQuotaBytes(quotaBytes)}` }),
      ...(member &&
        {
          ID: shellWord(member.id),
          NAME: shellWord(member.name),
          PEER_URL: shellWord(member.peerUrls.join(",")),
        }),
    },
  };
}
