// The steps that carry the label "Checked against etcd", each with the observation that supports it. A replay
// fails unless real members show that observation. A step whose claim cannot be observed has no label.

/** The releases on which the guide's recovery procedures are tested. */
export const CHECKED_RELEASES = ["3.4", "3.5"] as const;

/** The line that a replay adds at the end of each cluster, to compare its final state. */
export const FINAL_STATE = "(final state)";

/**
 * A line of the scenario, a part of its real outcome, and what that part would be if the claim were false.
 * Where a step is played on several sizes, `size` says which cluster must show it.
 */
type Observation = readonly [line: string, seen: string, opposite: string, size?: number];

export interface Claim {
  readonly en: string;
  readonly zh: string;
  readonly observations: readonly Observation[];
  /** Played after the step, where it shows only one case of its claim. */
  readonly moreLines?: readonly string[];
}

const SIZES = [3, 4, 5];
const among = (
  size: number,
  [line, seen, opposite]: Observation,
): Observation => [line, seen, opposite, size];
const succeeds = (line: string): Observation => [line, "ok", "fails: unavailable"];
const timesOut = (line: string): Observation => [line, "fails: unavailable", "ok"];

/** By the name that `flotilla run lesson:…` takes. Those of `guide` are in lessons/essay/scenarios.txt. */
export const CLAIMS: Readonly<Record<string, Claim>> = {
  "meet-the-crew/crash": {
    en: "After the leader is killed, another member leads.",
    zh: "领导者被杀掉后，另一个成员成为领导者。",
    observations: [[FINAL_STATE, "leader: n3", "no leader"]],
  },
  "meet-the-crew/back": {
    en: "After the old leader restarts, the new one still leads, in the same term.",
    zh: "旧领导者重启后，新领导者仍然在位，任期不变。",
    observations: [[FINAL_STATE, "leader: n3", "leader: n1"]],
  },
  "meet-the-crew/write": {
    en: "A write through a follower succeeds.",
    zh: "通过跟随者写入成功。",
    observations: [succeeds("put x 3 at=follower")],
  },
  "tolerance/stairs": {
    en:
      "Three members accept writes with one down, but not with two. So do four. Five accept them with two down, but not with three.",
    zh: "三个或四个成员时，停一个还能写入，停两个就不行；五个成员时，停两个还能写入，停三个就不行。",
    observations: [
      ...SIZES.map((size) => among(size, succeeds("put x 1 at=n1"))),
      among(3, timesOut("put y 2 at=n1")),
      among(4, timesOut("put y 2 at=n1")),
      among(5, succeeds("put y 2 at=n1")),
    ],
  },
  "tolerance/zones": {
    en: "Without zone A, 1+1+1 and 2+2+1 accept a write, and 2+1+1 does not.",
    zh: "失去可用区 A 后，1+1+1 和 2+2+1 还能写入，2+1+1 不能。",
    observations: SIZES.map((size) => among(size, (size === 4 ? timesOut : succeeds)("put x 6 at=n3"))),
  },
  "crash/revive": {
    en: "Once the member that missed a write returns, a read through it finds the value.",
    zh: "错过写入的成员恢复之后，通过它能读到那个值。",
    observations: [["get x at=n3", "x=1", "not found"]],
  },
  "tolerance/half": {
    en: "With two members cut off, three and five accept a write on one side, and four on neither.",
    zh: "隔开两个成员后，三个和五个成员的集群各有一边能写，四个成员的两边都不能。",
    observations: [
      among(3, succeeds("put x 3 at=n1")),
      among(4, timesOut("put x 3 at=n1")),
      among(4, timesOut("put x 4 at=n3")),
      among(5, succeeds("put x 4 at=n3")),
    ],
  },
  "tolerance/maintenance": {
    en: "With a follower stopped and the leader killed, only five members accept a write.",
    zh: "停掉一个跟随者再杀掉领导者，只有五个成员的集群还能写入。",
    observations: SIZES.map((size) => among(size, (size === 5 ? succeeds : timesOut)("put x 5 at=n3"))),
  },
  "stale-leader/two": {
    en: "On the minority side, a serializable read returns the old value.",
    zh: "在少数派一侧，串行读返回旧值。",
    observations: [["get x serializable at=n1", "x=7", "x=8"]],
  },
  "stale-leader/linear": {
    en: "On the minority side, a linearizable read fails.",
    zh: "在少数派一侧，线性一致读会失败。",
    observations: [["get x at=n1", "fails: unavailable", "x=7 (version 1)"]],
  },
  "crash/snapshot": {
    en: "The restarted member logs that it has installed the leader's snapshot.",
    zh: "重启的成员在日志中报告，它安装了领导者的快照。",
    observations: [["restart n3", "catches up from a snapshot", "gets no snapshot"]],
  },
  "crash/wipe": {
    en: "While its peers are running, the wiped member exits at start-up.",
    zh: "其他成员都在运行时，磁盘被清空的成员一启动就退出。",
    observations: [["restart n3", "fails", "ok"]],
  },
  "crash/empty": {
    en: "The two wiped members elect a leader, and a linearizable read does not find the key.",
    zh: "两个磁盘被清空的成员选出了领导者，线性一致读找不到原来的键。",
    observations: [["get x", "not found", "fails: unavailable"]],
  },
  "membership/two": {
    en: "After a second voter is added but not started, there is no leader and a write fails.",
    zh: "添加第二个投票成员但不启动，集群就没有领导者，写入失败。",
    observations: [[FINAL_STATE, "no leader", "leader: n1"], timesOut("put x 2")],
  },
  "membership/learner": {
    en: "After a learner is added but not started, a write succeeds.",
    zh: "添加学习者但不启动，写入仍然成功。",
    observations: [succeeds("put x 2")],
  },
  "membership/replace": {
    en: "With one of three killed, member add is refused. After that member is removed, it is accepted.",
    zh: "三个成员中有一个被杀掉时，member add 被拒绝；移除它之后就能添加。",
    observations: [
      ["member add n4", "fails: unhealthy cluster", "members: n1, n2, n3, n4"],
      ["member add n4", "members: n1, n2, n4", "fails: unhealthy cluster"],
    ],
  },
  "membership/silent": {
    en: "With one of three cut off, member add is accepted, and the next write fails.",
    zh: "三个成员中有一个失联时，member add 被接受，随后的写入失败。",
    observations: [
      ["member add n4", "members: n1, n2, n3, n4", "fails: unhealthy cluster"],
      timesOut("put x 2"),
    ],
  },
  "service-discovery/crash": {
    en: "The watch reports the deletion of a crashed service's key once its lease has run out.",
    zh: "崩溃的服务的租约到期后，监听收到了它的键的删除事件。",
    observations: [["heard gateway", "delete /services/api1", ""]],
  },
  "service-discovery/silent": {
    en:
      "An isolated member sends a watch nothing, and refuses one that requires a leader. Another member sends the missed changes.",
    zh: "被隔离的成员不给监听发任何内容，并拒绝要求有领导者的监听；另一个成员补发了错过的变化。",
    observations: [
      ["heard gateway", "put /services/api1", "put /services/api2"],
      ["heard strict", "ended: no leader", "nothing yet"],
      ["heard moved", "put /services/api2", "nothing yet"],
    ],
  },
  "service-discovery/frozen": {
    en: "A lease expires while its renewal waits at a frozen member, and cannot be renewed afterwards.",
    zh: "续约卡在暂停的成员上时，租约过期了，之后也无法再续。",
    observations: [["run until=answers", "has expired", "is alive"]],
  },
  "leases/expire": {
    en: "A watch reports the deletion of the key whose lease was not renewed.",
    zh: "租约没有续期，watch 收到了该键的删除事件。",
    observations: [["heard gateway", "delete /services/api/2", ""]],
  },
  "leases/leader": {
    en:
      "After a change of leader, a 10-second lease is still alive more than 10 seconds after it was granted.",
    zh: "更换领导者后，10 秒的租约在授予 10 秒多之后仍然有效。",
    observations: [["lease timetolive 53", "is alive", "has expired"]],
  },
  "leases/replay": {
    en: "A watch from revision 2 gets the old events.",
    zh: "从修订版本 2 开始的 watch 能收到旧事件。",
    observations: [["heard screen", "put /config/color=green", "nothing yet"]],
  },
  "leases/compacted": {
    en: "After a compaction, a watch from revision 2 is cancelled.",
    zh: "压缩之后，从修订版本 2 开始的 watch 会被取消。",
    observations: [[
      "heard late",
      "ended: history",
      "put /config/color=green",
    ]],
  },
  "leases/race": {
    en: "Of two transactions that compare the same revision, the second does not write.",
    zh: "两个事务比较同一个修订版本，第二个没有写入。",
    observations: [[
      "txn mod(/config/limit)=2 then put /config/limit 15 else get /config/limit at=n3",
      "else",
      "then",
    ]],
  },
  "shared-member/lose": {
    en: "After two of the three members that stored a write are killed, the survivors all have it.",
    zh: "存有这次写入的三个成员被杀掉两个后，其余成员都有这个值。",
    observations: [[FINAL_STATE, "n2, n4, n5: x=7", "n2, n4, n5: no keys"]],
  },
  "exactly-once/twice": {
    en: "After one put and its retry, the key is at version 2.",
    zh: "一次 put 加上重试之后，键的版本是 2。",
    observations: [["get coffee", "version 2", "version 1"]],
  },
  "exactly-once/saved": {
    en: "The retry returns the saved result, and the key stays at version 1.",
    zh: "重试返回保存的结果，键的版本仍是 1。",
    observations: [
      [
        "txn version(ann/1)=0 then put coffee ann; put ann/1 ticket-7 else get ann/1",
        "else ann/1=ticket-7",
        "then ok; ok",
      ],
      ["get coffee", "version 1", "version 2"],
    ],
  },
  "exactly-once/snapshot": {
    en: "A member that caught up from a snapshot returns the saved result.",
    zh: "通过快照追上的成员返回了保存的结果。",
    observations: [
      ["restart n3", "catches up from a snapshot", "gets no snapshot"],
      [
        "txn version(ann/1)=0 then put coffee ann; put ann/1 ticket-7 else get ann/1 at=n3",
        "else ann/1=ticket-7",
        "then ok; ok",
      ],
    ],
  },
  "two-sites/larger": {
    en: "With 3+2, writes succeed without the smaller site, and fail without the larger.",
    zh: "3+2 部署中，失去较小的机房还能写入，失去较大的就不行。",
    observations: [succeeds("put x 2 at=n1"), timesOut("put x 3 at=n4")],
  },
  "forced-recovery/force": {
    en: "x=3 is acknowledged, but the forced cluster returns x=1.",
    zh: "x=3 已得到确认，强制建立的新集群却返回 x=1。",
    observations: [succeeds("put x 3"), ["get x at=n4", "x=1", "x=3"]],
  },
  "forced-recovery/even": {
    en: "x=2 is acknowledged, but the forced cluster returns x=1.",
    zh: "x=2 已得到确认，强制建立的新集群却返回 x=1。",
    observations: [succeeds("put x 2"), ["get x at=n3", "x=1", "x=2"]],
  },
  "forced-recovery/split": {
    en: "The old cluster and the forced one both accept a write to the same key.",
    zh: "旧集群和强制建立的新集群都接受了对同一个键的写入。",
    observations: [succeeds("put x 2 at=n1"), succeeds("put x 3 at=n4")],
  },
  "tie-breaker/third": {
    en: "With 2+2+1, a write succeeds while each site in turn is down.",
    zh: "2+2+1 部署中，三个机房轮流停机，每次都能写入。",
    observations: [succeeds("put x 2 at=n1"), succeeds("put without C"), succeeds("put without A")],
    moreLines: [
      "site recover B",
      "run until=converged",
      "site fail C",
      "put without C",
      "site recover C",
      "run until=converged",
      "site fail A",
      "run until=new-leader",
      "put without A",
    ],
  },
  "tie-breaker/learner": {
    en: "Two of four voters and a learner elect no leader, and cannot promote the learner.",
    zh: "四个投票成员只剩两个时，加上学习者也选不出领导者，也无法提升学习者。",
    observations: [[FINAL_STATE, "no leader", "leader: n1"], timesOut("member promote n5")],
  },
  "tie-breaker/witness": {
    en: "The tie-breaker wins the election, and supplies the write that the other survivor missed.",
    zh: "仲裁成员赢得选举，并补上了另一个幸存成员缺少的写入。",
    observations: [["run until=leader", "leader: n3", "leader: n2"], ["get x at=n2", "x=2", "x=1"]],
  },
  "moving-members/shrink": {
    en: "Two running members cannot write while five are listed.",
    zh: "列表里有五个成员时，运行中的两个无法写入。",
    observations: [timesOut("put x 1 at=n1")],
  },
  "moving-members/remove-first": {
    en: "After one of three voters is removed, a learner does not save the cluster from the next failure.",
    zh: "三个投票成员移除一个之后再坏一个，即使有学习者也无法写入。",
    observations: [timesOut("put x 1 at=n1")],
  },
  "moving-members/remove": {
    en: "The same two members cannot write while two dead ones are listed, and can once those are removed.",
    zh: "两个坏掉的成员还在列表里时无法写入；移除之后，同样两个成员就能写入。",
    observations: [timesOut("put x 1 at=n1"), succeeds("put x 2")],
  },
  "moving-members/move": {
    en:
      "After a member is added in a third site and one is removed from the first, writes survive the loss of the first site.",
    zh: "在第三个机房添加一个成员、再从第一个机房移除一个之后，失去第一个机房仍能写入。",
    observations: [succeeds("put x 1")],
  },
  "no-leader/only": {
    en: "Five running members in groups of 2, 2 and 1 have no leader.",
    zh: "五个成员都在运行，但分成 2、2、1 三组，就没有领导者。",
    observations: [[FINAL_STATE, "no leader", "leader: n1"]],
  },
  "guide/two": {
    en: "With one of two members down, a write fails.",
    zh: "两个成员停掉一个，写入就失败。",
    observations: [timesOut("put x 1")],
  },
  "guide/even": {
    en: "Four members accept a write with one down, but not with two.",
    zh: "四个成员停一个还能写入，停两个就不行。",
    observations: [succeeds("put x 1"), timesOut("put x 2")],
  },
  "guide/link": {
    en: "With the link between A and B cut, the leader in A stays. Writes succeed in A and C, and fail in B.",
    zh: "A、B 之间断开后，A 的领导者不变；A 和 C 能写入，B 不能。",
    observations: [
      [FINAL_STATE, "leader: n1", "leader: n5"],
      succeeds("put a 1 at=n2"),
      timesOut("put b 1 at=n3"),
      succeeds("put c 1 at=n5"),
    ],
  },
  "guide/witness": {
    en: "A learner cannot be forced into a new cluster, but its snapshot restores the data.",
    zh: "学习者无法强制建立新集群，但用它的快照可以恢复数据。",
    observations: [["force-new-cluster n4", "fails", "ok"], ["get x", "x=1", "not found"]],
  },
  "guide/two-plus-two": {
    en: "Of the two survivors' snapshots, only one has the last acknowledged write.",
    zh: "两个幸存成员的快照中，只有一个包含最后确认的写入。",
    observations: [["get x at=n3", "x=1", "x=2"], ["get x at=n4", "x=2", "x=1"]],
  },
  "guide/failover": {
    en: "The old cluster and the restored one both accept a write to the same key.",
    zh: "旧集群和恢复出的新集群都接受了对同一个键的写入。",
    observations: [succeeds("put x old at=n1"), succeeds("put x new at=n4")],
  },
  "guide/recover": {
    en: "The restored member grows into a cluster of three, and its newest member has the data.",
    zh: "恢复出的成员扩成了三成员集群，最新加入的成员也有数据。",
    observations: [[FINAL_STATE, "members: n3, n4, n5", "members: n3"], ["get x at=n5", "x=1", "not found"]],
  },
};

/** For a section of the guide without a scenario of its own, the step that shows its answer. */
export const GUIDE_STEPS: Readonly<Record<string, string>> = {
  "quorum": "shared-member/lose",
  "tolerance": "tolerance/stairs",
  "split-brain": "tolerance/half",
  "two-sites": "two-sites/larger",
  "three-plus-two": "forced-recovery/force",
  "third-site": "tie-breaker/third",
  "replace": "membership/replace",
};
