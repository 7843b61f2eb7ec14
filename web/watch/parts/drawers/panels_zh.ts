// 抽屉的中文。

import { entriesText, labelFrom } from "#web/watch/text/flights_en.ts";
import type { MessageKind } from "#core/member/raft/message.ts";
import type { Flight } from "#core/cluster/frame/frame.ts";
import type { drawersPanelsEn } from "./panels_en.ts";

const shorts: Readonly<Partial<Record<MessageKind, (flight: Flight) => string>>> = {
  append: (flight) => labelFrom(flight, (summary) => summary.entryCount === 0 ? "" : entriesText(summary)),
  appendReply: (flight) =>
    flight.reject ? "不" : labelFrom(flight, ({ index }) => index === 0 ? "" : `有 ${index}`),
  vote: (flight) => labelFrom(flight, ({ term }) => `任期 ${term}？`),
  preVote: () => "预投票",
  voteReply: ({ reject }) => reject ? "不" : "同意",
  preVoteReply: ({ reject }) => reject ? "不" : "同意",
  readIndex: () => "读？",
  snapshot: () => "快照",
};

export const drawersPanelsZh: typeof drawersPanelsEn = {
  terminal: {
    against: "连接到",
    version: "API 3.4，就在这个标签页",
    output: "终端",
    moreLines: (count) => `还有 ${count} 行。`,
    line: "命令行",
    completion: "这个词可以是",
    greeting: "# 这个标签页里的 etcdctl。Tab 补全，↑ 找回，Ctrl+C 停止，help 列出命令。",
    paused: "集群已暂停，继续运行后才会响应。",
    stop: "停止",
    queued: "等待当前命令结束",
    notRun: (line) => `未执行：${line}（按 ↑ 找回）`,
    watchFollows: "画面已切换到这次运行的另一个分支，监听在那里继续",
    leftBehind: {
      request: "画面已切换到这次运行的另一个分支，不会再有响应；请求在那里是否生效，请看“发生了什么”",
      recording: "画面已切换到一段录制好的运行，这条命令会改变它，所以已结束",
      cluster: "画面已切换到另一个集群，命令已结束",
    },
    endpointMoved: (gone, name) => `${gone} 不是这里的成员，命令改为发给 ${name}`,
    leaseTakes: ({ ttl, slowdown, seconds }) =>
      `时钟以 1/${slowdown} 的速度运行，这 ${ttl} 秒实际约需 ${
        seconds < 120 ? `${seconds} 秒` : `${Math.round(seconds / 60)} 分钟`
      }；调高速度可以更快看到租约过期`,
    noEndpoint: (endpoint) => `没有成员在 ${endpoint} 接受客户端`,
    downloaded: (name: string) => `${name} 已下载：真正的 etcd 可以从它恢复`,
    twin: "在真实的集群上",
    twinWhy: "刚才做的事，在那里要这样输入：",
    twinFirst: "在那里，这样列出成员：",
    worth: "现在值得一试",
    tries: {
      whoLeads: "显示领导者",
      failsHere: "这里会失败：连不上多数成员",
      isDown: "这里会失败：这个成员没有在运行",
      reads: "线性一致读",
      ownCopy: "串行读，可能读到旧值",
      history: "至今的每一次变化",
      health: "检查每个成员",
      handOver: "更换领导者",
      add: "再加一个成员",
      back: "重启它",
    },
  },

  spaceTime: {
    title: "时空图",
    how: "一条泳道是一个成员。到达泳道的线表示收到了。",
    heartbeats: "心跳",
    beats: { counted: "计数", drawn: "画出", hidden: "隐藏" },
    find: "找形状",
    all: "全部",
    shapes: {
      append: "● 追加",
      vote: "◆ 投票",
      preVote: "◇ 预投票",
      heartbeat: "○ 心跳",
      snapshot: "▰ 快照",
      read: "▲ 读",
      client: "■ 提议",
      lead: "♛ 移交",
    },
    span: "回看",
    ms: (ms) => (ms >= 1000 ? `${+(ms / 1000).toFixed(1)} 秒` : `${Math.round(ms)} 毫秒`),
    hold: "定住",
    shiviz: "保存",
    shivizTitle: "把图中内容保存为 ShiViz 日志",
    follow: "跟随",
    hiddenOnes: "已隐藏：",
    hide: (name) => `隐藏 ${name}`,
    show: (name) => `显示 ${name}`,
    quiet: (ms) => `平静 ${ms >= 1000 ? `${(ms / 1000).toFixed(1)} 秒` : `${Math.round(ms)} 毫秒`}`,
    now: "现在",
    held: "定住",
    here: "舞台显示的时间",
    acked: "次心跳得到响应",
    lost: "丢失",
    short: (flight) => shorts[flight.kind]?.(flight) ?? "",
  },

  history: {
    title: "客户端历史",
    key: "键",
    none: "还没有客户端提过请求。启动负载，或写一个键。",
    fine: "✓ 线性一致",
    broken: "不是线性一致",
    stale: (count) => `不是线性一致：${count} 次读到旧值`,
    staleRead: (o) =>
      `${o.member} 只读了自己的副本，返回${
        o.got === null ? "“没有这个键”" : ` ${o.got}`
      }。而这次读开始之前，${
        o.wasRead
          ? `已有客户端读到 ${o.newer}`
          : o.newer === null
          ? "删除已得到确认"
          : `${o.newer} 的写入已得到确认`
      }。etcd 的串行读允许这样，Raft 的规则没有被违反。`,
    open: {
      middle: "未判定：历史从中途开始",
      many: "未判定：同时的操作太多",
      txn: "未判定：有事务写这个键",
      range: "未判定：有范围删除涉及这个键",
      lease: "未判定：这个键绑定了租约，可能随租约一起删除",
      keptValue: "未判定：有写入使用了 --ignore-value",
    },
    jump: "跳到第一个错误",
    newest: "最新",
    byHand: "自己来摆圆点",
    whole: "完整的历史",
    put: (value) => `写 ${value}`,
    get: (value) => (value === "" ? "读" : `读 ${value}`),
    withLease: (label) => `${label}（租约）`,
    atRevision: (label, revision) => `${label}（修订版本 ${revision}）`,
    del: "删除",
    outcomes: {
      ok: "已响应",
      failed: "被拒绝：肯定没有生效",
      unknown: "没有响应：可能已生效",
      waiting: "等待响应",
    },
    opTitle: (o) => `${o.client}：${o.what}，${o.outcome}${o.why === "" ? "" : `（${o.why}）`}`,
    legend: {
      answered: "已响应；圆点是它生效之处",
      refused: "被拒绝：肯定没有生效",
      unknown: "没有响应：可能生效，也可能没有",
      order: "能解释每个响应的一种次序",
    },
  },

  load: {
    label: "自动客户端",
    writers: "写者",
    readers: "读者",
    rate: "各",
    perSecond: (count) => `每秒 ${count} 次`,
    noLimit: "不限速",
    keys: "键",
    reads: "读法",
    linearizable: "线性一致读",
    serializable: "串行读",
    at: "经由",
    leader: "领导者",
    any: "轮流",
    start: "开始",
    stop: "停止",
    stress: "压力",
    stressTitle: "16 个写者，一个请求接一个请求",
    answered: (answered, refused) =>
      `${answered.toLocaleString("en")} 次已响应${
        refused === 0 ? "" : `，${refused.toLocaleString("en")} 次没有`
      }`,
  },

  meters: {
    title: "监控指标",
    how: "集群时间的最近 60 秒。",
    writes: "已响应的写入",
    second: "每秒",
    commit: "提交用时",
    half: (most) => `毫秒（中位数），99% 在 ${most} 以内`,
    messages: "领导者发出的消息",
    bytes: "领导者发出的字节",
    kilobytes: "kB 每秒",
    syncs: "落盘次数，全体成员",
    elections: "选举",
    minute: "最近一分钟",
    wins: (name, term, count) => `${count} 次成功，最近：${name}，任期 ${term}`,
    noLeader: (seconds) => `没有领导者，${seconds.toFixed(1)} 秒`,
    overlay: (size) => `之前的 ${size} 个成员`,
    overlayOff: "不再叠加",
    before: (size, value) => `${size} 个成员：${value}`,
    from: "−60 秒",
    now: "现在",
  },

  events: {
    title: "事件",
    kind: "种类",
    kinds: {
      all: "全部",
      notable: "要点",
      election: "选举",
      log: "日志",
      disk: "磁盘",
      operator: "操作",
      client: "客户端",
    },
    member: "成员",
    everyone: "全部",
    find: "查找",
    count: (count) => `${count} 个事件`,
    at: "时间",
    what: "发生了什么",
    twin: "在真机上",
    jump: "回到这一刻",
  },
};
