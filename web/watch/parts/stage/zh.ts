// 舞台的中文。

import type { LinkQuality } from "#core/cluster/network/links.ts";
import { flightText } from "#web/watch/text/flights_en.ts";
import { flightsZh } from "#web/watch/text/flights_zh.ts";
import type { stageEn } from "./en.ts";

const peers = (names: readonly string[]) =>
  names.length > 2 ? `${names.length} 个成员` : `${names.join("、")} `;

function troubles({ delayMs, lossPerMille, duplicatePerMille }: LinkQuality): string[] {
  return [
    ...delayMs > 0 ? [`+${delayMs} ms`] : [],
    ...lossPerMille > 0 ? [`丢包 ${lossPerMille / 10}%`] : [],
    ...duplicatePerMille > 0 ? [`重复 ${duplicatePerMille / 10}%`] : [],
  ];
}

export const stageZh: typeof stageEn = {
  stage: {
    labels: {
      vote: "投票？",
      preVote: "预投票？",
      yes: "同意",
      no: "拒绝",
      has: (index) => `已有 ${index}`,
      entries: (range) => `第 ${range} 条`,
      snapshot: "快照",
      readIndex: "读？",
      timeoutNow: "去竞选！",
    },
    summary: (flight) => flightText(flight, flightsZh),
    label: "舞台",
    memberLabel: (m) => `${m.name}，${m.role}，任期 ${m.term}，已提交 ${m.commit} / ${m.last}`,
    linkLabel: (a, b) => `${a} 与 ${b} 之间的连接`,
    inSite: (site) => `位于站点 ${site}`,
    outside: "集群外",
    removed: "已移除",
    you: "你",
    stale: "旧领导者",
    noMajority: "失去多数的领导者",
    briefly: { stale: ["已过时"], noMajority: ["失去多数\n的领导者", "失去多数"] },
    starting: "正在启动",
    because: (what, why) => `${what}：${why}`,
    votes: {
      itself: ["投给了自己", "投自己"],
      for: (name) => [`投给了 ${name}`, `投 ${name}`],
      refused: (name) => `拒绝了 ${name}`,
    },
    refusals: {
      newerLog: "日志落后",
      votedFor: "已投过票",
      follows: "已有领导者",
      newerTerm: "任期过时",
      mismatch: "日志不匹配",
    },
    faults: {
      slowDisk: (ms) => [`磁盘慢 +${ms} ms`, "磁盘慢"],
      fullDisk: ["磁盘已满", "磁盘满"],
      tightDisk: ["磁盘快满了", "空间少"],
      damagedDisk: ["磁盘数据损坏", "磁盘损坏"],
      emptyDisk: ["磁盘已清空", "已清空"],
      clock: (factor, isFast) =>
        isFast ? [`时钟 ${factor} 倍速`, "时钟快"] : [`时钟慢至 1/${factor}`, "时钟慢"],
      isolated: ["被隔离"],
      receivesNothing: ["收不到任何消息", "收不到"],
      sendsNothing: ["发不出任何消息", "发不出"],
      cutFrom: (names) => [`与 ${peers(names)}断开`, "连接断开"],
      cannotReach: (names) => [`发不到 ${peers(names).trim()}`, "单向断开"],
      network: (link) => [`网络 ${troubles(link).join("，")}`, troubles(link)[0]!],
      links: (link, names) => [`到 ${peers(names).trim()}：${troubles(link).join("，")}`, troubles(link)[0]!],
      link: (link) => [troubles(link).join("，"), troubles(link)[0]!],
      count: (count) => `${count} 个故障`,
    },
    staleRead: (value) => `读到旧值 ${value}`,
    notes: {
      answers: (count, peers) => `响应 ${count} / ${peers}`,
      votes: (have, needed) => `已有 ${have} / ${needed} 票`,
      nearlyOut: "即将超时",
      keeps: (count) => `磁盘上有 ${count} 条日志`,
      starting: "正在读取磁盘",
      refused: "拒绝运行",
      elsewhere: "在另一个标签页运行",
    },
    gauge: {
      label: (count, size) => `已写入 ${count} 块磁盘（共 ${size} 块）`,
      quorum: "多数",
      committed: "已提交",
    },
    clients: {
      name: "客户端",
      old: "客户端（最后所见）",
      of: (member, isOld) => `${member} 的客户端${isOld ? "（最后所见）" : ""}`,
      more: (count) => `还有 ${count} 项`,
      others: (count) => `另外 ${count} 项`,
      activity(activity, name, count) {
        if (count === 0) {
          return { renewals: "续期", watches: "新的监听", reads: "读取", writes: "写入" }[activity];
        }
        if (activity === "renewals") return `续期 ${name ?? `${count} 个租约`}`;
        return name === null ? `${count} 个监听` : `${count > 1 ? `${count}× ` : ""}监听 ${name}`;
      },
      states: {
        expired: () => "✕ 已过期",
        gone: () => "✕ 租约已失效",
        behind: (count) => count ? `落后 ${count} 条` : "落后",
        atLeastBehind: (count) => count ? `落后 ${count}+ 条` : "落后",
        mayBeBehind: () => "可能落后",
        failed: (count) => `✕ ${count ? `${count} 次` : ""}失败`,
        waiting: (seconds) => seconds ? `已等 ${seconds} 秒` : "等待中",
        slow: () => "接收太慢",
        ended: () => "已结束",
        renewed: (seconds) => seconds === undefined ? "✓" : `✓ ${seconds} 秒前`,
        current: () => "已同步",
        rate: (count) => `每秒 ${count} 次`,
      },
    },
    waterLabel: (count, size) => `法定人数，${count} / ${size}`,
    cut: "断开",
    oneWay: "单向",
    paused: "已暂停",
    resume: "继续",
    onlyPicturePaused: "只是画面暂停了，集群仍在运行。",
    hangs: (name, seconds) => `${name} 的 Worker 卡住了：已超过 ${seconds} 秒没有进展。时钟在等它。`,
    pausedBecause: { hidden: "标签页被隐藏，时钟已暂停", late: "电脑休眠或太忙，时钟已暂停" },
    heal: "恢复网络",
    healTitle: "恢复所有连接",
    legend: "图例",
    wholeHeadline: "完整的状态说明",
  },
};
