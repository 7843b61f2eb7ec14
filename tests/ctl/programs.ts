// Runs `flotilla ctl`, with its real permissions, or the real etcdctl.

import { Buffer } from "node:buffer";
import { denoArguments } from "#workers/command/deno_arguments.js";

export const CTL = [Deno.execPath(), "run", ...denoArguments("ctl", Deno.execPath())] as const;

/** Input and output are Latin-1, so that each character is one byte. */
export async function run(
  [program, ...first]: readonly string[],
  args: readonly string[],
  { input = "", ...options }: { input?: string; cwd?: string; env?: Record<string, string> } = {},
) {
  const child = new Deno.Command(program!, {
    ...options,
    args: [...first, ...args],
    stdin: input === "" ? "null" : "piped",
    stdout: "piped",
    stderr: "piped",
  }).spawn();
  if (input !== "") await ReadableStream.from([Buffer.from(input, "latin1")]).pipeTo(child.stdin);
  const { code, stdout, stderr } = await child.output();
  return { code, out: Buffer.from(stdout).toString("latin1"), error: Buffer.from(stderr).toString() };
}
