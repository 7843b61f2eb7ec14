// Shows a saved run on the stage, the page's picture of a cluster. The code that replays it is loaded on demand.

import type { Session } from "../session.svelte.ts";

export async function openFile(session: Session, text: string | Promise<string>): Promise<void> {
  const { handle } = session.stage;
  const { loadRunText } = await import("./open_run.ts");
  const loading = loadRunText(await text);
  // This rejects if something else has taken over the stage meanwhile.
  const showRun = await handle.wait(loading);
  showRun(session, handle);
}
