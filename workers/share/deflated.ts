// Compresses bytes for use in a URL: raw deflate, then base64url.

import { base64Decode, base64Encode } from "@bufbuild/protobuf/wire";
import { concatBytes } from "#core/base/bytes.ts";

export async function deflate(bytes: Uint8Array): Promise<string> {
  const stream = new Blob([bytes as BlobPart]).stream().pipeThrough(new CompressionStream("deflate-raw"));
  return base64Encode(new Uint8Array(await new Response(stream).arrayBuffer()), "url");
}

/** Reverses `deflate`. Returns null if the input is invalid or expands beyond `lengthMax`. */
export async function inflate(packed: string, lengthMax: number): Promise<Uint8Array | null> {
  try {
    const reader = new Blob([base64Decode(packed) as BlobPart]).stream().pipeThrough(
      new DecompressionStream("deflate-raw"),
    ).getReader();
    const parts: Uint8Array[] = [];
    let length = 0;
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return concatBytes(parts);
      parts.push(value);
      length += value.length;
      if (length > lengthMax) {
        await reader.cancel();
        return null;
      }
    }
  } catch {
    return null;
  }
}
