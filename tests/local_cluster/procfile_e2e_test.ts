// The Procfile runner: the tutorials' three members in one terminal, one of them stopped and started while
// the others run, every process ended on Ctrl-C; and Procfiles with errors.

import assert from "node:assert/strict";
import process from "node:process";
import { parseProcfile } from "#workers/tools/local_cluster/procfile/procfile.ts";
import { etcdctl, etcdctlTest, tryEtcdctl } from "../support/etcdctl.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { type Bench, runCluster, withBench } from "../support/tools.ts";

etcdctlTest("the tutorial's Procfile: start, stop one, start it again, Ctrl-C", async () => {
  await withBench(async (bench) => {
    const ports = freePorts(3), [[control]] = freePorts(1) as [[number, number]];
    const file = `${bench.root}/Procfile`;
    Deno.writeTextFileSync(file, tutorialProcfile(ports));
    const runner = runCluster(bench, "-f", file, "-p", String(control), "start");
    for (const name of ["etcd1", "etcd2", "etcd3"]) {
      await runner.printed(new RegExp(`${name} \\| .*published .*\\{Name:infra`));
      await runner.printed(new RegExp(`${name} \\| .*enabled capabilities`));
    }
    const endpoint = (i: number) => `127.0.0.1:${ports[i]![0]}`;
    assert.doesNotMatch(runner.output, /removed member/);
    assert.equal(await etcdctl(endpoint(0), "put", "before", "1"), "OK\n");

    // As in the tutorial: one member is stopped and started again.
    await runnerOutput(bench, control, 0, "run", "stop", "etcd1");
    assert.match(runner.output, /etcd1 \| Terminating etcd1/);
    assert.notEqual(
      (await tryEtcdctl(endpoint(0), "--dial-timeout=1s", "--command-timeout=1s", "get", "before")).code,
      0,
    );
    // The stopped member may have been the leader; requests forwarded to it are lost, the next put finds the
    // new leader.
    await eventually("a put", () => etcdctl(endpoint(1), "--command-timeout=1s", "put", "meanwhile", "2"));
    assert.match(
      await runnerOutput(bench, control, 0, "run", "status"),
      /^ etcd1\n\*etcd2\n\*etcd3\n\ninfra1 +stopped\n[^]*The leader is infra[23]/,
    );
    assert.match(
      await runnerOutput(bench, control, 1, "run", "stop", "etcd1"),
      /^error: etcd1 does not run$/m,
    );
    assert.match(
      await runnerOutput(bench, control, 1, "run", "start", "etcd9"),
      /unknown proc: etcd9; there are etcd1, etcd2/,
    );
    await runnerOutput(bench, control, 0, "run", "start", "infra1");
    await runner.printed(
      /Terminating etcd1[^]*etcd1 \| .*read [1-9]\d* entries from the log[^]*etcd1 \| .*enabled cap/,
    );
    assert.equal(await etcdctl(endpoint(0), "get", "meanwhile"), "meanwhile\n2\n");
    assert.equal(await runnerOutput(bench, control, 0, "run", "list"), "etcd1\netcd2\netcd3\n");

    // A second cluster at the same control port is refused, and does not affect the first.
    const second = await runCluster(bench, "-f", file, "-p", String(control), "start").ended;
    assert.match(second.output, /port \d+ is taken: another cluster runs here/);

    const { code } = await runner.kill("SIGINT");
    assert.equal(code, 0);
    for (const [client] of ports) await assert.rejects(Deno.connect({ hostname: "127.0.0.1", port: client }));
    assert.match(
      await runnerOutput(bench, control, 1, "run", "list"),
      /^error: no cluster answers "list" on 127.0.0.1:/,
    );
  });
});

Deno.test("the members are those of the member list, wherever their settings stand", async () => {
  await withBench(async (bench) => {
    const ports = freePorts(5),
      control = ports[4][0],
      urls = ports.map((pair) => pair.map((port) => `http://127.0.0.1:${port}`));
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
      Procfile: "flags: etcd $FLAGS\nfile: etcd --config-file m1.yml\nscript: sh m2.sh\n" +
        `front: etcd --proxy=on --listen-client-urls ${urls[3][0]}\napp: echo once >> ran; sleep 1000\n`,
    };
    for (const [name, text] of Object.entries(files)) Deno.writeTextFileSync(`${bench.root}/${name}`, text);
    const run = (code: number, ...words: string[]) => runnerOutput(bench, control, code, "run", ...words);
    const runner = runCluster(bench, "-p", String(control), "start");
    await runner.printed(/The cluster is ready[^]*Watch it/);

    await run(0, "stop", "front");
    await eventually("the script's member", async () => /m2 +running/.test(await run(0, "status")) || null);
    const { members } = JSON.parse(await run(0, "wait", "--json"));
    assert.deepEqual(members.map(({ name, process }) => `${name} ${process}`), [
      "m0 flags",
      "m1 file",
      "m2 m2",
    ]);
    assert.equal(Deno.readTextFileSync(`${bench.root}/ran`), "once\n");
    assert.match(await run(1, "fail", "m2"), /no process of this Procfile is known to run m2/);
    assert.match(await run(0, "fail", "m1"), /m1 +stopped/);
    assert.match(await run(0, "isolate", "flags"), /m0 is 1 of 3 voters[^]*m2 is 1 of 3 voters/);
    await runner.kill("SIGTERM");
  });
});

Deno.test("a Procfile in which no etcd is found says so, and counts nothing", async () => {
  await withBench(async (bench) => {
    const [[control]] = freePorts(1);
    Deno.writeTextFileSync(`${bench.root}/Procfile`, "app: sleep 1000\n");
    const runner = runCluster(bench, "-p", String(control), "start");
    await runner.printed(/Found no etcd in this Procfile/);

    assert.match(
      await runnerOutput(bench, control, 1, "run", "wait"),
      /^error: found no etcd in this Procfile\D*$/,
    );
    assert.equal(await runnerOutput(bench, control, 0, "run", "status"), "*app\n");
    await runner.kill("SIGTERM");
  });
});

