// 三个答案的中文，页面和终端共用。结构与 en.ts 相同。

import { SUPPORT_ZH } from "#core/etcd/setup/support.ts";
import { listed } from "#core/base/language.ts";
import { FSYNC_P99_MS_MAX } from "../model/disk.ts";
import { printBytes, printCount, rounded, timeUnitOf } from "../model/quantities.ts";
import { TOLERANCE_ZH } from "../tolerance_zh.ts";
import type { AnswerStrings } from "./en.ts";

const DISKS = { ssd: "本地 SSD", cloud: "云盘", hard: "机械硬盘" };
const SCALES = { kubernetes: "个 Kubernetes 节点", patroni: "套 Patroni 集群", discovery: "个服务实例" };
const CLASSES = { small: "小型", medium: "中型", large: "大型", xlarge: "超大型" };
const TIME_UNITS = { s: "秒", min: "分钟", h: "小时", days: "天", years: "年" };
const DISK_RULE = `etcd 建议 P99 低于 ${FSYNC_P99_MS_MAX} ms`;

function time(seconds: number, digits = 2): string {
  const [unit, length] = timeUnitOf(seconds);
  return `${printCount(rounded(seconds / length, digits))} ${TIME_UNITS[unit]}`;
}

export const spelledCount = (count: number) => `${"零一两三四五六七八九"[count]}个`;

const history: AnswerStrings["summary"]["history"] = ({ retention }) => {
  if (retention === "none") return "不压缩";
  if (typeof retention === "object") return `保留 ${printCount(retention.revisions)} 个修订版本`;
  return `保留 ${time(retention === "kubernetes" ? 300 : retention, 3)}历史`;
};

