// `flotilla ctl`: the page's etcdctl (core/etcd/ctl) for members that listen on TCP. This file carries out the
// steps that its commands yield.

import { violated } from "#core/base/assert.ts";
import { FLOTILLA } from "#core/base/command_name.ts";
import { type CtlCall, isSet } from "#core/etcd/ctl/call.ts";
import { COMMANDS, findCommand } from "#core/etcd/ctl/commands.ts";
import { parseEtcdctl } from "#core/etcd/ctl/shell.ts";
import {
  CtlFailure,
  type CtlResume,
  type CtlRun,
  type CtlStep,
  EXIT,
  type WatchUpdate,
} from "#core/etcd/ctl/step.ts";
import { CtlClient } from "./client.ts";
import { exactArguments, exactVariable } from "./exact_text.ts";
import { ELECT_COMMAND, LOCK_COMMAND } from "./lock_commands.ts";
import { ROLE_COMMANDS } from "./role_commands.ts";
import { settingsReader } from "./settings.ts";
import { printLine, readInput, readLine } from "./standard_streams.ts";
import { USER_COMMANDS } from "./user_commands.ts";
import { watchUpdates } from "./watch.ts";
import { sleep } from "./sleep.ts";

const OWN_COMMANDS = [LOCK_COMMAND, ELECT_COMMAND, ...USER_COMMANDS, ...ROLE_COMMANDS];

async function main(): Promise<number> {
  const parsed = await drive(parseEtcdctl(exactArguments(Deno.args), {
    endpoints: ["127.0.0.1:2379"],
    processes: [],
    unixSeconds: Math.floor(Date.now() / 1000),
    program: {
      name: `${FLOTILLA} ctl`,
      variable: exactVariable,
      readInput,
      commands: OWN_COMMANDS,
    },
  }));
  if (typeof parsed === "number") return parsed;
  const { path, call } = parsed, own = findCommand(path, OWN_COMMANDS);
  // Only `lock NAME COMMAND` starts another program.
  if (own !== LOCK_COMMAND || call.args.length < 2) Deno.permissions.revokeSync({ name: "run" });
  const readSettings = await settingsReader(call, path);
  let opened: CtlClient | undefined;
  // A command that sends nothing asks for no password.
  const client = () => opened ??= new CtlClient(readSettings(), (hint) => printLine("error", hint));
  const work = own?.execute(call, client) ??
    drive(findCommand(path, COMMANDS)!.run(call), executorOf(call, client));
  return await work ?? EXIT.success;
}

type Executor = (step: CtlStep) => Promise<CtlResume>;

async function drive<Result>(run: CtlRun<Result>, execute?: Executor): Promise<Result> {
  for (let next = run.next();;) {
    if (next.done) return next.value;
    const step = next.value;
    if (step.kind === "print") printLine(step.stream, step.exact ?? step.text);
    next = run.next(step.kind === "print" ? undefined : await execute?.(step));
  }
}

function executorOf(call: CtlCall, client: () => CtlClient): Executor {
  let updates: AsyncGenerator<WatchUpdate, WatchUpdate>;
  return async (step) => {
    switch (step.kind) {
      case "request":
        return await client().request(step.anyOf ?? [step.endpoint], step.request);
      case "watch":
        updates = watchUpdates(client(), call.endpoints, step.create);
        return (await updates.next()).value;
      case "watchNext":
        return (await updates.next()).value;
      case "line":
        if (step.prompt !== "" && isSet(call, "interactive")) printLine("out", step.prompt);
        return readLine();
      case "wait":
        return await sleep(step.ms);
      case "keepSnapshot":
        return await (await import("./snapshot_files.ts")).saveSnapshot(client(), step);
      case "snapshotFigures":
        return (await import("./snapshot_files.ts")).readSnapshotFigures(step.file);
      case "restoreSnapshot":
        return await (await import("../snapshot/restore.ts")).restore(step.args);
      default:
        return violated(`etcdctl has no ${step.kind} step`);
    }
  };
}

try {
  Deno.exit(await main());
} catch (error) {
  if (!(error instanceof CtlFailure)) throw error;
  if (error.message !== "") printLine("error", `Error: ${error.message}`);
  Deno.exit(error.exitCode);
}
