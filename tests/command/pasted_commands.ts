// The commands that users paste, and what in a command would mean something else to macOS's shell.

import { existsSync, readdirSync } from "node:fs";
import { ACTION_ROWS, withoutRemark } from "#core/cluster/actions/action_rows.ts";
import { planSetup } from "#core/etcd/setup/plan.ts";
import { encrypted, FIRST_FORM, TUTORIAL_NAMES, withTutorial } from "#web/pages/setup/form.ts";
import { copiedText, filesOf } from "#web/pages/setup/output.ts";
import { pathOf } from "#workers/command/project.js";

const HERE_DOCUMENT = /<<-?'?(\w+)'?[^]*?\n\s*\1$/gm;
const QUOTED = /\\[^]|'[^']*'|"(?:\\[^]|[^"\\])*"/g;
const EXPANSION = /\$\{[^}]*\}|\$\(\(.*\)\)|\$[#?!*]/g;
/** A comment, a pattern (which zsh refuses if no file matches), `=program`, `!history` or a `<placeholder>`. */
const HAZARD = /^#|[*?]|\[[^[]|^=[^=~]|![^=]|<[^<>]+>/;
/** A pattern that is meant for files. */
const FILES = /^\.\/\*\.\w+$/;
const PROGRAM =
  /^(?:\w+=\S+ )*(?:\.\/)?(flotilla|etcd(?:ctl|utl)?|goreman|curl|docker|npm|npx|deno|go|git|sudo) /;

/** The words that an interactive zsh reads differently from a script. */
export function pasteHazards(command: string): string[] {
  return command.replace(HERE_DOCUMENT, "")
    .replace(QUOTED, (text) => /^".*(?<![\\$])![^\s"=]/.test(text) ? "!history" : "_")
    .replace(EXPANSION, "_").split(/\s+/).filter((word) => HAZARD.test(word) && !FILES.test(word));
}

export function pastedCommands(): { where: string; command: string }[] {
  const actions = Object.entries(ACTION_ROWS).map(([where, { command }]) => ({
    where,
    command: withoutRemark(command?.("infra1", "infra2") ?? ""),
  }));
  return [...documented(), ...actions, ...generated()];
}

/** The manual, the lessons and the printed procedures. */
function documented() {
  const paths = [
    ".",
    "docs",
    "lessons",
    "core",
    "workers",
    "web",
    "extras",
    "tests/setup/procedures/rendered",
  ]
    .filter((folder) => existsSync(pathOf(folder)))
    .flatMap((folder) =>
      readdirSync(pathOf(folder), { recursive: folder !== "." }).map((name) => `${folder}/${name}`)
    )
    .filter((path) => !path.includes("node_modules"));
  return paths.filter((path) => /\.md$|rendered\//.test(path)).flatMap((where) =>
    [...Deno.readTextFileSync(pathOf(where)).matchAll(/^ *```(\w*)\n([^]*?)^ *```/gm)]
      .filter(([, language, block]) => language ? /^(ba|z)?sh$/.test(language) : PROGRAM.test(block!))
      .map(([, , block]) => ({ where, command: block! }))
  );
}

/** What the setup page copies, also for IPv6 addresses, which have brackets. */
function generated() {
  const machines = FIRST_FORM.machines.map((machine, at) => ({
    ...machine,
    peerUrl: `http://[fd00::${at + 1}]:2380`,
    clientUrl: `http://[fd00::${at + 1}]:2379`,
  }));
  return [...TUTORIAL_NAMES.map((name) => withTutorial(FIRST_FORM, name)), { ...FIRST_FORM, machines }]
    .flatMap((form) => [form, encrypted({ ...form, program: "flotilla" }, true)]).map(planSetup)
    .flatMap((plan) =>
      (["certificates", "commands", "checks", "kubernetes"] as const).flatMap((kind) => filesOf(plan, kind))
    )
    .filter(({ name }) => name.endsWith(".sh"))
    .map((file) => ({ where: file.name, command: copiedText(file, (host) => `# on ${host}`) }));
}
