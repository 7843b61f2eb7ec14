// Code in an address: `#/write/NAME?v=1&n=120&c=…`, where `c` holds the `n` characters, deflated. Code that
// comes this way is shown, and runs only when its reader presses Run.

import { utf8 } from "#core/base/bytes.ts";
import { CODE_LENGTH_MAX } from "./code_record.ts";
import { deflate, inflate } from "#workers/share/deflated.ts";
import { withoutSentence } from "#workers/share/link_text.ts";
import { plainLines } from "../jobs/code_file.ts";

const LINK_VERSION = 1;
/** Some programs truncate longer URLs, so longer code is shared as a file. */
export const CODE_LINK_LENGTH_MAX = 16_000;

export type LinkedCode =
  | { readonly kind: "code"; readonly code: string }
  | { readonly kind: "newer" }
  | { readonly kind: "broken" };

export async function codeQuery(code: string): Promise<URLSearchParams> {
  return new URLSearchParams({
    v: String(LINK_VERSION),
    n: String(code.length),
    c: await deflate(utf8(code)),
  });
}

/** Null for an address without code. */
export async function readCodeQuery(received: URLSearchParams): Promise<LinkedCode | null> {
  const query = withoutSentence(received, ["v", "n", "c"]);
  const packed = query.get("c");
  if (packed === null) return null;
  const version = Number(query.get("v") ?? LINK_VERSION);
  if (version !== LINK_VERSION) return { kind: version > LINK_VERSION ? "newer" : "broken" };
  const bytes = await inflate(packed, CODE_LENGTH_MAX * 3);
  if (bytes === null || bytes.length === 0) return { kind: "broken" };
  const text = new TextDecoder().decode(bytes);
  // Chat programs cut long addresses, and not every browser notices what is missing from deflated bytes.
  const isWhole = text.length === Number(query.get("n")) && text.length <= CODE_LENGTH_MAX;
  return isWhole && !text.includes("\0") ? { kind: "code", code: plainLines(text) } : { kind: "broken" };
}
