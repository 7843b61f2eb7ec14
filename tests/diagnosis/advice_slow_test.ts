// The search for harmful advice, in modelled histories. advice_soak_test.ts plays thousands more.

import assert from "node:assert/strict";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { search } from "./search.ts";

Deno.test("following the advice keeps every write", async () => {
  assert.deepEqual(await search("mishaps", { first: 10, count: IS_LONG_FORM ? 390 : 40 }), []);
});

Deno.test("starts and restarts in any order are neither stopped nor accused", async () => {
  assert.deepEqual(await search("restarts", { first: 5, count: IS_LONG_FORM ? 55 : 6 }), []);
});

Deno.test("members that were restored again and again with one token do not mix their histories", async () => {
  assert.deepEqual(await search("mishaps", { count: IS_LONG_FORM ? 40 : 10, mishaps: ["restoreSome"] }), []);
});

Deno.test("a peer that has applied more, but lacks the start of a third member, has another history", async () => {
  assert.deepEqual(await search("mishaps", { first: 332, count: 1, mishaps: ["restoreSome"] }), []);
});
