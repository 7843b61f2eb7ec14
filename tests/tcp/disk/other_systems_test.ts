// Systems that lack what Linux has: folders that can be synced, a shell, glibc, some of the signals.

import assert from "node:assert/strict";
import { syncDirectory } from "#workers/deno/disk/files.ts";
import { onSignal } from "#workers/deno/process/signals.ts";

const failing = (code: string) => () => Promise.reject(Object.assign(new Error(code), { code }));

Deno.test("directory syncs are skipped where they are unsupported, and other errors are reported", async () => {
  let isClosed = false;
  const unsyncable = { sync: failing("EINVAL"), close: () => void (isClosed = true) };

  await syncDirectory("x", () => Promise.resolve(unsyncable), false);
  await syncDirectory("x", failing("EACCES"), true);

  assert(isClosed);
  await assert.rejects(syncDirectory("x", failing("EACCES"), false), /EACCES/);
  await assert.rejects(syncDirectory("x", failing("EIO"), true), /EIO/);
});

Deno.test("signals that the platform does not support are skipped", () => {
  onSignal(["SIGNOSUCH" as Deno.Signal], () => {});
});
