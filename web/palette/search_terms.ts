// Reduces English and Chinese text to search terms, so that a question and its answer share them.

import { stemmer } from "stemmer";
import { withSharedTerms } from "./synonyms.ts";

const STOP_WORDS = new Set((
  "a about after all also am an and any are as at be been but by can could did do does doesn don each etcd " +
  "etcdserver for from get has have here how i if in into is isn it its just may me much must my need no not of " +
  "on or our please s should so such t than that the their them then there these they thing this to us use was " +
  "really still too very although happen happens possible we what when where which while who why will with would you your"
).split(" "));

const CHINESE_STOP_WORDS =
  /为什么|怎么办|怎么样|怎么|怎样|如何|什么|是不是|能不能|可不可以|是否|可以|应该|需要|多少|请问|一定|必须|办法|会不会|我们|[太很我的了吗呢吧啊是在和与把要会有都就还也]/g;

const NUMBERS = "zero one two three four five six seven eight nine".split(" ");
const CHINESE_NUMBERS = "零一两三四五六七八九";

const COUNT = `\\b(?:\\d|${NUMBERS.join("|")})\\b`;
/** In a text whose synonyms and Chinese numerals are replaced. */
const LOSSES = [
  `(?<lost>${COUNT}) (?:out )?of (?:(?:my|our|the) )?(?<size>${COUNT})`,
  `(?<size>${COUNT})(?: |member|cluster|\\p{sc=Han}){0,12}fail[ 了]*(?<lost>${COUNT})`,
].map((pattern) => new RegExp(pattern, "gu"));

/** A request that times out, as against an election timer: "a write that timed out", 超时的写入. */
const REQUEST = "(?:write|request|请求)";
const TIMEOUT = "(?<!election +)timeout";
const REQUEST_TIMEOUT = new RegExp(`${REQUEST}[^.。]{0,30}${TIMEOUT}|${TIMEOUT}[^.。]{0,45}${REQUEST}`, "g");

export const CHINESE = /\p{Script=Han}/u;

export function searchTerms(text: string): string[] {
  const plain = withSharedTerms(text.normalize("NFKC").toLowerCase())
    .replace(/双(?= member| site)/g, "两")
    .replace(
      /([一两三四五六七八九\d])(?: ?[个台]|(?= member| site))/g,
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
  const counts = [...plain.matchAll(/\b(\w+)[ -]+(?:etcd +)?(member|site)/g)]
    .map(([, count, noun]) => [NUMBERS[Number(count)] ?? count!, noun]).filter(([count]) =>
      NUMBERS.includes(count!)
    );
  return [
    ...words.filter((word) => !STOP_WORDS.has(word)).map(stemmer),
    ...pairs,
    ...counts.map((pair) => pair.join("-")),
    ...lossesIn(plain),
    ...Array.from(plain.matchAll(REQUEST_TIMEOUT), () => "request-timeout"),
  ];
}

export function sentencesIn(text: string): string[] {
  return text.split(/(?<=\.)\s+|(?<=。)/).map((one) => one.trim());
}

/** "one-of-three" for "1 of 3 nodes" and for 三台挂了一台. Their single words would also find "two of three". */
function lossesIn(plain: string): string[] {
  const wordOf = (count: string) => NUMBERS[Number(count)] ?? count;
  return LOSSES.flatMap((pattern) => [...plain.matchAll(pattern)])
    .map(({ groups }) => `${wordOf(groups!["lost"]!)}-of-${wordOf(groups!["size"]!)}`);
}
