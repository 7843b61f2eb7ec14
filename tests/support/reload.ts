/// <reference lib="dom" />
// Reloads a page after its pending IndexedDB writes finish. A test reloads sooner after its last step than
// any visitor can.

import type { Page } from "playwright-core";
import type { RecordPlace } from "#workers/browser/record_store.ts";

export async function reloadWhenStored(page: Page, place: RecordPlace): Promise<void> {
  await page.evaluate(async ({ database, table }) => {
    const resultOf = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve, reject) => {
        request.onsuccess = () => resolve(request.result);
        request.onerror = () => reject(request.error);
      });
    const opened = await resultOf(indexedDB.open(database));
    // A transaction waits for those that began to write before it. The page begins its next write only then.
    for (let turn = 0; turn < 3; turn++) await resultOf(opened.transaction(table).objectStore(table).count());
    opened.close();
  }, place);
  await page.reload();
}
