// Builds phrasings of placements whose meaning is known, in the spellings that people use.

import type { Prng } from "#core/base/prng.ts";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";

export interface Phrasing {
  readonly text: string;
  /** As `printPlacement` writes it. Null if the text describes no single placement. */
  readonly meant: string | null;
}

interface Language {
  readonly numbers: readonly string[];
  /** Each is a different thing. */
  readonly nouns: readonly string[];
  readonly learners: readonly string[];
  readonly sites: readonly string[];
  readonly names: readonly string[];
  readonly commas: readonly string[];
  /** N is a name, M an amount of members, S a number of sites and Z their noun. */
  readonly named: readonly string[];
  readonly spread: readonly string[];
  readonly each: readonly string[];
  readonly unclear: readonly string[];
}

const ENGLISH: Language = {
  numbers: "zero one two three four five six seven eight nine".split(" "),
  nouns: [" nodes", " members", " servers", " voters", " etcd nodes", " replicas", " machines"],
  learners: ["L", " l", " learners", " non-voting members"],
  sites: [" zones", " availability zones", " AZs", " DCs", " data centers", " regions", " racks", " sites"],
  names: [
    ...["A B C", "x y z", "fra ams lon", "dc1 dc2 dc3", "DC-1 DC-2 DC-3", "zone-a zone-b zone-c", "de at in"],
    ...["us-east-1a us-east-1b us-east-1c", "main backup witness", "dr dc cloud", "master slave arbiter"],
    ...["Zürich Oslo Köln", "Москва Казань Омск", "room_1 room_2 tie.breaker", "one-a one-b two-a"],
  ],
  commas: [",", ", ", "; ", " + ", " ", " and ", ", and "],
  named: ["N=M", "N = M", "N:M", "N: M", "N M", "N has M", "M in N", "N - M"],
  spread: ["M SZ", "M, SZ", "M in SZ", "M across SZ", "M spread over SZ", "SZ, M", "a cluster of M in SZ"],
  each: ["SZ, M each", "SZ with M each", "M in each of SZ", "SZ, each with M", "SZ, M per site"],
  unclear: [
    ...["SZ", "SZ with M", "M per site", "M in differentZ", "M acrossZ", "M + 2 workers", "M + 1 arbiter"],
    ...["M, 1 down", "M or 5", "M: 2+1", "M 2+1", "M, 2 in DC1", "total M, DC1 2, DC2 1", "M each in SZ"],
    ...["etcd: M, workers: 2", "masters: 3, nodes: 2", "2+2Z", "M in DC1 and DC2", "M on 2 machines"],
  ],
};

const CHINESE: Language = {
  numbers: [..."零一两三四五六七八九"],
  nouns: ["个节点", "台", "个成员", "副本", "个实例"],
  learners: ["L", "个学习者"],
  sites: ["个机房", "机房", "个可用区", "个数据中心", "个地域", "个站点"],
  names: [
    ...[
      "北京 上海 深圳",
      "三亚 四川 九江",
      "台北 烟台 呼和浩特",
      "机房A 机房B 机房C",
      "A机房 B机房 C机房",
      "主 备 仲裁",
    ],
    ...[
      "一机房 二机房 三机房",
      "主机房 备机房 仲裁机房",
      "主中心 同城中心 异地中心",
      "同城 异地 本地",
      "一区 二区 三区",
    ],
    ...[
      "生产集群 灾备集群 测试集群",
      "公有云 私有云 共享云",
      "北京节点 上海节点 深圳节点",
      "一号机房 二号机房 三号机房",
    ],
  ],
  commas: ["，", "、", ",", "；", " ", "+"],
  named: ["N=M", "N：M", "NM", "N M", "N有M", "N部署M", "M在N"],
  spread: ["MSZ", "M SZ", "M，SZ", "M分布在SZ", "M跨SZ", "SZM", "SZ，共M"],
  each: ["SZ，每个站点M", "SZ各M", "SZ，各部署M"],
  unclear: [
    ...[
      "SZ",
      "同城SZ",
      "两地三中心",
      "每个机房M",
      "M在不同机房",
      "M跨机房",
      "M，2个工作节点",
      "M，挂1台",
      "一主两从",
    ],
    ...[
      "共M，北京2台，上海1台",
      "M各在SZ",
      "北京上海各M",
      "主节点M，工作节点2个",
      "同城两机房，异地一机房",
      "两个三节点集群",
    ],
  ],
};

