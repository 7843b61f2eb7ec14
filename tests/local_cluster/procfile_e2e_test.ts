// The Procfile runner: which members it finds, one of them stopped and started while the others run, every process
// ended on Ctrl-C; and Procfiles with errors. tests/tcp/start/seeds_transcript_e2e_test.ts runs the tutorial's.

import assert from "node:assert/strict";
import process from "node:process";
import { parseProcfile } from "#workers/tools/local_cluster/procfile/procfile.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { withBench } from "../support/tools.ts";
import { Terminal } from "./terminal.ts";

Deno.test("the members are those of the member list, wherever their settings stand, until Ctrl-C", async () => {
  await withBench(async (bench) => {
    const terminal = new Terminal(bench), { ok } = terminal, ports = freePorts(4);
    const urls = ports.map((pair) => pair.map((port) => `http://127.0.0.1:${port}`));
    const settingsOf = (at: number) => ({
      name: `m${at}`,
      "listen-client-urls": urls[at][0],
      "advertise-client-urls": urls[at][0],
      "listen-peer-urls": urls[at][1],
      "initial-advertise-peer-urls": urls[at][1],
    });
    const list = [0, 1, 2].map((at) => `m${at}=${urls[at][1]}`).join();
    const textOf = (at: number, line: (name: string, value: string) => string) =>
      Object.entries(settingsOf(at)).map(([name, value]) => line(name, value)).join("");
    const files = {
      ".env": `ETCD_INITIAL_CLUSTER=${list}\nIP=127.0.0.1\n` +
        `FLAGS="${textOf(0, (name, value) => `--${name} ${value.replace("127.0.0.1", "${IP}")} `)}"\n`,
      "m1.yml": `initial-cluster: ${list}\n${textOf(1, (name, value) => `${name}: ${value}\n`)}`,
      "m2.sh": `exec etcd ${textOf(2, (name, value) => `--${name} ${value} `)}`,
      Procfile: "flags: bin/etcd $FLAGS --enable-pprof --logger=zap --log-outputs=stderr\n" +
        "file: etcd --config-file m1.yml\nscript: sh m2.sh\n" +
        `front: etcd --proxy=on --listen-client-urls ${urls[3][0]}\napp: echo once >> ran; sleep 1000\n`,
    };
    for (const [name, text] of Object.entries(files)) Deno.writeTextFileSync(`${bench.root}/${name}`, text);
    const runner = terminal.cluster("start");
    await runner.printed(/The cluster is ready[^]*Watch it/);

    await ok("stop", "front");
    await eventually("the script's member", async () => /m2 +running/.test(await ok("status")) || null);
    const { members } = JSON.parse(await ok("wait", "--json"));
    assert.deepEqual(members.map(({ name, process }) => `${name} ${process}`), [
      "m0 flags",
      "m1 file",
      "m2 m2",
    ]);
    assert.equal(Deno.readTextFileSync(`${bench.root}/ran`), "once\n");
    await terminal.refuses(["fail", "m2"], /no process of this Procfile is known to run m2/);
    assert.match(await ok("fail", "m1"), /m1 +stopped/);
    assert.match(await ok("status"), /^\*flags\n file\n\*script\n front\n\*app\n\n[^]*m1 +stopped/);
    await terminal.refuses(["stop", "file"], /^error: file does not run$/m);
    await terminal.refuses(["start", "etcd9"], /unknown proc: etcd9; there are flags, file/);
    assert.match(await ok("isolate", "flags"), /m0 is 1 of 3 voters[^]*m2 is 1 of 3 voters/);
    await ok("start", "m1");
    await runner.printed(/Terminating file[^]*file \| .*read [1-9]\d* entries from the log/);
    assert.equal(await ok("list"), "flags\nfile\nscript\nfront\napp\n");
    assert.match(
      (await terminal.cluster("start").ended).output,
      /port \d+ is taken: another cluster runs here/,
    );

    assert.equal((await runner.kill("SIGINT")).code, 0);

    await terminal.assertNothingLeft();
    await terminal.refuses(["list"], /^error: no cluster answers "list" on 127.0.0.1:/);
    const typo = await terminal.run("stpo", "etcd1");
    assert.match(typo.output, /^error: unknown command "stpo"; there are start, stop,/);
    assert.equal(typo.code, 1);
  });
});

Deno.test("--help and an unknown command print the usage", async () => {
  await withBench(async (bench) => {
    for (const [word, wantedCode] of [["--help", 0], ["bogus", 2]] as const) {
      const { code, output } = await new Terminal(bench).cluster(word).ended;
      assert.match(output, /^usage: .* cluster start/m);
      assert.equal(code, wantedCode);
    }
  });
});

