// The limit of a record's body. It stands apart from record.ts, so that a member's options do not bring the WAL's
// codec into the page's first download.

/** The largest body. A header with a larger length is invalid. */
export const BODY_BYTES_MAX = 64 * 1024 * 1024;
