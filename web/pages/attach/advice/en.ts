// The advice at an attached cluster, in English. `zh.ts` has the same shape.

import { inEnglish } from "#core/etcd/diagnosis/sentences.ts";
import { byKind } from "#core/base/by_kind.ts";
import { PROCEDURES_EN } from "#core/etcd/procedures/en.ts";
import type { ProcedureName } from "#core/etcd/procedures/procedures.ts";
import type { ChangeRisk, StopAnswer } from "./may_stop.ts";
import type { Advice, Step } from "./steps.ts";

const listed = (names: readonly string[]) => new Intl.ListFormat("en-GB").format(names);
const form = (names: readonly string[], one: string, many: string) => (names.length === 1 ? one : many);
const notCompared = (names: readonly string[]) =>
  names.length === 0 ? "" : ` ${listed(names)} could not be compared.`;
const SHARED = PROCEDURES_EN.steps;

/** The procedures, for members that run in terminals. */
const BY_HAND: Partial<Record<ProcedureName, string>> = {
  replace: "If a member’s data is gone for good, remove that member, and then let a new one join.",
  raiseQuota:
    "Raise the quota. Stop each member in turn with Ctrl+C, and add this flag to the command that it prints. Stop the next only when this one has caught up. Then run `ctl alarm disarm`.",
  restore: "If too many members are gone for good, the terminal of a surviving one says how to recover.",
  restoreBackup:
    "Stop all members, and restore your backup with `ctl snapshot restore`. Later writes are lost.",
};

