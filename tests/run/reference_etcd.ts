// The etcd release that the simulator follows.

import { existsSync } from "node:fs";

const CACHE = Deno.env.get("XDG_CACHE_HOME") ?? `${Deno.env.get("HOME")}/.cache`;
export const REFERENCE_ETCD = Deno.env.get("FLOTILLA_ETCD_REFERENCE") ??
  `${CACHE}/flotilla/etcd-reference/usr/bin/etcd`;

export function referenceTest(name: string, fn: (test: Deno.TestContext) => Promise<void>): void {
  const ignore = !existsSync(REFERENCE_ETCD);
  if (ignore) console.log(`skipped; run ".ci/newer-etcd reference", or set FLOTILLA_ETCD_REFERENCE: ${name}`);
  Deno.test({ name, ignore, fn });
}
