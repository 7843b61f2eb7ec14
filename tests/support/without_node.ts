// Builds a PATH without Node. Debian installs Node in /usr/bin, so the other programs are linked into a new folder.

import { existsSync, mkdirSync, readdirSync, symlinkSync } from "node:fs";

const SYSTEM_FOLDERS = ["/usr/bin", "/bin"];
const RUNTIMES = /^(node|nodejs|npm|npx|corepack|deno)$/;

/** Creates `folder`, with the system's programs and no JavaScript runtime. */
export function linkSystemPrograms(folder: string): void {
  mkdirSync(folder, { recursive: true });
  const paths = new Map(
    SYSTEM_FOLDERS.filter(existsSync).flatMap((system) =>
      readdirSync(system).map((name) => [name, `${system}/${name}`])
    ),
  );
  for (const [name, path] of paths) {
    if (!RUNTIMES.test(name)) symlinkSync(path, `${folder}/${name}`);
  }
}

/** Creates `folder`, with the system's programs and Deno, and returns it. */
export function pathWithOnlyDeno(folder: string): string {
  linkSystemPrograms(folder);
  symlinkSync(Deno.execPath(), `${folder}/deno`);
  return folder;
}
