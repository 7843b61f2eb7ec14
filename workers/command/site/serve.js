// @ts-check
// Opens a server's port, or says in one line why that is not possible.

import { createServer } from "node:http";

/** Where the page is served unless another address is named. */
export const HOST = "127.0.0.1";
export const PORTS = /** @type {const} */ ([0, 65_535]);

/**
 * @param {import("node:http").Server} server
 * @param {number} port
 * @param {string} host
 * @returns {Promise<string>} the page's address
 * @throws {Error} with what to do where the port cannot be taken
 */
export function listen(server, port, host) {
  return new Promise((resolve, reject) => {
    server.once(
      "error",
      (/** @type {NodeJS.ErrnoException} */ error) => reject(new Error(listenProblem(error, port, host))),
    );
    server.listen(port, host, () => {
      const address = /** @type {import("node:net").AddressInfo} */ (server.address());
      // For a wildcard address, print the loopback URL, which browsers treat as a secure context.
      const isAny = address.address === "0.0.0.0" || address.address === "::";
      const name = isAny ? HOST : address.family === "IPv6" ? `[${address.address}]` : address.address;
      resolve(`http://${name}:${address.port}/`);
    });
  });
}

/**
 * Throws as `listen` would, so that a command finds its port taken before it spends time on a build.
 *
 * @param {number} port
 * @param {string} host
 */
export async function requireFreePort(port, host) {
  const server = createServer();
  await listen(server, port, host);
  await new Promise((resolve) => server.close(resolve).closeAllConnections());
}

/**
 * @param {NodeJS.ErrnoException} error
 * @param {number} port
 * @param {string} host
 */
export function listenProblem({ code, message }, port, host) {
  switch (code) {
    case "EADDRINUSE":
      return `port ${port} is taken; choose another one with --port, or --port 0 for any free one`;
    case "EACCES":
      return `port ${port} needs privileges; choose one above 1023 with --port`;
    case "EADDRNOTAVAIL":
    case "EAI_AGAIN":
    case "ENOTFOUND":
      return `${host} is not an address of this machine; omit --host, or use 0.0.0.0 for all interfaces`;
    default:
      return `cannot serve on ${host}:${port}: ${message}`;
  }
}
