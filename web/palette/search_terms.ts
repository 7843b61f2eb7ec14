// Reduces English and Chinese text to search terms, so that a question and its answer share them.

import { stemmer } from "stemmer";

const STOP_WORDS = new Set((
  "a about after all also am an and any are as at be been but by can could did do does doesn don each etcd " +
  "etcdserver for from get has have here how i if in into is isn it its just may me much must my need no not of " +
  "on or our please s should so such t than that the their them then there these they thing this to us use was " +
  "we what when where which while who why will with would you your"
).split(" "));

const CHINESE_STOP_WORDS =
  /为什么|怎么办|怎么样|怎么|怎样|如何|什么|是不是|能不能|可不可以|是否|可以|应该|需要|多少|请问|我们|[太很我的了吗呢吧啊是在和与把要会有都就还也]/g;

/** A question about distance often only names the places, such as cloud regions. */
const FAR_PLACES =
  "continents?|countries|cities|europe|asia|america|australia|virginia|oregon|ohio|california|ireland|" +
  "london|frankfurt|mumbai|singapore|tokyo|sydney|(?:us|eu|ap)-[a-z]+(?:-?\\d)?";

/** What people type, and the word that our texts use for it. Applied to questions and texts alike. */
const SYNONYMS: readonly (readonly [RegExp, string])[] = [
  [/\b(nodes?|servers?|masters?|machines?|hosts?|instances?|replicas?|control[ -]planes?)\b/g, "member"],
  [/\b(data ?cent(er|re)s?|dcs?|(availability )?zones?|azs?|regions?|locations?)\b/g, "site"],
  [new RegExp(`\\b(${FAR_PLACES})\\b`, "g"), "far site wan"],
  [/\bco-?l?locat\w*/g, "colocate"],
  [/\bdefrag\w*/g, "defragment"],
  [/\b(ram|oom\w*)\b/g, "memory"],
  [/\b(k8s|k3s|kubeadm)\b/g, "kubernetes"],
  [/\bdb\b/g, "database"],
  // The 2 of "2 GB" is not the two of "two members".
  [/\b(?:(\d[\d.]*) ?)?(?:gi?b|gi)\b/g, "gb gb$1"],
  [/\bback(?:ing)? up\b/g, "backup"],
  [/\b(ssd|nvme|hdd|iops)s?\b/g, "$1 disk"],
  [/\bmajority\b/g, "quorum"],
  [/\b(dead|died|dies)\b/g, "die"],
  [/主节点|领导人/g, "领导者"],
  [/节点|服务器|机器|主机|实例/g, "成员"],
  [/数据中心|机房|可用区|地域/g, "站点"],
  [/固态硬盘|硬盘/g, "磁盘"],
  [/北京|上海|广州|深圳|杭州|香港|跨城|跨国/g, "异地"],
  [/时延/g, "延迟"],
  [/宕机|挂了|挂掉|坏了/g, "故障"],
  [/共享/g, "共用"],
  [/双(?=成员|站点)/g, "两个"],
];

const NUMBERS = "zero one two three four five six seven eight nine".split(" ");
const CHINESE_NUMBERS = "零一两三四五六七八九";

export const CHINESE = /\p{Script=Han}/u;

export function searchTerms(text: string): string[] {
  const plain = SYNONYMS.reduce(
    (rest, [typed, ours]) => rest.replace(typed, ours),
    text.normalize("NFKC").toLowerCase(),
  )
    .replace(
      /([一两三四五六七八九\d]) ?[个台]/g,
      (_, count) => ` ${NUMBERS[CHINESE_NUMBERS.indexOf(count)] ?? count} `,
    );
  // A placement such as 2+2+1 and a number such as 3.5 are one term each.
  const words = (plain.match(/\d+(?:[+.,]\d+)*|[a-z][a-z\d]*/g) ?? []).map((word) =>
    /^\d$/.test(word) ? NUMBERS[+word]! : word
  );
  // Chinese has no spaces, so every two neighbouring characters are a term.
  const pairs = (plain.replace(CHINESE_STOP_WORDS, " ").match(/\p{Script=Han}+/gu) ?? [])
    .flatMap((run) => Array.from({ length: Math.max(run.length - 1, 1) }, (_, at) => run.slice(at, at + 2)));
  // "two members" says more than "two" and "members" do.
  const counts = [...plain.matchAll(/\b(\w+)[ -]+(member|site|成员|站点)/g)]
    .map(([, count, noun]) => [NUMBERS[Number(count)] ?? count!, noun]).filter(([count]) =>
      NUMBERS.includes(count!)
    );
  return [
    ...words.filter((word) => !STOP_WORDS.has(word)).map(stemmer),
    ...pairs,
    ...counts.map((pair) => pair.join("-")),
  ];
}
