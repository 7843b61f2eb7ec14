// A user's machine: an empty folder, the system's programs, and either Node or Deno. It has no test variable.

import assert from "node:assert/strict";
import { pathOf } from "#workers/command/project.js";
import { MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { findProgram } from "../support/programs.ts";
import { Bench } from "../support/tools.ts";
import { pathWithOnlyDeno } from "../support/without_node.ts";

/** npm and Deno need these to reach their registry. */
const INHERITED =
  /^(HOME|USER|npm_config_(registry|userconfig|globalconfig|cache)|\w+_proxy|NODE_EXTRA_CA_CERTS|DENO_(CERT|TLS_CA_STORE))$/i;

export class UserMachine {
  readonly bench = new Bench();
  readonly root = this.bench.root;
  readonly #path: string;

  constructor(runtime: "node" | "deno" = "node") {
    this.#path = runtime === "node" ? this.#pathWithNode() : pathWithOnlyDeno(`${this.root}/bin`);
  }

  #pathWithNode(): string {
    // Deno is often installed beside Node, so Node's programs get a folder of their own.
    Deno.mkdirSync(`${this.root}/bin`);
    for (const name of ["node", "npm", "npx"]) {
      Deno.symlinkSync(Deno.realPathSync(findProgram(name)!), `${this.root}/bin/${name}`);
    }
    return `${this.root}/global/bin:${this.root}/bin:/usr/bin:/bin`;
  }

  /** Commits the working tree to a new repository in the folder `clone`, and returns its Git URL. */
  async cloneSources(): Promise<string> {
    await this.run(`mkdir clone && cd clone
      git -C '${pathOf("")}' ls-files -co --exclude-standard -z | grep -zv ^tests/golden/ |
        tar c -C '${pathOf("")}' --null --ignore-failed-read -T - | tar x
      git init -q && git config gc.auto 0 && git add .
      git -c user.name=test -c user.email=test@example.org commit -qm all`);
    return `git+file://${this.root}/clone`;
  }

  /** Runs a shell script that must succeed, and returns its output. */
  async run(script: string): Promise<string> {
    const { code, output } = await this.start(script).ended;
    assert.equal(code, 0, `${script}\n${output}`);
    return output;
  }

  start(script: string): MemberProcess {
    const variables = [
      ...Object.entries(Deno.env.toObject()).filter(([name]) => INHERITED.test(name)).map((pair) =>
        pair.join("=")
      ),
      `PATH=${this.#path}:/usr/sbin`,
      `npm_config_prefix=${this.root}/global`,
      "npm_config_prefer_offline=true",
      "npm_config_audit=false",
    ];
    const started = new MemberProcess("env", ["-i", "-C", this.root, ...variables, "bash", "-ec", script]);
    this.bench.keep({ kill: () => started.kill("SIGTERM") });
    return started;
  }
}
