// `deno task play` reuses a component's compiled code only while its source is the same.

import assert from "node:assert/strict";
import { svelte } from "@sveltejs/vite-plugin-svelte";
import { withCompileCache } from "#web/build/compile_cache_plugin.ts";

Deno.test("Svelte's two compilers are cached in the development server only, by their input", async (test) => {
  for (const name of ["vite-plugin-svelte:compile", "vite-plugin-svelte:compile-module"]) {
    await test.step(name, async () => {
      assert(svelte({ configFile: false }).some((plugin) => plugin.name === name));
      const cacheDir = Deno.makeTempDirSync(), compiled: string[] = [];
      const start = async (code: string, command = "serve") => {
        const handler = (source: string) => (compiled.push(source), { code: source.toUpperCase() });
        const [{ transform }] = withCompileCache([{ name, transform: { handler } }]);
        const context = { environment: { config: { command, cacheDir } } };
        return (await transform.handler.call(context, code, "/A.svelte")).code;
      };
      try {
        const outputs = [await start("a"), await start("a"), await start("b"), await start("b", "build")];
        for (const file of Deno.readDirSync(`${cacheDir}/svelte`)) {
          Deno.truncateSync(`${cacheDir}/svelte/${file.name}`, 10);
        }
        outputs.push(await start("b"));

        assert.deepEqual([outputs.join(""), compiled.join("")], ["AABBB", "abbb"]);
      } finally {
        Deno.removeSync(cacheDir, { recursive: true });
      }
    });
  }
});
