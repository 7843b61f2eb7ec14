// For every incident case: each listed solution works, the command marked as wrong does the most damage, and
// the incident does not resolve on its own.

import assert from "node:assert/strict";
import { alertOutcome } from "../core/alerts.ts";
import { type CaseFiles, readCase } from "../core/case.ts";
import { Drill } from "../core/drill.ts";
import { playWay } from "./play_way.ts";
import { buildReport, findDamage } from "../core/report/report.ts";
import { INCIDENTS_FOLDER, readCases, unlistedCases } from "../content/cases.ts";
import { guideFiles } from "#tests/support/guide_files.ts";

const DAY = "2026-01-31";
const PATIENCE_MS = 5 * 60_000;

const transcript = (drill: Drill) =>
  drill.lines.map(({ machine, kind, text }) => `${machine}${kind === "typed" ? "$" : ":"} ${text}`).join(
    "\n",
  );

Deno.test("every folder of an incident is in the list", () => {
  assert.deepEqual(unlistedCases(), []);
});

const example = readCase("guide-example", guideFiles(`${INCIDENTS_FOLDER}README.md`) as CaseFiles);

for (const { slug, incident, ways } of [...readCases(), example]) {
  Deno.test(`${slug}: users notice, and doing nothing does not help`, () => {
    const drill = new Drill(incident, DAY);
    assert.notEqual(drill.troubleAtMs, null, "clients have lost nothing");
    const report = buildReport(drill, slug, { hints: 0, ring: false, solution: false });
    assert.equal(alertOutcome(report.alert!, report).kind, "fires");
    drill.runFor(PATIENCE_MS);
    assert.equal(drill.solvedAtMs, null);
  });

  Deno.test(`${slug}: there is a shortest way, two others, and one that makes it worse`, () => {
    const count = (kind: string) => ways.filter((way) => way.kind === kind).length;
    assert.deepEqual([count("shortest"), count("other") >= 2, count("worse") >= 1], [1, true, true]);
  });

  for (const way of ways) {
    Deno.test(`${slug}: ${way.kind} ${way.name}`, () => {
      const drill = playWay(incident, way, DAY);
      assert.notEqual(drill.solvedAtMs, null, transcript(drill));
      const { remarks } = buildReport(drill, slug, { hints: 0, ring: false, solution: false });
      // The way that the page shows loses nothing that could be kept, and leaves nothing behind.
      if (way.kind === "shortest") assert.deepEqual(remarks, [], transcript(drill));
      if (way.kind !== "worse") return;
      const search = findDamage(drill);
      let next = search.next();
      while (next.done !== true) next = search.next();
      const [worst] = next.value;
      const wrong = way.steps.find((step) => step.kind === "command" && step.isWrong);
      assert.ok(wrong?.kind === "command", "the way marks no command as wrong");
      assert.equal(worst && drill.commands[worst.command]!.line, wrong.line, transcript(drill));
    });
  }
}
