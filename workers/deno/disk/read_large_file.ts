// Imports none of Node's modules, because `ctl` loads it at its start.

/**
 * The bytes of a file, or a range of them. `Deno.readFileSync` moves them several times, and takes three
 * times as long for a large file.
 */
export function readLargeFile(path: string, from = 0, to = Infinity): Uint8Array<ArrayBuffer> {
  const file = Deno.openSync(path);
  try {
    const bytes = new Uint8Array(Math.max(0, Math.min(to, file.statSync().size) - from));
    file.seekSync(from, Deno.SeekMode.Start);
    let readBytes = 0;
    while (readBytes < bytes.length) {
      const count = file.readSync(bytes.subarray(readBytes));
      if (count === null) break;
      readBytes += count;
    }
    return bytes.subarray(0, readBytes);
  } finally {
    file.close();
  }
}
