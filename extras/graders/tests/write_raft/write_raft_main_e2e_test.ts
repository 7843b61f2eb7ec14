// `deno task write-raft`: the verdicts of a file in words, and its exit code.

import assert from "node:assert/strict";
import { playShared } from "#workers/tools/run/main.ts";
import { runCommand } from "#tests/support/task.ts";

async function writeRaft(folder: string, ...args: readonly string[]) {
  const { code, stdout, stderr } = await runCommand(["write-raft", ...args], { cwd: folder });
  return { code, out: stdout, err: stderr };
}

Deno.test("checks every function in a file, and saves a failing run that replays", async () => {
  const folder = await Deno.makeTempDir();
  try {
    await Deno.writeTextFile(
      `${folder}/anna.js`,
      "function mayVote(votedFor) {\n  return true;\n}\nfunction enough(n) {\n  return n.more.less;\n}\n",
    );
    const printed = await writeRaft(folder, "check", "anna.js", "--seeds", "1");
    const one = await writeRaft(folder, "check", "anna.js", "--exercise", "who-gets-my-vote", "--json");
    const [{ verdict, runFile }] = JSON.parse(one.out);

    assert.equal(printed.code, 1, printed.err);
    assert.match(
      printed.out,
      /anna\.js: who-gets-my-vote\n {2}failed: a term has at most one leader\n/,
    );
    assert.match(
      printed.out,
      /line 2: mayVote\(votedFor: "infra\d", candidate: "infra\d"\) returned true, not false/,
    );
    assert.match(printed.out, /failed to run: line 5, column 3: cannot read property 'less' of undefined/);
    assert.deepEqual([one.code, verdict.kind, verdict.mistake], [1, "breaks", "votesTwice"]);
    assert.equal(await Deno.readTextFile(`${folder}/${runFile}`), verdict.run);
    const played = await playShared(`${folder}/${runFile}`, true);
    assert.match(played.lines.join("\n"), /^event \d+ at [1-9]\d* ms.*^broken: oneLeaderPerTerm/ms);
    assert.equal((await writeRaft(folder, "check")).code, 2);
    assert.equal((await writeRaft(folder, "check", "anna.js", "--exercise", "no-such")).code, 2);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});

Deno.test("grades each student of a class, from folders, archives and any encoding", async () => {
  const folder = await Deno.makeTempDir();
  const right = "const mayVote = (votedFor, candidate) => votedFor === null || votedFor === candidate;\n";
  // It fails in the first run, while a right answer is played through all of them.
  const wrong = "const mayVote = () => true;\n";
  try {
    for (const student of ["anna", "柯南"]) {
      await Deno.mkdir(`${folder}/in/${student}`, { recursive: true });
    }
    await Deno.writeTextFile(`${folder}/in/anna/answer.js`, wrong);
    const utf16 = new Uint16Array([...`\uFEFF${right}`].map((sign) => sign.charCodeAt(0)));
    await Deno.writeFile(`${folder}/in/柯南/answer.js`, new Uint8Array(utf16.buffer));
    const packed = new Response(
      new Blob([tarOf("dora/answer.js", wrong)]).stream().pipeThrough(new CompressionStream("gzip")),
    );
    await Deno.writeFile(`${folder}/in/late.tar.gz`, await packed.bytes());

    const { out, code, err } = await writeRaft(
      folder,
      "check",
      "in",
      "missing.js",
      "--format",
      "csv",
      "--seeds",
      "1",
    );

    assert.equal(code, 1, err);
    assert.deepEqual(out.trim().split("\r\n"), [
      "student,points,of,who-gets-my-vote,missing.js,remark,review",
      "anna,0,1,0,,,",
      "late,0,1,0,,,",
      "柯南,1,1,1,,,",
      "missing,0,1,,0,there is no such file,doubtful",
    ]);
    assert.deepEqual([...Deno.readDirSync(`${folder}/runs`)].map(({ name }) => name).sort(), [
      "anna-answer-who-gets-my-vote.json",
      "late-answer-who-gets-my-vote.json",
    ]);
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});

function tarOf(name: string, text: string): Uint8Array<ArrayBuffer> {
  const bytes = new TextEncoder().encode(text);
  const tar = new Uint8Array(1_536 + 512 * Math.ceil(bytes.length / 512));
  tar.set(new TextEncoder().encode(name));
  tar.set(new TextEncoder().encode(bytes.length.toString(8).padStart(11, "0")), 124);
  tar.set(new TextEncoder().encode("0"), 156);
  tar.set(bytes, 512);
  return tar;
}
