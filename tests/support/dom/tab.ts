/// <reference lib="dom" />
// One browser tab in this process: the real page and its workers in a DOM library, on the simulated event loop
// of ../simulated_tab. Storage lasts until the tab is closed, so a test can reload.

import { Buffer } from "node:buffer";
import { createHash } from "node:crypto";
import { compileFunction } from "node:vm";
import { Storage } from "happy-dom";
import { Prng } from "#core/base/prng.ts";
import { channelGlobals, Port } from "../simulated_tab/channels.ts";
import type { Delays } from "../simulated_tab/delays.ts";
import { EventLoop, Realm, type Task } from "../simulated_tab/event_loop.ts";
import { TabStorage } from "../simulated_tab/storage.ts";
import { stubGlobals } from "../stub_globals.ts";
import { type Bundle, PAGE_ENTRY, SCRIPT_FILE } from "./bundle.ts";
import { SessionHistory } from "./session_history.ts";
import { loadShared, SHARED_VARIABLE } from "./shared_modules.ts";
import { indexRules, type RuleIndex } from "./styles.ts";
import { type Device, domGlobalsOf, type DomWindow, openWindow } from "./window.ts";

export const SITE_URL = "http://127.0.0.1/";
/** As in the browser tests. A simulated run falls behind if frames are more than 120 ms apart. */
const FRAME_MS = 80;
const EPOCH_MS = 1_700_000_000_000;

type Globals = Record<string, unknown>;
type Entries = Readonly<Record<string, () => Promise<unknown>>>;

interface Chance {
  /** Of the page's random numbers. */
  readonly seed: number;
  readonly delays: Delays;
}

/** The compiled script and its styles, which all tabs of a process share. */
export class Site {
  readonly rules: RuleIndex;
  readonly #code: string;
  readonly #sharedModules: Globals;
  #compiled: { readonly names: readonly string[]; run(...globals: unknown[]): Entries } | null = null;

  static async open(bundle: Bundle): Promise<Site> {
    return new Site(bundle, await loadShared(bundle.sharedPaths));
  }

  private constructor({ code, css }: Bundle, sharedModules: Globals) {
    this.#code = code;
    this.#sharedModules = sharedModules;
    this.rules = indexRules(css);
  }

  /** The first call must be for a page, whose globals include the names of a worker's. */
  start(entry: string, globals: Globals): Promise<unknown> {
    const names = Object.keys(globals), source = `${this.#code}\nreturn entries;`;
    this.#compiled ??= {
      names,
      run: compileFunction(source, [SHARED_VARIABLE, ...names], { filename: SCRIPT_FILE }) as never,
    };
    return this.#compiled.run(
      this.#sharedModules,
      ...this.#compiled.names.map((name) => globals[name]),
    )[entry]!();
  }
}

