// What one line of a scenario did in the simulator and on real members.

export interface Outcome {
  readonly simulated: string;
  readonly real: string;
  /** The two differ, but the simulator allows both. */
  readonly dependsOnTiming?: boolean;
}

export interface Comparison {
  /** What an operator would type. */
  readonly commands: string[];
  /** Empty if the line has no result that an operator could observe. */
  readonly outcomes: Outcome[];
  /** Real error messages, and whatever the replay did besides the line itself. */
  readonly notes: string[];
}

export function agrees({ outcomes }: Pick<Comparison, "outcomes">): boolean {
  return outcomes.every(({ simulated, real, dependsOnTiming }) => simulated === real || dependsOnTiming);
}
