// 抽屉与检查器各页的中文。结构与 panels_en.ts 相同，由类型检查。命令、参数和 etcd 自己的报错保持原文。

import { entriesText, labelFrom } from "../watch/stage/flights_en.ts";
import type { MessageKind } from "#core/member/raft/message.ts";
import type { Flight } from "#core/cluster/frame.ts";
import type { PanelStrings } from "./panels_en.ts";

const recordNames: Readonly<Record<string, string>> = {
  segmentHead: "文件头",
  hardState: "任期、投票与提交索引",
  snapshotMark: "快照标记",
  none: "没有记录头的字节",
};

const FIELDS: Readonly<Record<string, string>> = {
  "body bytes": "正文字节数",
  "previous check": "上一条的校验",
  index: "索引",
  kind: "类型",
  term: "任期",
  write: "第几次写入",
  "body check": "正文校验",
  "header check": "头部校验",
  magic: "魔数",
  version: "版本",
  "cluster id": "集群 ID",
  "member id": "成员 ID",
  sequence: "段号",
  vote: "投票给",
  "replaces log": "取代日志",
  "file check": "快照校验",
  data: "内容",
};

const FIELD_SHORT: Readonly<Record<string, string>> = {
  "body bytes": "字节数",
  "previous check": "上条校验",
  "header check": "头校验",
};

const shorts: Readonly<Partial<Record<MessageKind, (flight: Flight) => string>>> = {
  append: (flight) => labelFrom(flight, (summary) => summary.entryCount === 0 ? "" : entriesText(summary)),
  appendReply: (flight) => flight.reject ? "不" : labelFrom(flight, ({ index }) => `有 ${index}`),
  vote: (flight) => labelFrom(flight, ({ term }) => `任期 ${term}？`),
  preVote: () => "预投票",
  voteReply: ({ reject }) => reject ? "不" : "同意",
  preVoteReply: ({ reject }) => reject ? "不" : "同意",
  readIndex: () => "读？",
  snapshot: () => "快照",
};

