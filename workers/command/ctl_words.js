// @ts-check

/** With one of these words, `ctl` may run for long, so the launcher stays as its parent. */
export const LONG_CTL_WORDS = ["lock", "elect", "watch", "keep-alive"];
