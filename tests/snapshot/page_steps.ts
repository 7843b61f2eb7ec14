// A step that the tests of the snapshot page share.

import { Buffer } from "node:buffer";
import type { Page } from "playwright-core";

export async function give(page: Page, name: string, bytes: Uint8Array): Promise<void> {
  const file = { name, mimeType: "application/octet-stream", buffer: Buffer.from(bytes) };
  await page.locator("main input[type=file]").setInputFiles(file);
}
