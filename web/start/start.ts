// Starts the page. The real cluster and the scripted one for development both come through here.
// The page, the members, the recorder and the offline copy start in turn: together they would delay the first
// frames.

import { mount } from "svelte";
import { isCrashesPlace } from "../addresses/crashes.ts";
import { languageIn, parameterIn } from "../addresses/place.ts";
import App from "./App.svelte";
import { Page } from "../app/page.svelte.ts";
import type { SessionOptions } from "../watch/state/session.ts";
import { Settings } from "../app/settings.svelte.ts";
import { inNextTask } from "../base/next_task.ts";
import "../kit/style/kit.css";
import { loadPage, loadPlayground } from "./pages.ts";
import { SiteSession } from "./site_session.svelte.ts";

/** After this, the page is drawn without its cluster, so that the other pages can be reached. */
const SPLASH_MS_MAX = 2_000;

/** @param open starts the visitor's own cluster; it is called when a page first asks for that. */
export async function start(open: SessionOptions["open"]): Promise<void> {
  const address = new URL(location.href);
  const page = new Page(new Settings(address, navigator.languages));
  if (parameterIn(address, "lang") && languageIn(address) === null) {
    page.inform(() => page.text.nav.unknownLanguage);
  }
  const site = new SiteSession(page, open);
  const { place } = page.router;
  const showsOwn = place.pageName === "playground" && !isCrashesPlace(place);
  // The router meets the same failure, and shows it.
  if (showsOwn || place.pageName === "run") await prepareWatch(site, showsOwn).catch(() => {});
  await page.settings.ready;
  void page.router.start((place) => loadPage(place, site));
  // Split into two tasks, so that a slow phone can handle touch input between them.
  await new Promise<void>(inNextTask);
  const target = document.getElementById("app")!;
  target.replaceChildren();
  mount(App, { target, props: { site } });
}

/** The splash screen stays until Watch can be drawn whole. */
async function prepareWatch(site: SiteSession, startsOwn: boolean): Promise<void> {
  const [{ session, afterIntro }] = await Promise.all([site.load({ startsOwn }), loadPlayground()]);
  const own = startsOwn ? session.ownCluster.start() : null;
  const parts = startsOwn && session.firstRun.active ? null : afterIntro.load();
  const patience = new Promise((resolve) => setTimeout(resolve, SPLASH_MS_MAX));
  await Promise.race([Promise.allSettled([own, parts]), patience]);
}