Deno.test("a Procfile without etcd says so, gets its .env, and ends all processes of a line that is stopped", () =>
  withBench(async (bench) => {
    const terminal = new Terminal(bench);
    Deno.writeTextFileSync(
      `${bench.root}/.env`,
      "# both\nWHO='all  of you'\nexport PLACE=here # not this\nHOME=no\n",
    );
    Deno.writeTextFileSync(
      `${bench.root}/Procfile`,
      [
        "# quotes, variables in front, comments: the shell's business",
        "greet: GREETING='hello  there' sh -c 'echo \"$GREETING at $PORT\"; sleep 1000' # and so is this",
        'vars: echo "$WHO, $PLACE, $HOME."; sleep 1000',
        "family: sleep 1001 & sleep 1002 & echo $!; wait",
        "",
      ].join("\n"),
    );
    const runner = terminal.cluster("start");
    await runner.printed(/Found no etcd in this Procfile/);
    await runner.printed(/greet \| hello {2}there at 5000/);
    await runner.printed(/vars \| all.*\n/);
    await runner.printed(/family \| \d+/);
    const child = Number(/family \| (\d+)/.exec(runner.output)![1]);
    assert(runner.output.includes(`all  of you, here, ${Deno.env.get("HOME")}.`), runner.output);
    await terminal.refuses(["wait"], /^error: found no etcd in this Procfile\D*$/);
    assert.equal(await terminal.ok("status"), "*greet\n*vars\n*family\n");

    await terminal.ok("stop", "family");

    assert(!runs(child), "the child of the line is gone, too");
  }));

Deno.test("a runner whose processes fail reports it", () =>
  withBench(async (bench) => {
    Deno.writeTextFileSync(`${bench.root}/Procfile`, "bad: exit 3\nworse: nothing-of-this-name\n");

    const { code, output } = await new Terminal(bench).cluster("start").ended;

    assert.equal(code, 1);
    assert.match(output, /Terminating bad \(status 3\)/);
    assert.match(output, /Terminating worse \(status 127\)/);
  }));

Deno.test("check lists the processes in order, and reports a Procfile's error with its line", async () => {
  await withBench(async (bench) => {
    const terminal = new Terminal(bench), file = `${bench.root}/Procfile`;
    const check = async (text: string) => {
      Deno.writeTextFileSync(file, text);
      const { code, output } = await terminal.cluster("-f", file, "check").ended;
      return `${code} ${output.trim().replaceAll(bench.root + "/", "")}`;
    };

    assert.equal(
      await check("etcd3: b\netcd1: a\n\netcd2: c\n"),
      "0 valid procfile detected (etcd1, etcd2, etcd3)",
    );
    assert.match(
      await check("a: x\nb: echo 'open\n"),
      /^1 error: Procfile:2: the shell cannot parse b: /,
    );
    const missing = await terminal.cluster("-f", `${bench.root}/none`, "check").ended;
    assert.match(missing.output, /^error: cannot read .*none: .*name the Procfile with -f/);
  });
});

Deno.test("a line that is no process, a repeated name, no command and no line are refused", () => {
  const errorIn = (text: string) => Object.values(parseProcfile("P", text)).join("; ");

  // A line that was included when the tutorial's page was copied.
  assert.match(errorIn("a: x\nb: y\n复制代码\n"), /P:3: "复制代码" is not "name: command"; correct the line/);
  assert.match(errorIn("a: x\n# fine\na: y\n"), /P:3: a is on line 1 already; give/);
  assert.match(errorIn("a:\n"), /P:1: a has no command/);
  assert.match(errorIn("\n"), /P names no process/);
});

Deno.test("bin/etcd starts the member, and the project's own Procfile has three", () => {
  const read = parseProcfile("P", "e: A=1 bin/etcd --name a\nf: ./bin/etcd\ng: my/bin/etcd x\n");
  assert(read.kind === "procfile");
  assert.deepEqual(read.entries.map(({ command }) => command), [
    "A=1 etcd --name a",
    "etcd",
    "my/bin/etcd x",
  ]);

  const own = parseProcfile("Procfile", Deno.readTextFileSync(new URL("../../Procfile", import.meta.url)));
  assert(own.kind === "procfile");
  assert.deepEqual(own.entries.map(({ name }) => name), ["etcd1", "etcd2", "etcd3"]);
});

/**
 * A process that has ended may stay in the process list until its parent reads its status: that is state Z.
 */
function runs(pid: number): boolean {
  try {
    if (Deno.build.os !== "linux") return process.kill(pid, 0);
    return !/\) [ZX]/.test(Deno.readTextFileSync(`/proc/${pid}/stat`));
  } catch {
    return false;
  }
}
