// The error type of the local cluster.

/** A problem that the user can correct. Commands print its message without a stack trace. */
export class ClusterError extends Error {}

export function notManaged(name: string): ClusterError {
  return new ClusterError(
    `${name} was added by hand, so this command controls neither its process nor its links; replace it ` +
      `with "cluster run remove ${name}" and "cluster run add"`,
  );
}
