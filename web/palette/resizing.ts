// Recognises a question about making a cluster smaller or larger. Its words alone, such as "five", "three" and
// "members", would find the texts on choosing a size.

import { searchTerms } from "./search_terms.ts";

const SHRINKS =
  /\b(shrink|downsiz|down-?scal|scal(e|ed|ing)[ -](in|back|(\w+ ){0,4}down)\b|(reduc|decreas)\w* (\w+ ){0,3}(member|node|replica|server|master|cluster))|缩容|缩小集群|(减少|缩减).{0,4}(节点|成员|集群)/;
const STORAGE = /\b(database|db|files?|disks?|quota|memory)\b|数据库|磁盘|内存/;
const COUNT =
  /\b(?:[1-9]|single|one|two|three|four|five|six|seven|eight|nine)\b(?![+.]\d)|[一两三四五六七八九](?=[个台])/g;
/** As in "from five members to three". */
const CHANGE = /\bto (?:an? )?(?:[1-9]|single|one|two|three|four|five|six|seven)\b|[缩减改变][到成为至]/;
/** "3 to 5 members" alone may be a range of sizes. */
const GROWS = /\b(from|grow|expand|increas|extend|scal)\w* .*\bto\b|[扩增加升改变][容展加]?[到成为至]/;
const MEMBERS = ["member", "cluster"];
const NUMBERS = "zero one two three four five six seven eight nine".split(" ");

export function asksToResize(question: string): boolean {
  const plain = question.normalize("NFKC").toLowerCase();
  if (STORAGE.test(plain)) return false;
  if (SHRINKS.test(plain)) return true;
  const [before = 0, after = 0] = plain.match(COUNT)?.map(countOf) ?? [];
  if (after === 0 || !searchTerms(plain).some((term) => MEMBERS.includes(term))) return false;
  return after < before ? CHANGE.test(plain) : after > before && GROWS.test(plain);
}

function countOf(word: string): number {
  if (word === "single") return 1;
  return Number(word) || Math.max(NUMBERS.indexOf(word), "零一两三四五六七八九".indexOf(word));
}
