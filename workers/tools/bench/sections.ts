// Runs benchmarks, one section after the other. They print figures, not pass or fail, and are meaningful only
// on a quiet machine.

import { statSync } from "node:fs";
import { COMMANDS } from "../../command/commands.js";
import { defineCommand, exitWithUsage, readArguments } from "../cli/tool.ts";
import { entryUrl } from "../../bundle/entry_url.ts";
import { FLOTILLA } from "#core/base/command_name.ts";

/** The sections that the package has: those that need no browser and none of the tests' tools. */
export const PACKAGED_SECTIONS = {
  core: entryUrl("./core_bench.ts", import.meta.url).href,
  tcp: entryUrl("./tcp_bench.ts", import.meta.url).href,
  cold: entryUrl("./cold_bench.ts", import.meta.url).href,
};

/** The simulator is measured as `flotilla hunt` runs it. */
const HUNT_SETTINGS = [`--v8-flags=${COMMANDS.hunt.v8Flags.join()}`];

/**
 * @param sections each one's script, by its name.
 * @param flotilla what the user types before `bench`.
 */
export async function runSections(
  sections: Readonly<Record<string, string>>,
  flotilla = FLOTILLA,
): Promise<void> {
  const command = commandFor(Object.keys(sections), flotilla);
  const { flags, operands } = readArguments(command);
  const named = operands.filter((word) => Object.hasOwn(sections, word));
  const isEtcd = (word: string) =>
    flags["with-etcd"] && word.includes("/") && statSync(word, { throwIfNoEntry: false })?.isFile();
  const unknown = operands.find((word) => !named.includes(word) && !isEtcd(word));
  if (unknown !== undefined) {
    const more = sections === PACKAGED_SECTIONS ? "; a clone has more sections" : "";
    exitWithUsage(command, `there is no section or program "${unknown}"${more}`);
  }
  // Each section is a process of its own, and reads the flags that it knows.
  const options = Deno.args.filter((word) => !named.includes(word));
  for (const name of named.length > 0 ? named : Object.keys(sections)) {
    console.log(`\n── ${name}`);
    const { code } = await new Deno.Command(Deno.execPath(), {
      args: [
        "run",
        "-A",
        "--no-check",
        ...(name === "core" ? HUNT_SETTINGS : []),
        sections[name]!,
        ...options,
      ],
      stdin: "null",
    }).spawn().status;
    if (code !== 0) Deno.exit(code);
  }
}

function commandFor(names: readonly string[], flotilla: string) {
  return defineCommand({
    name: `${flotilla} bench`,
    usage: ["[SECTION…] [FLAGS] [--with-etcd [PATH]]"],
    about: `Runs the benchmarks, or the named sections: ${names.join(", ")}.
The results are meaningful only on a quiet machine.`,
    operandsMax: Infinity,
    flags: {
      "with-etcd": { help: "measure real etcd too, and print ratios; a path after it names the program" },
      "with-clone": {
        value: "DIR",
        help: "tcp, cold, features, failover, growth, start, watches, idle: measure this other version too",
      },
      "light-client": { help: "tcp, cold, growth: use Flotilla's own client instead of etcd's Go client" },
      seconds: { value: "N", help: "length of each measurement" },
      minutes: { value: "N", help: "memory: length of the run" },
      members: { value: "N,…", help: "cluster sizes" },
      clients: { value: "N,…", help: "numbers of concurrent clients" },
      puts: { value: "N", help: "growth: number of puts" },
      only: { value: "WORDS", help: "only the cases with these words in their names" },
      picture: { value: "FILE.svg", help: "scale: save the results as a chart" },
    },
  });
}
