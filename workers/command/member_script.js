// @ts-check
// Prints the shell commands with which bin/etcd replaces itself by a member. Node or Deno runs it.

import process from "node:process";
import { denoArguments, environmentOf } from "./deno_arguments.js";
import { findDeno } from "./find_deno.js";
import { requirePackages } from "./packages.js";
import { quote } from "./typed_command.js";

try {
  const isDeno = "Deno" in globalThis;
  if (isDeno) await import("./require_deno.js");
  requirePackages("page");
  const deno = isDeno ? process.execPath : findDeno();
  for (const [name, value] of Object.entries(environmentOf("member"))) {
    console.log(`export ${name}=${quote(value)}`);
  }
  console.log(`exec ${[deno, "run", ...denoArguments("member", deno)].map(quote).join(" ")} "$@"`);
} catch (error) {
  console.error(`etcd (Flotilla): ${error instanceof Error ? error.message : error}`);
  process.exit(1);
}
