// --cors and --host-whitelist at a listener: which web pages may use it, and the headers that let them read.

import type http from "node:http";
import { Reminders } from "#core/etcd/diagnosis/reminders.ts";
import type { Policy, Refused } from "#workers/routes/admit.js";
import { isListedOrigin, LOCAL } from "#workers/routes/own_host.js";

export interface PageFlags {
  readonly corsOrigins: readonly string[];
  readonly hostWhitelist: readonly string[];
}

/** A reason repeats a header of the request, which can be very long. */
const REASON_LENGTH_MAX = 700;

export const DEFAULT_PAGE_FLAGS: PageFlags = { corsOrigins: [LOCAL], hostWhitelist: [LOCAL] };

/** @param ownUrls where the listener is advertised. */
export function pagePolicy({ corsOrigins, hostWhitelist }: PageFlags, ownUrls: readonly string[]): Policy {
  return { origins: corsOrigins, hosts: hostWhitelist, ownUrls: () => ownUrls, hasFlags: true };
}

/** Lets the page that has sent the request read the response, if --cors lists it. */
export function allowOrigin(
  { origins = [] }: Policy,
  { headers: { origin } }: http.IncomingMessage,
  response: http.ServerResponse,
): void {
  const isOpen = origins.includes("*");
  if (!isOpen && (origin === undefined || !isListedOrigin(origin, origins))) return;
  response.setHeader("Access-Control-Allow-Methods", "POST, GET, OPTIONS, PUT, DELETE");
  response.setHeader("Access-Control-Allow-Origin", isOpen ? "*" : origin!);
  response.setHeader("Access-Control-Allow-Headers", "accept, content-type, authorization");
  if (!isOpen) response.setHeader("Vary", "Origin");
}

/** Logs the advice for a page or a host that is not admitted. A browser hides the response to a preflight from its page. */
export function refusalLog(
  warn: (line: string) => void,
): (refusal: Refused, request: http.IncomingMessage) => void {
  const reminders = new Reminders();
  return ({ status, reason }, { method }) => {
    if (status !== 403 && status !== 421) return;
    const line = `refused a ${method === "OPTIONS" ? "preflight" : "request"}: ${
      reason.slice(0, REASON_LENGTH_MAX)
    }`;
    if (reminders.isDue(line, performance.now())) warn(line);
  };
}
