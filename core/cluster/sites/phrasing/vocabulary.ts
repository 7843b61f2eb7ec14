// The words that a placement may use, in English and Chinese. Any other word can only be a site's name.

import type { Distance } from "../placement.ts";

export type Meaning =
  | { readonly kind: "count"; readonly count: number }
  /** What is counted. Words with the same `thing` are translations of each other. */
  | { readonly kind: "noun"; readonly thing: string }
  | { readonly kind: "site"; readonly thing: string; readonly distance: Distance | null }
  | { readonly kind: PlainKind };

type PlainKind =
  /** 个 and 台, between a count and its noun. */
  | "measure"
  /** 主, 从 and 备, as in 一主两从. They are counted like nouns, but also name sites. */
  | "role"
  /** 同城 and 异地: in the same city, and in another. */
  | "city"
  | "in"
  | "across"
  | "each"
  | "with"
  | "and"
  | "times"
  | "cluster"
  | "filler"
  | "separator"
  /** ":" or "=" */
  | "colon"
  /** Stands before "=", so it is a site's name, whatever else it could mean. */
  | "name"
  | "unknown";

const NUMBERS = [
  "zero|零",
  "a single|single|one|一|单|單",
  "two|二|两|兩|双|雙",
  "three|三",
  "four|四",
  "five|五",
  "six|六",
  "seven|七",
  "eight|八",
  "nine|九",
  // Every larger number is too large, so its value does not matter.
  "ten|eleven|twelve",
];
const LARGE_CHINESE_NUMBER = "[一二两三四五六七八九]?[十百千][一二三四五六七八九十百零]*";

const NOUNS = {
  learner: "learners?|non[- ]?vot(?:ers?|ing)|学习者|学习节点|非投票",
  voter: "voters?|voting|投票者?",
  master: "masters?|control[- ]?planes?|主节点|控制节点|管理节点|控制平面|控制面",
  worker: "workers?|agents?|clients?|工作节点|计算节点|业务节点|从节点|客户端",
  node: "nodes?|节点|结点|節點",
  member: "members?|peers?|成员|成員",
  replica: "replicas?|副本",
  instance: "instances?|实例",
  server: "servers?|服务器|伺服器",
  machine: "machines?|机器|機器|(?<=[单双])机(?![房架柜])",
  host: "hosts?|物理机|主机(?![房架柜])",
  vm: "vms?|虚拟机|虚机",
  etcd: "etcds?|raft",
  consul: "consul",
  kubernetes: "kubernetes|k[38]s",
};

const SITES: readonly (readonly [thing: string, pattern: string, distance: Distance | null])[] = [
  ["zone", "(?:availability[ -]?)?zones?|azs?|可用区|可用區", "zones"],
  ["region", "regions?|地域|区域", "regions"],
  ["city", "city|cities|城市|地(?![点區区])", "regions"],
  ["centre", "data[ -]?cent(?:re|er)s?|i?dcs?|rooms?|数据中心|中心|机房|機房", null],
  ["site", "sites?|locations?|站点|地点", null],
  ["rack", "racks?|机架|机柜", null],
];

const PLAIN: readonly (readonly [PlainKind, string])[] = [
  // The articles in "a 3-node cluster" and 一个三节点集群. Elsewhere, "a" is a site's name and 一个 a count.
  ["filler", "an?(?= (?:[^ ,+]+ ){0,3}cluster)|一个(?= ?[\\d一单两双三四五六七八九][^,+]{1,12}集群)"],
  [
    "filler",
    "(?:in )?total|only|the|of|has|(?:i |we )?(?:have|runs?)|spread|split|distributed|deployed|evenly",
  ],
  ["filler", "different|separate|\\((?:primary|secondary|main|backup|standby|dr|主|备)\\)"],
  ["filler", "我们?有|总共|一共|总计|共计|合计|共有|只有|部署|分布|分散|平均|放置|不同|的"],
  // Not in a name such as 共享云.
  ["filler", "[共有放](?= ?[\\d:在一单两二双三四五六七八九十])"],
  ["cluster", "cluster|集群"],
  ["measure", "[个個台臺]"],
  ["city", "同城|异地"],
  ["in", "in|at|on|to|在|位于"],
  ["across", "across|over|between|among|跨"],
  ["each", "each|every|per|每|各"],
  ["with", "with"],
  ["and", "and|plus|&|以及|和|与|及|加(?= ?[\\d一两二三])"],
  ["role", "[主从备]"],
];

/** Each pattern with its meaning. Where several match, the first wins. */
export const VOCABULARY: readonly (readonly [pattern: string, meaning: Meaning])[] = [
  ...Object.entries(NOUNS).map(([thing, pattern]) => [pattern, { kind: "noun", thing }] as const),
  ...SITES.map(([thing, pattern, distance]) => [pattern, { kind: "site", thing, distance }] as const),
  ...PLAIN.map(([kind, pattern]) => [pattern, { kind }] as const),
  [LARGE_CHINESE_NUMBER, { kind: "count", count: 10 }],
  ...NUMBERS.map((pattern, count) => [pattern, { kind: "count", count }] as const),
];
