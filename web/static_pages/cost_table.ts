// The guide's cost table. It brings the simulator with it, so it loads only when it is unfolded.

import { mount } from "svelte";

/** The anchor #cost unfolds it, and the address's query gives its settings. */
export function loadWhenOpened(details: HTMLDetailsElement): void {
  const followAnchor = () => details.open ||= location.hash === "#cost";
  addEventListener("hashchange", followAnchor);
  if (followAnchor()) void load(details);
  else details.addEventListener("toggle", () => load(details), { once: true });
}

async function load(details: HTMLDetailsElement): Promise<void> {
  const target = details.querySelector("figure")!;
  const language = document.documentElement.lang === "en" ? "en" : "zh";
  const table = await import("../pages/sizing/cost/CostTable.svelte").catch(() => null);
  if (table === null) target.textContent = details.dataset["failed"]!;
  else mount(table.default, { target, props: { language, query: new URLSearchParams(location.search) } });
}
