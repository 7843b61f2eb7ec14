// @ts-check
// `flotilla class`: serves the projector's page on this machine, and a page for phones where the teacher
// says. The projector runs the clusters; this process only relays between it and the phones.

import { networkInterfaces } from "node:os";
import { lanAddresses } from "./lan_address.js";
import { phoneServer } from "./phone_server.js";
import { projectorServer } from "./projector_server.js";
import { Relay } from "./relay.js";
import { onEndSignal } from "../../../workers/command/signals/end_signals.js";
import { openBrowser } from "../../../workers/command/site/open_browser.js";
import { defineCommand, expect, parseCommand } from "../../../workers/command/flags/flags.js";
import { typedCommand } from "../../../workers/command/flags/typed_command.js";
import { HOST, listen, PORTS, requireFreePort } from "../../../workers/command/site/serve.js";
import { requireSite } from "../../../workers/command/site/require_site.js";

const PORT = 5381;

export const COMMAND = defineCommand({
  name: `${typedCommand()} class`,
  usage: ["[--lan | --host HOST] [FLAGS]"],
  about: "Lets a class play Raft, with a page for the projector and a phone for each member, until Ctrl-C.",
  flags: {
    lan: { help: "let phones join at this computer's address in the local network" },
    host: { value: "HOST", help: "let phones join at this address, on a computer that has several" },
    port: { value: "PORT", range: PORTS, default: PORT, help: "port for the phones; 0 takes any free one" },
    "no-open": { help: "print the projector's address, and do not open a browser" },
  },
  notes: `Without --lan or --host, only browsers on this computer can join, which is enough for a rehearsal.
The projector's page is only ever served to this computer.`,
});

/**
 * @param {readonly string[]} args
 * @returns {Promise<number>} the exit code
 */
export async function main(args) {
  const { host, port, opens } = settingsOf(args);
  await requireFreePort(port, host);
  const { relay, projectorUrl, close } = await openClass({ site: requireSite(), host, port });
  console.log(`Projector: ${projectorUrl}`);
  console.log(`Phones:    ${relay.address}  code ${relay.code}`);
  if (relay.isLocal) console.log("Only this computer can join. With --lan, phones in the local network can.");
  if (opens) openBrowser(projectorUrl);
  await new Promise((resolve) => onEndSignal(resolve));
  close();
  return 0;
}

/** @param {{ site: import("../../../workers/command/site/site_files.js").Site, host: string, port: number }} where */
export async function openClass({ site, host, port }) {
  const relay = new Relay();
  const [phones, projector] = [phoneServer(relay, host), projectorServer(relay, site)];
  const close = () => {
    relay.close();
    for (const server of [phones, projector]) {
      server.close();
      server.closeAllConnections();
    }
  };
  try {
    relay.address = await listen(phones, port, host);
    return { relay, projectorUrl: `${await listen(projector, 0, HOST)}#/play/hall?key=${relay.key}`, close };
  } catch (error) {
    close();
    throw error;
  }
}

/** @param {readonly string[]} args */
function settingsOf(args) {
  const { lan, host, port, "no-open": noOpen } = parseCommand(COMMAND, args).flags;
  expect(!lan || host === null, "give --lan or --host, not both");
  // Reject wildcard addresses: the projector must show one that phones can connect to.
  expect(
    !/^[0.:]*$/.test(host ?? HOST),
    "phones need a specific address; use --lan, or name one with --host",
  );
  return { host: lan ? lanAddress() : host ?? HOST, port, opens: !noOpen };
}

function lanAddress() {
  const [first, ...others] = lanAddresses(networkInterfaces());
  if (first === undefined) {
    throw new Error(
      "this computer has no private IPv4 address; join the room's network, or name an address with --host",
    );
  }
  for (const { name, address } of others) {
    console.log(`If phones cannot join, try --host ${address} (${name}).`);
  }
  return first.address;
}
