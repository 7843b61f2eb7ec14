// The module that `lessons/incidents/vite_plugin.ts` generates from the folders of the incidents when the
// site is built.

declare module "virtual:incidents" {
  import type { IncidentCase } from "#core/teaching/incidents/case.ts";
  export const cases: readonly IncidentCase[];
}
