// For `deno task play`: the address is printed when the page is bundled. A visitor who came earlier would see a waiting page
// of Vite's, whose animation takes the processor from the bundler.

import { setTimeout } from "node:timers/promises";
import type { Plugin } from "vite";

export function addressWhenBundled(): Plugin {
  let hasFailed = false;
  return {
    name: "address-when-bundled",
    apply: "serve",
    buildEnd: (error) => void (hasFailed = error !== undefined),
    renderError: () => void (hasFailed = true),
    configureServer(server) {
      const { listen } = server;
      server.listen = async (...values) => {
        await listen(...values);
        const bundle = server.environments.client.bundledDev;
        // After an error the page shows it, and waits for the edit that mends it.
        while (bundle?.hasBuildOutput === false && !hasFailed) await setTimeout(20);
        return server;
      };
    },
  };
}
