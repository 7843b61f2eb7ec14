// Makes the rows of a static page's fault tolerance table selectable.

import { hydrate } from "svelte";
import FaultToleranceTable from "../pages/sizing/table/FaultToleranceTable.svelte";
import { hashOf } from "../addresses/place.ts";

export function hydrateTable(target: HTMLElement): void {
  const app = target.dataset["app"]!;
  // Released links gave the guide's table settings. Only Sizing can show those.
  const query = new URLSearchParams(location.search);
  if (location.hash === "#cost" && ["up", "links", "shared", "seed"].some((name) => query.has(name))) {
    query.delete("sites");
    return location.replace(app + hashOf("lab", query, ["figures"]));
  }
  hydrate(FaultToleranceTable, {
    target,
    props: { language: document.documentElement.lang === "en" ? "en" : "zh", app },
  });
  target.dataset["hydrated"] = "";
}
