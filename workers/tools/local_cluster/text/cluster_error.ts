// The error type of the local cluster.

import { Failure, type Reason, verbatim } from "#core/base/reason.ts";

/** A problem that the user can correct. Commands print its message without a stack trace. */
export class ClusterError extends Failure {
  constructor(reason: Reason | string) {
    super(typeof reason === "string" ? verbatim(reason) : reason);
  }
}
