// Tests the verdict on members with the state `existing`: founders that have it by mistake, and those that need it.

import assert from "node:assert/strict";
import { checkPaste } from "../core/check.ts";
import { correctionOf } from "../core/correction/correction.ts";
import { checkEn } from "../web/en.ts";
import { verdictOf } from "../web/verdict.ts";
import { summaryOf } from "./cases.ts";
import { correctMembers, type Form, FORMS, type Settings, WRITERS } from "./generated.ts";

const joining = (own: Settings) => ({ ...own, "initial-cluster-state": "existing" });

function pasteOf(form: Form, { count, existing }: { count: number; existing: readonly number[] }): string {
  return WRITERS[form](
    correctMembers(form, count).map((own, index) => existing.includes(index) ? joining(own) : own),
  );
}

Deno.test("a founder with the state existing can join only a majority that is new, and is never changed to new", () => {
  const cases = [
    [3, [0], "partly joinsEarly"],
    [3, [2], "partly joinsEarly"],
    [5, [4], "partly joinsEarly"],
    [5, [1, 3], "partly joinsEarly"],
    [3, [1, 2], "none noCluster"],
    [2, [1], "none noCluster"],
  ] as const;
  for (const form of FORMS) {
    for (const [count, existing, summary] of cases) {
      const text = pasteOf(form, { count, existing });

      assert.equal(summaryOf(text), summary, text);
      assert.equal(correctionOf(text, checkPaste(text)), null);
    }
  }
});

Deno.test("the verdict says that such a founder's fate depends on when it starts", () => {
  const verdictFor = (count: number, existing: number[]) =>
    verdictOf(checkPaste(pasteOf("shell", { count, existing })), checkEn);

  assert.match(verdictFor(3, [2]), /but kv2 exits unless it starts after that cluster serves/);
  assert.match(verdictFor(5, [3, 4]), /but kv3 and kv4 fail unless they start one at a time after/);
});

Deno.test("a member that was added, or that has data, has no fault in its state", () => {
  const founders = WRITERS.shell(correctMembers("shell", 3));
  const joiner = WRITERS.shell([joining(correctMembers("shell", 4)[3]!)]);
  const inEveryList = pasteOf("shell", { count: 4, existing: [3] });
  const addition = "etcdctl member add kv3 --peer-urls=http://10.7.0.14:2380\n";
  const pastes = [
    [founders + addition + joiner, "forms"],
    [founders + joiner, "unknown join"],
    [joiner, "unknown join"],
    [inEveryList + addition, "unknown join"],
    [`I ran member add for the last one.\n${inEveryList}`, "unknown join"],
    [`${inEveryList}{"level":"info","msg":"restarting local member"}\n`, "unknown data"],
  ] as const;

  for (const [text, summary] of pastes) {
    assert.deepEqual([summaryOf(text), checkPaste(text).culprits], [summary, []], text);
  }
});
