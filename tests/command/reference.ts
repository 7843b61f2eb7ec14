// Writes docs/reference.md from the tables that the commands, the console and the scenario language run on.

import { USAGES } from "#core/teaching/lessons/scenario_runner.ts";
import { WORD_MEANINGS } from "#core/teaching/lessons/scenario_commands/meanings.ts";
import { CONSOLE_HELP } from "#web/watch/layout/console/console_help.ts";
import { pathOf } from "#workers/command/project.js";
import { commandHelps, ctlSubcommandHelps } from "./reference_help.ts";

export const REFERENCE_FILE = pathOf("docs/reference.md");
/** The sections that are not generated from a table, in Markdown. */
const RULE_FILES = ["members", "page"].map((name) => pathOf(`tests/command/reference_${name}.txt`));

export async function referenceText(): Promise<string> {
  const words = Object.entries(USAGES).map(([word, usage]) =>
    `| ${WORD_MEANINGS[word]} | \`${usage.split(" : ")[0]!.replaceAll("|", "\\|")}\` |`
  );
  return `<!-- deno-fmt-ignore-file -->
<!-- Generated. To update it: deno run -A tests/command/reference.ts -->

# Reference

[中文](reference.zh.md) (the rules for members, and some of the page's)

- **Members:** [Joining](#joining) · [Resuming a member](#resuming-a-member) · [Signals](#signals) ·
  [What a member reports](#what-a-member-reports) · [Faults](#faults-without-cluster-start) ·
  [ctl and etcdctl](#ctl-and-etcdctl) · [Logins](#logins-and-permissions)
- **The page and the simulator:** [The web UI](#the-web-ui) · [The console](#the-console) ·
  [The scenario language](#the-scenario-language)
- **Help and flags:** [Commands](#commands) · [ctl's subcommands](#ctls-subcommands)

${RULE_FILES.map((file) => Deno.readTextFileSync(file)).join("\n")}
## The console

In the web UI, the browser's JavaScript console has the object \`flotilla\`. \`flotilla.help()\` prints this:

${fenced(CONSOLE_HELP)}

## The scenario language

A [scenario](simulator.md) has one command per line. A member is \`n1\`, \`n2\` and so on, or \`leader\`. A duration
has a unit, as in \`30ms\` or \`2s\`, and a share is a percentage. Brackets mark optional words, with their defaults.

| purpose | command |
| - | - |
${words.join("\n")}

${await helpSections()}
`;
}

async function helpSections(): Promise<string> {
  const commands = await commandHelps();
  const ctl = commands.find(({ name }) => name === "ctl")!;
  const subcommands = ctlSubcommandHelps(ctl.help);
  const rows = commands.map(({ name, about }) => `| [\`${name}\`](#${name}) | ${about} |`);
  const links = subcommands.map(({ name }) => `[${name}](#ctl-${name.replaceAll(" ", "-")})`);
  return `## Commands

| \`./flotilla …\` | purpose |
| - | - |
${rows.join("\n")}

${commands.map(({ name, help }) => `### ${name}\n\n${fenced(help)}`).join("\n\n")}

## ctl's subcommands

Each also takes [the options of \`ctl\` itself](#ctl), such as \`--endpoints\` and \`-w\`.

${links.join(" ·\n")}

${subcommands.map(({ name, help }) => `### ctl ${name}\n\n${fenced(help)}`).join("\n\n")}`;
}

function fenced(text: string): string {
  return `\`\`\`text\n${text.trimEnd()}\n\`\`\``;
}

if (import.meta.main) Deno.writeTextFileSync(REFERENCE_FILE, await referenceText());
