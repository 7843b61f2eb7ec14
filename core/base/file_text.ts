// Turns the bytes of a user's file into text.

import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";

/**
 * The Encoding Standard's "decode": UTF-8, unless a byte order mark names UTF-16, as in what Windows PowerShell
 * saves. Bytes that do not decode become U+FFFD.
 */
export function fileText(bytes: Uint8Array): string {
  return legacyHookDecode(bytes);
}