const FORMS = [bare, bare, named, named, named, spread, each, listed, mixed, unclear];

export function phrasing(random: Prng): Phrasing {
  const { text, meant } = random.pick(FORMS)(random, random.pick([ENGLISH, CHINESE]));
  const wide = (character: string) => String.fromCharCode(character.charCodeAt(0) + 0xfee0);
  return { text: random.chance(100) ? text.replace(/[!-~]/g, wide) : text, meant };
}

function numberOf(count: number, random: Prng, { numbers }: Language): string {
  return random.chance(300) ? numbers[count]! : `${count}`;
}

function fill(form: string, parts: Readonly<Record<string, string>>): string {
  return form.replace(/[NMSZ]/g, (letter) => parts[letter]!);
}

function someCounts(random: Prng, sitesMin: number): number[] {
  return Array.from({ length: random.between(sitesMin, 3) }, () => random.between(1, 2));
}

function bare(random: Prng, language: Language): Phrasing {
  const noun = random.pick(["", ...language.nouns]);
  const learner = random.chance(300) ? `,1${random.pick(language.learners)}` : "";
  const counts = someCounts(random, 1);
  const amounts = counts.map((count) => numberOf(count, random, language) + noun);
  const sites = counts.map((voters, site) => ({ voters, learners: site === 0 && learner ? 1 : 0 }));
  const separator = random.pick([...language.commas, "+", "/"]);
  const text = [amounts[0] + learner, ...amounts.slice(1)].join(separator);
  return { text, meant: printPlacement(placementOf(sites)) };
}

function named(random: Prng, language: Language): Phrasing {
  const names = random.pick(language.names).split(" ");
  const form = random.pick(language.named);
  const sites = someCounts(random, 2).map((voters, site) => ({ name: names[site]!, voters }));
  // Without a noun, 机房A2 may be a name.
  const nouns = ["NM", "M在N"].includes(form) ? language.nouns : ["", "", ...language.nouns];
  const phrases = sites.map(({ name, voters }) =>
    fill(form, { N: name, M: numberOf(voters, random, language) + random.pick(nouns) })
  );
  return { text: phrases.join(random.pick(language.commas)), meant: printPlacement(placementOf(sites)) };
}

function withSites(random: Prng, language: Language, count: { members: number; sites: number }) {
  return {
    M: numberOf(count.members, random, language) + random.pick(language.nouns),
    S: numberOf(count.sites, random, language),
    Z: random.pick(language.sites),
  };
}

function spread(random: Prng, language: Language): Phrasing {
  const meant = random.pick(["3", "2+1", "1+1+1", "2+1+1", "3+2", "2+2+1", "3+2+2", "1+1+1+1+1"]);
  const counts = meant.split("+").map(Number);
  const members = counts.reduce((sum, count) => sum + count);
  const parts = withSites(random, language, { members, sites: counts.length });
  return { text: fill(random.pick(language.spread), parts), meant };
}

function each(random: Prng, language: Language): Phrasing {
  const count = { members: random.between(1, 3), sites: random.between(2, 3) };
  const text = fill(random.pick(language.each), withSites(random, language, count));
  return { text, meant: new Array(count.sites).fill(count.members).join("+") };
}

function listed(random: Prng, language: Language): Phrasing {
  const names = random.pick(language.names).split(" ");
  const meant = printPlacement(placementOf(names.map((name) => ({ name, voters: 1 }))));
  return { text: names.join(random.pick([",", "，", "、", ", "])), meant };
}

function mixed(random: Prng, language: Language): Phrasing {
  const first = random.pick([...language.nouns, " masters"]);
  const second = random.pick(language.nouns.filter((noun) => noun !== first));
  const amounts = [first, second].map((noun) => numberOf(random.between(1, 4), random, language) + noun);
  return { text: amounts.join(random.pick(language.commas)), meant: null };
}

function unclear(random: Prng, language: Language): Phrasing {
  const parts = withSites(random, language, { members: random.between(3, 5), sites: random.between(2, 3) });
  return { text: fill(random.pick(language.unclear), parts), meant: null };
}
