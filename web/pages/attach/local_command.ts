// The address by which a command on this machine tells the page what to connect to.

import { type Endpoint, isLoopback, readEndpoints } from "./endpoints.ts";

/** Both this page and the address must be on this machine: a link must not make the page call other hosts. */
export function isLocalCommand(url: string | null): url is string {
  return /^http:\/\/127\.0\.0\.1:\d{1,5}\/[0-9a-f]{32}$/.test(url ?? "") && isLoopback(location.hostname);
}

/** The members that the user gave to `cluster view`; null if it has ended. */
export async function endpointsToView(url: string): Promise<readonly Endpoint[] | null> {
  try {
    const endpoints = readEndpoints((await (await fetch(`${url}/cluster`)).json()).endpoints.join());
    return "kind" in endpoints ? null : endpoints;
  } catch {
    return null;
  }
}
