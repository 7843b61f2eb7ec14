// `deno task logs`: what it prints, and its exit codes.

import assert from "node:assert/strict";
import { singleMemberFlags, toolTest, withBench } from "#tests/support/tools.ts";
import { denoArguments } from "#workers/command/deno_arguments.js";
import { freePorts } from "#workers/tools/local_members/member_process.ts";

interface Done {
  readonly code: number;
  readonly out: string;
  readonly error: string;
}

async function logs(text: string | Uint8Array, ...args: readonly string[]): Promise<Done> {
  const command = new Deno.Command(Deno.execPath(), {
    args: ["run", ...denoArguments("logs", Deno.execPath()), "-", ...args],
    stdin: "piped",
    stdout: "piped",
    stderr: "piped",
  });
  const child = command.spawn();
  const writer = child.stdin.getWriter();
  await writer.write(typeof text === "string" ? new TextEncoder().encode(text) : text);
  await writer.close();
  const { code, stdout, stderr } = await child.output();
  return { code, out: new TextDecoder().decode(stdout), error: new TextDecoder().decode(stderr) };
}

const leader = (server: number): string =>
  `000${server}00 LEAD S${server} Achieved Majority for T3 (2), converting to Leader\n`;

Deno.test("exit codes distinguish consistent, contradictory, unreadable and leaderless logs", async () => {
  const [correct, broken, unknown, silent] = await Promise.all([
    logs(leader(1)),
    logs(leader(1) + leader(2), "--lang", "zh"),
    logs("hello\n"),
    logs("Test (2A): initial election ...\n000100 TIMR S1 waits\n  ... Passed --\n"),
  ]);

  assert.deepEqual([correct, broken, unknown, silent].map(({ code }) => code), [0, 1, 2, 3]);
  assert.match(broken.out, /违反不变式：一个任期只能有一个领导者[^]*第 1 行[^]*第 2 行/);
  assert.match(unknown.error, /1 line in an unknown format/);
});

Deno.test("reads a UTF-16 PowerShell log, and selects one test with --test", async () => {
  const text = `Test (2A): one ...\r\n${leader(1)}Test (2A): two ...\r\n${leader(1)}${leader(2)}`;
  const bytes = new Uint8Array(
    new Uint16Array([0xfeff, ...[...text].map((char) => char.charCodeAt(0))]).buffer,
  );

  const { code, out } = await logs(bytes, "--test", "TWO", "--json");

  const { runs } = JSON.parse(out);
  assert.equal(code, 1);
  assert.deepEqual(runs.map(({ name }: { readonly name: string }) => name), ["Test (2A): two"]);
  assert.deepEqual(
    runs[0].contradictions.map(({ rule, lines }: { rule: string; lines: { line: number }[] }) => [
      rule,
      ...lines.map(({ line }) => line),
    ]),
    [["oneLeaderPerTerm", 4, 5]],
  );
});

Deno.test("a log whose leaders cannot be read exits with 3", async () => {
  const { code, out } = await logs('{"server":0,"role":2,"term":1}\n{"server":1,"role":2,"term":1}\n');

  assert.equal(code, 3);
  assert.match(out, /No line could be read as naming a leader/);
});

etcdLogTest("capnslog");
etcdLogTest("zap");

function etcdLogTest(logger: string) {
  toolTest(
    ["etcd"],
    `etcd's ${logger} log is recognised, with a pointer to the live view`,
    () =>
      withBench(async (bench) => {
        const etcd = bench.run("etcd", [
          ...singleMemberFlags(bench, "solo", freePorts(1)[0]!),
          "--logger",
          logger,
        ]);
        await etcd.printed(/became leader/);

        const { code, error } = await logs(etcd.output);

        assert.equal(code, 3);
        assert.match(error, /log of etcd.*live view/);
      }),
  );
}

Deno.test("a streak of lost elections omits the one that was won, and is dropped once it is old", async () => {
  const streak =
    [1, 2, 3, 4, 5, 6, 7].map((term) => `00${term}000 VOTE S0 starts election at T${term}\n`).join("") +
    "007010 LEAD S0 becomes leader at term 7\n";

  assert.match((await logs(streak)).out, /6 elections in a row/);
  assert.doesNotMatch((await logs(`${streak}107010 LEAD S1 becomes leader at term 8\n`)).out, /in a row/);
});

Deno.test("a killed test is shown as failed, even after many that passed", async () => {
  const start = "Test (3B): fine ...\n  ... Passed --\n".repeat(20) + "Test (3B): stuck ...\n";

  for (const end of ["SIGQUIT: quit\n", "FAIL\tlab/raft\t660.0s\n"]) {
    assert.match((await logs(start + end)).out, /stuck {2}failed/);
  }
});

Deno.test("JSON with an unknown field is not mistaken for vector clocks", async () => {
  assert.match((await logs('{"time":1,"node_name":"a","role":"leader","term":1}\n')).error, /field "server"/);
  assert.match((await logs('{"time":1,"server":1,"role":"boss","term":1}\n')).error, /field "role"/);
});
