// @ts-check
// The versions of Deno that Flotilla runs on. bin/flotilla.cjs checks Node, in syntax that any Node can
// parse.

/** The version that package.json depends on. */
export const DENO_VERSION = "2.9.11";
export const MAJOR_MIN = 2;
export const MINOR_MIN = 9;

/**
 * @param {string} version
 * @param {string} program what the message calls this Deno
 * @returns {string | null} what to install, or null if the version is new enough
 */
export function denoVersionProblem(version, program) {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  if (major > MAJOR_MIN || (major === MAJOR_MIN && minor >= MINOR_MIN)) return null;
  return `Deno ${MAJOR_MIN}.${MINOR_MIN} or newer is needed, but ${program} is ${version}; ` +
    `install ${DENO_VERSION} from https://deno.com`;
}
