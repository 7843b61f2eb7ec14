// Downloads a component so that a failed download can be tried again.

type Module = { readonly default: unknown };

/** Modules that arrived at a later attempt, by their original URL. */
const recovered = new Map<string, Module>();
let attemptCount = 0;

/**
 * Chromium remembers a failed `import()` until the page is reloaded, so later attempts use another URL.
 * That cannot recover one of the module's own imports, which takes a reload.
 */
export async function download<T extends Module>(load: () => Promise<T>): Promise<T> {
  try {
    return await load();
  } catch (error) {
    const url = isDownloadError(error) ? /https?:\S+\.js$/.exec(error.message)?.[0] : undefined;
    if (url === undefined) throw error;
    const module = recovered.get(url) ?? await import(/* @vite-ignore */ `${url}?attempt=${++attemptCount}`);
    if (!("default" in module)) throw error;
    recovered.set(url, module);
    return module;
  }
}

/** Recognises the messages of Chromium, Firefox, Safari and Vite's preloader. */
export function isDownloadError(error: unknown): error is Error {
  return error instanceof Error &&
    /dynamically imported module|module script|preload CSS/.test(error.message);
}

/** Whether the site's host answers. Otherwise a reload would end on the browser's error page. */
export function isOnline(): Promise<boolean> {
  return fetch(location.pathname, { method: "HEAD", cache: "no-store" }).then(() => true, () => false);
}
