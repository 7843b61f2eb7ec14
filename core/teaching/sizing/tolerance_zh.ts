// 容错表的中文，页面和终端共用。结构与 tolerance_en.ts 相同。

import type { ToleranceStrings } from "./tolerance_en.ts";

export const TOLERANCE_ZH: ToleranceStrings = {
  members: "成员数",
  quorum: "法定人数",
  tolerated: "最大容错",
  quorumOf: (quorum, voters) => `${quorum} / ${voters}`,
  quorumNote: "写入需要法定人数：超过半数的投票成员。已宕机的成员也计入总数。",
  loss: "故障场景",
  losses: {
    "none": "无故障",
    "member": "任意一个成员",
    "two-members": "任意两个成员",
    "site": (name) => `站点 ${name}`,
    "link": (a, b) => `链路 ${a}–${b}`,
    "site+member": (name) => `站点 ${name} 加一个成员`,
  },
  writes: "写入",
  continue: "继续",
  stop: "停止",
  forcedRestart: "如果无法修复",
  spare: "剩余容错",
  unlessRepaired: (risk) => `如果无法修复：${risk}`,
  risks: {
    "can-lose": "可能丢失写入",
    "copy-survives": "仍有副本*",
    "one-side": "只能重建一侧*",
    "restore-only": "从学习者的数据恢复",
    "backup-only": "只能靠备份",
  },

  notes: {
    latency: [
      "时延",
      "按空闲集群计算：到领导者的往返、复制到多数派的往返，再加一次 fsync。范围涵盖故障成员和下一任领导者的所有可能。" +
      "客户端连接本站点的投票成员；如果领导者就在本站点，或本站点没有运行中的投票成员，则直接连接领导者。",
    ],
    writes: [
      "故障转移的停顿",
      "约为一到三个选举超时，其中已计入一次选票瓜分。故障被发现之前发出的请求可能一直等到超时（默认 7 秒），所以客户端需要设置超时并重试。",
    ],
    forced: [
      "写入停止后，",
      "首选修复故障的成员或链路，这样不会丢数据。其次是从快照恢复，Kubernetes 要加上 --bump-revision 和 --mark-compacted。" +
      "etcd 不建议强制重建集群（--force-new-cluster）。恢复或重建之后，不要让旧成员启动，否则旧集群可能复活。把它们的数据移走，但别删除：有些写入可能只剩这一份。",
    ],
    canLose: ["可能丢失写入：", "失去的成员本身就够法定人数，它们确认过的写入可能不在任何幸存成员上。"],
    learner: [
      "从学习者的数据恢复：",
      "用学习者强制重建集群会让 etcd 崩溃。请复制它的 member/snap/db，加上 --skip-hash-check 恢复。这份副本可能缺少最新的写入。",
    ],
    newest: [
      "* 先停止所有成员，比较每块幸存的磁盘，选数据最新的。",
      "即便如此，etcd 也会丢弃其提交索引之后的条目，所以最后几次已确认的写入仍可能丢失。",
    ],
  },

  verdict: {
    noTolerance: (voters) =>
      voters === 1 ? "唯一的投票成员故障，写入就停止。" : "任一投票成员故障，写入就停止。",
    stopsWithEither: (names) => `站点 ${names.join(" 或 ")} 任一故障，写入就停止。`,
    oneSite: (members) => `能容忍任意 ${members} 个成员故障，但不能失去整个站点。`,
    notSite: (members, name) => `能容忍任意 ${members} 个成员故障，但不能失去站点 ${name}。`,
    anySite: (members, besides) =>
      `能容忍任意一个站点${besides > 0 ? `加 ${besides} 个成员` : ""}故障，或任意 ${members} 个成员故障。`,
  },
  detail: {
    learner: (name) => `站点 ${name} 的学习者不投票，也无法接管集群。`,
    commitsAlone: (name) => `站点 ${name} 自己就够法定人数，最新的写入可能只存在于那里。`,
    storedInBoth: "好处是每次已确认的写入在两个站点都有副本。",
    even: (voters) => `${voters} 个投票成员的容错能力与 ${voters - 1} 个相同。`,
    slower: (names, ms) => `失去站点 ${names.join(" 或 ")} 后，每次写入至少需要 ${ms} ms。`,
    quorum: (quorum, voters) =>
      voters === 1
        ? "写入只落到一块磁盘就会被确认。"
        : `每次写入需要 ${voters} 个投票成员中的 ${quorum} 个。`,
  },
  better: {
    none: "表中的每种故障它都能容忍。",
    promote: (count, names) => `把 ${names.join("、")} 的 ${count} 个学习者提升为投票成员。`,
    change: ({ moved, added, removed, sources, targets, newSites }) => {
      const from = sources.join("、");
      const to = [targets.join("、"), newSites > 0 && `${newSites} 个新站点`].filter(Boolean).join(" 和 ");
      if (moved === 0) {
        return added > 0
          ? `增加 ${added} 个投票成员，放在 ${to}。`
          : `从 ${from} 移除 ${removed} 个投票成员。`;
      }
      const rest = added > 0 ? `，再增加 ${added} 个` : removed > 0 ? `，再移除 ${removed} 个` : "";
      return `把 ${moved} 个投票成员从 ${from} 迁到 ${to}${rest}。`;
    },
  },
};
