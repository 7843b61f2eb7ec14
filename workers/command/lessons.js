// @ts-check
// `./flotilla lessons` is the authors' checker, but learners try it too. They get their answer before any download.

import { TASKS } from "./commands.js";
import { defineCommand, parseCommand } from "./flags/flags.js";
import { startCommand } from "./flags/typed_command.js";
import { launchTask } from "./launch.js";

const COURSE = `To take the lessons, run \`${startCommand()}\` and open http://localhost:5173/#/learn`;

export const COMMAND = defineCommand({
  name: "./flotilla lessons",
  usage: ["[--rewrite] [NAME…]", "--play [FLAGS] [NAME…]"],
  about: `${COURSE}\nThis command is for their authors: it checks the files and plays the scenarios.`,
  operandsMax: Infinity,
  flags: {
    rewrite: { help: "record the scenarios' present output" },
    play: { help: "finish each lesson in Chromium through its visible controls" },
    language: { choices: ["en", "zh"], help: "with --play: only this language" },
    screen: { value: "NAME", choices: ["desktop", "laptop", "phone"], help: "with --play: only this screen" },
    pictures: { value: "FOLDER", help: "with --play: save contact sheets there" },
    windows: { value: "N", help: "with --play: lessons to play at a time" },
  },
});

/** @param {readonly string[]} args */
export function main(args) {
  const { flags, operands } = parseCommand(COMMAND, args);
  if (operands.length === 0) console.log(`${COMMAND.about}\n`);
  return launchTask({ ...TASKS.lessons, installs: flags.play ? "tests" : "page" }, args);
}
