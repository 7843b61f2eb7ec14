// Signals to stop, from the terminal or from a supervisor.

import type { Log } from "./log.ts";

/** Resolves at the first SIGINT or SIGTERM. */
export function waitForSignal(log: Log): Promise<"signal"> {
  let isStopping = false;
  return new Promise((resolve) => {
    onSignal(["SIGINT", "SIGTERM"], (signal) => {
      // Under npx, Ctrl-C arrives from the terminal and again from the launcher.
      if (isStopping) return;
      isStopping = true;
      log.info("etcdmain", `received ${signal}, stopping`, {
        msg: "received signal; shutting down",
        signal: signal === "SIGINT" ? "interrupt" : "terminated",
      });
      resolve("signal");
    });
  });
}

/** Calls `handle` for each of these signals that the system has. Windows has few. */
export function onSignal(signals: readonly Deno.Signal[], handle: (signal: Deno.Signal) => void): void {
  for (const signal of signals) {
    try {
      Deno.addSignalListener(signal, () => handle(signal));
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
    }
  }
}
