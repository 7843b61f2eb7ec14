/// <reference lib="dom" />
// Drives a tab in this process, with the names of Playwright's `Page`. Virtual time passes only while a test
// awaits one of these calls. What needs a browser, such as boxes, screenshots or routes, is missing on purpose.

import assert from "node:assert/strict";
import { join } from "node:path";
import { type UserEvent, userEvent } from "@testing-library/user-event";
import { DomLocator } from "./locator.ts";
import type { Tab } from "./tab.ts";
import type { Device } from "./window.ts";

/** In virtual time. */
const STEP_MS_MAX = 60_000;
const ROUND_TRIP_MS = 5;
const POLL_MS_MAX = 160;

/** The codes of the keys that the library's keyboard lacks. */
const CODES: Readonly<Record<string, string>> = {
  ",": "Comma",
  ".": "Period",
  "/": "Slash",
  "?": "Slash",
  "[": "BracketLeft",
  "]": "BracketRight",
  "-": "Minus",
  "=": "Equal",
  "+": "Equal",
  "`": "Backquote",
};

export class DomPage {
  readonly tab: Tab;
  readonly #document = new DomLocator(this, "page", (scope) => [scope]);
  #user: { readonly document: Document; readonly user: UserEvent } | null = null;

  #downloads: string | null = null;

  constructor(tab: Tab) {
    this.tab = tab;
  }

