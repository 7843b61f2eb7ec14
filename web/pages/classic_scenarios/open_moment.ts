// Builds the link that opens a classic scenario ("moment") at its pause, with the later actions still to
// play.

import { MOMENTS, scriptedRun } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { fileOf } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { runQuery } from "#workers/share/run_link.ts";

/**
 * The query behind `#/run?` for this moment, including its name; null when there is no such moment.
 * @throws BuildError when the core no longer plays the moment as it was written.
 */
export async function classicScenarioQuery(slug: string): Promise<URLSearchParams | null> {
  const moment = MOMENTS.find((known) => known.slug === slug);
  if (moment === undefined) return null;
  const run = scriptedRun(moment);
  const query = await runQuery({ ...fileOf(run), actions: run.actions });
  query.set("m", slug);
  return query;
}
