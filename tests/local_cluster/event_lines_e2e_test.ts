// `cluster start` on a terminal, which `script` provides.

import assert from "node:assert/strict";
import { shellWord } from "#core/base/shell_word.ts";
import { MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { TASK } from "../support/task.ts";
import { type Bench, LINUX, toolTest, withBench } from "../support/tools.ts";
import { wrapped } from "../support/wrapped.ts";
import { Terminal } from "./terminal.ts";

async function startOnTerminal(bench: Bench, { firstPort, controlPort }: Terminal, ...flags: string[]) {
  const words = [
    Deno.execPath(),
    ...TASK,
    "cluster",
    "start",
    ...flags.includes("-f") ? [] : [`--first-port=${firstPort}`],
    "-p",
    `${controlPort}`,
    ...flags,
  ];
  const env = { INIT_CWD: bench.root, ETCD_SNAPSHOT_CONT: "5", NO_COLOR: "" };
  const screen = new MemberProcess(
    "script",
    ["-qec", `exec ${words.map(shellWord).join(" ")}`, "/dev/null"],
    env,
    { stdin: "piped" },
  );
  const keyboard = screen.stdin!.getWriter(), ctrlC = Uint8Array.of(3);
  bench.keep({
    kill: () => keyboard.write(ctrlC).then(() => screen.ended).then(() => keyboard.close(), () => {}),
  });
  await screen.printed(/Watch it/);
  return screen;
}

toolTest(
  [LINUX, "script"],
  "a terminal gets one plain line for each event, and the logs go to files",
  () =>
    withBench(async (bench) => {
      const terminal = new Terminal(bench), screen = await startOnTerminal(bench, terminal);
      const steps: [string, RegExp][] = [
        [
          "isolate leader",
          /cut from (infra\d) to infra\d and infra\d, in both directions\.[^]* (?!\1)infra\d is the leader/,
        ],
        ["heal", /healed from/],
        ["delay infra1 infra2 5ms", /5 ms longer from infra1 to infra2, in both/],
        ["pause infra3", /infra3 is paused/],
        ["resume infra3", /infra3 resumed/],
        [
          "fail infra2 infra3",
          /waiting for a majority: 1 of 3 members is up, and 2 are needed\. Start infra2 or infra3\./,
        ],
        ["recover infra2 infra3", /infra3 is down[^]*infra3 started/],
        ["add --learner", /infra4 started as a learner/],
        ["promote infra4", /infra4 was promoted/],
        ["remove infra4", /infra4 was removed/],
      ];

      for (const [command, line] of steps) {
        await terminal.ok(...command.split(" "));
        await screen.printed(wrapped(line));
      }

      assert.doesNotMatch(screen.output, /"level"|etcd\d| [0-9a-f]{15}/);
      for (const once of [/did you mean ETCD_SNAPSHOT_COUNT/g, /network is cut/g, /infra4 was removed/g]) {
        assert.equal(screen.output.match(wrapped(once))?.length, 1, screen.output);
      }
      const log = Deno.readTextFileSync(
        `${bench.root}/${/Logs: +(\S+)/.exec(screen.output)![1]!.replace("*", "1")}`,
      );
      assert.ok(log.trim().split("\n").map((line) => JSON.parse(line).msg).includes("starting local member"));
    }),
);

toolTest(
  [LINUX, "script"],
  "--raw-logs shows the members' logs on a terminal",
  () =>
    withBench(async (bench) => {
      const screen = await startOnTerminal(bench, new Terminal(bench), "--members=1", "--raw-logs");

      assert.match(screen.output, /etcd1 \|.*"msg":"starting local member"/);
    }),
);

toolTest(
  [LINUX, "script"],
  "a Procfile's members get such lines too, and its other processes print as under goreman",
  () =>
    withBench(async (bench) => {
      const terminal = new Terminal(bench), file = `${bench.root}/Procfile`;
      const [client, peer] = [terminal.url(1), terminal.url(2)];
      const urls =
        `--listen-client-urls ${client} --advertise-client-urls ${client} --listen-peer-urls ${peer}`;
      Deno.writeTextFileSync(file, `etcd1: etcd --name solo ${urls}\nweb: echo ready; sleep 1000\n`);

      const screen = await startOnTerminal(bench, terminal, "-f", file);

      await screen.printed(/solo is the leader/);
      assert.match(screen.output, /web \|\S* ready/);
      assert.match(screen.output, wrapped(/Warning: unrecognized environment variable/));
      assert.doesNotMatch(screen.output, /etcdserver|u001b/);
      assert.match(Deno.readTextFileSync(`${bench.root}/logs.flotilla/solo.log`), /etcdserver/);
    }),
);
