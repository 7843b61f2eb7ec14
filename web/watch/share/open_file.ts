// Puts a saved run on the stage. The code that replays it is downloaded only then.

import type { Session } from "../session.svelte.ts";

export async function openFile(session: Session, text: string | Promise<string>): Promise<void> {
  const { handle } = session.stage;
  const { loadRunText } = await import("./open_run.ts");
  const stageRun = await handle.wait(loadRunText(await text));
  stageRun(session, handle);
}
