// A live region of its own would speak beside the announcer, out of order.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";

const WEB = new URL("../../../web/", import.meta.url);
const COMPONENTS = readdirSync(WEB, { recursive: true, encoding: "utf8" })
  .filter((path) => path.endsWith(".svelte"))
  .map((path) => path.replaceAll("\\", "/"))
  .toSorted();
const MAIN_PAGES = /^(start|shell|embed|puzzles|watch|pages\/(attach|lessons|sizing))\//;

const componentsWith = (pattern: RegExp) =>
  COMPONENTS.filter((path) => pattern.test(readFileSync(new URL(path, WEB), "utf8")));

Deno.test("only a modal dialog has a polite live region of its own", () => {
  const found = componentsWith(/aria-live="(?!off)|role="status"|<output|role="log"(?!\s+aria-live="off")/);

  assert.deepEqual(found, ["palette/SearchDialog.svelte"]);
});

Deno.test("on the main pages, only a field's error is an alert", () => {
  const found = componentsWith(/role="alert"/).filter((path) => MAIN_PAGES.test(path));

  assert.deepEqual(found, [
    "pages/attach/panels/ConnectForm.svelte",
    "pages/attach/panels/KeysPane.svelte",
    "pages/lessons/StepColumn.svelte",
    "pages/sizing/description/FieldNote.svelte",
    "pages/sizing/description/QuantityInput.svelte",
    "watch/parts/actions/PlacementMenu.svelte",
  ]);
});
