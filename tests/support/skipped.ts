// Tells the reader of a test run what was skipped, and how to enable it. The runner repeats these lines.

export const INSTALL_COMMAND = "sudo .ci/install";

/** @param remedy an instruction, such as "use Linux". */
export function reportSkipped(name: string, remedy: string): void {
  console.log(`skipped: ${name}. To enable it, ${remedy}.`);
}

/** The remedy for missing programs that .ci/install provides. */
export function install(...programs: readonly string[]): string {
  return `install ${programs.join(", ")} (on Debian: ${INSTALL_COMMAND})`;
}
