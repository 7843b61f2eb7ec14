// Firefox and WebKit as Debian ships them, behind one small interface. Puppeteer drives Firefox by WebDriver
// BiDi, and Selenium drives WebKitGTK by WebDriver, on an X display of its own.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import process from "node:process";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { disablePainting, FRAME_MS, throttleFrames } from "./browser_context.ts";
import { findProgram, isFile } from "./programs.ts";

export interface Tab {
  open(url: string): Promise<void>;
  resize(size: Readonly<Record<"width" | "height", number>>): Promise<void>;
  /** Runs a function in the page. Its arguments and its result are JSON. */
  evaluate<A extends unknown[], R>(run: (...args: A) => R, ...args: A): Promise<Awaited<R>>;
  /** Uncaught errors and console errors so far. */
  readonly errors: string[];
  close(): Promise<void>;
}

export interface Engine {
  readonly name: string;
  readonly programs: readonly string[];
  /** @param home an empty folder for the browser's files. */
  start(home: string): Promise<Tab>;
}

export const ENGINES: readonly Engine[] = [
  { name: "Firefox", programs: ["firefox-esr"], start: (home) => startFirefox(home).then(unpainted) },
  {
    name: "WebKit",
    programs: ["WebKitWebDriver", "Xvfb"],
    start: (home) => startWebKit(home).then(unpainted),
  },
];

const WINDOW = { width: 1280, height: 800 };
const STEP_MS_MAX = 120_000;

/** Firefox stays off the network. */
const FIREFOX_PREFERENCES = {
  "app.normandy.enabled": false,
  "browser.region.network.url": "",
  "datareporting.policy.dataSubmissionEnabled": false,
  "datareporting.usage.uploadEnabled": false,
  "dom.push.connection.enabled": false,
  "extensions.systemAddon.update.enabled": false,
  "media.gmp-manager.updateEnabled": false,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "network.trr.mode": 5,
  "services.settings.server": "data:,#remote-settings-dummy/v1",
  "toolkit.telemetry.enabled": false,
};

/** A short visit needs no spare process, few frames, and optimized code only where it runs very often. */
const FIREFOX_SAVINGS = {
  "browser.newtabpage.enabled": false,
  "dom.ipc.processPrelaunch.enabled": false,
  "javascript.options.ion.threshold": 15_000,
  "layout.frame_rate": 20,
};

const callOf = (run: unknown, args: unknown[]) => `(async () => (${run})(...${JSON.stringify(args)}))()`;

/** As in Chromium, a loaded page is laid out at a lower frame rate, and not painted. */
function unpainted(tab: Tab): Tab {
  const calmDown = async () => {
    await tab.evaluate(disablePainting);
    // A new hash keeps the document, whose frames are throttled already.
    const isNative = await tab.evaluate(() => String(requestAnimationFrame).includes("[native code]"));
    if (isNative) await tab.evaluate(throttleFrames, FRAME_MS);
  };
  return { ...tab, open: (url) => tab.open(url).then(calmDown) };
}

async function startFirefox(home: string): Promise<Tab> {
  const { launch } = await import("puppeteer-core");
  const browser = await launch({
    browser: "firefox",
    executablePath: findProgram("firefox-esr")!,
    env: { ...process.env, HOME: home },
    userDataDir: home,
    extraPrefsFirefox: { ...FIREFOX_PREFERENCES, ...FIREFOX_SAVINGS },
    defaultViewport: WINDOW,
    timeout: STEP_MS_MAX,
  });
  const page = await browser.newPage();
  page.setDefaultTimeout(STEP_MS_MAX);
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(error.message));
  page.on("console", (line) => line.type() === "error" && errors.push(line.text()));
  return {
    open: async (url) => void await page.goto(url),
    resize: (size) => page.setViewport(size),
    evaluate: (run, ...args) => page.evaluate(callOf(run, args)),
    errors,
    close: () => browser.close(),
  };
}

async function startWebKit(home: string): Promise<Tab> {
  const { Builder } = await import("selenium-webdriver");
  const display = spawn("Xvfb", ["-displayfd", "1", "-screen", "0", "1600x1100x24", "-nolisten", "tcp"], {
    stdio: ["ignore", "pipe", "ignore"],
  });
  const [number] = await once(display.stdout, "data");
  const [port] = freePorts(1)[0]!;
  // In a process group of its own, so that the browser's processes end with it.
  const server = spawn("WebKitWebDriver", [`--port=${port}`, "--host=127.0.0.1"], {
    detached: true,
    env: {
      ...process.env,
      DISPLAY: `:${String(number).trim()}`,
      HOME: home,
      XDG_RUNTIME_DIR: home,
      NO_AT_BRIDGE: "1",
      LIBGL_ALWAYS_SOFTWARE: "1",
      JSC_useFTLJIT: "0",
      WEBKIT_DISABLE_COMPOSITING_MODE: "1",
    },
  });
  const close = async () => {
    const ended = [once(server, "exit"), once(display, "exit")];
    process.kill(-server.pid!, "SIGKILL");
    display.kill();
    await Promise.all(ended);
  };
  const errors: string[] = [];
  for (const stream of [server.stdout, server.stderr]) {
    stream.on("data", (bytes) => errors.push(...String(bytes).match(/^.*CONSOLE.*ERROR.*$/gm) ?? []));
  }
  try {
    const url = `http://127.0.0.1:${port}`;
    await eventually("WebKit's driver", () => fetch(`${url}/status`).then((got) => got.text(), () => null));
    const driver = await new Builder().usingServer(url).withCapabilities({
      browserName: "MiniBrowser",
      "webkitgtk:browserOptions": {
        binary: readdirSync("/usr/lib").map((abi) => `/usr/lib/${abi}/webkit2gtk-4.1/MiniBrowser`).find(
          isFile,
        ),
        args: ["--automation", "--enable-write-console-messages-to-stdout=true"],
      },
    }).build();
    await driver.manage().window().setRect(WINDOW);
    await driver.manage().setTimeouts({ script: STEP_MS_MAX });
    return {
      open: (url) => driver.get(url),
      resize: async (size) => void await driver.manage().window().setRect(size),
      evaluate: (run, ...args) => driver.executeScript(`return ${callOf(run, args)}`),
      errors,
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}
