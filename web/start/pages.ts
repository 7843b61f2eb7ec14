// Loads the page of an address. Every page is downloaded when it is first opened.

import { pages as extraPages } from "virtual:extra-pages";
import { download } from "../base/download.ts";
import type { LoadedPage, Part } from "../app/router.svelte.ts";
import { type AddressForm, type Mistake, mistakeIn } from "../addresses/address_form.ts";
import { isCrashesPlace } from "../addresses/crashes.ts";
import { hashOf, type OwnPageName, type Place } from "../addresses/place.ts";
import type { Session } from "../watch/state/session.ts";
import type { SiteSession } from "./site_session.svelte.ts";

export interface PageModule {
  readonly default: Part["component"];
  /** What the page reads from an address. Without this, it takes no parts and no parameters. */
  readonly addressForm?: (place: Place) => AddressForm;
  /** Awaits what the page needs for its first render. It changes nothing: side effects go in `enter`. */
  readonly load?: (place: Place, session: Session) => Partial<LoadedPage> | Promise<Partial<LoadedPage>>;
  /** Takes the place of `load` for an address that needs no session. */
  readonly loadAlone?: () => Promise<Partial<LoadedPage>>;
}

export async function loadPage(place: Place, site: SiteSession): Promise<LoadedPage> {
  const { pageName, path, query } = place;
  if (isCrashesPlace(place)) {
    const [{ default: loadCrashes }, { session }] = await Promise.all([
      download(() => import("../pages/timing/load.ts")),
      site.load(),
    ]);
    return await loadCrashes(place, session);
  }
  if (pageName === "playground") {
    const isKnown = path.length === 0 || path.join() === "timing";
    const mistake = isKnown ? mistakeIn(place, { partCountMax: 1 }) : null;
    if (mistake !== null) return await badAddress(mistake);
    const [Playground, { session, afterIntro }] = await Promise.all([loadPlayground(), site.load()]);
    if (!session.firstRun.active && !afterIntro.isSettled) await afterIntro.load();
    return {
      component: Playground,
      enter: ({ signal }) => {
        session.stageLock.showOwn(signal);
        if (!isKnown) session.page.reportUnknown();
        else if (path.length > 0) session.panels.showTiming();
      },
    };
  }
  if (pageName === "run") {
    const { session, afterIntro, loadRunLink } = await site.load();
    const [{ default: addressForm }, enter, Playground] = await Promise.all([
      download(() => import("../pages/run/address_form.ts")),
      loadRunLink(query, session),
      loadPlayground(),
      afterIntro.load(),
    ]);
    const mistake = mistakeIn(place, addressForm(place));
    if (mistake !== null) return await badAddress(mistake);
    const address = hashOf("run", query);
    return {
      component: Playground,
      enter: (scope) => session.stageLock.resumeLink(scope.signal, address) || enter(scope),
    };
  }
  const [module, loaded] = await Promise.all([
    download(extraPages[pageName] ?? PAGES[pageName as keyof typeof PAGES]),
    needsSession(place) ? site.load() : null,
  ]);
  const mistake = mistakeIn(place, module.addressForm?.(place) ?? {});
  if (mistake !== null) return await badAddress(mistake);
  return {
    component: module.default,
    ...await (loaded ? module.load?.(place, loaded.session) : module.loadAlone?.()),
  };
}

export async function loadPlayground(): Promise<Part["component"]> {
  return (await download(() => import("../watch/layout/Playground.svelte"))).default;
}

/** Sizing and the lists neither show a cluster nor hand one over. */
function needsSession({ pageName, path }: Place): boolean {
  if (pageName === "learn" || pageName === "moments") return path.length > 0;
  return !["lab", "gallery", "possible"].includes(pageName);
}

async function badAddress(mistake: Mistake): Promise<LoadedPage> {
  const { default: component } = await download(() => import("../pages/bad_address/BadAddress.svelte"));
  return { component, props: { mistake } };
}

const PAGES: Record<Exclude<OwnPageName, "playground" | "run">, () => Promise<PageModule>> = {
  learn: () => import("../pages/lessons/LearnPage.svelte"),
  attach: () => import("../pages/attach/AttachPage.svelte"),
  lab: () => import("../pages/sizing/SizingPage.svelte"),
  gallery: () => import("../pages/gallery/GalleryPage.svelte"),
  moments: () => import("../pages/classic_scenarios/MomentsPage.svelte"),
  snapshot: () => import("../pages/snapshot/SnapshotPage.svelte"),
  possible: () => import("../pages/possible/PossiblePage.svelte"),
  setup: () => import("../pages/setup/SetupPage.svelte"),
};
