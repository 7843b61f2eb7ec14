// What the development server does differently from a build, and from Vite's defaults.

import type { Plugin } from "vite";
import { isWritable, privateFolder } from "../../workers/build/writable.ts";
import { pathOf } from "../../workers/command/project.js";
import { IN_CLONE } from "../../workers/command/flags/typed_command.js";

/** Where Vite and its plugins write by default. */
const CACHE = pathOf("node_modules/.vite");

export function devServer(): Plugin {
  return {
    name: "dev-server",
    apply: "serve",
    config: ({ cacheDir = CACHE }) => ({
      // Only a clone runs this server, so its page prints the commands for a clone.
      define: { FLOTILLA_COMMAND: JSON.stringify(IN_CLONE) },
      cacheDir: isWritable(cacheDir) ? cacheDir : privateFolder(),
    }),
    configureServer({ middlewares }) {
      // Vite would open any file in the user's editor, for any web page that asks. Its router ignores case.
      middlewares.use((request, response, next) => {
        if (!/__open-in-editor/i.test(request.url ?? "")) return next();
        response.writeHead(404).end();
      });
    },
  };
}
