// The extras that the page offers. workers/command/extras.js lists them for the command line.

import type { Extra, PageLabels } from "#core/base/extra.ts";
import game from "../extras/game/extra.js";
import graders from "../extras/graders/extra.js";
import incidents from "../extras/incidents/extra.js";
import willItStart from "../extras/will_it_start/extra.js";
import writeRaft from "../extras/write_raft/extra.js";

export const EXTRAS: readonly Extra[] = [game, writeRaft, graders, incidents, willItStart];

/** One label of each extra's page, by the page's name. */
export function extraLabels(language: "en" | "zh", label: keyof PageLabels): Record<string, string> {
  return Object.fromEntries(
    EXTRAS.map(({ page }) => [page.name, page[language][label] ?? page[language].title]),
  );
}
