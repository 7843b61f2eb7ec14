// How the live view and `cluster` mark their own requests, so that a member does not report them as a client's.

/** The value of the header Accept. Unlike a header of its own, it needs no preflight, and etcd ignores it. */
export const VIEWER_ACCEPTS = "application/json, application/x.flotilla-viewer";
