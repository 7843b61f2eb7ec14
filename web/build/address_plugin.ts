// Delays printing the URL of `deno task play` until the page is bundled. An earlier visitor would get Vite's
// waiting page, whose animation takes CPU from the bundler.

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
        // Stop waiting after a build error, so that the page can show it.
        while (bundle?.hasBuildOutput === false && !hasFailed) await setTimeout(20);
        return server;
      };
    },
  };
}