export const panelsZh: PanelStrings = {
  clientNames: (client) =>
    client === "you"
      ? "你"
      : client === "shell"
      ? "终端"
      : client.startsWith("w")
      ? `写者 ${client.slice(1)}`
      : `读者 ${client.slice(1)}`,
  clientShort: (client) => (client === "you" ? "你" : client === "shell" ? "$" : client.toUpperCase()),

  copy: { copy: "复制", copied: "已复制", byHand: "请手动选中并复制。" },

  disk: {
    snapshot: "快照",
    segment: (sequence) => `段 ${sequence}`,
    open: "正在写",
    sealed: "已封存",
    bytes: (count) => `${count.toLocaleString("en")} 字节`,
    hidden: (count) => `更早的 ${count} 条记录未画出`,
    empty: "这块磁盘上没有文件。",
    keyEntry: "日志条目",
    keyState: "任期、投票、提交",
    keyHead: "文件头",
    record: (kind, index) => (kind.startsWith("entry") ? `第 ${index} 条的记录` : recordNames[kind] ?? kind),
    where: (offset, segment) => `段 ${segment} 的第 ${offset} 字节`,
    recordLabel: (r) =>
      `${r.kind.startsWith("entry") ? `第 ${r.index} 条` : recordNames[r.kind] ?? r.kind}${
        r.kind === "hardState" ? `，提交到 ${r.index}` : ""
      }${r.label === "" ? "" : `：${r.label}`}${r.torn ? "，写入不完整" : ""}`,
    hex: "这条记录的字节",
    fields: "这条记录的字段",
    field: (name) => FIELDS[name] ?? name,
    fieldsShort: (names) => names.map((name) => FIELD_SHORT[name] ?? FIELDS[name] ?? name).join("、"),
    kinds: {
      segmentHead: "文件头",
      entryNormal: "日志条目",
      hardState: "任期与投票",
      snapshotMark: "快照标记",
      entryConfChangeV1: "成员变更",
      entryConfChangeV2: "成员变更",
    },
    lastOfWrite: (number) => `${number}，本次写入的最后一条`,
    matches: "相符",
    broken: "不相符",
    missing: "缺失",
    missingBytes: (count) => `缺 ${count} 字节`,
    tear: "是写入不完整，不是损坏。",
    tearWhy: (there, whole) => `记录头完整，正文写到第 ${there} 字节就断了，共 ${whole} 字节。`,
    tearHead: "记录头不完整：写到这里就断了。这次写入从未得到确认。",
    rot: "是损坏，不是写入不完整。",
    rotWhy: (index) =>
      index === null
        ? "它后面还有更晚写入的记录，说明这些字节曾经完整。成员拒绝启动。"
        : `第 ${index} 条曾经完整。成员拒绝启动：请用新成员替换它。`,
    restart: (name) => `重启 ${name}`,
    cutsAt: (offset) => `它会在第 ${offset} 字节处截断，其余的由领导者发来。`,
  },

  keys: {
    lanes: "键与它们的修订版本",
    keyHead: "键",
    revisionHere: (revision) => `这里是修订版本 ${revision}`,
    clusterAt: (revision) => `集群已到 ${revision}`,
    appliedBy: (name) => `${name} 应用到此`,
    moreKeys: (count) => `还有 ${count} 个键未画出。`,
    noKeys: "还没有键。在下面写一个。",
    recorded: "这次运行还在按记录进行，查询键会改变它。记录放完后，键会显示在这里。",
    cannotSay: (name) => `${name} 没有运行。`,
    versionTitle: (v) =>
      v.value === null
        ? `${v.key} 在修订版本 ${v.revision} 删除`
        : `${v.key}=${v.value}，修订版本 ${v.revision}，版本 ${v.version}`,
    born: (v) => (v === null ? "" : `创建于 ${v.createRevision}，改于 ${v.revision}，版本 ${v.version}`),
    deletedAt: (revision) => `在 ${revision} 删除`,
    noKey: "没有这个键",
    atOnce: (value) => `${value}，立即`,
    afterQuorum: (value) => `${value}，需先与多数派往返一次`,
    afterEntry: (index) => `等到第 ${index} 条`,
    noLeader: "没有响应：没有领导者",
    futureRevision: "未来的修订版本",
    leaseLeft: (left, granted) => `剩 ${left} 秒，共 ${granted} 秒`,
    leaseHolds: (keys) => `挂着 ${keys}。由领导者计时。`,
    leaseHoldsNone: "没有挂键。由领导者计时。",
    watches: (what) => `终端在监听 ${what}`,
    watchWaits: "还没有变化。",
    watchSeen: (revision) => `已收到修订版本 ${revision}。`,
  },

  flags: {
    title: "启动参数",
    what: "这个成员的启动参数，写成 etcd 的参数。",
    ours: "同一个成员，作为进程",
    etcd: "同一个成员，用 etcd",
    clockNote: "教学时钟对 etcd 来说太快：两条命令都用 etcd 自己的时钟。",
    etcdNote: "etcd 3.4 要用参数打开预投票，之后的版本默认打开。",
  },

  terminal: {
    against: "连接到",
    version: "API 3.4，就在这个标签页",
    output: "终端",
    line: "命令行",
    completion: "这个词可以是",
    greeting: "# 这个标签页里的 etcdctl。Tab 补全，↑ 找回，Ctrl+C 停止，help 列出命令。",
    paused: "集群已暂停，继续运行后才会响应。",
    noEndpoint: (endpoint) => `没有成员在 ${endpoint} 接受客户端`,
    downloaded: (name: string) => `${name} 已下载：真正的 etcd 可以从它恢复`,
    twin: "在真实的集群上",
    twinWhy: "刚才做的事，在那里要这样输入：",
    worth: "现在值得一试",
    tries: {
      whoLeads: "显示领导者",
      failsHere: "这里会失败：连不上多数成员",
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
      beyond: "未判定：其中有事务",
    },
    jump: "跳到第一个错误",
    newest: "最新",
    byHand: "自己来摆圆点",
    whole: "完整的历史",
    put: (value) => `写 ${value}`,
    get: (value) => (value === "" ? "读" : `读 ${value}`),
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
    wins: (name, term) => `最近：${name}，任期 ${term}`,
    noLeader: (seconds) => `没有领导者，${seconds.toFixed(1)} 秒`,
    overlay: (size) => `之前的 ${size} 个成员`,
    overlayOff: "不再叠加",
    before: (size, value) => `${size} 个成员：${value}`,
    from: "−60 秒",
    now: "现在",
  },

  entry: {
    title: (index) => `第 ${index} 条`,
    close: "不再跟踪",
    stations: { log: "写入日志", disk: "落盘", committed: "提交", applied: "应用" },
    unit: "毫秒",
    after: (ms) => (ms < 0.05 ? "0" : `+${ms.toFixed(1)}`),
    another: "这里是另一条",
    before: "页面打开之前就有了",
    missing: "没有这一条",
    held: (needed, ms, isCommitted) =>
      `${ms.toFixed(1)} 毫秒后写入 ${needed} 块磁盘。${
        isCommitted ? "领导者已提交：不会丢。" : "还没有领导者提交它。"
      }`,
    open: (needed) => `写入 ${needed} 块磁盘并报告领导者之后，它才提交。`,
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

  message: {
    label: "消息",
    close: "关闭",
    kinds: {
      propose: "提议",
      append: "追加日志",
      appendReply: "追加的响应",
      vote: "请求投票",
      voteReply: "投票的响应",
      preVote: "预投票请求",
      preVoteReply: "预投票的响应",
      snapshot: "快照",
      heartbeat: "心跳",
      heartbeatReply: "心跳的响应",
      transferLeader: "请求移交领导权",
      timeoutNow: "立刻发起选举",
      readIndex: "读请求",
      readIndexReply: "读的响应",
    },
    flying: (ms) => `在途中，${ms} 毫秒后到`,
    held: "已扣住，等你送达",
    fate: "怎样处理它",
    fates: { hold: "扣住", drop: "丢弃", duplicate: "送两次", deliver: "立即送达" },
    branches: "这会在模拟器里创建一个分支，在那里可以改变每条消息。",
    landed: "已收到",
    lost: "途中丢失",
    says: "内容",
    sent: "发出",
    lands: "到达",
    wouldLand: "本应到达",
    size: "大小",
    bytes: (count) => `${count} 字节`,
  },
};
