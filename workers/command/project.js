// @ts-check
// Where this copy of Flotilla lies: a checkout, or the package that was built from one.

import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

/**
 * @param {string} path from the root of the checkout or of the package
 */
export function pathOf(path) {
  return fileURLToPath(new URL(`../../${path}`, import.meta.url));
}

/** A checkout runs its sources; the package has them bundled in `lib/`. */
export const isCheckout = existsSync(pathOf("deno.json"));

/** The page's build imports this file too, and is checked without Deno's types. */
const mainModule = String(Reflect.get(globalThis, "Deno")?.mainModule);

/** Whether Deno runs the launcher, and not Node. */
export const isDeno = "Deno" in globalThis;

/** What `./flotilla` and bin/etcd run with Deno. Their parent is the user's shell, and no task runner. */
const SCRIPT_ENTRIES = /\/(without_node|member_script)\.js$/;

/** Whether a task of deno.json started the launcher. */
export const isTask = isCheckout && isDeno && !SCRIPT_ENTRIES.test(mainModule);

/** The built site. */
export const SITE = pathOf("dist");

/** @returns {string} */
export function version() {
  return JSON.parse(readFileSync(pathOf("package.json"), "utf8")).version;
}
