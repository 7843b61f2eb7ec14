// `flotilla ctl`: the page's etcdctl (core/etcd/ctl) for members that listen on TCP. This file carries out the
// steps that its commands yield.

import { setTimeout as sleep } from "node:timers/promises";
import { violated } from "#core/base/assert.ts";
import { FLOTILLA } from "#core/base/command_name.ts";
import { type CtlCall, isSet } from "#core/etcd/ctl/call.ts";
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
import { WAIT_MS_MAX } from "../../deno/client/responses.ts";
import { readSettings } from "./settings.ts";
import { readSnapshotFigures, saveSnapshot } from "./snapshot_files.ts";
import { printLine, readInput, readLine } from "./standard_streams.ts";
import { watchUpdates } from "./watch.ts";

async function main(): Promise<number> {
  const parsed = await drive(parseEtcdctl(Deno.args, {
    endpoints: ["127.0.0.1:2379"],
    processes: [],
    unixSeconds: Math.floor(Date.now() / 1000),
    program: { name: `${FLOTILLA} ctl`, variable: (name) => Deno.env.get(name), readInput },
  }));
  if (typeof parsed === "number") return parsed;
  return await drive(parsed.command.run(parsed.call), executorOf(parsed.call)) ?? EXIT.success;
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

function executorOf(call: CtlCall): Executor {
  let opened: CtlClient | undefined, updates: AsyncGenerator<WatchUpdate, WatchUpdate>;
  // A command that sends nothing asks for no password.
  const client = () => opened ??= new CtlClient(readSettings(call), (hint) => printLine("error", hint));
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
        return await sleep(Math.min(step.ms, WAIT_MS_MAX), undefined);
      case "keepSnapshot":
        return await saveSnapshot(client(), step);
      case "snapshotFigures":
        return readSnapshotFigures(step.file);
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
