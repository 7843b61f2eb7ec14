// A clone with the real launcher and a few tiny packages, whose page only prints what it could import. It has a
// home of its own, and knows no registry until a test names one.

import { cpSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import process from "node:process";
import { DENO_PACKAGE } from "#workers/command/download_deno.js";
import { pathOf } from "#workers/command/project.js";
import { DENO_VERSION } from "#workers/command/runtimes.js";
import { findProgram } from "../support/programs.ts";
import type { MockRegistry } from "./mock_registry.ts";

export const OTHER_CPU = process.arch === "x64" ? "arm64" : "x64";

export class SmallClone {
  /** Holds `clone`, `home`, and `global` for npm's global settings. */
  readonly root: string;
  readonly #registry: MockRegistry;

  constructor(root: string, registry: MockRegistry) {
    this.root = root;
    this.#registry = registry;
    for (const path of ["flotilla", "bin", "workers/bundle", "workers/command", "workers/routes"]) {
      cpSync(pathOf(path), `${root}/clone/${path}`, { recursive: true });
    }
    this.write("clone/workers/command/extras.js", "export const EXTRAS = [];");
    this.write("clone/workers/command/build/vite_task.ts", 'import page from "page"; console.log(page);');
    this.write("clone/test.js", 'import "tool";');
    const imports = { tool: "npm:tool@1.0.0" },
      tasks = { build: { command: "false" }, test: { command: "deno run --cached-only test.js" } };
    this.write("clone/deno.json", JSON.stringify({ nodeModulesDir: "auto", imports, tasks }));
    const scripts = { start: "node bin/start.cjs" }, devDependencies = { page: "1.0.0" };
    this.write("clone/package.json", JSON.stringify({ type: "module", scripts, devDependencies }));
    this.write("home/.npmrc", "");
    mkdirSync(`${root}/path`);
    for (const name of ["node", "npm"]) {
      Deno.symlinkSync(Deno.realPathSync(findProgram(name)!), `${root}/path/${name}`);
    }
    registry.publish({ name: DENO_PACKAGE, version: DENO_VERSION }, {
      deno: `#!/bin/sh\nexec '${Deno.execPath()}' "$@"\n`,
    });
    this.lock("1.0.0");
  }

  /** Locks this version of `@campus/leaf`, which only `page` depends on. */
  lock(version: string): void {
    const entry = (id: string, code: string, more = {}) => {
      const [, name, version] = /(.+)@(.+)/.exec(id)!;
      return [id, { integrity: this.#registry.publish({ name, version }, { "index.js": code }), ...more }];
    };
    const cpus = [process.arch, OTHER_CPU];
    const npm = Object.fromEntries([
      entry(`@campus/leaf@${version}`, `module.exports = "leaf ${version}";`),
      ...cpus.map((cpu) =>
        entry(`native-${cpu}@1.0.0`, 'module.exports = "native";', { os: [process.platform], cpu: [cpu] })
      ),
      entry(
        "page@1.0.0",
        'module.exports = `${require("@campus/leaf")}, ${require("native-" + process.arch)}`;',
        {
          dependencies: ["@campus/leaf"],
          optionalDependencies: cpus.map((cpu) => `native-${cpu}`),
        },
      ),
      entry("tool@1.0.0", 'console.log("tool");'),
    ]);
    const specifiers = { "npm:page@1.0.0": "1.0.0", "npm:tool@1.0.0": "1.0.0" };
    const workspace = { dependencies: ["npm:tool@1.0.0"], packageJson: { dependencies: ["npm:page@1.0.0"] } };
    this.write("clone/deno.lock", JSON.stringify({ version: "5", specifiers, npm, workspace }));
  }

  write(path: string, text: string): void {
    mkdirSync(dirname(`${this.root}/${path}`), { recursive: true });
    writeFileSync(`${this.root}/${path}`, text);
  }

  has(path: string): boolean {
    return existsSync(`${this.root}/clone/${path}`);
  }

  /** Runs a shell script in the clone. */
  async run(script: string, env: Record<string, string> = {}): Promise<{ code: number; output: string }> {
    const { code, stdout } = await new Deno.Command("sh", {
      args: ["-ec", `exec 2>&1; ${script}`],
      cwd: `${this.root}/clone`,
      clearEnv: true,
      env: {
        PATH: `${this.root}/path:/usr/bin:/bin`,
        HOME: `${this.root}/home`,
        PREFIX: `${this.root}/global`,
        npm_config_update_notifier: "false",
        ...env,
      },
    }).output();
    return { code, output: new TextDecoder().decode(stdout) };
  }
}
