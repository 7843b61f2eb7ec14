// A "moment" is a scripted scenario: a plan, and the steps that lead to the situation that it illustrates.

import { BEHAVIOUR } from "../../behaviour.ts";
import type { ClusterPlan } from "../../plan.ts";
import type { SimRun } from "../run.ts";
import { RunBuilder } from "./run_builder.ts";

export interface Moment {
  /** Its name in an address: lower case, with hyphens between words. */
  readonly slug: string;
  readonly plan: ClusterPlan;
  /** Plays all steps. It calls `moment()` once. */
  readonly script: (builder: RunBuilder) => void;
}

export function moment(
  slug: string,
  plan: Omit<ClusterPlan, "profile">,
  script: Moment["script"],
): Moment {
  return {
    slug,
    plan: { ...plan, ...(plan.rules !== "paper" && { behaviour: BEHAVIOUR }), profile: "teaching" },
    script,
  };
}

/**
 * Builds a moment. The run is at the moment itself, and the later steps are still ahead.
 * @throws BuildError when the steps no longer work with this core.
 */
export function scriptedRun({ plan, script }: Moment): SimRun {
  const builder = new RunBuilder(plan);
  script(builder);
  return builder.build();
}

export function actStartsOf({ plan, script }: Moment): readonly number[] {
  const builder = new RunBuilder(plan);
  script(builder);
  return builder.actStartsMs;
}
