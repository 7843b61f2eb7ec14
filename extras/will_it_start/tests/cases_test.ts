// Tests "Will it start?" on pastes whose outcome was measured on etcd.

import assert from "node:assert/strict";
import { checkPaste } from "../core/check.ts";
import { correctionOf } from "../core/correction/correction.ts";
import { markedLines } from "../core/marks.ts";
import { checkEn } from "../web/en.ts";
import { verdictOf } from "../web/verdict.ts";
import { EXAMPLE_NAMES, exampleText } from "../web/examples.ts";
import { CASES, summaryOf } from "./cases.ts";

Deno.test("each paste gets etcd's outcome, errors and a line at fault, or no verdict", () => {
  const untold: string[] = [];
  for (const { file, text, outcome, members, lines, missing } of CASES) {
    const check = checkPaste(text);

    if (check.outcome !== outcome) untold.push(`${file} ${summaryOf(text)}`);
    if (check.outcome === "unknown") continue;
    assert.deepEqual(
      check.members.map(({ fate }) => fate!.state),
      members.map(({ result }) => result),
      file,
    );
    check.members.forEach(({ fate }, at) =>
      assert.ok((members[at]!.says ?? "").includes(fate!.fault?.log ?? ""), file)
    );
    assert.ok(
      outcome === "forms" || missing || markedLines(text, check).some((line) => lines.includes(line)),
      file,
    );
  }
  assert.deepEqual(untold, ["42-three-servers-zh.txt unknown address", "63-static-pods.txt unknown form"]);
});

Deno.test("a correction makes the cluster form, and is not offered where the text supports no value", () => {
  const failing = [...CASES, ...EXAMPLE_NAMES.map((file) => ({ file, text: exampleText(file) }))]
    .map((one) => ({ ...one, check: checkPaste(one.text) })).filter(({ check }) =>
      !/forms|unknown/.test(check.outcome)
    );

  const uncorrected = failing.filter(({ file, text, check }) => {
    const correction = correctionOf(text, check);
    if (correction !== null) assert.equal(summaryOf(correction.text), "forms", file);
    return correction === null;
  });

  assert.deepEqual(uncorrected.map(({ file }) => file), [
    "12-build-server.txt",
    "13-wiki-servers.txt",
    "23-start-script.txt",
    "25-uat-files.txt",
    "31-dev-box.txt",
    "35-shared-blocks.txt",
    "62-one-disk.txt",
  ]);
  assert.equal(failing.length, 29);
});

Deno.test("Windows line endings and a byte order mark change neither the verdict nor the lines", () => {
  for (const { file, text } of CASES) {
    const other = `\ufeff${text.replaceAll("\n", "\r\n")}`;
    const [plain, marked] = [text, other].map((one) => checkPaste(one));

    assert.deepEqual(
      [marked!.outcome, markedLines(other, marked!)],
      [plain!.outcome, markedLines(text, plain!)],
      file,
    );
  }
});

Deno.test("the manual's example gets the verdict and the correction that the manual gives", () => {
  const manual = Deno.readTextFileSync(new URL("../../../docs/extras/will-it-start.md", import.meta.url));
  const [, text] = /```text\n([^`]+)/.exec(manual)!;

  const check = checkPaste(text);

  assert.match(verdictOf(check, checkEn), /^No/);
  assert.equal(correctionOf(text, check)?.text, text.replace("--name c", "--name b"));
});
