// Starts the page. The real cluster and the scripted one for development both come through here.
// The page, the members, the recorder and the offline copy start in turn: together they would delay the first
// frames.

import { mount } from "svelte";
import { isCrashesPlace } from "../addresses/crashes.ts";
import { languageIn, parameterIn } from "../addresses/place.ts";
import App from "./App.svelte";
import { installConsole } from "../watch/layout/console/console.ts";
import { Page } from "../app/page.svelte.ts";
import { createSession, type SessionOptions } from "../watch/state/session.ts";
import { Settings, storedSetting } from "../app/settings.svelte.ts";
import { inNextTask } from "../base/next_task.ts";
import "../kit/style/kit.css";
import { loadPage } from "./pages.ts";
import { afterIntro } from "../watch/layout/after_intro.svelte.ts";

/** After this, the page is drawn without its cluster, so that the other pages can be reached. */
const SPLASH_MS_MAX = 2_000;

/** @param open starts the visitor's own cluster; it is called when a page first asks for that. */
export async function start(open: SessionOptions["open"]): Promise<void> {
  const address = new URL(location.href);
  const page = new Page(new Settings(address, navigator.languages));
  if (parameterIn(address, "lang") && languageIn(address) === null) {
    page.inform(() => page.text.nav.unknownLanguage);
  }
  const session = createSession(page, { open, isFirstVisit: storedSetting("seen") === null });
  const { place } = page.router;
  const showsOwn = place.pageName === "playground" && !isCrashesPlace(place);
  // The playground shows the reason if its cluster does not start.
  const own = showsOwn ? session.ownCluster.start().catch(() => {}) : null;
  const canWait = own === null ? place.pageName !== "run" : session.firstRun.active;
  const parts = canWait ? null : afterIntro.load();
  const patience = new Promise((resolve) => setTimeout(resolve, SPLASH_MS_MAX));
  await Promise.all([Promise.race([Promise.all([own, parts]), patience]), page.settings.ready]);
  void page.router.start((place) => loadPage(place, session));
  // Scripts take the console's presence to mean that the cluster is there.
  if (own === null) installConsole(session);
  else void own.then(() => installConsole(session));
  // Split into two tasks, so that a slow phone can handle touch input between them.
  await new Promise<void>(inNextTask);
  const target = document.getElementById("app")!;
  target.replaceChildren();
  mount(App, { target, props: { page, session } });
}
