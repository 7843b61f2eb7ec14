// The commands that only `ctl` has, and not the page's terminal: they need passwords, signals or other programs.

import type { CtlCall } from "#core/etcd/ctl/call.ts";
import type { CommandSpec } from "#core/etcd/ctl/flag_words.ts";
import type { CtlRun } from "#core/etcd/ctl/step.ts";
import type { CtlClient } from "./client.ts";
import { printLine } from "./standard_streams.ts";

export interface ProgramCommand extends CommandSpec {
  /**
   * @param client asks for the password of --user when it is first called.
   * @throws CtlFailure
   */
  execute(call: CtlCall, client: () => CtlClient): Promise<void>;
}

/** Carries out steps that do nothing but print. */
export function show(steps: CtlRun<void>): void {
  for (const step of steps) if (step.kind === "print") printLine(step.stream, step.exact ?? step.text);
}
