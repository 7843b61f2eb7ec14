// Each way to start a member, against each way to end or freeze it, typed into a shell on a pseudo-terminal.

import assert from "node:assert/strict";
import { setTimeout as pause } from "node:timers/promises";
import { utf8 } from "#core/base/bytes.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { pathOf } from "#workers/command/project.js";
import { signalIfRunning } from "#workers/tools/cli/signal.ts";
import { eventually, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { freePortRange } from "#workers/tools/local_members/ports.ts";
import { put } from "../../join/terminal.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { type Bench, LINUX, toolTest, withBench } from "../../support/tools.ts";
import { pathWithOnlyDeno } from "../../support/without_node.ts";

const PORT = freePortRange(2);
const INSTALLED = ["node", pathOf("bin/flotilla.cjs"), "member"];
const FOLDER = Deno.makeTempDirSync();
Deno.test.afterAll(() => Deno.remove(FOLDER, { recursive: true }));
const ONLY_DENO = ["env", `PATH=${pathWithOnlyDeno(FOLDER)}`];
const WAYS = {
  "./flotilla member": { words: [pathOf("flotilla"), "member"], hasParent: false },
  "./flotilla member with only Deno": {
    words: [...ONLY_DENO, pathOf("flotilla"), "member"],
    hasParent: false,
  },
  "bin/etcd": { words: [pathOf("bin/etcd")], hasParent: false },
  "the installed command": { words: INSTALLED, hasParent: false },
  "deno task member": { words: [Deno.execPath(), "task", "member"], hasParent: true },
};
/** Longer than an orphan needs to notice that it is one. */
const SURVIVAL_MS = 1_200;

/** Types the line into a new window, with the member's command in place of MEMBER. */
async function start(bench: Bench, words: readonly string[], line: string) {
  const flags = [`--host=localhost:${PORT}`, `--data-dir=${bench.root}/data`];
  const env = {
    NO_COLOR: "1",
    SHELL: "/bin/sh",
    HISTFILE: "/dev/null",
    LOG: Deno.makeTempFileSync({ dir: bench.root }),
  };
  const shell = ["-qfec", "exec bash --norc --noediting -i", "/dev/null"];
  const window = bench.keep(new MemberProcess("script", shell, env, { stdin: "piped" }));
  const keyboard = window.stdin!.getWriter();
  const type = (keys: string) => keyboard.write(utf8(keys));
  const text = () => window.output + Deno.readTextFileSync(env.LOG);
  const says = (pattern: RegExp) => eventually(`${pattern}`, async () => pattern.exec(text()));
  await type(`${line.replace("MEMBER", [...words, ...flags].map(shellWord).join(" "))}\n`);
  const pid = Number((await says(/kill\s+-9\s+(\d+)"[^]*Watch it/))[1]);
  let hasEnded = false;
  bench.keep({ kill: async () => hasEnded || signalIfRunning(pid, "SIGKILL") });
  const ends = async () => hasEnded = await eventually(`the end of ${line}`, async () => isGone(pid) || null);
  return { window, pid, type, text, says, ends };
}

/** Its ports are free only when its last thread has ended. */
function isGone(pid: number): boolean {
  try {
    return /State:\s+Z[^]*Threads:\s+1\n/.test(Deno.readTextFileSync(`/proc/${pid}/status`));
  } catch {
    return true;
  }
}

async function assertServesOn(): Promise<void> {
  await pause(SURVIVAL_MS);
  assert(await put(PORT, "key", 30_000), "the member no longer serves");
}

function signalTest(name: string, body: (bench: Bench) => Promise<void>): void {
  toolTest([LINUX, "script", "node"], name, () => withBench(body));
}

/** The other ways replace their process with the member's, as the test of SIGSTOP shows, so they get the same signals. */
const waysFor = (...short: (keyof typeof WAYS)[]) =>
  Object.entries(WAYS).filter(([way]) => IS_LONG_FORM || short.some((one) => one === way));

for (const [way, { words }] of waysFor("./flotilla member with only Deno", "deno task member")) {
  signalTest(`${way}: Ctrl-C and SIGTERM are clean stops`, async (bench) => {
    for (const [line, keys] of [["MEMBER", "\x03"], ["MEMBER &", "kill $!\n"]]) {
      const member = await start(bench, words, line);

      await member.type(keys);

      await member.says(/received SIG(INT|TERM), stopping[^]*To start over/);
      await member.ends();
      if (way.startsWith("./flotilla")) assert.match(member.text(), / \.\/flotilla member --data-dir/);
    }
  });
}

for (const [way, { words, hasParent }] of Object.entries(WAYS)) {
  signalTest(`${way}: SIGSTOP freezes the process of the hint, and kill -9 $! is a crash`, async (bench) => {
    const member = await start(bench, words, 'MEMBER >"$LOG" 2>&1 & echo "job $!."');
    const [, job] = await member.says(/job (\d+)\./);
    assert.equal(Number(job) !== member.pid, hasParent);

    Deno.kill(member.pid, "SIGSTOP");
    await eventually("a freeze", async () => !await put(PORT, "key", 300) || null);
    Deno.kill(member.pid, "SIGCONT");
    assert(await put(PORT, "key", 30_000));
    await member.type("kill -9 $!\n");

    await member.ends();
    assert.doesNotMatch(member.text(), /received SIG/);
  });
}

for (const [way, { words }] of waysFor("./flotilla member", "the installed command", "deno task member")) {
  signalTest(`${way}: a closed window ends the member, except under nohup`, async (bench) => {
    for (const line of ["MEMBER", 'MEMBER >"$LOG" 2>&1 &']) {
      const member = await start(bench, words, line);
      await member.window.kill();
      await member.ends();
    }
    const member = await start(bench, words, 'nohup MEMBER >"$LOG" &');

    await member.window.kill();

    await assertServesOn();
    Deno.kill(member.pid, "SIGTERM");
    await member.ends();
  });
}

signalTest("the end of npm's shell counts as SIGTERM", async (bench) => {
  const member = await start(
    bench,
    INSTALLED,
    `npm_command=exec sh -c '"$@"; true' sh MEMBER >"$LOG" 2>&1 &`,
  );

  await member.type("kill -9 $!\n");

  await member.says(/received SIGTERM, stopping/);
  await member.ends();
});
