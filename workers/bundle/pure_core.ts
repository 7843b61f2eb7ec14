// Leaves a file of `core` out of a bundle if nothing uses its exports, together with the packages that it imports.

import { normalize, sep } from "node:path";
import { ROOT } from "../command/stamps.js";

const CORE = normalize(`${ROOT}core${sep}`);

/** Rolldown's `treeshake`. Loading a file of `core` has no effect outside that file. */
export const PURE_CORE = {
  moduleSideEffects: (id: string) => normalize(id).startsWith(CORE) ? false : undefined,
};
