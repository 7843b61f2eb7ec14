// @ts-check
// Lets a command survive under `nohup`. Node and Deno discard the ignored SIGHUP that they inherit, so we detect
// nohup by its redirected streams.

// Every command loads this file. Under Deno, each of Node's modules takes longer to load than Deno takes to start.
const isDeno = "Deno" in globalThis;
const isWindows = isDeno ? Deno.build.os === "windows" : globalThis.process.platform === "win32";
const hasTerminal = isDeno
  ? [Deno.stdin, Deno.stdout, Deno.stderr].some((stream) => stream.isTerminal())
  : [0, 1, 2].some(globalThis.process.getBuiltinModule("node:tty").isatty);

/** Decided at the start, because a terminal that has been closed no longer counts as one. */
export const IGNORES_HANGUP = !isWindows && !hasTerminal;

export function ignoreHangupWithoutTerminal() {
  if (!IGNORES_HANGUP) return;
  if (isDeno) Deno.addSignalListener("SIGHUP", () => {});
  else globalThis.process.on("SIGHUP", () => {});
}
