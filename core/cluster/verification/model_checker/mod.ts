// A model checker for the real core: it searches every order of messages, losses, repetitions and crashes
// within bounds.

export { BARE_BOUNDS, type ModelBounds } from "./bounds.ts";
export { explore, exploreInSteps, type ExploreReport } from "./explore.ts";
