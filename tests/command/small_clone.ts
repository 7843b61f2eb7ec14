// A clone with the real launcher and a few tiny packages, whose page only prints what it could import. It has a
// home of its own, and knows no registry until a test names one.

import { cpSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import process from "node:process";
import { PLATFORM } from "#workers/command/install/platform.js";
import { pathOf } from "#workers/command/project.js";
import { DENO_VERSION } from "#workers/command/install/runtimes.js";
import denoJson from "../../deno.json" with { type: "json" };
import packageJson from "../../package.json" with { type: "json" };
import { findProgram } from "../support/programs.ts";
import type { MockRegistry } from "./mock_registry.ts";

export const OTHER_CPU = process.arch === "x64" ? "arm64" : "x64";

const DENO_PACKAGE = `@deno/${PLATFORM}`;

const DENO_JSON = {
  nodeModulesDir: "manual",
  nodeModulesLinker: "hoisted",
  tasks: denoJson.tasks,
};
const PACKAGE_JSON = {
  name: "small",
  version: "1.0.0",
  type: "module",
  workspaces: [".ci/test_tools"],
  scripts: packageJson.scripts,
  devDependencies: { page: "1.0.0" },
  optionalDependencies: { [DENO_PACKAGE]: DENO_VERSION },
};
const TEST_TOOLS = { name: "flotilla-test-tools", dependencies: { tool: "1.0.0" } };

export class SmallClone {
  /** Holds `clone`, `home`, and `global` for npm's global settings. */
  readonly root: string;
  readonly #registry: MockRegistry;

  constructor(root: string, registry: MockRegistry) {
    this.root = root;
    this.#registry = registry;
    for (
      const path of [
        ".npmrc",
        "flotilla",
        "bin",
        "workers/build",
        "workers/bundle",
        "workers/command",
        "core/base/edit_distance.js",
        "workers/routes",
      ]
    ) {
      cpSync(pathOf(path), `${root}/clone/${path}`, { recursive: true });
    }
    this.write("clone/workers/command/extras.js", "export const EXTRAS = [];");
    this.write("clone/workers/build/vite_task.ts", 'import page from "page"; console.log(page);');
    this.write("clone/tests/run.ts", 'import "tool";');
    this.write("clone/deno.json", JSON.stringify(DENO_JSON));
    this.write("clone/package.json", JSON.stringify(PACKAGE_JSON));
    this.write("clone/.ci/test_tools/package.json", JSON.stringify(TEST_TOOLS));
    this.write("home/.npmrc", "");
    mkdirSync(`${root}/path`);
    for (const name of ["node", "npm"]) {
      Deno.symlinkSync(Deno.realPathSync(findProgram(name)!), `${root}/path/${name}`);
    }
    this.lock("1.0.0");
  }

  /** Locks this version of `@campus/leaf`, which only `page` depends on, in both lockfiles. */
  lock(version: string): void {
    const publish = (manifest, files: Record<string, string>) => ({
      ...manifest,
      integrity: this.#registry.publish(manifest, files),
    });
    const leaf = publish(
      { name: "@campus/leaf", version },
      { "index.js": `module.exports = "leaf ${version}";` },
    );
    const natives = [process.arch, OTHER_CPU].map((cpu) =>
      publish(
        { name: `native-${cpu}`, version: "1.0.0", os: [process.platform], cpu: [cpu] },
        { "index.js": 'module.exports = "native";' },
      )
    );
    const page = publish({
      name: "page",
      version: "1.0.0",
      dependencies: { [leaf.name]: "1" },
      optionalDependencies: Object.fromEntries(natives.map(({ name }) => [name, "1.0.0"])),
    }, {
      "index.js": 'module.exports = `${require("@campus/leaf")}, ${require("native-" + process.arch)}`;',
    });
    const tool = publish({ name: "tool", version: "1.0.0" }, { "index.js": 'console.log("tool");' });
    const deno = publish({
      name: DENO_PACKAGE,
      version: DENO_VERSION,
      os: [process.platform],
      cpu: [process.arch],
    }, {
      deno: `#!/bin/sh\nexec '${Deno.execPath()}' "$@"\n`,
    });

    this.#writeNpmLockfile([
      { ...leaf, dev: true },
      { ...page, dev: true },
      ...natives.map((native) => ({ ...native, dev: true, optional: true })),
      { ...deno, optional: true },
      tool,
    ]);
    this.#writeDenoLockfile([leaf, page, ...natives, tool]);
  }

  #writeNpmLockfile(locked): void {
    const { name, version, workspaces, devDependencies, optionalDependencies } = PACKAGE_JSON;
    const packages = {
      "": { name, version, workspaces, devDependencies, optionalDependencies },
      ".ci/test_tools": TEST_TOOLS,
      "node_modules/flotilla-test-tools": { resolved: ".ci/test_tools", link: true },
      ...Object.fromEntries(locked.map(({ name, ...entry }) => [`node_modules/${name}`, entry])),
    };
    this.write("clone/package-lock.json", JSON.stringify({ name, version, lockfileVersion: 3, packages }));
  }

  #writeDenoLockfile(locked): void {
    const namesIn = (dependencies) => dependencies && Object.keys(dependencies);
    const npm = Object.fromEntries(
      locked.map(({ name, version, dependencies, optionalDependencies, ...entry }) => [
        `${name}@${version}`,
        {
          ...entry,
          dependencies: namesIn(dependencies),
          optionalDependencies: namesIn(optionalDependencies),
        },
      ]),
    );
    const specifiers = { "npm:page@1.0.0": "1.0.0", "npm:tool@1.0.0": "1.0.0" };
    const workspace = {
      packageJson: { dependencies: ["npm:page@1.0.0"] },
      members: { ".ci/test_tools": { packageJson: { dependencies: ["npm:tool@1.0.0"] } } },
    };
    this.write("clone/deno.lock", JSON.stringify({ version: "5", specifiers, npm, workspace }));
  }

  /** Puts Deno on the PATH, behind a shim like asdf's, which finds it through the user's home. */
  installDeno(): void {
    Deno.symlinkSync(Deno.execPath(), `${this.root}/home/deno`);
    writeFileSync(`${this.root}/path/deno`, '#!/bin/sh\nexec "$HOME/deno" "$@"\n', { mode: 0o755 });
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
