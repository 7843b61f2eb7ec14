// Tests `flotilla hunt`: it prints and saves its findings, and can be interrupted.

import assert from "node:assert/strict";
import { TASK } from "../support/task.ts";
import { playShared } from "#workers/tools/run/main.ts";

function hunter(cwd: string, ...args: readonly string[]): Deno.ChildProcess {
  return new Deno.Command(Deno.execPath(), {
    args: [...TASK, "hunt", ...args],
    cwd,
    stdout: "piped",
    stderr: "piped",
  }).spawn();
}

Deno.test("a saved finding replays to its violation, and a truncated file is rejected", async () => {
  const folder = await Deno.makeTempDir();
  try {
    const { code, stdout } = await hunter(
      folder,
      "--broken",
      "higherTermEndsLeadership",
      "--out",
      `${folder}/runs`,
    ).output();
    const output = new TextDecoder().decode(stdout);
    const file = /(?:deno\.json|flotilla)'? run (\S+)/.exec(output)?.[1];
    assert.ok(file !== undefined && file.startsWith(folder), output);
    const played = await playShared(file);
    const text = await Deno.readTextFile(file);
    await Deno.writeTextFile(file, text.slice(0, text.length / 2));

    assert.equal(code, 0, "with --broken, finding a violation is success");
    assert.match(output, /#\/run\?v=\d+&/);
    assert.equal(played.code, 0, played.lines.join("\n"));
    assert.match(played.lines.join("\n"), /^broken: oneLeaderPerTerm/m);
    assert.deepEqual(await playShared(file), { lines: ["this run is broken: its end is missing"], code: 1 });
  } finally {
    await Deno.remove(folder, { recursive: true });
  }
});

Deno.test("an interrupted hunter finishes its current seed and prints what it has found", async () => {
  const child = hunter(".", "--seed", "1", "--minutes", "10");
  const errors = new Response(child.stderr).text();
  let output = "";
  for await (const part of child.stdout.pipeThrough(new TextDecoderStream())) {
    if (output === "") child.kill("SIGINT");
    output += part;
  }

  assert.equal((await child.status).code, 0, await errors);
  assert.match(output, /^interrupted after 1 seed, 0 failed, \d+ events/m);
});
