// Hands generated files to "Will it start?". They travel in memory, since they may hold secrets.

import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { EXTRA_PAGE_NAMES, hashOf } from "#web/addresses/place.ts";

interface FilesToCheck {
  readonly text: string;
  readonly release: SetupRelease;
}

const PAGE_NAME = "will-it-start";

/** Null in a site without that extra. */
export const CHECK_HASH: string | null = EXTRA_PAGE_NAMES.includes(PAGE_NAME) ? hashOf(PAGE_NAME) : null;

let offered: FilesToCheck | null = null;

export function offerFiles(files: FilesToCheck): void {
  offered = files;
}

export function takeOfferedFiles(): FilesToCheck | null {
  const files = offered;
  offered = null;
  return files;
}
