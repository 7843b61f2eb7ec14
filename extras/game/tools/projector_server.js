// @ts-check
// The projector's loopback server: the site, and two requests that need the class's key.
//
//   POST /relay/events    a line of JSON for each phone that comes, goes or answers
//   POST /relay/screens   [[phone, screen], …]

import { siteServer } from "../../../workers/command/site/site_server.js";
import { readBody } from "./read_body.js";
import { GAME_ROUTES } from "./routes.js";

const SCREENS_BYTES_MAX = 1 << 20;

/**
 * @param {import("./relay.js").Relay} relay
 * @param {import("../../../workers/command/site/site_files.js").Site} site
 * @returns {import("node:http").Server} not listening yet
 */
export function projectorServer(relay, site) {
  return siteServer(site, {
    routes: GAME_ROUTES.projector,
    async handle(name, request, response) {
      if (request.headers.authorization !== `Bearer ${relay.key}`) return void response.writeHead(401).end();
      if (name === "events") {
        response.writeHead(200, { "Content-Type": "application/x-ndjson", "Cache-Control": "no-store" });
        return void response.on(
          "close",
          relay.connect((event) => response.write(`${JSON.stringify(event)}\n`)),
        );
      }
      try {
        relay.show(new Map(JSON.parse(await readBody(request, SCREENS_BYTES_MAX) ?? "")));
        response.writeHead(204).end();
      } catch {
        response.writeHead(400).end();
      }
    },
  });
}
