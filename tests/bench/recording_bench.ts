// The length of a recording's link, and the time to open it, beside a link that holds only its last moment.
// Then the same for simulated runs, which are replayed whole however long they are.

import { RunBuilder } from "#core/cluster/timeline/classic_scenarios/run_builder.ts";
import { fileOf } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { sharedRun } from "#web/watch/state/sharing/shared_run.ts";
import { readRunQuery, runQuery, stateQuery } from "#workers/share/run_link.ts";
import { ordinaryUse } from "../player/ordinary_use.ts";
import { opened, storyOf } from "../player/seen.ts";
import { SimulatedTab } from "../support/simulated_tab/tab.ts";

/** The simulated tab replaces the global clock. */
const clock = performance;

/** The median of five, from the link to the account's text. */
async function openMs(query: URLSearchParams): Promise<number> {
  const times: number[] = [];
  for (let round = 0; round < 5; round++) {
    const startMs = clock.now();
    storyOf(opened(await readRunQuery(query)));
    times.push(clock.now() - startMs);
  }
  return Math.round(times.sort((a, b) => a - b)[2]!);
}

const rows = [];
for (const minutes of [2, 10, 20]) {
  using tab = new SimulatedTab(1);
  const { file, run, isWhole } = await tab.loop.settle(sharedRun(await ordinaryUse(tab, minutes)));
  const query = await runQuery(file), ms = await openMs(query), moment = stateQuery(run);
  rows.push({
    minutes,
    whole: isWhole,
    "cluster seconds": run.nowMs / 1000,
    characters: `${query}`.length,
    "ms to open": ms,
    "to a moment's link": moment && +(ms / await openMs(moment)).toFixed(1),
  });
}
console.table(rows);

const simulatedRows = [];
for (const pressCount of [100, 1_000]) {
  using _tab = new SimulatedTab(1);
  const run = simulatedRun(pressCount), query = await runQuery(fileOf(run));
  simulatedRows.push({
    presses: pressCount,
    "cluster seconds": run.nowMs / 1000,
    characters: `${query}`.length,
    "ms to open": await openMs(query),
  });
}
console.table(simulatedRows);

/** Five members take writes. In every ten presses, one member crashes and restarts. */
function simulatedRun(pressCount: number) {
  const builder = new RunBuilder({
    size: 5,
    profile: "teaching",
    rules: "etcd",
    seed: 1,
    behaviour: BEHAVIOUR,
  });
  for (let count = 0; count < pressCount; count++) {
    const victim = 1 + Math.floor(count / 10) % 5;
    builder.wait(220);
    if (count % 10 === 3) builder.crash(victim);
    else if (count % 10 === 7) builder.restart(victim);
    else builder.put(1 + victim % 5, "x", String(count));
  }
  return builder.run;
}
