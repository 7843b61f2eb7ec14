// The shell script with which ./flotilla becomes a bundled command, so that no other runtime starts first. It holds
// the manifest's stamps and the launcher's command line. If it returns, the launcher starts the command instead.

import { commandNamed } from "../command/commands.js";
import { BUNDLE_FLAGS, denoFlags } from "../command/deno_arguments.js";
import { quote } from "../command/flags/typed_command.js";
import { LIBC, PLATFORM } from "../command/install/platform.js";
import { MAJOR_MIN, MINOR_MIN } from "../command/install/runtimes.js";
import type { Manifest } from "../command/stamps.js";

/**
 * Prints each file's size, and the seconds of its modification and its change. Another system that shares the clone
 * needs other packages, and its `stat` refuses these options.
 */
const STAT = Deno.build.os !== "linux"
  ? "stat -L -f '%z %m %c'"
  : `stat -L ${LIBC === "musl" ? "-c" : "--format"} '%s %Y %Z'`;

/**
 * bin/runtime.sh defines `flotilla_root`, `flotilla_deno` and `can_exec`. The script's first argument is the
 * command's name.
 *
 * @returns null if the command always needs the launcher.
 */
export function startScript(name: string, { entry, stamps }: Manifest): string | null {
  const { execsUnless, env = {} } = commandNamed(name);
  if (execsUnless === undefined || Deno.build.os === "windows") return null;
  const paths = Object.keys(stamps).map(quote).join(" ");
  const expected = Object.values(stamps).map(asStatPrints).join("\n");
  const flags = [...denoFlags(name), ...BUNDLE_FLAGS].map(quote).join(" ");
  const lines = [
    ...execsUnless.map((pattern) =>
      `for flotilla_word; do case $flotilla_word in ${pattern}) return ;; esac; done`
    ),
    `[ "$(cd "$flotilla_root" && ${STAT} -- ${paths} 2>/dev/null)" = '${expected}' ] || return`,
    `can_exec "$flotilla_root/node_modules/@deno/${PLATFORM}/deno" ${MAJOR_MIN} ${MINOR_MIN} || return`,
    ...Object.entries(env).map(([variable, value]) => `export ${variable}=${quote(value)}`),
    ...name === "member" ? ['export FLOTILLA_MAX_FILES="$(ulimit -Hn)"'] : [],
    "shift",
    `exec "$flotilla_deno" run --preload="$flotilla_root/workers/command/preload.js" ${flags} "$flotilla_root"/${
      quote(entry)
    } "$@"`,
  ];
  // The shell reads the whole block first, so it runs no part of a file that was cut short.
  return `{\n${lines.join("\n")}\n}\n`;
}

/** A source that changes after its stamp was stored has another second of change, so milliseconds add nothing. */
function asStatPrints(stamp: string): string {
  const [size, modifiedMs, changedSecond] = stamp.split(" ");
  return `${size} ${Math.floor(Number(modifiedMs) / 1000)} ${changedSecond}`;
}
