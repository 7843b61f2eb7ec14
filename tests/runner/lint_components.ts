// Lints the components' scripts with `deno lint`, which cannot read .svelte files. Each script is copied to a
// file of its own, at its original lines. Svelte's checker covers the markup.

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import denoJson from "../../deno.json" with { type: "json" };

/** A script's variables may be used, or assigned, in its markup alone. */
const RULES_OFF = [
  ...denoJson.lint.rules.exclude,
  "no-unused-vars",
  "prefer-const",
  "verbatim-module-syntax",
];

const folder = Deno.makeTempDirSync({ prefix: "flotilla-lint-" });
for (const root of ["web", "extras", "tests/golden"]) {
  for (const name of readdirSync(root, { recursive: true, encoding: "utf8" })) {
    if (!name.endsWith(".svelte")) continue;
    const path = join(root, name), source = readFileSync(path, "utf8");
    for (const { 1: attributes, 2: code, index } of source.matchAll(/^<script([^>]*)>([^]*?)^<\/script>/gm)) {
      const copy = join(folder, `${path}${/\bmodule\b/.test(attributes!) ? ".module" : ""}.ts`);
      mkdirSync(dirname(copy), { recursive: true });
      writeFileSync(copy, source.slice(0, index).replace(/[^\n]/g, "") + code);
    }
  }
}
const args = ["lint", "-q", "--no-config", `--rules-exclude=${RULES_OFF}`];
const { code, stderr } = await new Deno.Command(Deno.execPath(), { args, cwd: folder }).output();
const copies = new RegExp(`\\S*flotilla-lint-\\w+[\\\\/](\\S+\\.svelte)(\\.module)?\\.ts`, "g");
console.error(new TextDecoder().decode(stderr).replace(copies, "$1").trimEnd());
Deno.removeSync(folder, { recursive: true });
Deno.exit(code);
