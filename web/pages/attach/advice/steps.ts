// Defines the kinds of advice and their steps, and builds etcdctl commands. Every command passes --endpoints,
// because the default, 127.0.0.1:2379, may be another cluster.

import { FLOTILLA } from "#core/base/command_name.ts";
import type { Reason } from "#core/base/reason.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { joinCommand } from "#core/etcd/usage_hints.ts";
import { type AnsweringMember, isAnswering, labelsOf, type Situation } from "./situation.ts";

type Names = { readonly names: readonly string[] };
type Name = { readonly name: string };

type Compared = { readonly sound: readonly string[]; readonly uncompared: readonly string[] };

export type Advice =
  & { readonly steps: readonly Step[] }
  & (
    /** A CORRUPT alarm is active, and the hashes are unknown or have no majority. */
    | { readonly kind: "corruptUnknown" | "corruptNoMajority" }
    | { readonly kind: "corruptMembers"; readonly names: readonly string[] } & Compared
    /** The hashes agree, but the alarm is still active. */
    | { readonly kind: "corruptEqual" } & Compared
    /** The alarm NOSPACE. `alarmLeft`: all members that answer have room again. */
    | { readonly kind: "noSpace" | "alarmLeft" }
    | { readonly kind: "nearlyFull"; readonly names: readonly string[]; readonly percent: number }
    | { readonly kind: "replace" | "unstarted"; readonly name: string }
    | { readonly kind: "noLeader"; readonly quorum: number; readonly diagnosis: readonly Reason[] }
    /** `spare`: further voters that may fail; null when only learners are down. */
    | { readonly kind: "down"; readonly spare: number | null } & Names
    /** They answer the page, but get nothing from the leader. */
    | { readonly kind: "cutOff" } & Names
    | { readonly kind: "slowDisk"; readonly name: string; readonly ms: number }
  );

export type Step =
  & { readonly command: string | null }
  & (
    | { readonly kind: "compareHashes" | "confirmHashes" | "decideByHashes" | "seekBackup" }
    | { readonly kind: "compact" | "disarm" | "disarmWithout" | "checkDisks" }
    | { readonly kind: "bringBack" | "askToo" | "awaitCatchUp" | "goOnWithout" | "defragmentLater" } & Names
    | { readonly kind: "saveSnapshot" | "moveLeader" | "remove" | "keepData" | "add" } & Name
    | { readonly kind: "checkPeers"; readonly urls: readonly string[] } & Names
    | { readonly kind: "defragment"; readonly pausesCluster: boolean } & Name
    | { readonly kind: "defragmentLearner" | "start" | "resume" | "removeUnstarted" } & Name
  );

/** @param words must be safe in a shell. */
export function etcdctl(
  situation: Situation,
  at: readonly Pick<AnsweringMember, "endpoint">[],
  words: string,
): string {
  return etcdctlAt(situation, shellWord(at.map(({ endpoint }) => endpoint).join(",")), words);
}

/** @param endpoints must be safe in a shell, like `words`. */
export function etcdctlAt({ user, isFlotilla }: Situation, endpoints: string, words: string): string {
  const client = isFlotilla ? `${FLOTILLA} ctl` : "etcdctl";
  return `${client} --endpoints=${endpoints}${user === null ? "" : ` --user=${shellWord(user)}`} ${words}`;
}

/** The command must be sent to the leader. */
export function moveLeader(situation: Situation, from: AnsweringMember, to: AnsweringMember): Step {
  return { kind: "moveLeader", name: to.label, command: etcdctl(situation, [from], `move-leader ${to.id}`) };
}

/** Returns the steps that make these members reachable. Unstarted members get separate advice. */
export function stepsToReach(situation: Situation, members: Situation["absent"]): readonly Step[] {
  // Suspect the peer network only if all of them run. Otherwise the missing members explain the lack of a
  // leader.
  if (members.length > 0 && members.every(({ status }) => status !== null)) {
    const urls = members.flatMap(({ peerUrls }) => peerUrls);
    return [{ kind: "checkPeers", names: labelsOf(members), urls, command: null }];
  }
  return ([["bringBack", ["silent"]], ["askToo", ["notAsked", "asking", "needsLogin"]]] as const).flatMap(
    ([kind, states]): readonly Step[] => {
      const meant = members.filter(({ state }) => states.some((one) => one === state));
      const join = kind === "bringBack" ? ownJoinCommand(situation) : null;
      if (join === null) return meant.length === 0 ? [] : [{ kind, names: labelsOf(meant), command: null }];
      return meant.map(({ label, name }) => ({
        kind: "resume",
        name: label,
        command: `${join} --name ${shellWord(name)}`,
      }));
    },
  );
}

/** Null unless the members were started by hand, and --join can reach one. */
export function ownJoinCommand({ isByHand, members, working }: Situation): string | null {
  const contact = [...working, ...members.filter(isAnswering)].find(({ endpoint }) =>
    endpoint.startsWith("http:")
  );
  return isByHand && contact !== undefined ? joinCommand(contact.endpoint) : null;
}