export const ANSWER_ZH: AnswerStrings = {
  tolerance: TOLERANCE_ZH,
  time,
  sentences: (parts) => parts.filter(Boolean).join(""),
  questions: { survive: "能容忍哪些故障？", fast: "有多快？", fit: "装得下吗？" },
  moreDetails: "加上 --details，可以看到每种故障、依据，以及内存和磁盘的大小。",
  strayUnit: (unit) => `数字和单位之间不要留空格，或者加上引号，例如 2${unit} 或 "2 ${unit}"。`,
  strayNumber: (word) =>
    `“${word}”既不属于部署方案，也不属于任何选项。每个选项只带一个值，例如 --rtt A-B=2,A-C=30。`,
  repeatedRoundTrips: "请把所有往返时延写在同一个选项里，例如 --rtt A-B=2,A-C=30。",
  invalid: {
    "leader": "请填写一个有投票成员的站点，例如 A。",
    "disk": "请选择磁盘类型，例如 ssd、cloud 或 hard。",
    "fsync": "请填写不超过 10 秒的时间，例如 4ms 或 0.5ms。",
    "workload": "请选择一种预设，例如 general、kubernetes、patroni 或 discovery。",
    "scale": "请填写 1 到 100 万之间的整数，例如 250。",
    "keys": "请填写 1 到 10 亿之间的整数，例如 10万 或 100,000。",
    "db-size": "请填写 64 KiB 到 1 TiB 之间的大小并带上单位，例如 260MB。",
    "key-bytes": "请填写 1 字节到 1 MiB 之间的大小，例如 50 或 50 B。",
    "value-bytes": "请填写不超过 10 MiB 的大小，例如 200、1.5 KB 或 4KiB。",
    "writes": "请填写不超过每秒 100 万次的速率，例如 100、1.5k 或 30/分钟。",
    "retention":
      "请填写 1 秒到 365 天之间的时间并带上单位，例如 30s、5m 或 1h；也可以填 1000revisions 这样的数量、none 或 kubernetes。",
    "quota": "请填写 64 KiB 到 1 TiB 之间的大小，例如 2GiB 或 8Gi。",
    "clients": "请填写 1 到 100 万之间的整数，例如 50。",
    "watchers": "请填写不超过 100 万的整数，例如 500。",
    "snapshot-count": "请填写 1 到 1000 万之间的整数，例如 10000。",
    "release": "请选择 3.4 到 3.7 之间的 etcd 版本，例如 3.5。",
    "up": "请填写 0 到 100 之间的百分数，例如 99.5。",
    "zoneUp": "请填写 0 到 100 之间的百分数，例如 99.95。",
    "survive": "请选择一种故障，例如 member、two-members、site 或 site+member。",
    "availability": "请填写 50 到 100 之间的百分数，例如 99.99。",
    "latency": "请填写不超过一分钟的时间，例如 50ms。",
  },
  summary: {
    parts: { roundTrips: "往返时延", leader: "领导者", disk: "磁盘", workload: "负载" },
    assumed: { all: "假设值", some: "含假设值" },
    disks: DISKS,
    local: (ms) => `成员之间 ${ms} ms`,
    farSite: (nearPair, ms, site) => `${nearPair}，到 ${site} ${ms} ms`,
    between: (ms) => `站点之间 ${ms} ms`,
    leader: (site) => `起初在站点 ${site}`,
    disk: ({ disk, fsyncMs }) => `${disk ? `${DISKS[disk]}，` : ""}每次 fsync ${fsyncMs} ms`,
    workload: ({ preset, scale, keys, valueBytes, writesPerSecond, retention }) => [
      ...(preset === "general" ? [] : [`${printCount(scale)} ${SCALES[preset]}`]),
      `${printCount(keys)} 个键，每个 ${printBytes(valueBytes, 3)}`,
      `每秒写 ${printCount(writesPerSecond)} 次，${history({ retention })}`,
    ],
    history,
  },
  changes: {
    history: ({ from, to, peak }) => `本方案只${to}。你要求${from}，那需要 ${peak}。`,
    compaction: (to) => `本方案只${to}。你要求不压缩，那样多大的配额都会写满。`,
    quota: ({ from, to, peak }) =>
      `本方案的配额是 ${to}。你要求 ${from}，但峰值是 ${peak}，配额应是它的两倍。`,
  },
  guesses: {
    provided: (conditions, sentence) => `假设${conditions.join("、")}，${sentence}`,
    sites: (range) => `站点之间往返 ${range}`,
    members: (range) => `成员之间往返 ${range}`,
    otherTrips: (range) => `未填写的往返时延为 ${range}`,
    fsync: (ms) => `每次 fsync ${ms} ms`,
    short: (range) => `估计 ${range}`,
    latencies: (condition) => `表中的时延假设${condition}。`,
    load: (sentence) => `按假设的负载，${sentence}`,
  },
  sizes: {
    placement: "分布",
    downtime: "每年停机",
    price: "领导者发送份数",
    copies: (count) => `${count} 份`,
    verdict: "结论",
    odd: ["不能容错", "最常用", "维护期间仍能容错", "etcd 建议的上限", "很少值得"],
    worse: (size) => `不如${spelledCount(size)}`,
    noGain: (size) => `容错数与${spelledCount(size)}相同`,
    uneven: (placement) => `改成 ${placement} 更好`,
    spread: (count) => (count === 1 ? "所有成员在同一个站点。" : `成员分布在${spelledCount(count)}站点。`),
  },
  notices: {
    regionNames: (ms) =>
      `从名字看，这些站点在不同的地域或城市，往返可能要 ${ms} ms 甚至更久。请填入实测的往返时延，或把它设为“跨地域”（regions）。`,
    olderRelease: (release, memory) =>
      `你没有指定 etcd 版本，所以建议也兼顾 ${release}。如果不按建议设置 \`--snapshot-count\`，该版本最多需要 ${memory} 内存。`,
    implausible: ([a, b, via]) => `请核对往返时延：${a}–${b} 直连比绕道 ${via} 还慢得多。`,
    farThirdSite: (site, ms) =>
      `这里假设站点 ${site} 远在 ${ms} ms 之外。如果各站点在同一地域，请把往返时延设为“同地域可用区”（zones）。`,
    oneSite: (spread) =>
      `以下结论针对单个站点，其中的成员可能同时故障；设置往返时延并不会把它们分开。要分布到多个可用区或地域，请写出每个站点的成员数：${spread}。`,
    countAsSite: (name) => `“${name}”被当成了站点名。请写出每个站点的成员数，例如 2+2+1；带学习者则写 3+1L。`,
    pairAsSite: (name) => `“${name}”被当成了站点名。如果它是往返时延，请用逗号把它和其他往返时延连在一起。`,
    membersAsSites: (count) =>
      `这些名字像是成员名，但每个都被当成了独立的站点。如果它们在同一个站点，请写 ${count}。`,
    sizesAsSites: (placement, count) =>
      `这被理解为 ${placement}，即一个有 ${count} 个成员的集群。想比较不同规模，请不要填部署方案。`,
    roundTripSeconds: (ms, ifSeconds) =>
      `站点之间的往返时延按 ${ms} ms 计算。etcd 的指标以秒为单位，如果数值来自那里，请填 ${ifSeconds}。`,
    roundTripMicroseconds: (ms, ifMicroseconds) =>
      `往返时延按 ${ms} ms 计算，比绕地球一圈还久。如果数值的单位是微秒，请填 ${ifMicroseconds}。`,
    wideSite: (ms) => `站点内部的往返时延按 ${ms} ms 计算。相距这么远的成员，应当写成不同的站点。`,
    fsyncMicroseconds: (ms, ifMicroseconds) =>
      `fsync 耗时按 ${ms} ms 计算。fio 常以微秒为单位，如果数值来自那里，请填 ${ifMicroseconds}ms。`,
    retentionMinutes: (minutes) =>
      `历史保留时间按 ${minutes} 分钟计算。一个月请写 30d，一百万个修订版本请写 1000000revisions。`,
    noOtherSite: "集群只有一个站点，站点之间的往返时延对它不起作用。请设置站点内部的往返时延。",
    everyPairNamed: "每对站点都单独指定了往返时延，统一的那个值不起作用。",
    noNeighbour: "每个站点都只有一个成员，写入用不到站点内部的往返时延。",
    learners: "etcd 默认只允许一个学习者。从 3.6 起，可以用 `--max-learners` 放宽。",
    support: SUPPORT_ZH,
    fsyncUnit: (ms, ifSeconds) =>
      `fsync 耗时按 ${ms} ms 计算。etcd 的指标以秒为单位，如果数值来自那里，请填 ${ifSeconds}ms。`,
    diskOverridden: "已经填写了 fsync 耗时，磁盘类型不起作用。",
    onlySite: "只有一个站点，指定领导者所在的站点不起作用。",
    scaleWithoutPreset: "没有选择预设，规模不起作用。",
    scaleOverridden: "已经填写了键的数量和写入速率，规模不起作用。",
    sizeAboveEstimate: (estimate) =>
      `这些键和写入只能解释当前数据库中的 ${estimate}，所以结论按当前大小计算。碎片整理可以释放其中的空闲空间。`,
    sizeWillGrow: "这些键和写入会让数据库比现在更大。",
    sizeTooSmall: "仅这些节点和写入所需的空间就超过了当前数据库大小，所以估算值更大。",
    noHistory: "没有写入，历史保留时间不起作用。",
    uptimeCapped: "站点宕机时成员也会宕机，所以成员的可用性最多按站点的计算。",
  },
  survival: {
    outage: {
      kubernetes: {
        title: "失去法定人数时，已有的 Pod 通常照常运行。",
        text: "但是无法调度、扩缩容或发布，故障节点上的 Pod 也不会在别处重建。",
      },
      patroni: {
        title: "失去法定人数时，Patroni 会让 PostgreSQL 变为只读。",
        text:
          "主库无法续期它的锁，因此会被降级。开启 `failsafe_mode` 后，只要还能连上其他所有 Patroni 成员，它就继续担任主库。",
      },
      discovery: {
        title: "失去法定人数时，实例列表不再更新。",
        text: "客户端可以继续使用缓存的地址，但新实例无法注册，已宕机的实例也不会过期。",
      },
    },
    linkCaveat: (quorum, voters) =>
      `法定人数是 ${voters} 个中的 ${quorum} 个。不过链路中断时，某个站点的客户端仍可能连不上领导者。`,
    latencyFor: "各站点客户端的写入时延",
    latencyMsFor: "各站点客户端的写入时延（ms）",
    clientsIn: (site) => `${site} 的客户端`,
    pause: "选举停顿",
    service: { "down": "宕机", "not-served": "无法服务", "depends": "不确定" },
    depends: "标为“不确定”的站点，只有在连得上下一任领导者时才能提供服务。",
    moveLeader: (sites) =>
      `领导者在 ${listed(sites, "或", "、")} 时能连通所有站点，可以用 etcdctl move-leader 把它迁过去。`,
  },
  suggestion: {
    goals: {
      "member": "任意一个成员",
      "site": "任意一个站点",
      "two-members": "任意两个成员",
      "site+member": "一个站点加一个成员",
    },
    wouldSurvive: (placement, goal) => `${placement} 能容忍${goal}故障。`,
    enough: (placement) => `对大多数集群来说，${placement} 已经够用。`,
    also: (placement) => `${placement} 还能容忍一个站点加一个成员故障。`,
    zones: (ms) => `假设各站点是同一地域的可用区，相距 ${ms} ms。`,
    newSite: (site, trips) => `假设 ${site} ${trips.map(([from, ms]) => `距 ${from} ${ms} ms`).join("、")}。`,
    latency: (site, before, after) => `${site} 的写入时延从 ${before} ms 变为 ${after} ms。`,
    degraded: (site, ms) => `${site} 宕机期间，一次写入需要 ${ms} ms。`,
    traffic: (factor) => `领导者的流量会是现在的 ${factor} 倍。`,
    overSeven: "etcd 建议最多七个成员。",
  },
  speed: {
    takes: (range) => `一次写入需要 ${range}。`,
    takesBySite: (latencies) =>
      `一次写入${latencies.map(([site, ms]) => `在 ${site} 需要 ${ms} ms`).join("，")}。`,
    idle: (leader) => `这是集群空闲${leader ? `、领导者在 ${leader} ` : ""}时的网络和磁盘耗时。`,
    mayMove: (site) => `任何一次选举都可能让领导者落到 ${site}。`,
    slowDisk: "磁盘太慢",
    tooManyWrites: "达不到写入速率",
    defaultTimeouts: "默认的超时就够用。",
    raiseTimeouts: "请调大所有成员的超时。",
    fixDiskFirst: "先解决磁盘问题，再调整超时。",
    lateHeartbeats: "这么慢的 fsync 会推迟领导者的心跳，而下面的参数只考虑了网络。",
    longestTrip: (ms, isAssumed) =>
      `默认值适用于 100 ms 以内的往返时延，${isAssumed ? "这里假设" : "你的集群"}最长为 ${ms} ms。`,
    pause: (range) => `使用下面的参数时，故障转移会让写入停顿 ${range}。`,
    farApart: "请确认你的平台支持这样的距离：k3s 要求所有 server 位于同一地点。",
    disk: {
      fast: (ms) => ({
        title: `每次 fsync ${ms} ms 的磁盘足够快。`,
        text: `也要留意最慢的那些 fsync：${DISK_RULE}。`,
      }),
      borderline: (ms) => ({
        title: `每次 fsync ${ms} ms 的磁盘比较勉强。`,
        text: `${DISK_RULE}。如果 ${ms} ms 是 P99，就算达标；如果是中位数，则未必。`,
      }),
      slow: (ms) => ({
        title: `每次 fsync ${ms} ms 的磁盘太慢。`,
        text: `${DISK_RULE}。落盘慢会拖慢写入，还可能引发选举。请给 etcd 一块独占的 SSD。`,
      }),
    },
    measureRate: "写入速率只能靠压测确认。",
    inFlight: (rate, count) => `每秒写 ${printCount(rate)} 次，至少需要 ${printCount(count)} 个并发请求。`,
    ruledOut: (rate, clients) => `${printCount(clients)} 个客户端达不到每秒 ${printCount(rate)} 次写入。`,
    outOfReach: (rate, benchmark) => ({
      title: `不要指望一个集群每秒写 ${printCount(rate)} 次。`,
      text: `etcd 自己的基准测试用很小的值和 1,000 个客户端，也只达到约 ${
        printCount(benchmark)
      } 次。增加成员没有帮助：请减少写入，或把键分散到多个集群。`,
    }),
    enoughClients: (count) => `有 ${printCount(count)} 个并发请求时，时延不是瓶颈。`,
    perClient: (rate) => `逐个等待响应的客户端，每秒最多写 ${printCount(rate)} 次。`,
    checkPerf: (load, rate) =>
      `可以在测试集群上运行 \`etcdctl check perf --load=${load}\`，它会尝试每秒写 ${printCount(rate)} 次${
        rate > 1_000 ? "，并让数据库增大 1 到 2 GB" : ""
      }。`,
    members: {
      title: "增加成员只会增加流量，不会变快。",
      text: "领导者要把每次写入发给所有成员，所以峰值吞吐量会下降。",
    },
    ceiling: (rate) =>
      `带宽为 1 Gbit/s 时，每秒写 ${
        printCount(rate)
      } 次就会占满它的链路。这只是上限，磁盘或 CPU 可能更早成为瓶颈。`,
    overCeiling: (rate) => `1 Gbit/s 的链路撑不住每秒 ${printCount(rate)} 次写入。`,
    uptimes: (memberUp, siteUp) => `停机时间按成员在线率 ${memberUp}%、站点在线率 ${siteUp}% 计算。`,
    costHead: ["投票成员", "最快的写入", "领导者流量", "每年停机"],
  },
  fit: {
    fits: (peak, quota, isCompacted) => ({
      title: `${isCompacted ? "开启压缩就" : ""}装得下：占 ${quota} 配额中的 ${peak}。`,
      short: isCompacted ? "可以，需要压缩" : "可以",
    }),
    tight: (peak, quota) => ({ title: `余量不足：占 ${quota} 配额中的 ${peak}。`, short: "余量不足" }),
    exceeds: (range, quota) => ({
      title: `按最高的估算装不下：需要 ${range}，而配额是 ${quota}。`,
      short: "峰值时装不下",
    }),
    full: (after, quota) => ({
      title: `约 ${after}后写满 ${quota} 配额，写入随之停止。`,
      short: `${after}后写满`,
    }),
    fullToday: (size, quota) => ({
      title: `装不下：当前 ${size} 的数据库已经占满 ${quota} 配额。`,
      text: "etcd 会拒绝写入，直到数据库变小或配额调大，并且解除告警。",
      short: "装不下",
    }),
    tooLarge: (live, quota, keysMax) => ({
      title: `装不下：仅现有的键就要 ${live}。`,
      text: `即使不保留历史，${quota} 配额也只能容纳约 ${printCount(keysMax)} 个这样大小的键。`,
      short: "装不下",
    }),
    requestTooLarge: {
      title: "etcd 默认会拒绝这么大的值。",
      text: "单个请求最大 1.5 MiB，除非调大 `--max-request-bytes`。下面的数字假设你已经调大。",
      short: "值太大",
    },
    live: (size) => `有效数据占 ${size}。`,
    range: (min, max) => `${min} 到 ${max}`,
    typical: (size) =>
      `Kubernetes 对象的数量和大小差别很大。典型的集群占 ${size}；填写当前数据库大小，结果会更准确。`,
    couldBe: (range) => `视对象的情况，可能需要 ${range}。`,
    neverCompacted: "不压缩时，etcd 还会保留每一个旧的修订版本。",
    wouldNeed: (size) => `加上历史版本，共需要 ${size}。`,
    room: (keys, rate) =>
      `键增加到约 ${printCount(keys)} 个${
        rate === null ? "" : `，或写入增加到每秒 ${printCount(rate)} 次`
      }时，数据库会写满。`,
    settings: (history, quota, mayBeOff) => {
      if (history === null) return quota ? `把配额调到 ${quota}。` : "现有的配置就够用。";
      return quota
        ? `保留 ${history}历史，并把配额调到 ${quota}。`
        : mayBeOff
        ? `开启自动压缩，保留 ${history}历史。`
        : `只保留 ${history}历史。`;
    },
    offByDefault: "自动压缩默认是关闭的。",
    apiServerCompacts: "Kubernetes 的 API server 每 5 分钟压缩一次。",
    thenPeaks: (size) => `使用这些参数后，数据库会稳定在 ${size} 左右。`,
    headroom: "配额至少取峰值的两倍，可以给突发写入留出余地。",
    quotaEnough: "配额够用。",
    smallQuota: (quota) => `${quota} 的配额绰绰有余，机器也可以更小。`,
    storeLess: "请减少数据，或把数据分散到多个集群。",
    splitEvents: "请把 Event 移到单独的 etcd，并删除不用的对象。",
    atLimit: "保持现有配置，并留意数据库大小。",
    noHeadroom: "留给突发写入的余地不多，而 etcd 不建议再调大配额。",
    neverFits: (quota) => `即使只保留很短的历史，也会超过 ${quota}，所以这里不估算内存、磁盘和硬件。`,
    overAdvised: "配额超过 8 GiB 时 etcd 只会警告，但数据库越大，内存占用越多，恢复也越慢。",
    memory: (min, max, releases) =>
      `在 etcd ${releases.join(" 或 ")} 上，每个成员预计占用 ${min} 到 ${max} 内存。`,
    memoryLimits:
      "这是使用上述参数时的估算，不含读请求。大范围读取可能多用好几倍内存，所以不要把它当作容器的内存上限。",
    logGrows: (horizon, size) => `估算只涵盖最初 ${horizon}，其间 Raft 日志增长 ${size}，之后还会继续增长。`,
    shortenLog: "缩短 Raft 日志。",
    raftLog: (count) =>
      `3.6 之前的 etcd 把日志连同值一起留在内存里，设置 \`--snapshot-count=${count}\` 至少能省下三分之一的内存。`,
    disk: (volume, peak) => ({
      title: `每个成员至少准备 ${volume} 磁盘空间。`,
      text:
        `数据目录最多占用 ${peak}，包括数据库、碎片整理时的副本和 WAL。其余空间用于在数据库写满配额后进行修复。备份另算。`,
    }),
    machine: ({ cores, memoryGib }) => `建议从 ${cores} 核、${memoryGib} GiB 内存起步。`,
    beyondExamples: (gib) => `所需内存超过了 etcd 最大示例机器的 ${gib} GiB。`,
    tinyLoad:
      "这个负载远低于 etcd 文档中最小的示例（8 GiB 内存）。内存至少是配额的两倍，所以两者要一起调大。",
    loadClass: (loadClass) => `按 etcd 的分档，这属于${CLASSES[loadClass]}负载。`,
    moreData: (mb) =>
      `核数取自 etcd 文档中请求量和客户端数相当的示例。那个示例最多只存 ${
        printCount(mb)
      } MB。键多达数百万个时，etcd 的经验值是 8 到 16 核，所以请用自己的数据测试。`,
    machineRule:
      "内存取自 etcd 文档中这一档负载的示例；如果配额或估算值的两倍更大，则取较大者。读请求很多时需要更高的配置。",
    watchers: (count, memory, traffic) => ({
      title: `${printCount(count)} 个监听客户端约需 ${memory} 内存。`,
      text:
        `内存估算已经包含这部分。推送事件的开销更大：如果每个客户端都监听全部的键，各成员合计要发送 ${traffic}/s。`,
    }),
    caveat: "以上是按均匀写入估算的，请填写最繁忙时段的速率。",
    unmeasured: (parts) => `以下情况没有实测过，结果属于外推：${parts.join("、")}。`,
    beyond: {
      database: "数据库超过 1 GB",
      history: "历史超过一小时",
      revisions: "按修订版本数压缩",
      values: "值超过 500 kB",
      rate: (rate) => `每秒写入超过 ${printCount(rate)} 次`,
    },
    roughPreset: "预设只是粗略估计，请用你自己的数字替换其中的假设。",
    largeValues: "超过 4 KiB 的值会让文件产生碎片，估算的误差也更大。",
  },
};
