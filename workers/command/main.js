// @ts-check
// The command `flotilla`: the page and all tools of a user under one name. Exit codes: 0 done, 1 failed, 2
// not understood.

import { cloneTasks, runTask } from "./clone_tasks.js";
import { completionScript, SHELLS } from "./completion.js";
import { version } from "./project.js";
import { asksForHelp, helpOf, UsageError } from "./flags.js";
import { closest } from "./suggest.js";
import { COMMANDS } from "./commands.js";
import { EXTRAS } from "./extras.js";
import { launch } from "./launch.js";
import { typedCommand } from "./typed_command.js";
import { fileErrorSentence } from "./file_error.js";

/** The sections of --help. */
const SECTIONS = {
  use: "Watch, size and run a cluster",
  operate: "Run and operate etcd's servers",
  teach: "Learn and teach",
  grade: "Test your own Raft",
  develop: "Test Flotilla itself",
  shell: "Set up your shell",
};

/**
 * @typedef {object} Subcommand
 * @property {string} about
 * @property {keyof typeof SECTIONS} section
 * @property {(args: readonly string[]) => Promise<number>} run
 */

/** @type {Record<string, Subcommand>} */
const SUBCOMMANDS = {
  play: { about: "open the web UI (the default subcommand)", section: "use", run: runPlay },
};
for (const [name, command] of Object.entries(COMMANDS)) {
  SUBCOMMANDS[name] = { ...command, run: (args) => launch(name, args) };
}
for (const [name, command] of EXTRAS.flatMap((extra) => Object.entries(extra.launcherCommands ?? {}))) {
  SUBCOMMANDS[name] = {
    ...command,
    async run(args) {
      const { COMMAND, main } = await import(new URL(`../../${command.entry}`, import.meta.url).href);
      return await withHelp(COMMAND, main)(args);
    },
  };
}
SUBCOMMANDS.site = {
  about: "export the web UI as a static website",
  section: "teach",
  async run(args) {
    const { WRITE_SITE, writeSite } = await import("./site.js");
    return await withHelp(WRITE_SITE, writeSite)(args);
  },
};
SUBCOMMANDS.completion = {
  about: `print a shell completion script: ${SHELLS.join(", ")}`,
  section: "shell",
  run: complete,
};

const TASKS = Object.keys(cloneTasks()).filter((name) => !Object.hasOwn(SUBCOMMANDS, name));

/**
 * @param {readonly string[]} args
 * @returns {Promise<number>} the exit code
 */
export async function run(args) {
  const [word = "play", ...rest] = args;
  if (word === "help" || asksForHelp([word])) return say(usage());
  if (word === "--version" || word === "-v") return say(version());
  // `flotilla --port 8000` is `flotilla play --port 8000`.
  const isPlay = word.startsWith("-");
  const subcommand = Object.hasOwn(SUBCOMMANDS, word) ? SUBCOMMANDS[word] : undefined;
  try {
    if (isPlay) return await runPlay(args);
    if (subcommand !== undefined) return await subcommand.run(rest);
    if (TASKS.includes(word)) return await runTask(word, rest);
    const near = closest(word, [...Object.keys(SUBCOMMANDS), ...TASKS]);
    const hint = near === null ? `${typedCommand()} --help lists them` : `did you mean "${near}"?`;
    throw new UsageError(`there is no subcommand "${word}"; ${hint}`);
  } catch (error) {
    return report(error);
  }
}

/**
 * The web server is loaded only here, because every other subcommand would wait for it.
 *
 * @param {readonly string[]} args
 */
async function runPlay(args) {
  const { PLAY, play } = await import("./play.js");
  return await withHelp(PLAY, play)(args);
}

/**
 * `npm start`
 *
 * @param {readonly string[]} args
 */
export function start(args) {
  return runTask("play", args).catch(report);
}

/**
 * @param {unknown} error
 * @returns {number} the exit code
 */
function report(error) {
  const fileError = fileErrorSentence(error);
  console.error(`flotilla: ${fileError ?? (error instanceof Error ? error.message : error)}`);
  return error instanceof UsageError || fileError !== null ? 2 : 1;
}

/**
 * @param {import("./flags.js").Command} command
 * @param {Subcommand["run"]} main
 * @returns {Subcommand["run"]}
 */
function withHelp(command, main) {
  return async (args) => asksForHelp(args) ? say(helpOf(command)) : await main(args);
}

/** @param {readonly string[]} args */
async function complete([shell = "", ...rest]) {
  if (asksForHelp([shell])) return say(`usage: flotilla completion ${SHELLS.join("|")}`);
  const script = completionScript(
    shell,
    Object.entries(SUBCOMMANDS).map(([name, { about }]) => [name, about]),
  );
  if (script === null || rest.length > 0) {
    throw new UsageError(`completion needs the name of one shell: ${SHELLS.join(", ")}`);
  }
  return say(script);
}

/** @param {string} text */
function say(text) {
  console.log(text);
  return 0;
}

function usage() {
  const command = typedCommand();
  const tasks = `To work on Flotilla (see CONTRIBUTING.md): ${TASKS.join(", ")}.`;
  const width = Math.max(...Object.keys(SUBCOMMANDS).map((name) => name.length));
  return [
    "Flotilla: a playground for Raft and etcd clusters.",
    "",
    `usage: ${command} [SUBCOMMAND] [FLAGS]`,
    "",
    ...Object.entries(SECTIONS).flatMap(([key, heading]) => {
      const lines = Object.entries(SUBCOMMANDS).filter(([, { section }]) => section === key)
        .map(([name, { about }]) => `  ${name.padEnd(width)}  ${about}`);
      return lines.length === 0 ? [] : [`${heading}:`, ...lines, ""];
    }),
    ...(TASKS.length === 0 ? [] : [tasks.replace(/(.{1,100})( |$)/g, "$1\n")]),
    `Run ${command} SUBCOMMAND --help for its flags, or ${command} --version for the version.`,
  ].join("\n");
}