export const adviceEn = {
  show: "Show the steps",
  none: "The members report no problems.",
  otherwise: "If that is not possible, or not enough:",
  howTo: "Run these one at a time, on a machine that can reach these addresses. Stop if one fails.",
  tls: "Give etcdctl your certificates: --cacert, --cert and --key.",
  root: "Most of these commands need a user with the root role.",
  byHand: (name: ProcedureName): string => BY_HAND[name] ?? BY_HAND.restore!,
  head: (advice: Advice): string =>
    byKind({
      corruptUnknown: () => "Writes are rejected: the CORRUPT alarm is active.",
      corruptNoMajority: () => "Writes are rejected: the members’ data differs, and no copy has a majority.",
      corruptMembers: ({ names }) =>
        `Writes are rejected: ${listed(names)} ${
          form(names, "has", "have")
        } different data from the majority.`,
      corruptEqual: () => "Writes are rejected: the CORRUPT alarm is still active.",
      noSpace: () => "Writes are rejected: the database is full.",
      alarmLeft: () => "Writes are rejected: the NOSPACE alarm is still active.",
      nearlyFull: ({ names, percent }) =>
        `${listed(names)}: up to ${percent}% of the database quota is used.`,
      replace: ({ name }) => `${name} was removed, and has not been replaced yet.`,
      unstarted: ({ name }) => `${name} was added and has not started.`,
      noLeader: () => "Writes are not possible: the cluster has no leader.",
      down: ({ names }) => `${listed(names)} ${form(names, "is", "are")} down or unreachable.`,
      cutOff: ({ names }) => `${listed(names)} ${form(names, "gets", "get")} no entries from the leader.`,
      slowDisk: ({ name, ms }) => `The leader, ${name}, takes ${ms} ms per disk write.`,
    }, advice),
  why: (advice: Advice): string =>
    byKind({
      corruptUnknown: () =>
        "It is not yet known which member is corrupt. Do not remove a member just because the alarm names it: a corrupt leader blames the healthy ones.",
      corruptNoMajority: () => "Do not remove any member or delete any data: it could be the only good copy.",
      corruptMembers: ({ sound, uncompared }) =>
        `${listed(sound)} have the same hash. Trust that majority, whichever members the alarm names.${
          notCompared(uncompared)
        }`,
      corruptEqual: ({ sound, uncompared }) =>
        (sound.length === 1 ? `${sound[0]} is the only copy.` : `${listed(sound)} have the same hash.`) +
        `${notCompared(uncompared)} An alarm stays active until you disarm it.`,
      noSpace: () => "Reads and deletions still work while there is a quorum.",
      alarmLeft: () =>
        "The responding members have free space again. An alarm stays active until you disarm it.",
      nearlyFull: () => "When one member reaches 100%, all of them reject writes.",
      replace: () => "Until then the cluster is one member short.",
      unstarted: () => "Unless it is a learner, it already counts towards the quorum.",
      noLeader: ({ quorum, diagnosis }) =>
        (inEnglish(diagnosis) ||
          `An election needs a quorum of ${quorum} voters that can reach each other. With that, it takes a few seconds.`) +
        ` Repair the members if you can. If too many are gone for good, restore from the newest surviving disk.`,
      down: ({ spare }) =>
        spare === null
          ? "A learner does not count towards the quorum."
          : spare < 0
          ? "Too few voters respond to form a quorum."
          : spare === 0
          ? "The next failure stops the cluster."
          : `The cluster tolerates ${spare} more ${spare === 1 ? "failure" : "failures"}.`,
      cutOff: () =>
        "Serializable reads there return stale data. If a snapshot is being transferred, just wait.",
      slowDisk: () => "A slow leader delays writes, and its heartbeats can come too late.",
    }, advice),
  step: (step: Step): string =>
    byKind({
      compareHashes: () => "Compare the members’ keys.",
      confirmHashes: () => "Compare the hashes yourself. Continue only if you get the same result.",
      decideByHashes: () =>
        "If more than half of all members have the same hash, the others are corrupt: remove them, then run alarm disarm. Without such a majority, remove nothing.",
      seekBackup: () =>
        "Only your application can tell which data is right. Check these snapshots and your last backup, then restore the same file on all members.",
      saveSnapshot: ({ name }) => `Save a snapshot of ${name}.`,
      moveLeader: ({ name }) => `Transfer leadership to ${name}.`,
      remove: ({ name }) => `${name}: ${SHARED.remove} Keep its data directory.`,
      disarm: () => SHARED.disarm,
      disarmWithout: () =>
        "Only if the members that were not compared are stopped: disarm the alarm without them. Compare their hashes before clients use them again.",
      keepData: ({ name }) => `${name}: ${SHARED.keepData} Look for the cause: disk, memory, a restore.`,
      add: ({ name }) => `${name}: ${SHARED.add} Its start command will then appear here.`,
      bringBack: ({ names }) =>
        `Bring ${listed(names)} back, with the data that ${
          form(names, "it has", "they have")
        }. If a defragmentation is running there, just wait.`,
      resume: ({ name }) =>
        `If ${name} was stopped, run this in the folder that holds its data. If it ran as a service, start that instead.`,
      checkPeers: ({ names, urls }) =>
        `Check that the other members can reach ${listed(names)} at ${
          urls.join(", ")
        }: peer URL, firewall and peer certificates. The members’ logs show the error.`,
      askToo: ({ names }) =>
        `First connect this page to ${listed(names)}, at ${
          form(names, "its own client URL", "their own client URLs")
        }.`,
      awaitCatchUp: ({ names }) => `Wait until ${listed(names)} ${form(names, "has", "have")} caught up.`,
      goOnWithout: ({ names }) =>
        `Continue without ${
          listed(names)
        } only if that is not possible: reads will then also block during each defragmentation.`,
      compact: () =>
        `${SHARED.compact} If “in use” under Members stays near the quota, the keys themselves fill it: delete keys and compact again, or raise the quota.`,
      defragment: ({ name, pausesCluster }) =>
        `${name}: ${SHARED.defragment}` + (pausesCluster ? " The cluster has no quorum without it." : ""),
      defragmentLearner: ({ name, command }) =>
        command === null
          ? `${name}: a learner cannot be defragmented while it runs. Restart it with \`--bootstrap-defrag-threshold-megabytes=1\`.`
          : `${name}: ${SHARED.defragmentLearner} Run this on its machine, with DATA_DIR set to its data directory.`,
      defragmentLater: ({ names }) =>
        `A member that was left out can raise the alarm again with its full file. Defragment ${
          listed(names)
        } as soon as you can.`,
      start: () =>
        "Start it on its machine, or put these flags into its service. Name and client URL are suggestions. Add the other members’ flags for certificates, timeouts, quota and compaction.",
      removeUnstarted: () => "Only if it was added by mistake, or with a wrong URL: remove it instead.",
      checkDisks: () =>
        "Find what else uses the disk (iostat -x 1, iotop), or give etcd a faster one. Moving the leader helps only while a quorum of members has fast disks.",
    }, step),
  stop: (answer: StopAnswer): string =>
    byKind({
      learner: () => "Yes. It has no vote.",
      yes: ({ left, needed, leads, isFull }) =>
        `Yes. ${left} others are responding and have caught up with the leader, and the quorum is ${needed}.` +
        (leads
          ? " It is the leader, but transfers leadership first if you stop it cleanly, as with Ctrl+C."
          : "") +
        (isFull ? " Writes are rejected either way: the database is full." : "") +
        " What is on each disk is not reported.",
      no: ({ left, needed, apart }) =>
        `No. ${
          left === 0 ? "None" : `Only ${left}`
        } of the others would be left, and the quorum is ${needed}.` +
        (apart.length === 0
          ? ""
          : ` ${listed(apart)} ${
            form(apart, "is reachable, but does", "are reachable, but do")
          } not follow the leader.`),
      notYet: ({ names }) =>
        `Not yet. Writes would wait until ${listed(names)} ${form(names, "has", "have")} caught up.`,
      noQuorum: () => "Not now. There is no leader: restore the quorum first.",
      damaged: () => "Yes. Its data differs from the majority’s, and clients read it as long as it runs.",
      corrupt: () =>
        "Not now. The CORRUPT alarm is active, and its data may be needed to repair the cluster.",
      unknown: ({ names }) => `It depends on ${listed(names)}, which this page is not polling.`,
    }, answer),
  removalRisk: (risk: ChangeRisk): string =>
    byKind({
      quorum: ({ left, needed }) =>
        `The quorum would be ${needed}, and ${left} of the others ${
          left === 1 ? "is" : "are"
        } known to work: the cluster could be unavailable.`,
      corrupt: () =>
        "The CORRUPT alarm is active, and this member is not known to be damaged: it may have the good data.",
    }, risk),
  additionRisk: (risk: ChangeRisk): string =>
    byKind({
      quorum: ({ left, needed }) =>
        `With one more voter the quorum is ${needed}, and ${left} ${
          left === 1 ? "is" : "are"
        } known to work: the cluster could be unavailable until the new one starts. Add it as a learner.`,
      corrupt: () => "The CORRUPT alarm is active: a new member could get a copy of damaged data.",
    }, risk),
};

export type AdviceStrings = typeof adviceEn;
