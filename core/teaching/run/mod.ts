// Turns what a visitor did into a scenario that real members can run.

export { electionsIn, type Recording, recordingOf } from "./recording.ts";
export { type ExportedScenario, exportScenario } from "./scenario_export.ts";
