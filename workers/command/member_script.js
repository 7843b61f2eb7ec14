// @ts-check
// Prints the shell commands with which bin/etcd replaces itself by a member, or with the argument "flotilla",
// those for `./flotilla member`. Node or Deno runs it.

import process from "node:process";
import { commandBesideEtcd } from "./flags/typed_command.js";
import { prepare, shellScript } from "./launch.js";
import { isDeno } from "./project.js";

const isFlotilla = process.argv[2] === "flotilla";

try {
  if (isDeno) await import("./install/require_deno.js");
  const member = prepare("member", []);
  if (!isFlotilla) member.env.FLOTILLA_COMMAND = commandBesideEtcd();
  // The member outlives its shell, even one that another subcommand has started.
  member.env.FLOTILLA_ORPHAN_SIGNAL = "";
  console.log(shellScript(member));
} catch (error) {
  const name = isFlotilla ? "flotilla" : "etcd (Flotilla)";
  console.error(`${name}: ${error instanceof Error ? error.message : error}`);
  process.exit(1);
}
