/// <reference lib="dom" />
// A newcomer's first cluster. After the command in the argument, it runs only commands that a terminal has shown.
// The tests of the package run it in a private network, because a bare member takes etcd's default ports.

import assert from "node:assert/strict";
import { chromium } from "playwright-core";
import { eventually, type MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { CHROMIUM_FLAGS, TEST_BROWSER } from "../support/chromium.ts";
import { accountOf } from "../support/page_parts.ts";
import { Bench } from "../support/tools.ts";

const bench = new Bench(), opened = `${bench.root}/opened`;
Deno.writeTextFileSync(`${bench.root}/xdg-open`, `#!/bin/sh\necho "$1" >'${opened}'\n`, { mode: 0o755 });

function terminal(command: string): MemberProcess {
  const script = ["script", "-qfec", `echo "group $$"; exec ${command}`, "/dev/null"];
  const env = { NO_COLOR: "1", DISPLAY: ":0", PATH: `${bench.root}:${Deno.env.get("PATH")}` };
  return bench.run("env", ["-C", Deno.cwd(), ...script], env);
}

async function shown(screen: MemberProcess, label: string): Promise<string> {
  const pattern = new RegExp(`${label}\\s+(\\S.*)\r\n`);
  await screen.printed(pattern);
  return pattern.exec(screen.output)![1]!;
}

async function signal(screen: MemberProcess, name: Deno.Signal): Promise<void> {
  Deno.kill(-Number(await shown(screen, "group")), name);
  await screen.ended;
}

async function assertReads(command: string): Promise<void> {
  assert.match((await terminal(command).ended).output, /^hello\r\nworld\r$/m);
}

const commands = [Deno.args[0]!], members = [terminal(commands[0]!)];
const browser = await chromium.launch({ executablePath: TEST_BROWSER!, args: [...CHROMIUM_FLAGS] });
try {
  await shown(members[0]!, "Add a member:");
  // The obvious way to a second member is the same command again.
  commands.push(await shown(terminal(commands[0]!), "to its cluster:"));
  members.push(terminal(commands[1]!));
  await members[0]!.printed(/==> infra2 joined\. Quorum is 2 of 2, so no member may fail\. Add a third\./);
  commands.push(await shown(members[1]!, "Add a member:"));
  members.push(terminal(commands[2]!));
  await members[0]!.printed(
    /==> infra3 joined\. Quorum is 2 of 3, so one member may fail if the rest can reach/,
  );
  await terminal(await shown(members[0]!, "Write a key:")).printed(/^OK/m);
  await assertReads(await shown(members[2]!, "Read it:"));

  const view = terminal(await shown(members[0]!, "Watch it:")), page = await browser.newPage();
  page.setDefaultTimeout(60_000);
  await shown(view, "Live view:");
  await page.goto(await eventually("the browser", async () => await Deno.readTextFile(opened) || null));
  await page.locator(".matrix [data-safety=applied]", { hasText: "hel" }).nth(2).waitFor();
  await page.locator("[data-member]:has(.rings)").nth(2).waitFor();

  const names = ["default", "infra2", "infra3"];
  const leaderAt = names.indexOf([...members[0]!.output.matchAll(/==> (\w+).* is the leader/g)].at(-1)![1]!);
  const survivors = members.filter((_, at) => at !== leaderAt), witness = survivors[0]!;
  const seenLength = witness.output.length;
  await signal(members[leaderAt]!, "SIGKILL");
  await witness.printed(/is unreachable\. Quorum is 2 of 3 and 2 are up, so no more may fail/);
  await witness.printed(new RegExp(`^[^]{${seenLength},}==> .* is the leader`));
  await assertReads(await shown(witness, "Try a read:"));
  await accountOf(page).getByRole("button", { name: "Why?" }).last().click();
  await accountOf(page).getByText(/voted for/).first().waitFor();

  for (const screen of [view, ...survivors]) await signal(screen, "SIGINT");
  const restarted = commands.map(terminal);
  for (const screen of restarted) await screen.printed(/The voters are default, infra2 and infra3\./);
  await assertReads(await shown(restarted[0]!, "Read it:"));
  for (const screen of restarted) await signal(screen, "SIGINT");
} finally {
  await browser.close();
  await bench.dispose();
}
