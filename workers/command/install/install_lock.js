// @ts-check
// Lets one process at a time install a clone's packages. Node cannot lock a file, so the lock is a folder,
// whose modification time its holder keeps updating.

import { mkdirSync, rmSync, statSync, utimesSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { pathOf } from "../project.js";

const LOCK = pathOf(".cache/installing");
const TOUCH_MS = 500;
/** A lock that has not been touched for this long belongs to a process that was killed. */
const ABANDONED_MS = 10_000;
const READ_ONLY = "this clone is read-only, so its packages cannot be installed; " +
  "ask its owner to run ./flotilla install:page, or work in a clone of your own";

/** @param {() => Promise<void>} work */
export async function withInstallLock(work) {
  await takeLock().catch((error) => {
    throw ["EACCES", "EPERM", "EROFS"].includes(error.code) ? new Error(READ_ONLY) : error;
  });
  const timer = setInterval(() => utimesSync(LOCK, new Date(), new Date()), TOUCH_MS);
  try {
    await work();
  } finally {
    clearInterval(timer);
    rmSync(LOCK, { recursive: true, force: true });
  }
}

async function takeLock() {
  mkdirSync(pathOf(".cache"), { recursive: true });
  if (tryLock()) return;
  console.error("Waiting for another command to install the packages…");
  while (!tryLock()) await delay(TOUCH_MS);
}

function tryLock() {
  const touchedMs = statSync(LOCK, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
  // The time can lie in the future after the system's clock has been set back.
  const isAbandoned = Math.abs(Date.now() - touchedMs) > ABANDONED_MS;
  if (isAbandoned) rmSync(LOCK, { recursive: true, force: true });
  try {
    mkdirSync(LOCK);
    return true;
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === "EEXIST") return false;
    throw error;
  }
}
