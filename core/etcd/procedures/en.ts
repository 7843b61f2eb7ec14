// The words of the repair procedures. zh.ts has the same shape.

import type { Place, StepName, Variable } from "./steps.ts";

const RESTORE =
  "Copy the same file here as `snapshot.db`, and restore it. Any old data is kept beside the new. The revision is raised, so that watchers such as Kubernetes’ controllers read their keys again.";

export const PROCEDURES_EN = {
  space: " ",
  assumptions:
    "The commands are for root on Linux, with etcd as a systemd service. If you run it another way, stop and start it that way. With a separate `--wal-dir`, move it aside with the data, and pass it to a restore. Give `etcdctl` your usual certificates and user.",
  procedures: {
    restore: {
      title: "Lost quorum: restore from a running voter",
      purpose:
        "If enough members can come back with their data, start them instead: that loses nothing. These steps keep every write that the survivor has committed.",
    },
    restoreCopy: {
      title: "Lost quorum: restore from a database file",
      purpose:
        "For a survivor that gives no snapshot: it is a learner, it was stopped or restarted, or it needs a password, which takes a quorum to check.",
    },
    restoreBackup: {
      title: "Lost or wrong data: restore a backup",
      purpose:
        "Every write after the backup is lost. If clients have used an earlier restore of the same backup, restart them afterwards.",
    },
    force: {
      title: "Last resort: force a new cluster from a voter",
      purpose: "This leaves a cluster of one member. Afterwards, add the others one at a time.",
    },
    grow: {
      title: "Add a member",
      purpose: "It joins as a learner, so a mistake cannot cost the quorum.",
    },
    replace: {
      title: "Replace a member",
      purpose:
        "For a member whose machine or data is lost. The others must have a quorum, and keep serving requests.",
    },
    freeSpace: {
      title: "Free a full database",
      purpose:
        "For “database space exceeded”. First stop whatever is filling it, and delete the keys that you do not need.",
    },
    raiseQuota: {
      title: "Raise the quota",
      purpose:
        "Check first that each machine has the memory and disk space for it. With three or more voters, the cluster stays available.",
    },
  },
  setVariables: "Set these variables, or fill in their values:",
  variable: (name: string, meaning: string) => `\`${name}\`: ${meaning}`,
  variables: {
    VOTERS: "the client URLs of all voters, separated by commas",
    SURVIVOR: "the client URL of the survivor that you choose",
    MEMBERS: "every voter of the new cluster as name=peer URL, separated by commas",
    NAME: "the member’s name",
    PEER_URL: "the peer URL that the member advertises",
    CLIENT_URL: "the member’s client URL",
    DATA_DIR: "the member’s data directory",
    ID: "the member’s ID, as etcdctl prints it",
    QUOTA: "the new quota in bytes, such as 8589934592 for 8 GiB",
  } satisfies Record<Variable, string>,
  places: {
    anywhere: "On any machine.",
    survivor: "On the survivor.",
    oldMembers: "On every old member.",
    newVoters: "On every voter of the new cluster.",
    newMember: "On the new member’s machine.",
    eachVoter: "For each voter in turn, the leader last.",
    eachLearner: "On each learner, if there are any.",
    eachMember: "On each member in turn, the leader last.",
  } satisfies Record<Place, string>,
  steps: {
    choose:
      "Do not stop or restart a survivor yet: without a quorum, it would not answer again. Choose the one with the highest RAFT INDEX, which is its commit index. Errors for the lost members are expected.",
    save: "Save its snapshot, which needs no quorum. If that fails, restore from its database file instead.",
    stopAll:
      "Stop etcd, on learners too. Make sure that the machines you cannot reach stay off, or they may carry on as a second cluster. With Kubernetes, stop the API servers too until you are done.",
    copy:
      "Copy its database. If several survive, take the one with the highest revision in `etcdutl snapshot status` (`etcdctl` in 3.4). After a crash, the file can lack the last writes.",
    token:
      "Make a token once, and paste the printed line on every machine. Every attempt needs a new one: it changes the cluster ID, which keeps out members with other data.",
    restore: RESTORE,
    restoreCopy: `${RESTORE} A copied database has no checksum to verify.`,
    startAll:
      "Once all are restored, start etcd with its whole usual configuration. Without your quota, a large database would refuse writes. Learners must be added again, as new members.",
    check: "Check that every voter is healthy. That can take a few seconds.",
    backUp: "Back up its data, because the next step cannot be undone.",
    force: "Add this flag to its usual configuration, and start it.",
    unforce:
      "Once it answers, turn the flag off. Otherwise its next restart would remove the other members again.",
    list: "Find the old member’s ID.",
    remove:
      "Remove the old member before you add its replacement, which would otherwise raise the quorum. If it still runs, it will exit.",
    keepData: "Stop etcd, and move any old data aside. A new member must start without data.",
    add:
      "Add the replacement. It can vote at once, since that only brings the quorum back to what it was; to replace a learner, add `--learner`. If etcd says “unhealthy cluster”, check the others, wait five seconds and retry.",
    addLearner:
      "Add it as a learner. By default, etcd allows one at a time. If it says “unhealthy cluster”, check the others, wait five seconds and retry.",
    join:
      "Give it the same quota, compaction, timeouts and TLS settings as the others. Set these two flags, with the list that the last step printed, and start it.",
    promote: "Promote it, unless it is to stay a learner. etcd refuses until it has caught up, so retry.",
    compact:
      "Compact the history. This discards old values, so watchers that are behind must read their keys again. If that revision is already compacted, go on.",
    defragment:
      "Defragment it to shrink its file. It serves no requests meanwhile, so wait until it is back.",
    defragmentLearner:
      "Defragment it offline. A learner refuses to do so while it runs, and its full file would raise the alarm again.",
    disarm: "Disarm any alarm. Writes are rejected until then.",
    findLeader: "Check that every member answers, and see which one is the leader.",
    raiseQuota:
      "Set this in its configuration, and restart it. Go on only when every member answers again. Include learners: the smallest quota stops the whole cluster.",
  } satisfies Record<StepName, string>,
  withoutEtcdutl: "In etcd 3.4, use `etcdctl` instead of `etcdutl`.",
  withoutBump:
    "Before 3.4.27 and 3.5.10, leave out `--bump-revision` and `--mark-compacted`, and restart those clients instead.",
};

export type ProcedureWords = typeof PROCEDURES_EN;
