// Serves the page with a run or a log in it, until Ctrl+C.

import { basename } from "node:path";
import process from "node:process";
import { builtSite } from "../../command/site/require_site.js";
import { siteServer } from "../../command/site/site_server.js";
import { HOST, listen } from "../../command/site/serve.js";
import { routes } from "../../routes/admit.js";

/** @returns the address at which the page shows the run; null when the site is not built. */
export async function serveRun(runFile: string): Promise<string | null> {
  return await serveFile(runFile, "run");
}

/** @returns the address at which a page of the site opens this file; null when the site is not built. */
export async function serveFile(
  path: string,
  pageName: "run" | "logs" | "incidents",
): Promise<string | null> {
  const site = builtSite();
  if (site === null) return null;
  const name = basename(path);
  const bytes = Deno.readFileSync(path);
  const type = pageName === "logs" ? "application/octet-stream" : "application/json";
  const headers = { "Content-Type": type, "Cache-Control": "no-store", "X-Content-Type-Options": "nosniff" };
  const server = siteServer(site, {
    routes: routes([["report", `/runs/${name}`, "GET", "own", "cors"]]),
    handle: (_name, _request, response) => response.writeHead(200, headers).end(bytes),
  });
  return `${await listen(server, 0, HOST)}#/${pageName}?file=${encodeURIComponent(name)}`;
}

/** Resolves at Ctrl+C. */
export function untilInterrupted(): Promise<void> {
  return new Promise((resolve) => process.once("SIGINT", () => resolve()));
}
