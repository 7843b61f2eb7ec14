// The module that `lessons/write-raft/vite_plugin.ts` generates from the exercises' folders when the site is
// built. Load it lazily: `await import("virtual:write-raft")`.

declare module "virtual:write-raft" {
  import type { Exercise, MistakeTexts } from "#core/teaching/write_raft/verdict.ts";
  import type { WholeFiles } from "#core/teaching/write_raft/whole_algorithm/texts.ts";
  export const exercises: readonly Exercise[];
  export const mistakes: MistakeTexts;
  export const whole: WholeFiles;
}
