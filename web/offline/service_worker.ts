// Keeps one complete version of the site in this browser, so that it opens without a network. A new version
// is fetched beside the old one and waits until the visitor asks for it. The old files stay while other tabs
// are open, so a page never loses the files it was built with. Plain pages, such as the guide, come from the network when there is one, so
// corrections arrive at once. A plugin in `web/build` builds this script separately and defines the two constants
// below.

/** Every file of this version, relative to the site's folder. A page has the name of its folder. */
declare const SITE_FILES: readonly string[];
/** Identifies this version: a hash of its files. */
declare const SITE_VERSION: string;

/** The part of the service worker API that is used here. The page's type settings cover only windows. */
interface WorkerScope {
  readonly registration: { readonly scope: string };
  readonly clients: { claim(): Promise<void>; matchAll(): Promise<readonly unknown[]> };
  skipWaiting(): Promise<void>;
  addEventListener<Name extends keyof WorkerEvents>(
    name: Name,
    listener: (event: WorkerEvents[Name]) => void,
  ): void;
}
interface Extendable {
  waitUntil(work: Promise<unknown>): void;
}
interface WorkerEvents {
  install: Extendable;
  activate: Extendable;
  message: Extendable & { readonly data: unknown };
  fetch: { readonly request: Request; respondWith(response: Promise<Response>): void };
}

const worker = globalThis as unknown as WorkerScope;
// Caches belong to the origin, and one host may serve two copies of Flotilla from two folders, so the name
// includes the folder.
const prefix = `flotilla ${worker.registration.scope} `;
const cacheName = prefix + SITE_VERSION;

worker.addEventListener("install", (event) => event.waitUntil(fetchAll()));
worker.addEventListener("activate", (event) => event.waitUntil(takeOver()));
worker.addEventListener("message", (event) => {
  if (event.data === "takeOver") void worker.skipWaiting();
  if (event.data === "opened") event.waitUntil(dropUnused());
});
worker.addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.method !== "GET" || !request.url.startsWith(worker.registration.scope)) return;
  event.respondWith(answer(request));
});

/** Number of files fetched at the same time. More would slow down the page that is open meanwhile. */
const FETCH_CONCURRENCY = 3;

/** Fetches all files or fails: if one file is missing, the previous version stays in place. */
async function fetchAll(): Promise<void> {
  const cache = await caches.open(cacheName);
  const files = SITE_FILES.values();
  const lanes = Array.from({ length: FETCH_CONCURRENCY }, async () => {
    // All lanes share one iterator, so each file is fetched once.
    for (const file of files) await keep(file, cache);
  });
  await Promise.all(lanes);
}

async function keep(file: string, cache: Cache): Promise<void> {
  const url = new URL(file, worker.registration.scope).href;
  // An asset's name contains its hash, so any stored copy will do. Other files bypass the HTTP cache, which
  // could hold those of an older version.
  const response = file.startsWith("assets/")
    ? await caches.match(url) ?? await fetch(url)
    : await fetch(url, { cache: "reload" });
  if (!response.ok) throw new Error(`${file} is answered ${response.status}`);
  // A browser does not accept a redirected response as a page. The copy carries no record of the redirect.
  const copy = new Response(await response.blob(), { headers: response.headers });
  await cache.put(url, copy);
}

/** Older versions that stay for the tabs that were opened with them. */
const OLDER_COUNT_MAX = 3;

async function takeOver(): Promise<void> {
  await dropOlder(OLDER_COUNT_MAX);
  await worker.clients.claim();
}

/** A page of this version has opened. If it is the only one, nothing needs an older version. */
async function dropUnused(): Promise<void> {
  if ((await worker.clients.matchAll()).length === 1) await dropOlder(0);
}

/** Caches are listed in the order of their creation. Those after this version's belong to a waiting one. */
async function dropOlder(keptCount: number): Promise<void> {
  const names = (await caches.keys()).filter((name) => name.startsWith(prefix));
  const older = names.slice(0, Math.max(names.indexOf(cacheName), 0));
  await Promise.all(older.reverse().slice(keptCount).map((name) => caches.delete(name)));
}

/** How long a plain page waits for the network before the stored copy is shown. */
const NETWORK_WAIT_MS = 4_000;

async function answer(request: Request): Promise<Response> {
  const { origin, pathname, search } = new URL(request.url);
  const url = request.mode === "navigate" ? origin + pathname.replace(/\/index\.html$/, "/") : request.url;
  const cache = await caches.open(cacheName);
  // A tab of an older version asks for that version's assets, which the server may not have any more.
  const stored = await cache.match(url) ??
    (url.startsWith(`${worker.registration.scope}assets/`) ? await caches.match(url) : undefined);
  if (stored === undefined) {
    // A server redirects a folder's name to the folder, and so must the copy.
    const isFolder = request.mode === "navigate" && await cache.match(`${url}/`) !== undefined;
    return isFolder ? Response.redirect(`${url}/${search}`) : await fetch(request);
  }
  if (request.mode !== "navigate" || url === worker.registration.scope) return stored;
  const fresh = await Promise.race([
    fetch(request, { cache: "no-cache" }).catch(() => null),
    new Promise<null>((resolve) => setTimeout(resolve, NETWORK_WAIT_MS, null)),
  ]);
  return fresh !== null && fresh.status < 500 ? fresh : stored;
}
