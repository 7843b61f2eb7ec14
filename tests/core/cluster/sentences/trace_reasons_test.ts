// Raft's rejection reasons must be translated, so that no English appears inside a Chinese sentence.

import assert from "node:assert/strict";
import { sentenceOf } from "#core/cluster/sentences/sentences.ts";
import { ENGLISH } from "#core/cluster/sentences/sentences_en.ts";
import { CHINESE } from "#core/cluster/sentences/sentences_zh.ts";

Deno.test("a rejected membership change is described in each language", () => {
  const why = { kind: "changePending", index: 9, applied: 8 } as const;
  const event = { key: "refused", values: { member: "7", what: "confChange", why } } as const;

  assert.match(sentenceOf(event, ENGLISH), /^7 rejects a configuration change: a change at or below 9/);
  assert.equal(
    sentenceOf(event, CHINESE),
    "7 拒绝成员变更：前 9 条里可能还有没应用的变更，它只应用到第 8 条。",
  );
});
