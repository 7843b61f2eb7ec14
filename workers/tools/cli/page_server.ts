// Serves the page for a command that shows something on it: the built site of the package, or the
// development server in a checkout.

import { FLOTILLA } from "#core/base/command_name.ts";
import type { Language } from "#core/base/language.ts";
import { viteArguments } from "../../command/commands.js";
import { isCheckout, pathOf } from "../../command/project.js";
import { requireSite } from "../../command/site/require_site.js";
import { HOST, listen } from "../../command/site/serve.js";
import { siteServer } from "../../command/site/site_server.js";
import { whileWaiting } from "../../deno/process/notices.ts";
import { killOnExit } from "./reaper.ts";

export interface ServedPage {
  /** Ends with a slash. */
  readonly url: string;
  close(): void;
}

const STARTING = { en: "Waiting for the page's server to start", zh: "正在等待页面服务器启动" };

/** @param served the URL of a page that is already being served, or "" to start a server. */
export async function servePage(served: string, language: Language = "en"): Promise<ServedPage> {
  if (served !== "") return { url: served.endsWith("/") ? served : `${served}/`, close: () => {} };
  if (isCheckout) return await whileWaiting(serveSources(), () => console.error(STARTING[language]));
  const server = siteServer(requireSite(), { command: FLOTILLA });
  return { url: await listen(server, 0, HOST), close: () => server.close().closeAllConnections() };
}

async function serveSources(): Promise<ServedPage> {
  const child = new Deno.Command(Deno.execPath(), {
    args: viteArguments("serve"),
    cwd: pathOf(""),
    env: { NO_COLOR: "1" },
    stdin: "null",
    stdout: "piped",
    stderr: "piped",
  }).spawn();
  void child.status.then(killOnExit(child.pid, "TERM"));
  let text = "";
  const stderr = new Response(child.stderr).text();
  const reader = child.stdout.pipeThrough(new TextDecoderStream()).getReader();
  for (;;) {
    const { value, done } = await reader.read();
    text += value ?? "";
    // deno-lint-ignore no-control-regex -- the colours of a terminal begin with a control character
    const url = /Local:\s+(http:\/\/\S+)/.exec(text.replace(/\x1b\[\d*m/g, ""))?.[1];
    if (url !== undefined || done) {
      // Show the server's stderr only if it failed to start. Its warnings are of no use to users.
      if (url === undefined) console.error((await stderr).trimEnd());
      void drain(reader);
      return { url: url ?? "(npm start)", close: () => end(child) };
    }
  }
}

async function drain(reader: ReadableStreamDefaultReader<string>): Promise<void> {
  while (!(await reader.read()).done);
}

function end(child: Deno.ChildProcess): void {
  try {
    child.kill("SIGTERM");
  } catch {
    // It has ended already, by the same Ctrl-C.
  }
}
