// The number of nodes says little about a Kubernetes cluster's objects. This narrows the preset by today's
// database size, and bounds what is still unknown.

import { leastWhere, neededBytesOf } from "./capacity.ts";
import { KIB } from "./quantities.ts";
import type { Workload } from "./workload.ts";

/** From the pods of Kubernetes' scale tests to large real ones. */
const OBJECT_BYTES = { min: 4 * KIB, max: 20 * KIB };
/** Assumed for operators, Helm releases and Events. They can take 300 MB even with a few nodes. */
const ADD_ON_OBJECTS_MAX = 11_000;

/** With as many objects as make the database this large. Fewer objects also get fewer assumed writes. */
export function withDatabaseSize(
  workload: Workload,
  { bytes, isRateKnown }: { readonly bytes: number; readonly isRateKnown: boolean },
): Workload {
  const withKeys = (keys: number) => ({
    ...workload,
    keys,
    writesPerSecond: workload.writesPerSecond * (isRateKnown ? 1 : Math.min(1, keys / workload.keys)),
  });
  const sizeOf = (keys: number) => neededBytesOf({ ...withKeys(keys), retention: "kubernetes" });
  return withKeys(Math.max(1, Math.round(leastWhere((keys) => sizeOf(keys) >= bytes))));
}

/** The lightest and the heaviest cluster that match what is known about the objects. */
export function kubernetesExtremes(
  workload: Workload,
  known: { readonly count: boolean; readonly size: boolean },
): readonly [light: Workload, heavy: Workload] {
  const { keys, valueBytes } = workload;
  return [
    { ...workload, valueBytes: known.size ? valueBytes : OBJECT_BYTES.min },
    {
      ...workload,
      keys: known.count ? keys : keys + ADD_ON_OBJECTS_MAX,
      valueBytes: known.size ? valueBytes : OBJECT_BYTES.max,
    },
  ];
}
