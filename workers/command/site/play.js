// @ts-check
// `flotilla play`: serves the built site on this machine and opens it in the browser.

import { onEndSignal } from "../signals/end_signals.js";
import { openBrowser } from "./open_browser.js";
import { isCheckout } from "../project.js";
import { defineCommand, parseCommand } from "../flags/flags.js";
import { HOST, listen, PORTS, requireFreePort } from "./serve.js";
import { siteServer } from "./site_server.js";
import { requireSite } from "./require_site.js";
import { startCommand, typedCommand } from "../flags/typed_command.js";

/** The port is fixed because browser storage, which holds the saved cluster, is per origin. */
const PORT = 5380;

export const COMMAND = defineCommand({
  name: typedCommand(),
  usage: ["[play] [FLAGS]"],
  about: "Serves the playground on this machine and opens it in the browser, until Ctrl-C.",
  flags: {
    port: { value: "PORT", range: PORTS, default: PORT, help: "port to serve on; 0 takes any free one" },
    host: {
      value: "HOST",
      default: HOST,
      help: "address to serve on; other machines need https to run the playground",
    },
    "no-open": { help: "print the address, and do not open a browser" },
  },
});

/**
 * @param {readonly string[]} args
 * @returns {Promise<number>} the exit code
 */
export async function main(args) {
  const { flags } = parseCommand(COMMAND, args);
  await requireFreePort(flags.port, flags.host);
  const server = siteServer(requireSite(), { host: flags.host, command: typedCommand(), offlineCopy: true });
  const url = await listen(server, flags.port, flags.host);
  console.log(`Flotilla: ${url}`);
  if (isCheckout) {
    console.log(
      `\`${startCommand()}\` has another address, so it keeps its own clusters and lesson progress.`,
    );
  }
  if (!flags["no-open"]) openBrowser(url);
  await new Promise((resolve) => onEndSignal(resolve));
  server.close();
  server.closeAllConnections();
  return 0;
}
