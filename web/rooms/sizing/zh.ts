// 集群规模页面的中文。三个答案的文字与终端共用。结构与 en.ts 相同。

import { ANSWER_ZH } from "#core/teaching/sizing/answers/zh.ts";
import type { SizingStrings } from "./en.ts";

export const sizingZh: SizingStrings = {
  answers: ANSWER_ZH,
  title: "规划你的 etcd 集群",
  onThisPage: "本页内容",
  close: "关闭",
  setUp: "去搭建",
  setUpVoters: "搭建投票成员",
  link: { copy: "复制链接", copied: "已复制", notCopied: "请从地址栏复制" },
  footer: {
    guide: "指南：要几个成员，放在哪里？",
    questions: "常见问题",
    cost: "各种规模的开销与 CSV",
    printable: "可打印的容错表",
  },
  bySize: {
    toggle: "1 到 9 个成员的容错表",
    title: "能容忍几个成员故障？",
    choose: (size) => `试试 ${size} 个成员`,
    advice: "选一个规模。大多数集群需要三个或五个成员。",
    why: "为什么四个不比三个安全？",
    sites: {
      title: "有多个站点？",
      text:
        "站点是会整体故障的单位：机架、可用区或机房。3+2 表示一个站点放三个成员，另一个放两个；L 表示 learner。",
    },
  },
  editor: {
    title: "你的集群",
    edit: "编辑",
    done: "查看结果",
    assumed: (parts) => `假设值：${parts.join("、")}`,
    ignored: (field) => `“${field}”未被采用。`,
    members: "各站点的成员数",
    voter: "投票成员",
    learner: "learner",
    drag: "拖到另一个站点",
    addSite: "添加站点",
    full: "最多九个成员。把一个成员拖到这里，就能为它新建站点。",
    local: "站点内",
    pingHint: "填写 ping 显示的时间。",
    badRoundTrip: (max) => `请填写 0 到 ${max} ms，例如 1.5 或 30 ms。`,
    leaderHint: "etcd 没有领导者优先级，任何一次选举都可能改变它的位置。",
  },
  fields: {
    "fsync": "典型 fsync 耗时",
    "scale": "规模",
    "keys": "键的数量",
    "key-bytes": "键的大小",
    "value-bytes": "值的大小",
    "writes": "每秒写入次数",
    "retention": "历史保留时间",
    "quota": "配额",
    "clients": "并发请求数",
    "up": "成员的可用性",
    "zoneUp": "站点的可用性",
  },
  workload: {
    preset: "预设",
    presets: { general: "通用", kubernetes: "Kubernetes", patroni: "Patroni", discovery: "服务发现" },
    scales: { kubernetes: "节点数", patroni: "数据库集群数", discovery: "实例数" },
    notes: {
      kubernetes: "这里的键指 Pod 等对象。每个节点还有一个每 10 秒续期的 Lease，已另行计入。",
      patroni: "多套数据库集群可以共用一个 etcd，名称不同即可。",
      discovery: "每个实例一个键。租约续期不算写入。",
    },
    release: "etcd 版本",
    unknown: "未知",
    hint: "如果不压缩，历史保留时间请填 none。",
  },
  choose: {
    title: "帮我选",
    survive: "集群要容忍什么故障？",
    sites: "你有几个站点？",
    sitesHint: "机架、可用区或机房。",
    apart: "它们相距多远？",
    distances: (ms) => ({
      entered: "按已填的值",
      building: `同一栋楼（${ms.building} ms）`,
      region: `同一地域（${ms.region} ms）`,
      regions: `跨地域（${ms.regions} ms）`,
    }),
    more: "更多要求",
    availability: "可用性下限",
    latency: "空闲时任一站点的写入时延上限",
    any: "不限",
    badLatency: "请填写时间，例如 50 ms。",
    enough: (placement) => `${placement} 就够了。`,
    impossible: "九个成员以内的集群都做不到。",
    why: {
      sites: "要容忍站点故障，至少需要三个站点。否则总有一个站点占了至少一半的投票成员。",
      tolerance: "剩下的投票成员凑不够法定人数。请降低容错要求，或增加站点。",
      availability: "成员和站点的停机时间太长。请降低目标，或增加站点。",
      latency: "仅网络往返和落盘就超过了这个时间。请选用更近的站点，或放宽上限。",
    },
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
    untilRepaired: "链路恢复之前，该站点只能提供可能过时的串行读。",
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
        "修不好时，让它们保持停机，用 learner 的数据库恢复。",
        "它可能缺少最近的写入。etcd 不能用 learner 强制重建集群。",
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
    title: "在本机验证",
    row: (expected) =>
      `这条命令会启动一个临时集群，制造故障，再从每个站点试写一次。预期结果：${expected.join("，")}。`,
    everyRow: "所有行",
    measures: "这条命令会实测整张表，需要几分钟。",
    needs:
      "需要先安装 Flotilla；第一条命令还需要 POSIX shell 和 etcdctl。在部署方案后面加上 `--etcd PATH` 即可改用真正的 etcd。",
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
    hardwareGuide: "etcd 的硬件建议",
  },
};
