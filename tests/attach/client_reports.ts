// Members' reports on their clients, for tests to fill in.

const NONE = { served: 0, failed: 0, abandoned: 0 };

export function reportOf({ requests = {}, ...fields } = {}) {
  return {
    revision: 1,
    requests: { renewals: NONE, watches: NONE, reads: NONE, writes: NONE, ...requests },
    leases: [],
    leaseCount: 0,
    stuckLeaseCount: 0,
    watches: [],
    watchCount: 0,
    endedWatches: [],
    endedLeases: [],
    changes: [],
    untoldChangeCount: 0,
    ...fields,
  };
}

export function leaseOf(key, state = "renewed") {
  const times = { renewedAgoMs: 1_000, stuckForMs: state === "renewed" ? 0 : 1_200, askedAgoMs: 1_000 };
  return { id: `id of ${key}`, name: { key, isPrefix: false }, state, ...times };
}

/** @param prefix ends with a slash. */
export function watchOf(prefix, fields = {}) {
  const range = { from: prefix, end: `${prefix.slice(0, -1)}0`, noPut: false, noDelete: false };
  return { ...range, count: 1, position: 1, isSlow: false, ...fields };
}
