// Saves a file for the visitor.

/** Real milliseconds for which the file's address stays valid, so that the browser can fetch it. */
const HOLD_MS = 10_000;

/** Hands a file to the browser, which saves it with the other downloads. */
export function saveFile(name: string, type: string, content: string | Uint8Array<ArrayBuffer>): void {
  // Browsers append ".txt" to a text file without an extension, such as Procfile.
  const safe = name.includes(".") ? type : "application/octet-stream";
  const address = URL.createObjectURL(new Blob([content], { type: safe }));
  const link = document.createElement("a");
  link.href = address;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), HOLD_MS);
}
