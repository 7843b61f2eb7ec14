// The address by which a command on this machine tells the page what to connect to.

import { isLoopback } from "./endpoints.ts";

/** Both this page and the address must be on this machine: a link must not make the page call other hosts. */
export function isLocalCommand(url: string | null): url is string {
  return /^http:\/\/127\.0\.0\.1:\d{1,5}\/[0-9a-f]{32}$/.test(url ?? "") && isLoopback(location.hostname);
}
