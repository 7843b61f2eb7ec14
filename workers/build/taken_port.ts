// What to say when the page's port is taken. A browser keeps its storage for each port, so on another one all of
// the visitor's work would seem to be gone.

import { get } from "node:http";
import { json } from "node:stream/consumers";

/** A server that is still bundling the page answers slowly. */
const ANSWER_MS_MAX = 5_000;
/** Values of `--host` that mean every address. */
const ANY_HOST = ["true", "false", "0.0.0.0", "::"];

/** The page's address, if it is Flotilla that answers there. */
export async function flotillaAt(
  { host, port, base }: { readonly host: string; readonly port: number; readonly base: string | null },
): Promise<string | null> {
  if (port === 0) return null;
  const name = ANY_HOST.includes(host) ? "localhost" : host;
  try {
    const path = `/${base ?? ""}/`.replace(/\/+/g, "/");
    const url = new URL(path, `http://${name.includes(":") ? `[${name}]` : name}:${port}`);
    // The development server shows a page of its own while it bundles, but always serves the public files.
    const manifest = await jsonAt(new URL("manifest.webmanifest", url));
    return (manifest as { short_name?: unknown } | null)?.short_name === "Flotilla" ? url.href : null;
  } catch {
    return null;
  }
}

export function alreadyRunningText(url: string): string {
  return `Flotilla is already running at ${url}, where your browser keeps your work.\n` +
    "To start this copy instead, stop the other one. To run both, choose another port with --port.";
}

export function otherPortText(wanted: number, port: number): string {
  return `Another program has port ${wanted}, so the page is on port ${port}. A browser keeps work for each port:\n` +
    `the lessons, code and clusters from port ${wanted} are not lost, but do not show here.\n` +
    `To get back to them, stop that program and start Flotilla again.`;
}

/** Not `fetch`, which would ask a configured proxy. */
function jsonAt(url: URL): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const request = get(url, { agent: false }, (response) => json(response).then(resolve, reject));
    const timer = setTimeout(() => {
      reject(new Error("no answer"));
      request.destroy();
    }, ANSWER_MS_MAX);
    request.on("error", reject).on("close", () => clearTimeout(timer));
  });
}
