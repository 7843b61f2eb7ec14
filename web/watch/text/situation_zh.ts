// 集群当前情形的中文，与 `situation_en.ts` 一一对应。事件的句子在 `core/cluster/sentences` 里。

import { byKind } from "#core/base/by_kind.ts";
import type { QuorumLoss } from "#core/cluster/frame/quorum.ts";
import type { QuorumFact, Situation } from "#core/cluster/frame/situation.ts";
import { bold, PHRASE_BREAK as B, type Rich, termChip } from "#web/text/rich.ts";

export const list = (names: readonly string[]) => names.join("、");
export const term = (number: number) => termChip(`任期 ${number}`, number);

export function situation(now: Situation): Rich {
  return byKind({
    leads: (now) =>
      now.size === 1 ? [term(now.term), `的领导者是 ${now.name}。${B}它是唯一的成员，${B}自己就能提交。`] : [
        term(now.term),
        `的领导者是 ${now.name}。${B}${
          now.full
            ? `${list(now.full)} 的磁盘已满，${B}无法保存日志条目。`
            : now.reach
            ? `算上自己，${B}它能连通 ${now.reach.of} 个成员${B}中的 ${now.reach.count} 个，${B}达到法定人数。`
            : `它的心跳阻止其他成员${B}发起选举。`
        }`,
      ],
    stale: (now) => [
      `${now.name} 仍是`,
      term(now.term),
      `的领导者${
        now.answers === null ? "" : `，${B}但${answersOf(now.answers, now.peers)}`
      }。${B}它什么都无法提交。`,
    ],
    rivals: (now) => [`${list(now.names)} 都是`, term(now.term), "的领导者。"],
    twoMajorities: ({ names }) => [`${list(names)} 都是领导者，${B}各自拥有自己列表的多数。`],
    splitBrain: ({ names }) => [bold("脑裂。"), `${B}${list(names)} ${B}都在接受写入。`],
    leaders: ({ leaders }) =>
      leaders.length === 0
        ? ["现在没有领导者。"]
        : leaders.flatMap((one) => [term(one.term), `的领导者是 ${one.name}。${B}`]),
    waiting: ({ next }) => [`现在没有领导者。${B}${next} 的选举计时器${B}会最先到期。`],
    campaign: () => [`现在没有领导者。${B}候选者正在等待选票。`],
    noQuorum: ({ needed, size }) => [
      `达不到法定人数。${B}当选需要 ${needed} 票（共 ${size} 票），${B}目前没有成员能得到。${B}什么都无法提交。`,
    ],
    noJointQuorum: () => [`没有领导者能同时连通${B}两份列表的多数。${B}什么都无法提交。`],
    starting: () => ["成员正在打开各自的磁盘。"],
    splitVote: (
      now,
    ) => [
      bold(now.absent.length > 0 ? "选票暂时被瓜分。" : "选票被瓜分。"),
      `${B}${list(now.names)} 在`,
      term(now.term),
      `都投给了自己，${B}${
        now.absent.length > 0 ? `没有 ${now.absent.join(" 或 ")} 的票，${B}就` : ""
      }无人当选。`,
      now.canBreakTie ? `${B}随机的超时时间${B}会让某个成员抢先。` : "",
    ],
    outsiders: ({ names }) => [`${list(names)} ${B}仍属于旧集群。${B}新旧集群的日志${B}从此互不相干。`],
  }, now);
}

function answersOf(count: number, peers: number): string {
  if (count > 0) return `其他 ${peers} 个成员中${B}只有 ${count} 个有响应`;
  return peers === 1 ? "另一个成员没有响应" : `其他 ${peers} 个成员${B}都没有响应`;
}

export function wait(awaited: "election" | "request", seconds: number): string {
  return awaited === "election"
    ? `按现在的速度，${seconds} 秒后开始下一次选举。`
    : `按现在的速度，请求 ${seconds} 秒后超时。`;
}

export function quorum(fact: QuorumFact): Rich {
  if (fact.isJoint) return [bold("两份列表都要过半。")];
  const head = bold(`${fact.size} 个成员，法定人数（quorum）为 ${fact.needed}。`);
  if (fact.lostBecause === "starting") return [head, "成员正在启动。"];
  if (fact.lostBecause !== null) return [head, bold("目前达不到。"), quorumLoss(fact, fact.lostBecause)];
  if (fact.whole) {
    if (fact.size === 1) return [head, "不能容忍故障。"];
    if (!fact.led) return [head, "全部在线，还没有领导者。"];
    return [
      head,
      fact.spare === 0 ? "全部互相连通，不能再有故障。" : `全部互相连通，可容忍 ${fact.spare} 个故障。`,
    ];
  }
  const who = fact.holders.length > 4 ? `${fact.holders.length} 个成员` : list(fact.holders);
  if (fact.vital.length > 0) return [head, `${who} 构成多数，但 ${list(fact.vital)} 不能停。`];
  return [head, `${who} 构成多数，${fact.spare === 0 ? "不能再有故障" : `还可容忍 ${fact.spare} 个故障`}。`];
}

export function quorumHolders({ holders, size, needed }: QuorumFact): Rich {
  if (holders.length === 0) return [bold("目前达不到法定人数。")];
  return [bold(`法定人数为 ${needed}（共 ${size} 个）。`), `${holders.length} 个互相连通。`];
}

function quorumLoss(fact: QuorumFact, why: Exclude<QuorumLoss, "starting">): string {
  return {
    stopped: fact.upCount === 0 ? "没有成员在运行。" : `只有 ${fact.upCount} 个在运行。`,
    fullDisks: "磁盘已满的成员太多。",
    links: `没有成员能连通另外 ${fact.needed - 1} 个有投票权的成员。`,
    logs: "能连通足够多成员的，日志却不够新。",
    heartbeats: "收不到响应的领导者阻止了选举。",
  }[why];
}
