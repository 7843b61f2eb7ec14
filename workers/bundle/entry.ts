// Bundles a command in a clone, and prints the file that starts it: the bundle, or the source file if bundling
// fails. A bundle takes 20 MB less memory and starts much sooner. It is rebuilt whenever a source has changed.

import { commandNamed } from "../command/commands.js";

/** Imported through a variable, so that a missing bundler is an error that can be caught. */
const BUNDLER_URL = import.meta.resolve("./make_bundle.ts");
/** A terminal shows a progress message after this long, which only happens on a slow or busy machine. */
const SILENT_MS_MAX = 3000;

async function resolveEntry(name: string): Promise<string> {
  // Scripts read a command's stderr, so there it must not depend on the machine's speed.
  const timer = Deno.stderr.isTerminal()
    ? setTimeout(() => console.error(`Preparing ${name}; later starts are faster…`), SILENT_MS_MAX)
    : undefined;
  try {
    const { makeBundle } = await import(BUNDLER_URL);
    return await makeBundle(name);
  } catch (error) {
    console.error(
      `running ${name} from its sources, because bundling failed: ${String(error).split("\n")[0]}`,
    );
    return commandNamed(name).entry;
  } finally {
    clearTimeout(timer);
  }
}

console.log(await resolveEntry(Deno.args[0]!));