Deno.test("--help and an unknown command print the usage", async () => {
  await withBench(async (bench) => {
    for (const [word, wantedCode] of [["--help", 0], ["bogus", 2]] as const) {
      const { code, output } = await runCluster(bench, word).ended;
      assert.match(output, /^usage: .* cluster start/m);
      assert.equal(code, wantedCode);
    }
  });
});

Deno.test("all processes that a line starts end with it, and a runner whose processes fail reports it", async () => {
  await withBench(async (bench) => {
    const [[control]] = freePorts(1) as [[number, number]];
    const file = `${bench.root}/Procfile`;
    Deno.writeTextFileSync(
      file,
      [
        "# quotes, variables in front, comments: the shell's business",
        "greet: GREETING='hello  there' sh -c 'echo \"$GREETING at $PORT\"; sleep 1000' # and so is this",
        "family: sleep 1001 & sleep 1002 & echo $!; wait",
        "",
      ].join("\n"),
    );
    const runner = runCluster(bench, "-f", file, "-p", String(control), "start");
    await runner.printed(/greet \| hello {2}there at 5000/);
    await runner.printed(/family \| \d+/);
    const child = Number(/family \| (\d+)/.exec(runner.output)![1]);

    await runnerOutput(bench, control, 0, "run", "stop", "family");

    assert(!runs(child), "the child of the line is gone, too");
    await runner.kill("SIGTERM");

    Deno.writeTextFileSync(file, "bad: exit 3\nworse: nothing-of-this-name\n");
    const { code, output } = await runCluster(bench, "-f", file, "-p", String(control), "start").ended;
    assert.equal(code, 1);
    assert.match(output, /Terminating bad \(status 3\)/);
    assert.match(output, /Terminating worse \(status 127\)/);
  });
});

Deno.test("the .env beside a Procfile sets variables for its processes; those of the shell take precedence", async () => {
  await withBench(async (bench) => {
    const [[control]] = freePorts(1) as [[number, number]];
    Deno.writeTextFileSync(
      `${bench.root}/.env`,
      "# both\nGREETING='hello  there'\nexport PLACE=here # not this\nHOME=no\n",
    );
    Deno.writeTextFileSync(`${bench.root}/Procfile`, 'greet: echo "$GREETING, $PLACE, $HOME"\n');

    const { output } = await runCluster(bench, "-p", String(control), "start").ended;

    assert(output.includes(`hello  there, here, ${Deno.env.get("HOME")}`), output);
  });
});

Deno.test("an unknown command is not misreported as a stopped cluster", async () => {
  await withBench(async (bench) => {
    const [[control]] = freePorts(1) as [[number, number]];

    assert.match(
      await runnerOutput(bench, control, 1, "run", "stpo", "etcd1"),
      /^error: unknown command "stpo"; there are start, stop,/,
    );
  });
});

Deno.test("check lists the processes in order, and reports a Procfile's error with its line", async () => {
  await withBench(async (bench) => {
    const file = `${bench.root}/Procfile`;
    const check = async (text: string) => {
      Deno.writeTextFileSync(file, text);
      const { code, output } = await runCluster(bench, "-f", file, "check").ended;
      return `${code} ${output.trim().replaceAll(bench.root + "/", "")}`;
    };

    assert.equal(
      await check("etcd3: b\netcd1: a\n\netcd2: c\n"),
      "0 valid procfile detected (etcd1, etcd2, etcd3)",
    );
    // A line that was included when the tutorial's page was copied.
    assert.match(
      await check("a: x\nb: y\n复制代码\n"),
      /^1 error: Procfile:3: "复制代码" is not "name: command"; correct the line/,
    );
    assert.match(await check("a: x\n# fine\na: y\n"), /^1 error: Procfile:3: a is on line 1 already; give/);
    assert.match(await check("a:\n"), /^1 error: Procfile:1: a has no command/);
    assert.match(
      await check("a: x\nb: echo 'open\n"),
      /^1 error: Procfile:2: the shell cannot parse b: /,
    );
    assert.match(await check("\n"), /^1 error: Procfile names no process/);
    const missing = await runCluster(bench, "-f", `${bench.root}/none`, "check").ended;
    assert.match(missing.output, /^error: cannot read .*none: .*name the Procfile with -f/);
  });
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

/** The tutorials' own lines, with `bin/etcd` in one of them. */
function tutorialProcfile(ports: readonly (readonly [number, number])[]): string {
  const all = ports.map(([, peer], i) => `infra${i + 1}=http://127.0.0.1:${peer}`).join(",");
  return ports.map(([client, peer], i) =>
    `etcd${i + 1}: ${i === 2 ? "bin/etcd" : "etcd"} --name infra${i + 1} ` +
    `--listen-client-urls http://127.0.0.1:${client} --advertise-client-urls http://127.0.0.1:${client} ` +
    `--listen-peer-urls http://127.0.0.1:${peer} --initial-advertise-peer-urls http://127.0.0.1:${peer} ` +
    `--initial-cluster-token etcd-cluster-1 --initial-cluster '${all}' --initial-cluster-state new --enable-pprof ` +
    "--logger=zap --log-outputs=stderr\n"
  ).join("");
}

/** The output of the runner; the exit status must be this. */
async function runnerOutput(
  bench: Bench,
  port: number,
  status: number,
  ...words: readonly string[]
): Promise<string> {
  const { code, output } = await runCluster(bench, "-p", String(port), ...words).ended;
  assert.equal(code, status, output);
  return output;
}
