/// <reference lib="dom" />
// A page whose time passes only in fixed steps, and whose random numbers come from a seed. Between two steps, all
// that takes real time comes to an end: downloads, imports, storage, jobs, scrolling and animations.

import type { BrowserContext, Page, Route } from "playwright-core";
import { HOST_CHANNEL } from "#workers/browser/live/cluster_registry.ts";
import { HOST_LOCK } from "#workers/browser/live/locks.ts";
import { disablePainting } from "../../support/browser_context.ts";
import { setTimeout as sleep } from "node:timers/promises";

const START_TIME = Date.UTC(2030, 0, 1);
/** A simulated run falls behind if its frames are more than 120 ms apart. */
const STEP_MS = 100;
const LOADING_STEPS_MAX = 100;
const DOWNLOAD_MS_MAX = 10_000;
const REPORTED_IMPORT = `function reportedImport(url) {
  const loading = import(url);
  globalThis.awaitAtRest?.(loading);
  return loading;
}`;

export interface PausedPage {
  readonly page: Page;
  /** Lets one step of time pass. */
  tick(): Promise<void>;
  /** Lets time pass until a page has opened. */
  untilOpen(): Promise<void>;
}

/** @param isLive false gives the page a simulated cluster, as in a second tab. Live members have clocks of their own. */
export async function openPausedPage(
  context: BrowserContext,
  { seed, isLive }: { readonly seed: number; readonly isLive: boolean },
): Promise<PausedPage> {
  await context.addInitScript(disablePainting);
  await context.addInitScript(seedRandomNumbers, seed);
  await context.addInitScript(defineRest, !isLive);
  await context.route(/\/assets\/(?!.*_worker-).*\.js$/, reportImports);
  if (!isLive) await context.addInitScript(poseAsHost, { channel: HOST_CHANNEL, lock: HOST_LOCK });
  await context.clock.install({ time: START_TIME - 60_000 });
  await context.clock.pauseAt(START_TIME);
  const page = await context.newPage(), downloads = new Set<Promise<unknown>>();
  page.on("request", (request) => {
    const ended = request.response().then((response) => response?.finished()).catch(() => {});
    // A request that a navigation interrupts may never report its end.
    downloads.add(Promise.race([ended, sleep(DOWNLOAD_MS_MAX, null, { ref: false })]));
  });

  const rest = async () => {
    do {
      const waiting = [...downloads];
      downloads.clear();
      await Promise.all(waiting);
      await page.evaluate(() => Reflect.get(globalThis, "comeToRest")?.());
    } while (downloads.size > 0);
  };
  const tick = async () => {
    await context.clock.fastForward(STEP_MS);
    await rest();
  };
  const isOpen = () =>
    page.evaluate(() => !!document.querySelector("main") && !document.querySelector("[data-navigating]"));
  const untilOpen = async () => {
    await rest();
    for (let count = 0; page.url().startsWith("http") && !await isOpen(); count++) {
      if (count === LOADING_STEPS_MAX) throw new Error("the page does not open");
      await tick();
    }
  };
  return { page, tick, untilOpen };
}

/** A module is compiled after its download has ended, and no event says when it has run. */
async function reportImports(route: Route): Promise<void> {
  const source = await (await fetch(route.request().url())).text();
  const changed = source.replaceAll(/\bimport\((?=[`"]\.\/)/g, "reportedImport(");
  if (changed === source) return await route.fallback();
  await route.fulfill({ contentType: "text/javascript", body: `${changed}\n${REPORTED_IMPORT}` });
}

/** Runs in the page. */
function seedRandomNumbers(seed: number): void {
  let state = seed;
  const next = () => state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
  crypto.getRandomValues = (numbers) => {
    for (const at of numbers.keys()) numbers[at] = next();
    return numbers;
  };
}

/** Runs in the page. */
function poseAsHost({ channel: name, lock }: Record<"channel" | "lock", string>): void {
  const { postMessage } = BroadcastChannel.prototype;
  BroadcastChannel.prototype.postMessage = function (data) {
    if (this.name !== name) postMessage.call(this, data);
    else if (data === "ask") this.dispatchEvent(new MessageEvent("message", { data: "alive" }));
  };
  void navigator.locks?.request(lock, () => new Promise(() => {}));
}

/** Runs in the page, before its clock is replaced. */
function defineRest(awaitsWorkers: boolean): void {
  const JOB_MS_MAX = 5_000;
  const realFrame = requestAnimationFrame.bind(globalThis), realTimeout = setTimeout.bind(globalThis);
  let isRestless = false;
  new MutationObserver(() => isRestless = true).observe(document, { subtree: true, childList: true });
  addEventListener("scroll", () => isRestless = true, true);

  // A call to a worker and its result have the same ID.
  const calls = new Map<string, Worker>(), { postMessage, terminate } = Worker.prototype;
  Worker.prototype.postMessage = function (message, ...rest) {
    if (awaitsWorkers && message?.id) {
      calls.set(message.id, this);
      // A long job never ends for the page, so that its result cannot arrive at a different step each time.
      realTimeout(() => calls.has(message.id) && this.terminate(), JOB_MS_MAX);
    }
    this.addEventListener("message", endCall);
    postMessage.call(this, message, ...rest);
  };
  Worker.prototype.terminate = function () {
    for (const [id, worker] of calls) if (worker === this) calls.delete(id);
    terminate.call(this);
  };
  function endCall({ data }: MessageEvent): void {
    isRestless ||= calls.delete(data?.id);
  }

  let pendingCount = 0;
  const awaitAtRest = (work: Promise<unknown>) => {
    pendingCount += 1;
    work.catch(() => {}).then(() => [pendingCount, isRestless] = [pendingCount - 1, true]);
  };
  Object.assign(globalThis, { awaitAtRest });

  for (const [owner, method] of [[IDBFactory, "open"], [IDBDatabase, "transaction"]] as const) {
    const begin = owner.prototype[method];
    owner.prototype[method] = function (...parameters) {
      const work = begin.apply(this, parameters), { promise, resolve } = Promise.withResolvers();
      awaitAtRest(promise);
      for (const type of method === "open" ? ["success", "error", "blocked"] : ["complete", "abort"]) {
        work.addEventListener(type, resolve);
      }
      return work;
    };
  }

  Reflect.set(globalThis, "comeToRest", async () => {
    do {
      isRestless = false;
      for (const animation of document.getAnimations()) {
        if (animation.playState !== "running") continue;
        if (animation.effect?.getComputedTiming().endTime === Infinity) animation.pause();
        else animation.finish();
      }
      await new Promise(realFrame);
      await new Promise(realFrame);
    } while (isRestless || calls.size > 0 || pendingCount > 0 || document.fonts.status === "loading");
  });
}
