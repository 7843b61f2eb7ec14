import { playScenario } from "#workers/tools/run/report.ts";
import type { Scenario } from "#workers/tools/run/scenario_source.ts";

/** The exit code and the output of `flotilla run`. */
export async function played(scenario: string | Scenario, real: Parameters<typeof playScenario>[1] = null) {
  const lines: string[] = [];
  const log = (line: string) => void lines.push(line);
  const code = await playScenario(
    typeof scenario === "string" ? { name: "test.txt", text: scenario } : scenario,
    real,
    { log, error: log },
  );
  return { code, output: lines.join("\n") };
}