  close(): void {
    this.tab.close();
    if (this.#downloads !== null) Deno.removeSync(this.#downloads, { recursive: true });
  }

  locator = this.#document.locator.bind(this.#document);
  getByRole = this.#document.getByRole.bind(this.#document);
  getByText = this.#document.getByText.bind(this.#document);
  getByLabel = this.#document.getByLabel.bind(this.#document);
  waitForSelector = (selector: string, options?: object) => this.locator(selector).first().waitFor(options);
  click = (selector: string) => this.locator(selector).first().click();

  readonly keyboard = {
    /** @param chord such as "x", "Enter", "Shift+Tab" or "Shift+Digit1". */
    press: (chord: string) => {
      const keys = chord.replace("ControlOrMeta", "Control").split(/\+(?=.)/), last = keys.pop()!;
      const key = last === "Space"
        ? " "
        : keys.includes("Shift") && last.length === 1
        ? last.toUpperCase()
        : last;
      const held = keys.map((name) => `{${name}>}`).join(""),
        released = keys.map((name) => `{/${name}}`).join("");
      const pressed = /^(Digit|Key).$/.test(key) ? `[${key}]` : key.length > 1 ? `{${key}}` : escaped(key);
      return this.act((user) => user.keyboard(held + pressed + released));
    },
    type: async (text: string) => {
      for (const key of text) await this.keyboard.press(key === "\n" ? "Enter" : key);
    },
    insertText: (text: string) => this.act((user) => user.paste(text)),
  };

  /** Media queries follow the size. Boxes do not. */
  setViewportSize = (size: Device["viewport"]) => this.act(() => this.tab.resize(size));

  /** The next download, or the next line of `console.log`. Time passes until it comes. */
  async waitForEvent(kind: "download" | "console") {
    if (kind === "console") {
      const lines: string[] = [];
      this.tab.onLog = (line) => lines.push(line);
      const line = await this.until("a line in the console", () => lines[0]);
      return { text: () => line };
    }
    assert.equal(kind, "download", "only a browser has this event");
    const saved: [string, Promise<Response>][] = [];
    this.tab.onDownload = (name, url) => saved.push([name, fetch(url)]);
    const [name, response] = await this.until("a download", () => saved[0]);
    const path = join(this.#downloads ??= Deno.makeTempDirSync(), name);
    await Deno.writeFile(path, await (await response).bytes());
    return { suggestedFilename: () => name, path: () => Promise.resolve(path) };
  }

  // --- Navigating

  url = (): string => this.tab.history.url.href;
  title = () => this.evaluate(() => document.title);
  goto = (url: string) => this.act(() => this.tab.history.navigate(url));
  goBack = () => this.act(() => this.tab.history.go(-1));
  goForward = () => this.act(() => this.tab.history.go(1));
  reload = () => this.evaluate(() => location.reload()).then(() => this.roundTrip());

  async waitForURL(wanted: RegExp | ((url: URL) => boolean)): Promise<void> {
    const isThere = () => wanted instanceof RegExp ? wanted.test(this.url()) : wanted(this.tab.history.url);
    await this.until(`the address ${wanted}`, isThere);
  }

  // --- Running code in the page

  async evaluate<T>(run: (value: never) => T, value?: unknown): Promise<Awaited<T>> {
    await this.roundTrip();
    return await this.call(run, value) as Awaited<T>;
  }

  async waitForFunction(holds: (value: never) => unknown, value?: unknown) {
    const result = await this.until(String(holds), () => this.#inPage(holds)(value));
    return { jsonValue: () => Promise.resolve(result) };
  }

  /** Calls a function with the page's globals, and lets time pass until its result is there. */
  call(run: (...values: never[]) => unknown, ...values: unknown[]): Promise<unknown> {
    return this.tab.loop.settle(Promise.resolve(this.#inPage(run)(...values)));
  }

  #inPage(run: unknown): (...values: unknown[]) => unknown {
    const measures = /getBoundingClientRect|IntersectionObserver|(scroll|client|offset)(Width|Height)/.exec(
      `${run}`,
    );
    assert(typeof run === "function" && !measures, `only a browser can run this: ${`${run}`.slice(0, 200)}`);
    return new Function("globals", `with (globals) return ${run}`)(this.tab.globals);
  }

  // --- Time

  roundTrip = (): Promise<void> => this.tab.loop.pass(ROUND_TRIP_MS);
  waitForTimeout = (ms: number): Promise<void> => this.tab.loop.pass(ms);

  /** Lets time pass until `read` gives a truthy value. */
  async until<T>(
    what: string | (() => string),
    read: () => T,
  ): Promise<Exclude<Awaited<T>, false | undefined>> {
    const { loop } = this.tab, limitMs = loop.nowMs + STEP_MS_MAX;
    for (let waitMs = ROUND_TRIP_MS; loop.nowMs < limitMs; waitMs = Math.min(2 * waitMs, POLL_MS_MAX)) {
      await loop.pass(waitMs);
      const value = await read();
      if (value) return value as never;
    }
    throw new Error(`waited in vain for ${typeof what === "string" ? what : what()}`);
  }

  /** Does what a user does, and lets the page react. */
  async act(action: (user: UserEvent) => unknown): Promise<void> {
    const { document } = this.tab.window;
    if (this.#user?.document !== document) this.#user = { document, user: userOf(document) };
    await action(this.#user.user);
    await this.roundTrip();
  }
}

function userOf(document: Document): UserEvent {
  const letters = [..."abcdefghijklmnopqrstuvwxyz"].flatMap((key) =>
    [key, key.toUpperCase()].map((key) => ({ key, code: `Key${key.toUpperCase()}` }))
  );
  const named =
    "Enter Escape Tab Backspace Delete Home End PageUp PageDown ArrowUp ArrowDown ArrowLeft ArrowRight";
  const keyboardMap = [
    ...letters,
    ...[..."0123456789"].map((key) => ({ key, code: `Digit${key}` })),
    ...Object.entries({ ...CODES, " ": "Space" }).map(([key, code]) => ({ key, code })),
    ...named.split(" ").map((key) => ({ key, code: key })),
    ...["Shift", "Control", "Alt", "Meta"].map((key) => ({ key, code: `${key}Left` })),
  ];
  return userEvent.setup({ document, keyboardMap, delay: null, pointerEventsCheck: 0, applyAccept: false });
}

/** The library reads a bracket as the start of a key's name. */
function escaped(key: string): string {
  return key.replace(/[{[]/, "$&$&");
}
