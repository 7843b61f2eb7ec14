// `./flotilla test --watch`. Deno's own watcher reruns only the tests that import an edited file, but a page test
// loads the page as a bundle, and other tests read lessons and samples.

import { setTimeout as delay } from "node:timers/promises";
import { PAGE_SOURCES } from "../support/dom/bundle.ts";
import { WITHOUT_PROXY } from "./pool.ts";

/** An editor saves a file in several steps. */
const SETTLE_MS = 100;
/** What the tests write, and editors' hidden files and backups. */
const IGNORED = /[\\/]tests[\\/]out([\\/]|$)|[\\/]\.[^\\/]*$|~$/;

/** Runs until Ctrl-C. */
export async function watchTests(files: readonly string[], filter: string | null): Promise<number> {
  const args = ["test", "-A", "--no-check", ...(filter === null ? [] : ["--filter", filter]), ...files];
  await repeatAfterEdits(Deno.watchFs([...PAGE_SOURCES, "tests"]), async () => {
    await new Deno.Command(Deno.execPath(), { args, env: WITHOUT_PROXY }).spawn().status;
    console.log("Waiting for an edit. Ctrl-C ends this.");
  });
  return 0;
}

/** Does the work now, and after each edit. All edits during one round lead to one more. */
export async function repeatAfterEdits(
  events: AsyncIterable<Deno.FsEvent>,
  work: () => Promise<void>,
): Promise<void> {
  let rounds = work();
  let isPlanned = false;
  for await (const { kind, paths } of events) {
    if (isPlanned || kind === "access" || paths.every((path) => IGNORED.test(path))) continue;
    isPlanned = true;
    rounds = rounds.then(async () => {
      await delay(SETTLE_MS);
      isPlanned = false;
      await work();
    });
  }
  await rounds;
}
