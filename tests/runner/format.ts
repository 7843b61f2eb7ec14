// `./flotilla format`: components with Prettier, and the rest with `deno fmt`.

import { existsSync, statSync } from "node:fs";
import { defineCommand, expect, runTool } from "#workers/tools/cli/tool.ts";

const COMMAND = defineCommand({
  name: "./flotilla format",
  usage: ["[FILE | FOLDER …]"],
  about: "Formats these files, or everything.",
  operandsMax: Infinity,
  flags: {},
});
const PRETTIER = "run -A node_modules/prettier/bin/prettier.cjs --write --cache --log-level warn".split(" ");

await runTool(COMMAND, async ({ operands }) => {
  const paths = operands.length > 0 ? operands : ["."];
  for (const path of paths) expect(existsSync(path), `there is no file or folder "${path}"`);
  const isComponent = (path: string) => path.endsWith(".svelte");
  const components = paths.map((path) => statSync(path).isDirectory() ? `${path}/**/*.svelte` : path).filter(
    isComponent,
  );
  return await deno(["fmt", "-q", "--permit-no-files"], paths.filter((path) => !isComponent(path))) ||
    await deno([...PRETTIER, "--no-error-on-unmatched-pattern"], components);
});

async function deno(args: readonly string[], paths: readonly string[]): Promise<number> {
  if (paths.length === 0) return 0;
  return (await new Deno.Command(Deno.execPath(), { args: [...args, ...paths] }).spawn().status).code;
}
