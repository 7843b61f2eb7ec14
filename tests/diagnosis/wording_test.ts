// What members say, in advice.txt. After a change, run this file with `-- --rewrite`, and read the difference.

import assert from "node:assert/strict";
import type { Reason } from "#core/base/reason.ts";
import {
  inEnglish,
  SAY,
  SHARED_SENTENCES,
  WORD_COUNT_MAX,
  wordCount,
} from "#core/etcd/diagnosis/sentences.ts";
import { inChinese } from "#core/etcd/diagnosis/sentences_zh.ts";
import { SITUATIONS } from "./situations.ts";

const SNAPSHOT = new URL("advice.txt", import.meta.url);
const FINDINGS = Object.values(SITUATIONS).flat();

function kindsIn(values: Reason["values"]): string[] {
  return values.flatMap((value) => typeof value === "object" ? [value.kind, ...kindsIn(value.values)] : []);
}

Deno.test("each kind of advice reads as in the snapshot, also in Chinese where a page shows it", () => {
  const text = Object.entries(SITUATIONS).map(([title, findings]) => {
    const lines = findings.flatMap(({ kind, sentences }) => [
      `${kind}: ${inEnglish(sentences)}`,
      ...kindsIn(sentences).every((one) => one in SHARED_SENTENCES) ? [`  ${inChinese(sentences)}`] : [],
    ]);
    return `# ${title}\n${lines.join("\n")}\n`;
  }).join("\n");

  if (Deno.args.includes("--rewrite")) Deno.writeTextFileSync(SNAPSHOT, text);

  assert.equal(text, Deno.readTextFileSync(SNAPSHOT));
});

Deno.test("the snapshot has every sentence, but for those that other tests read", () => {
  const shown = new Set(FINDINGS.flatMap(({ sentences }) => kindsIn(sentences)));

  assert.deepEqual(Object.keys(SAY).filter((kind) => !shown.has(kind)), [
    ...["comma", "clusterWaits", "startSome", "anotherMember", "unknownKeys", "keysAt"],
    ...["keyCountAt", "logEnd", "agrees", "correctFlag"],
  ]);
});

Deno.test("a diagnosis is short, and so is all that is said about two stopped members", () => {
  const pause = SITUATIONS["Two of three have been stopped for a while"]!.flatMap(({ sentences }) =>
    sentences
  );

  const long = [pause, ...FINDINGS.map(({ sentences }) => sentences)].filter((one) =>
    wordCount(one) > WORD_COUNT_MAX
  );

  assert.deepEqual(long.map(inEnglish), []);
  assert.doesNotMatch(inEnglish(pause), /last copy|force-new-cluster|Stop all/);
});

Deno.test("the manual has the sections that the advice points to", () => {
  const manual = Deno.readTextFileSync(new URL("../../docs/repair.md", import.meta.url));

  const headings = new Set(Deno.readTextFileSync(SNAPSHOT).match(/[^"]+(?=" in docs\/repair\.md)/g));

  assert.equal(headings.size, 2);
  for (const heading of headings) assert(manual.includes(`# ${heading}\n`), heading);
});
