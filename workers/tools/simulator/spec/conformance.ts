// Checks whole runs against the specification: simulated ones while they run, and trace files line by line.

import { Hunt, type HuntPlan } from "#core/cluster/verification/hunt.ts";
import { RaftSpec, Unspecified } from "./raft_spec.ts";
import { type StateEvent, StateEvents } from "./state_event.ts";

export interface Conformance {
  readonly eventCount: number;
  /** The first event that the specification does not allow, with the reason; null when there is none. */
  readonly refusal: Unspecified | null;
}

/** Runs a plan until its faults end. All steps that a cluster can get wrong happen before that. */
export function checkRun(plan: HuntPlan): Conformance {
  const spec = new RaftSpec();
  const hunt = new Hunt(plan, {
    watched: new Set(),
    observers: [new StateEvents((event) => spec.step(event))],
  });
  return checkConformance(spec, () => hunt.storm());
}

/**
 * Checks the lines of a trace file, as `traceLine` or the tests of etcd-io/raft write them. Lines without an
 * event are skipped.
 * @throws SyntaxError when a line is not JSON.
 */
export function checkTrace(lines: readonly string[]): Conformance {
  const events = lines.filter((line) => line.trim() !== "").flatMap((line): StateEvent[] => {
    const { event } = JSON.parse(line) as { event?: StateEvent };
    return event === undefined ? [] : [event];
  });
  const spec = new RaftSpec({ waitsForDisk: events.some(({ name }) => name === "Written") });
  return checkConformance(spec, () => events.forEach((event) => spec.step(event)));
}

function checkConformance(spec: RaftSpec, run: () => void): Conformance {
  try {
    run();
  } catch (error) {
    if (!(error instanceof Unspecified)) throw error;
    return { eventCount: spec.eventCount, refusal: error };
  }
  return { eventCount: spec.eventCount, refusal: null };
}
