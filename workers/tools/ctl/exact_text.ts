// Node and Deno decode arguments and variables as UTF-8, and replace every other byte by U+FFFD. The bytes are lost
// before `ctl` runs, so it refuses such a text instead of sending another key or value.

import { FLOTILLA } from "#core/base/command_name.ts";
import { CtlFailure, EXIT } from "#core/etcd/ctl/step.ts";

const REPLACEMENT = "\ufffd";

/** @throws CtlFailure if an argument may have lost bytes. */
export function exactArguments(args: readonly string[]): readonly string[] {
  const lossyAt = args.findIndex((argument) => argument.includes(REPLACEMENT));
  if (lossyAt < 0) return args;
  throw new CtlFailure(
    `argument ${
      lossyAt + 1
    } is not UTF-8, or contains U+FFFD, so its bytes are unknown. Standard input keeps them: ` +
      `"${FLOTILLA} ctl put KEY" reads a value there, and "${FLOTILLA} ctl txn" reads keys too`,
    EXIT.badArgs,
  );
}

/** @throws CtlFailure if its value may have lost bytes. */
export function exactVariable(name: string): string | undefined {
  try {
    const value = Deno.env.get(name);
    if (!value?.includes(REPLACEMENT)) return value;
  } catch (error) {
    if (!(error instanceof Deno.errors.InvalidData)) throw error;
  }
  throw new CtlFailure(`${name} is not UTF-8`, EXIT.badArgs);
}
