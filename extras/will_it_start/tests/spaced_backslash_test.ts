// Tests that a blank after a backslash is named, judged as the shell reads it, and removed.

import assert from "node:assert/strict";
import { checkPaste } from "../core/check.ts";
import { correctionOf } from "../core/correction/correction.ts";
import { linesAt, markedLines } from "../core/marks.ts";
import { checkEn } from "../web/en.ts";
import { reasonOf } from "../web/verdict.ts";
import { checkZh } from "../web/zh.ts";
import { summaryOf } from "./cases.ts";
import { machinesOf, STYLES } from "./styles.ts";

const VALID = STYLES.continued.write(machinesOf("consecutive", 3));
const corrected = (text: string) => correctionOf(text, checkPaste(text))?.text;

Deno.test("each kind of blank after a backslash is named and removed, with either line ending", () => {
  const blanks = [
    [" ", "A space follows", "有空格，"],
    ["\t", "A tab", "制表符"],
    ["\u00a0", "A no-break space", "不换行空格"],
    ["\u3000", "A full-width space", "全角空格"],
    ["\u200b", "An invisible character", "不可见字符"],
    [" # second", "A space with a comment", "空格和注释"],
  ] as const;
  for (const [blank, english, chinese] of blanks) {
    for (const valid of [VALID, VALID.replaceAll("\n", "\r\n")]) {
      const text = valid.replace("infra1 \\", `$&${blank}`);

      const check = checkPaste(text);

      assert.equal(summaryOf(text), "partly spacedBackslash");
      assert.ok(reasonOf(check, checkEn).startsWith(english) && reasonOf(check, checkZh).includes(chinese));
      assert.deepEqual(markedLines(text, check), linesAt(text, [text.indexOf("--name infra1")]));
      assert.equal(corrected(text), valid);
    }
  }
});

Deno.test("a spaced backslash on a command's last line goes too, and so do blank lines between flags", () => {
  const unit = STYLES.unit.write(machinesOf("consecutive", 3));

  assert.equal(corrected(VALID.replaceAll("timeout 250", "$& \\ ")), VALID);
  assert.equal(corrected(unit.replaceAll("timeout 250", "$& \\ ")), unit);
  assert.equal(corrected(VALID.replaceAll("\\\n", "\\ \n\n")), VALID);
});

Deno.test("an escaped blank that becomes a part of a value is named, but gets no verdict", () => {
  for (
    const text of [VALID.replace("trial \\", "trial\\ "), VALID.replace("token trial", "token \\ \n trial")]
  ) {
    assert.equal(summaryOf(text), "unknown spacedBackslash");
    assert.equal(summaryOf(corrected(text)!), "forms");
  }
});

Deno.test("a spaced backslash in prose, a comment or another command is no fault of a member", () => {
  for (const line of ["It is in C:\\etcd\\ ", "# etcd --help \\ ", "curl -L \\ \n  -o etcd.tar.gz"]) {
    assert.equal(summaryOf(VALID.replace("# machine 0", line)), "forms", line);
  }
});
