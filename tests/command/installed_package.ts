// The package as a user gets it: built and installed by the README's command, with the Node on the PATH.

import { shellWord } from "#core/base/shell_word.ts";
import { pathOf } from "#workers/command/project.js";
import { TEST_BROWSER } from "../support/chromium.ts";
import { IN_PRIVATE_NETWORK } from "../support/private_network.ts";
import { UserMachine } from "./user_machine.ts";

/** Runs the command after it without a network, and with ports of its own. */
export const ISOLATED = IN_PRIVATE_NETWORK.map((word) => shellWord(word)).join(" ");

export let machine: UserMachine;
let installing: Promise<string> | undefined;
Deno.test.afterAll(() => machine?.bench.dispose());

/** The README's lines, without the one that starts Flotilla. */
export function installCommands(gitUrl: string, readme = "README.md"): string {
  const [lines] = /^.*GIT-URL\n[^]*?(?=^flotilla$)/m.exec(Deno.readTextFileSync(pathOf(readme)))!;
  return lines.replace("GIT-URL", gitUrl);
}

/** Installs the package once for all tests, and returns what npm printed. */
export function install() {
  return installing ??= (async () => {
    machine = new UserMachine();
    return await machine.run(installCommands(await machine.cloneSources()));
  })();
}

export function packageTest(name: string, body: () => Promise<void>) {
  Deno.test({ name, sanitizeOps: false, sanitizeResources: false, fn: () => install().then(body) });
}

/** Starts `flotilla member` in this folder, and then types each command that it prints. */
export async function followPrintedCommands(folder: string, flotilla: string): Promise<void> {
  const newcomer = [
    ...["env", `CHROMIUM=${TEST_BROWSER}`, Deno.execPath(), "run", "-A"],
    ...["--config", pathOf("deno.json"), pathOf("tests/join/printed_commands.ts"), `${flotilla} member`],
  ];

  // The private network has no registry, so a clone's first command downloads its packages outside.
  await machine.run(`mkdir -p ${folder} && cd ${folder} && ${flotilla} member --version
    timeout -s KILL 600 ${ISOLATED} ${newcomer.map(shellWord).join(" ")}
    rm -r default.etcd *.joined.etcd`);
}
