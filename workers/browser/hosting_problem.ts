/// <reference lib="dom" />
// Checks whether a cluster can run in this tab.

import { reasonOf } from "#core/base/reason.ts";
import type { HostingProblem } from "./cluster.ts";

/**
 * The first missing feature of this browser; null when it has all. Whether the browser allows storage shows
 * only when a database is opened.
 */
export function findHostingProblem(): HostingProblem | null {
  if (typeof Worker === "undefined") return "noWorkers";
  if (typeof indexedDB === "undefined") return "noIndexedDb";
  if (typeof BroadcastChannel === "undefined") return "noBroadcastChannel";
  if (navigator.locks === undefined) return isSecureContext ? "noLocks" : "plainHttp";
  return null;
}

/** Derives the problem from an error of the browser's storage; null for any other error. */
export function hostingProblemOf(error: unknown): HostingProblem | null {
  if (reasonOf(error).kind === "storageSilent") return "storageSilent";
  if (!(error instanceof DOMException)) return null;
  return error.name === "QuotaExceededError" ? "quota" : "noIndexedDb";
}
