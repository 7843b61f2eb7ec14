// 集群规模页面的中文。三个答案的文字与终端共用。结构与 en.ts 相同。

import { ANSWER_ZH } from "#core/teaching/sizing/answers/zh.ts";
import { SHEET_ZH } from "#core/teaching/sizing/answers/sheet_zh.ts";
import type { SizingStrings } from "./en.ts";
import { tableZh } from "./table/zh.ts";

export const sizingZh: SizingStrings = {
  answers: ANSWER_ZH,
  sheet: SHEET_ZH,
  placement: tableZh.placement,
  title: "规划你的 etcd 集群",
  close: "关闭",
  setUp: "去搭建",
  setUpVoters: "搭建投票成员",
  share: {
    link: "复制链接",
    text: "复制文本",
    print: "打印",
    copied: "已复制",
    linkNotCopied: "请从地址栏复制",
    textNotCopied: "请选中方案单，手动复制",
  },
  showSheet: (placement) => `查看 ${placement} 的方案单`,
  folds: {
    survive: "每种故障及其模拟",
    withFlags: "要使用方案单上的参数",
    assumptions: "哪些实测过，哪些没有",
  },
  footer: {
    guide: "指南：要几个成员，放在哪里？",
    questions: "常见问题",
    printable: "可打印的容错表",
  },
  bySize: {
    toggle: "1 到 9 个成员的容错表",
    uptimes: "修改成员和站点的可用性",
    title: "能容忍几个成员故障？",
    advice: "大多数集群需要三个或五个。成员越多，能容忍的故障越多，但领导者要把每次写入发给每一个。",
    why: "为什么四个不比三个安全？",
    sites: {
      title: "你的成员不是这样分布的？",
      text:
        "站点是会整体故障的单位：机架、可用区或机房。3+2 表示一个站点放三个成员，另一个放两个；L 表示学习者（learner）。",
    },
  },
  editor: {
    title: "你的集群",
    edit: "编辑",
    done: "查看结果",
    assumed: (parts) => `假设值：${parts.join("、")}`,
    noAnswer: (field) => `请先改正“${field}”，才能给出结论。`,
    discard: "撤销这次修改",
    members: "各站点的成员数，或站点名",
    membersHint: "填写成员数（2+2+1），或只填站点名（北京、天津、上海）来获得建议。",
    survive: "必须容忍的故障",
    goals: {
      "member": "一个成员",
      "two-members": "两个成员",
      "site": "一个站点",
      "site+member": "站点加一个成员",
    },
    limits: "指标要求与可用性",
    limitsLine: (availability, latencyMs) =>
      `可用性${availability ? `不低于 ${availability}` : "不限"}，写入时延${
        latencyMs === null ? "不限" : `不超过 ${latencyMs} ms`
      }`,
    any: "不限",
    latencyHint: "指集群空闲时，从任一有成员的站点写入，不论领导者在哪里。",
    apart: "站点之间相距多远？",
    voter: "投票成员",
    learner: "learner",
    drag: "拖到另一个站点，或先点这里、再点那里",
    moveFrom: (name) => `从 ${name} 移出一个成员`,
    moveTo: (name) => `移到 ${name}`,
    addSite: "添加站点",
    full: "最多九个成员。把一个成员拖到这里，就能为它新建站点。",
    local: "站点内",
    distances: { building: "同一机房", zones: "同地域可用区", regions: "跨地域" },
    enter: { roundTrips: "填写往返时延", disk: "填写磁盘", workload: "填写你的负载和版本" },
    ignoredInLink: (settings) => `链接中的以下设置无法使用，已忽略：${settings.join("、")}`,
    pingHint: "填写 ping 显示的时间。",
    badRoundTrip: (max) => `请填写 0 到 ${max} ms，例如 1.5 或 30 ms。`,
    leaderHint: "etcd 没有领导者优先级，任何一次选举都可能改变它的位置。",
  },
  fields: {
    "fsync": "典型 fsync 耗时",
    "scale": "规模",
    "keys": "键的数量",
    "db-size": "当前数据库大小",
    "key-bytes": "键的大小",
    "value-bytes": "值的大小",
    "writes": "每秒写入次数",
    "retention": "历史保留时间",
    "quota": "配额",
    "clients": "并发请求数",
    "watchers": "监听客户端数",
    "snapshot-count": "快照间隔条目数",
    "availability": "集群可用性下限",
    "latency": "写入时延上限",
    "up": "成员的可用性",
    "zoneUp": "站点的可用性",
  },
  workload: {
    preset: "预设",
    presets: { general: "通用", kubernetes: "Kubernetes", patroni: "Patroni", discovery: "服务发现" },
    scales: { kubernetes: "节点数", patroni: "数据库集群数", discovery: "实例数" },
    notes: {
      kubernetes: "对象包括 Pod、Secret 和 Event 等。各节点的 Lease 和控制平面自身的负载已另行计入。",
      patroni: "多套数据库集群可以共用一个 etcd，名称不同即可。",
      discovery: "每个实例一个键。租约续期不算写入。",
    },
    release: "etcd 版本",
    unsupported: (release) => `${release}（已停止维护）`,
    orSize: "或当前数据库大小",
    objects: "对象数量",
    unknown: "未知",
    hint: "如果不压缩，历史保留时间请填 none。",
  },
  table: {
    caption: (placement) => `${placement} 的容错表`,
    siteAndMember: "一个站点加一个成员",
    stop: (exceptions) =>
      `写入全部停止${exceptions.length > 0 ? `，除非该站点是 ${exceptions.join(" 或 ")}` : ""}`,
    pause: (range) => `停顿 ${range}`,
    hint: "选择一行即可模拟。客户端连接本站点的成员。",
    assumptions: "计算依据",
  },
  compare: { start: "对比", stop: "结束对比", with: "对比方案", use: (placement) => `采用 ${placement}` },
  player: {
    label: "所选行的模拟",
    title: (loss, names) => {
      if ("link" in loss) return `链路 ${names[loss.link[0]]}–${names[loss.link[1]]} 中断`;
      if ("site" in loss) return `站点 ${names[loss.site]} ${loss.kind === "site" ? "" : "和一个成员"}故障`;
      return { "none": "没有故障", "member": "一个成员故障", "two-members": "两个成员故障" }[loss.kind];
    },
    replay: "重播",
    open: "在实验台打开",
    failed: (why) => `模拟器未能启动：${why}`,
    term: "任期",
    writesTake: "写入耗时",
    bars: "每条竖线是一次已确认的写入，颜色代表任期",
    pause: "选举停顿",
    noQuorum: "不够法定人数",
    spare: (count, hasFailed) =>
      count === 0
        ? "只要再有一个投票成员故障，写入就可能全部停止。"
        : `即使${hasFailed ? "再" : ""}有 ${count} 个投票成员故障，写入也能继续。`,
    retry: "停顿期间发出的写入，需要客户端重试。",
    cutOff: (site) => `站点 ${site} 连不上领导者。`,
    untilRepaired:
      "链路恢复之前，该站点只能提供可能过时的串行读。那里重启过的成员连这种读也不提供，也无法登录。",
    stopped: (quorum, left) =>
      left === 0 ? "没有剩下任何投票成员。" : `领导者需要 ${quorum} 票，但最多只能得到 ${left} 票。`,
    forced: (site) => `${site} 的一个幸存成员成为单成员集群。`,
    lost: (isLost) => isLost ? "最后一次已确认的写入丢失了。" : "这一次没有丢失写入。",
  },
  recovery: {
    title: "恢复办法，按优先顺序",
    repair: ["让足够多的成员带着磁盘重新上线，", "凑够法定人数。不会丢失数据。"],
    repairLink: ["修复链路。", "集群会自行恢复，不会丢失数据。"],
    restore: {
      "can-lose": ["修不好时，让它们保持停机，用幸存成员的快照恢复。", "没有复制到它的写入会丢失。"],
      "copy-survives": ["修不好时，让它们保持停机，用幸存成员的快照恢复。", "最后几次写入可能丢失。"],
      "one-side": ["否则停掉一侧，在另一侧用快照恢复。", "两侧都恢复会造成脑裂。"],
      "restore-only": [
        "修不好时，让它们保持停机，用学习者的数据库恢复。",
        "它可能缺少最近的写入。etcd 不能用学习者强制重建集群。",
      ],
      "backup-only": ["修不好时，只能从备份恢复。", "备份之后的写入全部丢失。"],
    },
    force: ["万不得已才强制重建集群。", "它同样可能丢失写入，etcd 也不建议这样做。"],
    showSteps: "查看步骤",
    stepsTitle: "从快照恢复",
    guide: "在指南中了解更多恢复方法",
    play: "模拟一下",
  },
  verify: {
    title: "用真实进程验证这种故障",
    row: (expected) =>
      `这条命令会启动一个临时集群，制造故障，再从每个站点试写一次。预期结果：${expected.join("，")}。`,
    needs: "需要 Flotilla、POSIX shell 和 etcdctl。在部署方案后面加上 `--etcd PATH` 即可改用真正的 etcd。",
    install: "获取 Flotilla",
  },
  speed: {
    leaderIn: (site) => `领导者在 ${site}`,
    worstCase: "最坏情况",
    parts: { disk: "fsync", quorum: "复制到多数派", trip: "客户端到领导者" },
    moveBack: "怎样迁回来",
    measureDisk: "测量你的磁盘",
    change: "修改",
  },
  fit: {
    quota: (size) => `配额 ${size}`,
    stopsHere: "到这里写入停止",
    farAbove: "远高于本图的范围",
    settles: (size) => `文件稳定在 ${size}`,
    fullIn: (time) => `${time}后写满`,
    inUse: "实际使用的空间",
    uncompacted: (time) => `不压缩：${time}后写满`,
    basis: (lines, assumed) => `负载：${lines.join("，")}${assumed ? `（${assumed}）` : ""}。`,
    why: "数据库为什么会变大",
    watchers: "关于监听",
    running: "集群已经在运行？",
    hardwareGuide: "etcd 的硬件建议",
  },
};
