// @ts-check
// The list of subcommands, for `flotilla --help` and for a name that is not in it.

import { COMMANDS, LAUNCHER_COMMANDS, TASKS } from "../commands.js";
import { isCheckout } from "../project.js";
import { UsageError } from "./flags.js";
import { closest } from "./suggest.js";
import { typedCommand } from "./typed_command.js";

const SECTIONS = {
  use: "Watch, size and run a cluster",
  operate: "Operate a cluster",
  teach: "Learn and teach",
  grade: "Test your own Raft",
  develop: "Test Flotilla itself",
  shell: "Set up your shell",
};
const EXAMPLES = ["play", "sizing 3+2", "cluster start"];

const { play, ...others } = LAUNCHER_COMMANDS;
export const SUBCOMMANDS = Object.entries({ play, ...COMMANDS, ...others });
const NAMES = SUBCOMMANDS.map(([name]) => name);
const TASK_NAMES = Object.keys(isCheckout ? TASKS : {})
  .filter((name) => !NAMES.includes(name) && !name.startsWith("install:"));

/**
 * `--help`: the three uses. It fits 24 rows of 80 columns even if the command, a long path, wraps twice.
 *
 * @param {string} command what the user typed before the subcommand
 */
export function shortOverview(command = typedCommand()) {
  const main = subcommandsIn("use");
  const graders = subcommandsIn("grade").length > 0 ? "graders, " : "";
  return [
    heading(command),
    ...rows(main, widthOf(main)),
    "",
    "To watch a cluster in the browser, to size one, and to run a real one:",
    ...EXAMPLES.map((example) => `  ${command} ${example}`),
    "",
    "SUBCOMMAND --help lists its flags, and --version prints the version.",
    `--help --all lists the rest: ${graders}teaching tools, proxies, fuzzers and more.`,
  ].join("\n");
}

/** `--help --all`: every subcommand, and a clone's tasks. */
export function fullOverview() {
  const command = typedCommand();
  const tasks = `To work on Flotilla (see CONTRIBUTING.md): ${TASK_NAMES.join(", ")}.`;
  return [
    heading(command),
    ...Object.entries(SECTIONS).flatMap(([section, title]) => {
      const lines = rows(subcommandsIn(section), widthOf(SUBCOMMANDS));
      return lines.length === 0 ? [] : [`${title}:`, ...lines, ""];
    }),
    ...(!isCheckout ? [] : [tasks.replace(/(.{1,100})( |$)/g, "$1\n")]),
    `Run ${command} SUBCOMMAND --help for its flags, or ${command} --version for the version.`,
  ].join("\n");
}

/** @param {string} word */
export function unknownSubcommand(word) {
  const near = closest(word, [...NAMES, ...TASK_NAMES]);
  const hint = near === null ? `${typedCommand()} --help --all lists them` : `did you mean "${near}"?`;
  return new UsageError(`there is no subcommand "${word}"; ${hint}`);
}

/** @param {string} command */
function heading(command) {
  return `Flotilla: a playground for Raft and etcd clusters.\nusage: ${command} [SUBCOMMAND] [FLAGS]\n`;
}

/** @param {string} section */
function subcommandsIn(section) {
  return SUBCOMMANDS.filter(([, row]) => row.section === section);
}

/**
 * @param {typeof SUBCOMMANDS} subcommands
 * @param {number} width
 */
function rows(subcommands, width) {
  return subcommands.map(([name, { about }]) => `  ${name.padEnd(width)}  ${about}`);
}

/** @param {typeof SUBCOMMANDS} subcommands */
function widthOf(subcommands) {
  return Math.max(...subcommands.map(([name]) => name.length));
}
