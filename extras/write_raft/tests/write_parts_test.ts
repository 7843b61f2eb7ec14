// Code that visitors write, as files, links and stored records, without a browser.

import assert from "node:assert/strict";
import { EXERCISE_FILES, type ExerciseFiles, readExercise } from "../core/exercise_files.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { asCodeRecord, CODE_LENGTH_MAX } from "../web/code_record.ts";
import { readCode } from "../jobs/code_file.ts";
import type { Session } from "#web/watch/state/session.ts";
import { codeQuery, readCodeQuery } from "../web/code_link.ts";
import { valueText } from "../web/values.ts";
import { PLAIN_STATE, stubGlobals } from "#tests/support/stub_globals.ts";

const CODE = "// 投票 vote\nfunction mayVote(votedFor) {\n  return votedFor === null;\n}\n";
const utf8 = (text: string) => new TextEncoder().encode(text);

function utf16(text: string, isLittle: boolean, mark: boolean): Uint8Array {
  const units = mark ? `\uFEFF${text}` : text;
  const view = new DataView(new ArrayBuffer(units.length * 2));
  for (let at = 0; at < units.length; at++) view.setUint16(at * 2, units.charCodeAt(at), isLittle);
  return new Uint8Array(view.buffer);
}

Deno.test("a file of code opens in the encodings and with the line ends that editors write", () => {
  // "// 我的票" as Windows in China saves it.
  const gbk = Uint8Array.of(0x2f, 0x2f, 0x20, 0xce, 0xd2, 0xb5, 0xc4, 0xc6, 0xb1);
  const files: Readonly<Record<string, readonly [Uint8Array, string]>> = {
    "UTF-8": [utf8(CODE), CODE],
    "UTF-8 with a mark": [utf8(`\uFEFF${CODE}`), CODE],
    "UTF-16, little end first": [utf16(CODE, true, true), CODE],
    "UTF-16, big end first": [utf16(CODE, false, true), CODE],
    "a comment in GBK": [
      Uint8Array.of(...gbk, ...utf8(`\n${CODE}`)),
      `${new TextDecoder().decode(gbk)}\n${CODE}`,
    ],
    "line ends of Windows": [utf8(CODE.replaceAll("\n", "\r\n")), CODE],
    "line ends of old Macs": [utf8(CODE.replaceAll("\n", "\r")), CODE],
  };

  for (const [name, [bytes, code]] of Object.entries(files)) {
    assert.deepEqual(readCode(bytes), { kind: "code", code }, name);
  }
});

Deno.test("rejects binary and oversized files", () => {
  const picture = Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0, 0, 0, 13);

  assert.deepEqual(readCode(picture), { kind: "noText" });
  assert.deepEqual(readCode(utf16(CODE, true, false)), { kind: "noText" });
  assert.deepEqual(readCode(utf8(" ".repeat(CODE_LENGTH_MAX + 1))), { kind: "tooLong" });
});

Deno.test("code round-trips through a link, and a damaged link differs from one without code", async () => {
  const query = await codeQuery(CODE);

  assert.deepEqual(await readCodeQuery(new URLSearchParams(query.toString())), { kind: "code", code: CODE });
  assert.equal(await readCodeQuery(new URLSearchParams()), null);
  const packed = query.get("c")!;
  assert.deepEqual(
    await readCodeQuery(new URLSearchParams({ v: "1", n: query.get("n")!, c: packed.slice(0, -12) })),
    {
      kind: "broken",
    },
  );
  assert.deepEqual(await readCodeQuery(new URLSearchParams({ v: "2", c: packed })), { kind: "newer" });
});

Deno.test("a link whose code would unfold to gigabytes is refused", async () => {
  const query = await codeQuery("x".repeat(CODE_LENGTH_MAX * 4));

  assert.deepEqual(await readCodeQuery(query), { kind: "broken" });
});

Deno.test("stored code of format 1 opens whole, and a record of another shape is left alone", () => {
  const record = { format: 1, code: CODE, done: true } as const;
  const read = { format: 2, code: CODE, kind: "typed", atMs: null, done: true, parts: [], earlier: [] };

  assert.deepEqual(asCodeRecord(record), read);
  assert.deepEqual(asCodeRecord({ ...record, parts: ["a"], before: "old" }), {
    ...read,
    parts: ["a"],
    earlier: [{ code: "old", kind: "typed", atMs: null }],
  });
  const pasted = "x".repeat(CODE_LENGTH_MAX + 1);
  assert.equal(asCodeRecord({ ...record, code: pasted })?.code, pasted);
  for (
    const other of [
      null,
      "text",
      { ...record, format: 3 },
      { ...record, code: 7 },
      { ...record, done: "yes" },
    ]
  ) {
    assert.equal(asCodeRecord(other), null);
  }
});

Deno.test("values are shown as one writes them in code", () => {
  assert.equal(
    valueText({ term: 3, votes: ["infra1", null], "a b": true }),
    '{ term: 3, votes: ["infra1", null], "a b": true }',
  );
  assert.equal(valueText(undefined), "undefined");
  assert.equal(valueText([]), "[]");
});

Deno.test("a run that is ready after its visitor has left does not enter the stage", async () => {
  using _globals = stubGlobals({ $state: PLAIN_STATE });
  const { WatchedRun } = await import("../web/watched_run.svelte.ts");
  const run = new SimRun({ plan: { size: 3, seed: 1, profile: "teaching", rules: "textbook" } });
  run.advanceTo(50);
  const { StageLock } = await import("#web/watch/state/stage_lock.svelte.ts");
  const runs = { handTo() {}, ownReplaced: { on() {} }, open: () => assert.fail("it has opened a run") };
  const stage = new StageLock({ runs } as never).handle;

  const opening = WatchedRun.open({} as Session, stage, { run: runFileToText(fileOf(run)), atMs: 50 });
  stage.release();

  await assert.rejects(opening, { name: "AbortError" });
});

Deno.test("an exercise's texts are read with CRLF line ends, too", () => {
  const folder = "01-who-gets-my-vote";
  const filesWith = (lineEnd: string) =>
    Object.fromEntries(
      EXERCISE_FILES.map((
        file,
      ) => [
        file,
        Deno.readTextFileSync(`extras/write_raft/content/${folder}/${file}`).replaceAll("\n", lineEnd),
      ]),
    ) as ExerciseFiles;

  assert.deepEqual(
    readExercise(folder, filesWith("\r\n")).texts,
    readExercise(folder, filesWith("\n")).texts,
  );
});
