// Builds shared artifacts once per test run, and passes their folders to the tests in environment variables.
// A test file that runs alone does not use them.

import type { BuildName, Job } from "./jobs.ts";

interface Build {
  /** The environment variable with its folder; null for a build that keeps its own cache. */
  readonly variable: string | null;
  /** The arguments of `deno` that build it; the folder comes last. */
  readonly args: readonly string[];
}

const BUILDS: Readonly<Record<BuildName, Build>> = {
  sites: { variable: "FLOTILLA_SITES", args: ["run", "-A", "--no-check", "tests/support/build_sites.ts"] },
  page: { variable: null, args: ["run", "-A", "--no-check", "tests/support/dom/bundle.ts"] },
};

export class Builds {
  readonly #folders = new Map<BuildName, Promise<string | null>>();
  readonly #done = new Set<BuildName>();

  /** Starts each build that several jobs need, unless the environment already provides it. */
  constructor(jobs: readonly Job[]) {
    for (const name of Object.keys(BUILDS) as BuildName[]) {
      const { variable } = BUILDS[name], isGiven = variable !== null && Boolean(Deno.env.get(variable));
      if (isGiven || jobs.filter(({ needs }) => needs.includes(name)).length < 2) continue;
      const folder = build(name);
      this.#folders.set(name, folder);
      void folder.then(() => this.#done.add(name));
    }
  }

  isReadyFor({ needs }: Job): boolean {
    return needs.every((name) => !this.#folders.has(name) || this.#done.has(name));
  }

  /** The builds that are still running. */
  pending(): readonly Promise<unknown>[] {
    return [...this.#folders].filter(([name]) => !this.#done.has(name)).map(([, folder]) => folder);
  }

  /** The variables for the job's process, as soon as all that it needs is built. */
  async variablesFor({ needs }: Job): Promise<Record<string, string>> {
    const variables: Record<string, string> = {};
    for (const name of needs) {
      const folder = await this.#folders.get(name);
      const { variable } = BUILDS[name];
      if (folder && variable) variables[variable] = folder;
    }
    return variables;
  }

  async remove(): Promise<void> {
    for (const folder of await Promise.all(this.#folders.values())) {
      if (folder !== null) await Deno.remove(folder, { recursive: true });
    }
  }
}

/**
 * @returns the output folder, or null if the build failed. Each test file then tries it and reports the error
 * itself.
 */
async function build(name: BuildName): Promise<string | null> {
  const folder = await Deno.makeTempDir({ prefix: `flotilla-${name}-` });
  const args = [...BUILDS[name].args, folder];
  const { success } = await new Deno.Command(Deno.execPath(), { args, stdout: "null", stderr: "null" })
    .output();
  if (success) return folder;
  await Deno.remove(folder, { recursive: true });
  return null;
}
