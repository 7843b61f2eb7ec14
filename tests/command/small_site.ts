// A page with a script, a lazy chunk and a public file, for the clones of new_clone.ts. Each names its version.

import assert from "node:assert/strict";
import { stripVTControlCharacters } from "node:util";
import type { MemberProcess } from "#workers/tools/local_members/member_process.ts";

/** Unlike the default of new_clone.ts, it has the plugins that write to the clone, and copies public files. */
const VITE_CONFIG = `import { svelte } from "@sveltejs/vite-plugin-svelte";
  import { devServer } from "#web/build/dev_server_plugin.ts";
  export default {
    root: "web",
    base: "./",
    publicDir: "small",
    plugins: [svelte({ configFile: false }), devServer()],
    build: { outDir: "../dist", emptyOutDir: true },
  };`;

/** The script that gives a clone this version of the site. */
export function writeVersion(version: string): string {
  return `mkdir -p web/small; echo '${VITE_CONFIG}' > vite.config.ts
    echo '<head><script type="module" src="./small.js"></script></head>' > web/index.html
    echo 'console.log("version ${version}"); import("/lazy.js");' > web/small.js
    echo 'console.log("version ${version}");' > web/lazy.js
    echo '"version ${version}"' > web/small/public.txt`;
}

export async function addressOf(server: MemberProcess): Promise<string> {
  const address = /http:\/\/[\w.]+:(\S{0,4}\d)+\S{0,5}\//;
  await server.printed(address);
  // Vite prints the port in bold.
  return stripVTControlCharacters(address.exec(server.output)![0]);
}

/** Loads what a new visitor would load from a built site. */
export async function assertServesVersion(url: string, version: string): Promise<void> {
  const scriptUrl = new URL(/src="([^"]+)"/.exec(await textAt(url))![1]!, url);
  const script = await textAt(scriptUrl);
  const lazy = await textAt(new URL(/lazy-[\w-]+\.js/.exec(script)![0], scriptUrl));
  const publicFile = await textAt(new URL("public.txt", url));
  for (const text of [script, lazy, publicFile]) assert.equal(/version (\w+)/.exec(text)?.[1], version, url);
}

export async function textAt(url: string | URL): Promise<string> {
  const response = await fetch(url);
  const text = await response.text();
  assert.equal(response.status, 200, String(url));
  return text;
}
