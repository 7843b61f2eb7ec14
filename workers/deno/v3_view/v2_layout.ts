// Where the v2 store lies among the member's keys. v2/ writes there, and v3 clients are kept out.

import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import type { KvStore } from "#core/member/kv/kv_store.ts";

/** Of all keys of the v2 store, including its users. */
export const V2_PREFIX = "__v2__/";
export const V2_AUTH_PREFIX = `${V2_PREFIX}a/`;
/** The key after that prefix which holds "true" while v2 authentication is on. */
export const ENABLED = "enabled";

export function hasV2Authentication(kv: KvStore): boolean {
  const enabled = kv.keyValueAt(utf8(V2_AUTH_PREFIX + ENABLED), kv.revision);
  return enabled !== null && fromUtf8(enabled.value) === "true";
}