export class Tab {
  readonly loop: EventLoop;
  readonly history = new SessionHistory({
    onHashChange: () => this.#dispatchLater("hashchange"),
    onLoad: () => void this.loop.after(0, () => this.#load(), this.loop.browser),
  });
  /** Uncaught errors and console errors, of the page and its workers. */
  readonly complaints: string[] = [];
  onDownload: (name: string, url: string) => void = () => {};
  /** There is no network, unless a test answers the page's requests here. */
  onFetch: (url: string, init: RequestInit) => Promise<Response> = () =>
    Promise.reject(new TypeError("Failed to fetch"));
  onLog: (line: string) => void = () => {};
  clipboard = "";
  /** Added to the start of each worker, as on a busy machine. */
  workerDelayMs = 0;
  window!: DomWindow;
  /** What the page sees as `globalThis`. */
  globals!: Globals;
  readonly #site: Site;
  readonly #workers: Realm[] = [];
  #device: Device;
  readonly #shared: Globals;
  readonly #localStorage = new Storage();
  readonly #sessionStorage = new Storage();
  readonly #stubs: Disposable;

  constructor(site: Site, device: Device, { seed, delays }: Chance) {
    this.#site = site;
    this.#device = device;
    this.loop = new EventLoop(delays);
    const { setImmediate, ...storage } = new TabStorage(this.loop).globals();
    const channels = channelGlobals(this.loop);
    this.#shared = {
      ...this.#clocks(),
      ...this.#chance(seed),
      ...channels,
      ...storage,
      ...this.#services(channels),
    };
    // The IndexedDB library reads this global itself.
    this.#stubs = stubGlobals({ setImmediate });
    addEventListener("unhandledrejection", this.#onUncaught);
    addEventListener("error", this.#onUncaught);
    this.#load();
  }

  close(): void {
    this.#unload();
    this.#stubs[Symbol.dispose]();
    removeEventListener("unhandledrejection", this.#onUncaught);
    removeEventListener("error", this.#onUncaught);
  }

  resize(viewport: Device["viewport"]): void {
    this.#device = { ...this.#device, viewport };
    Object.assign(this.globals, { innerWidth: viewport.width, innerHeight: viewport.height });
    this.window.happyDOM.setViewport(viewport);
  }

  readonly #onUncaught = (event: Event): void => {
    event.preventDefault();
    const error = (event as PromiseRejectionEvent).reason ?? (event as ErrorEvent).error;
    this.complaints.push(`uncaught: ${error?.stack ?? error}`);
  };

  #unload(): void {
    this.loop.page.end();
    void this.window?.happyDOM.close();
  }

  #load(): void {
    this.#unload();
    const { loop, history } = this, realm = loop.page = new Realm();
    const window = this.window = openWindow(history.url.href, this.#device, this.#site.rules);
    const { setTimeout, clearTimeout, requestAnimationFrame, cancelAnimationFrame } = this.#shared;
    Object.assign(window, { setTimeout, clearTimeout, requestAnimationFrame, cancelAnimationFrame });
    window.addEventListener("click", (event) => this.#followLink(event));
    window.addEventListener("download", ({ detail: { download, href } }) => this.onDownload(download, href));
    this.globals = withSelf({
      ...this.#shared,
      ...domGlobalsOf(window),
      ...history.globals(),
      localStorage: this.#localStorage,
      sessionStorage: this.#sessionStorage,
      postMessage() {},
      // Tests poll the console API before the real one has loaded.
      flotilla: { leader: () => null, members: () => [], run: () => ({}) },
    });
    Object.assign(this.globals, { window: this.globals, parent: this.globals, top: this.globals });
    if (history.url.href === "about:blank") return;
    if (history.url.pathname !== "/") throw new Error(`only a browser can open ${history.url}`);
    const { flotilla: _, ...globals } = this.globals;
    loop.within(realm, () => this.#site.start(PAGE_ENTRY, globals));
    this.#dispatchLater("load");
  }

  #dispatchLater(type: string): void {
    const { window } = this;
    this.loop.after(0, () => window.dispatchEvent(new window.Event(type)), this.loop.page);
  }

  #followLink(event: MouseEvent): void {
    const link = (event.target as Element).closest?.("a[href]:not([target], [download])");
    if (link && !event.defaultPrevented) this.history.navigate(link.getAttribute("href")!);
  }

  /** The workers that have not been terminated. */
  get workers(): readonly Realm[] {
    return this.#workers.filter(({ isAlive }) => isAlive);
  }

  #startWorker(path: string): Port {
    const { loop } = this, realm = new Realm(), outside = new Port(loop), inside = outside.entangle();
    loop.realm.onEnd.push(() => realm.end());
    this.#workers.push(realm);
    const globals = withSelf({
      ...this.#shared,
      location: this.globals.location,
      addEventListener: inside.addEventListener.bind(inside),
      removeEventListener: inside.removeEventListener.bind(inside),
      postMessage: inside.postMessage.bind(inside),
    });
    loop.after(
      this.workerDelayMs + loop.delays.workerStartMs(),
      () => this.#site.start(path, globals),
      realm,
    );
    return Object.assign(outside, { terminate: () => realm.end() });
  }

  #clocks(): Globals {
    const { loop } = this,
      timers = loop.globals() as { setTimeout(run: () => void, ms: number): Task } & Globals;
    const nowMs = () => EPOCH_MS + Math.floor(loop.nowMs);
    const timeoutSignal = (ms: number) => {
      const controller = new AbortController();
      timers.setTimeout(() => controller.abort(new DOMException("Signal timed out.", "TimeoutError")), ms);
      return controller.signal;
    };
    return {
      ...timers,
      performance: { timeOrigin: EPOCH_MS, now: () => loop.nowMs, mark() {} },
      requestAnimationFrame: (draw: (nowMs: number) => void) =>
        timers.setTimeout(() => draw(loop.nowMs), FRAME_MS - loop.nowMs % FRAME_MS),
      cancelAnimationFrame: timers.clearTimeout,
      requestIdleCallback: (run: () => void) => timers.setTimeout(run, 1),
      cancelIdleCallback: timers.clearTimeout,
      AbortSignal: new Proxy(AbortSignal, {
        get: (_, name) => name === "timeout" ? timeoutSignal : Reflect.get(AbortSignal, name),
      }),
      Date: new Proxy(Date, {
        construct: (_, values) => Reflect.construct(UtcDate, values.length > 0 ? values : [nowMs()]),
        get: (_, name) => name === "now" ? nowMs : Reflect.get(Date, name),
      }),
    };
  }

