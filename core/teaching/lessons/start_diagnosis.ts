// Gives the bootstrap model's machines the diagnosis that a real member would log.

import type { MemberId } from "../../base/ids.ts";
import type { Reason } from "../../base/reason.ts";
import { diagnose } from "../../etcd/diagnosis/diagnose.ts";
import { type PeerAnswer, urlsOf } from "../../etcd/diagnosis/evidence.ts";
import type { ClusterAnswer } from "../../etcd/first_start.ts";
import type { MemberConfig } from "../../etcd/flags.ts";
import { majorityOf } from "../../member/raft/quorum.ts";

/** A data directory, and the process that last ran on it. */
export interface Machine extends ClusterAnswer {
  readonly id: MemberId;
  readonly peerUrls: readonly string[];
  flags: MemberConfig;
  isRestart: boolean;
  runs: boolean;
}

/** Its mistakes, or else what it waits for: one list of sentences for each. */
export function diagnoseMachine(machine: Machine, all: readonly Machine[]): (readonly Reason[])[] {
  const { id, clusterId, members, flags, isRestart, peerUrls } = machine,
    running = all.filter(({ runs }) => runs);
  const answerAt = (url: string): PeerAnswer => {
    const found = running.find((one) => one.peerUrls.includes(url));
    return found
      ? { kind: "member", clusterId: found.clusterId, members: found.members }
      : { kind: "refused" };
  };
  const strangers = running.filter((one) => one.clusterId !== clusterId);
  const hasMajority = running.length - strangers.length >= majorityOf(members.length);
  const findings = diagnose({
    ...{ id, flags, isRestart },
    stored: { clusterId, members, hasRemovals: false },
    leader: hasMajority ? "known" : "awaited",
    answers: new Map(urlsOf(members).map((url) => [url, answerAt(url)])),
    callers: strangers.filter((one) => urlsOf(one.members).some((url) => peerUrls.includes(url)))
      .map((one) => ({ clusterId: one.clusterId, peerUrl: one.peerUrls[0]! })),
  });
  const mistakes = findings.filter(({ isMistake }) => isMistake);
  const shown = mistakes.length > 0 ? mistakes : findings.filter(({ kind }) => kind === "waiting");
  // The page shows both sides of a mismatch, so the side that works leaves the explanation to the other.
  return shown.map(({ kind, sentences }) =>
    hasMajority && kind !== "storedData" ? sentences.slice(0, 1) : sentences
  );
}
