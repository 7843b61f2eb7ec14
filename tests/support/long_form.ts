/**
 * Whether to run every repetition of a test: more seeds, sizes or languages. `./flotilla test soak` sets this
 * for each test file that imports it. The short form must still check each behaviour once.
 */
export const IS_LONG_FORM = Deno.args.includes("--all");
