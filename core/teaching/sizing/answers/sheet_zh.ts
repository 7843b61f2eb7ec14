// 方案单的中文，页面和终端共用。结构与 sheet_en.ts 相同。

import { listed } from "#core/base/language.ts";
import { memberCountOf, type Site } from "#core/cluster/sites/placement.ts";
import { APPLICATIONS_ZH } from "./applications_zh.ts";
import type { SheetStrings } from "./sheet_en.ts";
import { spelledCount } from "./zh.ts";

function membersIn({ name, voters, learners }: Site): string {
  const parts = [voters > 0 && `${voters} 个`, learners > 0 && `${learners} 个学习者`].filter(Boolean);
  return `${name} 放 ${parts.join("加 ")}`;
}

/** 汉字与西文之间留一个空格。 */
const spaced = (text: string) => text.replace(/^(?=\w)/, " ");

export const SHEET_ZH: SheetStrings = {
  load: (workload) => `etcd 的负载：${workload}`,
  headline: (sites, isChosen) => {
    const members = `${isChosen ? "建议部署" : ""}${spelledCount(memberCountOf({ sites }))}成员`;
    const [first] = sites as [Site];
    if (sites.length > 1 || first.learners > 0) return `${members}：${sites.map(membersIn).join("，")}。`;
    return `${members}，${first.name === "A" ? "位于一个站点" : `位于 ${first.name}`}。`;
  },
  quorum: (quorum) => `法定人数是 ${quorum}。`,
  count: spelledCount,
  missed: (shortfall) => `这个方案达不到你的要求：${shortfall}。`,
  shortfall: {
    survive: (goal) => `它必须能容忍${goal}故障`,
    availability: (share, wantedPercent) => `它的可用性是 ${share}，而你要求 ${wantedPercent}%`,
    latency: (ms, wantedMs) => `它最慢的写入需要 ${ms} ms，而你的上限是 ${wantedMs} ms`,
  },
  chooseOrPlace: "部署方案和 --choose 只能给一个。站点名之间不要留空格，例如 --choose dc1,dc2,cloud。",
  orChoose: (names) => `想让 Flotilla 来选成员数，请写 --choose ${names}`,
  impossible: "九个成员以内的集群都做不到。",
  closest: {
    survive: (placement, goal) =>
      `要容忍站点故障，至少需要三个站点，否则总有一个站点占了至少一半的投票成员。有三个站点时，${placement} 能容忍${goal}故障。`,
    availability: (placement, shortfall) =>
      `最接近的是 ${placement}：${shortfall}。请降低目标、增加站点，或更快地修复故障成员。`,
    latency: (placement, shortfall) =>
      `最接近的是 ${placement}：${shortfall}。请放宽上限，或选用更近的站点、更快的磁盘。`,
  },
  whyNot: {
    title: (size) => `为什么不用${spelledCount(size)}？`,
    alone: "只有一个成员时，一次故障或重启就会让写入停止。",
    survive: ({ goal, name, left, quorum }) =>
      `它不能容忍${goal}故障。即使是 ${name}，也只剩 ${left} 个投票成员，而法定人数是 ${quorum}。`,
    atBest: (name, shortfall) => `这个规模里最接近的是 ${name}：${shortfall}。`,
    restart: (name, usualMs, slowMs) =>
      `用 ${name} 时，近处的一个跟随者重启，写入就会从 ${usualMs} ms 变为 ${slowMs} ms。`,
    restartOverLimit: (name, slowMs, wantedMs) =>
      `用 ${name} 时，跟随者重启期间写入可能需要 ${slowMs} ms，而你的上限是 ${wantedMs} ms。`,
    tolerance: (size, tolerated) =>
      `${spelledCount(size - 2)}成员能容忍${spelledCount(tolerated - 1)}故障，${spelledCount(size)}能容忍${
        spelledCount(tolerated)
      }，所以维护期间再有宕机也更从容。`,
    nothing: (size) => `${spelledCount(size)}成员能容忍同样多的故障，法定人数还更小。`,
    votersLeft: "故障后剩余的投票成员",
    slowestWrite: "最慢的写入",
    restartWrite: "重启期间的一次写入",
  },
  caption: "一次写入的耗时 (ms)",
  writeFrom: (site) => site === null ? "写入 (ms)" : `从 ${site}`,
  rerouted: "绕行",
  slower: "写入变慢",
  applications: APPLICATIONS_ZH,
  pause: "停顿",
  allStop: "写入全部停止",
  losses: {
    "follower": "一个跟随者",
    "leader": "领导者",
    "any-link": "任意一条链路",
    "any-site+member": "一个站点加一个成员",
    "voters": (count, hasLearners) => `任意${spelledCount(count)}${hasLearners ? "投票" : ""}成员`,
  },
  flags: "每个成员的参数",
  quota: {
    fits: (quota, peak) => `配额 ${quota}，不少于估算峰值 ${peak} 的两倍。`,
    tight: (quota, peak) => `配额 ${quota}，不到估算峰值 ${peak} 的两倍。`,
    full: (quota, peak) => `装不下这个负载：它需要 ${peak}，而配额是 ${quota}。`,
  },
  apiServerCompacts: "历史由 API server 压缩。",
  needsFlags: "不用这些参数，数据库会写满。",
  machines: ({ cores, memoryGib }, disk) =>
    `每台机器：${cores} 核，${memoryGib} GiB 内存，至少 ${disk} 的 SSD。`,
  endpoints: {
    general: "客户端使用的端点",
    kubernetes: "API server 使用的端点",
    patroni: "写入 patroni.yml 的端点",
    discovery: "etcd Go 客户端使用的端点",
  },
  machineSites: (sites) =>
    `${sites.map(([site, machines]) => `${site}：${machines.join("、")}`).join("；")}。`,
  nearEndpoints: (count) => `只把近处的${spelledCount(count)}成员交给客户端`,
  noLearners: "学习者不处理写入，所以不要列入。",
  risk: (risk) => `主要风险：${risk}`,
  risks: {
    alert: "告警规则：",
    missed: "达不到你的要求",
    instead: (placement) => `${placement} 可以满足要求。`,
    full: "数据库会写满",
    tight: "数据库的增长余地很小",
    disk: (ms) => `每次 fsync ${ms} ms，磁盘太慢`,
    rate: "达不到写入速率",
    anyMember: "任意一个成员",
    harm: (loss, effect) => `如果失去${spaced(loss)}，${effect}`,
    pause: (loss, seconds) => `失去${spaced(loss)}会让写入最多停顿 ${seconds} 秒`,
    farLeader: ({ farSites, site, slowMs, usualMs }) => ({
      title: `选举可能让领导者落到 ${listed(farSites, "或", "、")}`,
      text: `那时从 ${site} 写入${
        farSites.length > 1 ? "最多" : ""
      }需要 ${slowMs} ms，而不是 ${usualMs} ms。这条告警触发时，请在领导者上运行 \`etcdctl move-leader\`。`,
    }),
    site: (names) => `站点 ${listed(names, "或", "、")} 故障会让写入全部停止`,
    members: (count) => `${spelledCount(count)}投票成员故障会让写入全部停止`,
    repair: "请立即修复故障成员，并把快照保存在别处。",
  },
  proof: {
    title: "在本机验证",
    text: "实测每种故障，但不施加你的负载。加上 `--etcd PATH` 可改用你自己的 etcd。",
  },
  predicted: (releases) => `以上是对 etcd ${releases.join(" 或 ")} 空闲集群的预测。`,
  assumed: {
    all: (parts) => `假设：${parts.join("；")}。`,
    goal: (goal) => `要容忍${goal}故障`,
    leader: (site) => `领导者在 ${site}`,
    ttl: (seconds) => `租约的 TTL 是 ${seconds} 秒`,
  },
  workload: {
    all: (parts, assumed) =>
      `${assumed === "all" ? "假设的负载" : assumed === "some" ? "负载（含假设值）" : "负载"}：${
        parts.join("，")
      }。`,
    upTo: (keys) => `最多 ${keys}`,
    keySize: (size) => `键名 ${size}`,
    today: (size) => `当前大小 ${size}`,
  },
};
