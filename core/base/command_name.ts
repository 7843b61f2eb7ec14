/** Defined by the launcher (workers/command/preload.js), the development server, and web/app/program.ts. */
declare const FLOTILLA_COMMAND: string | undefined;

/**
 * What the user types before a subcommand: `flotilla` where it is installed, or for example `./flotilla` in a
 * clone. Every command that we print starts with it, so that it can be pasted.
 */
export const FLOTILLA: string = typeof FLOTILLA_COMMAND === "string" ? FLOTILLA_COMMAND : "flotilla";