  /**
   * Seeded, so that a test has the same first leader every time. Each source has its own generator: Comlink
   * draws an ID for every call, which must not change the next cluster's seed.
   */
  #chance(seed: number): Globals {
    const [values, uuids, fractions] = [new Prng(seed), new Prng(seed), new Prng(seed)];
    const getRandomValues = (array: Uint8Array) => array.set(array.map(() => values.nextUint32())) ?? array;
    // The real digest ends on another thread, at no fixed moment of the virtual time.
    const digest = async (name: string, bytes: Uint8Array) =>
      Uint8Array.from(createHash(name.replace("-", "")).update(bytes).digest()).buffer;
    return {
      crypto: { getRandomValues, randomUUID: () => `${uuids.nextUint32()}`, subtle: { digest } },
      Math: Object.create(Math, {
        ...Object.getOwnPropertyDescriptors(Math),
        random: { value: () => fractions.nextUint32() / 2 ** 32 },
      }),
    };
  }

  #services({ navigator }: Globals): Globals {
    const { locale } = this.#device, startWorker = this.#startWorker.bind(this), ignore = () => {};
    const complain = (kind: string) => (...parts: Error[]) =>
      this.complaints.push(`${kind}: ${parts.map((part) => part?.stack ?? part).join(" ")}`);
    return {
      Deno: undefined,
      process: undefined,
      isSecureContext: true,
      reportError: complain("uncaught"),
      console: new Proxy(
        { error: complain("console"), log: (...parts: unknown[]) => this.onLog(parts.join(" ")) },
        { get: (methods, name) => Reflect.get(methods, name) ?? ignore },
      ),
      fetch: (url: string, init: RequestInit = {}) =>
        String(url).startsWith("data:") ? inlinedAsset(String(url)) : this.onFetch(url, init),
      navigator: {
        ...navigator as object,
        language: locale,
        languages: [locale],
        platform: "Linux",
        userAgent: "",
        hardwareConcurrency: 2,
        clipboard: {
          writeText: (text: string) => Promise.resolve(void (this.clipboard = text)),
          readText: () => Promise.resolve(this.clipboard),
        },
      },
      Worker: function (path: string) {
        return startWorker(path);
      },
    };
  }
}

/** The visitor lives in UTC, so that transcripts are the same in every time zone. */
class UtcDate extends Date {
  override toLocaleTimeString(locale?: string, options?: Intl.DateTimeFormatOptions): string {
    return super.toLocaleTimeString(locale, { timeZone: "UTC", ...options });
  }
}

/** The script has the site's assets as `data:` URLs. The runtime's own `fetch` would read them in real time. */
function inlinedAsset(url: string): Promise<Response> {
  const base64 = url.slice(url.indexOf(",") + 1);
  return Promise.resolve(new Response(Buffer.from(base64, "base64")));
}

/** Makes the object its own `globalThis`. What it lacks is the runtime's. */
function withSelf(own: Globals): Globals {
  const globals: Globals = new Proxy(own, {
    get: (_, name) => Reflect.get(name in own ? own : globalThis, name),
  });
  return Object.assign(globals, { globalThis: globals, self: globals });
}
