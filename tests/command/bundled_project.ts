// A project with the real bundler and a member of a few lines.

import { cpSync } from "node:fs";
import { setTimeout as delay } from "node:timers/promises";
import { commandNamed } from "#workers/command/commands.js";
import { pathOf } from "#workers/command/project.js";

export const SOURCE = commandNamed("member").entry;
export const STEP = "core/step.ts";

/** Prints the file that the launcher would start. Node runs it, as it runs the launcher. */
const PRINT_ENTRY = `import { denoArguments } from "./workers/command/deno_arguments.js";
  console.log(denoArguments(process.argv[3], process.argv[2]).at(-1));`;

const PRINT_CURRENT = `import { bundleUpToDate } from "./workers/command/stamps.js";
  console.log(bundleUpToDate("member"));`;

export class BundledProject {
  readonly root = Deno.realPathSync(Deno.makeTempDirSync({ prefix: "flotilla bundle " }));

  constructor() {
    for (
      const path of [
        "workers/bundle",
        "workers/command",
        "core/base/edit_distance.js",
        "package.json",
        "tsconfig.json",
      ]
    ) {
      cpSync(pathOf(path), `${this.root}/${path}`, { recursive: true });
    }
    // Copies, because the bundler may load native code only from the project's own node_modules.
    for (const name of ["rolldown", "@rolldown", "@jridgewell/sourcemap-codec"]) {
      cpSync(pathOf(`node_modules/${name}`), `${this.root}/node_modules/${name}`, { recursive: true });
    }
    this.write("deno.json", "{}");
    this.write("print_entry.js", PRINT_ENTRY);
    this.write("workers/command/extras.js", "export const EXTRAS = [];");
    this.write("workers/deno/credentials/password_worker.ts", "");
    this.write(SOURCE, 'import { step } from "#core/step.ts";\nconsole.log(step(Deno.args.length));\n');
    this.write(STEP, "export const step = (count: number) => `one, ${count}`;\n");
  }

  write(path: string, text: string): void {
    Deno.mkdirSync(`${this.root}/${path.slice(0, path.lastIndexOf("/") + 1)}`, { recursive: true });
    Deno.writeTextFileSync(`${this.root}/${path}`, text);
  }

  /** What the launcher would start, within the project. */
  async entry(name = "member"): Promise<string> {
    // A bundle is stored only once the second of its sources' last change is over.
    await delay(1_050 - Date.now() % 1_000);
    const { stdout } = await this.#output("node", ["print_entry.js", Deno.execPath(), name]);
    return stdout.trim().replace(`${this.root}/`, "");
  }

  /** Runs a file without any cache. As in the launcher, a bundle cannot import by the project's aliases. */
  run(file: string, ...args: string[]) {
    const config = file.endsWith(".mjs") ? "--no-config" : "--no-lock";
    return this.#output(Deno.execPath(), ["run", config, "--no-code-cache", "--allow-read", file, ...args]);
  }

  /** The bundle that Node finds current, without asking the bundler. */
  async currentForNode(): Promise<string> {
    return (await this.#output("node", ["--input-type=module", "-e", PRINT_CURRENT])).stdout.trim();
  }

  /** When the last bundle was stored. */
  get storedAtMs(): number {
    return Number(Deno.statSync(`${this.root}/.cache/member.json`).mtime);
  }

  [Symbol.dispose](): void {
    Deno.removeSync(this.root, { recursive: true });
  }

  async #output(program: string, args: string[]) {
    const { stdout, stderr } = await new Deno.Command(program, {
      args,
      cwd: this.root,
      env: { NO_COLOR: "1" },
    })
      .output();
    return { stdout: new TextDecoder().decode(stdout), stderr: new TextDecoder().decode(stderr) };
  }
}
