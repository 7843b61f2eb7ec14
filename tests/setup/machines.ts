// Fake machines for testing the setup page's production files. Each is a folder and a loopback address. The
// files run unchanged, except that absolute paths are prefixed with the folder, and that nothing listens beyond
// loopback. Stubs replace ssh, sudo, file ownership and systemd, so no user or service is created.

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { tar } from "#core/base/tar.ts";
import { utf8 } from "#core/base/bytes.ts";
import { type SetupForm, type SetupMachine, TUTORIALS } from "#core/etcd/setup/form.ts";
import { reviewOf } from "#core/etcd/setup/production/review.ts";
import { type Ended, freePorts, type MemberProcess } from "#workers/tools/local_members/member_process.ts";
import type { Bench } from "../support/tools.ts";
import { newer } from "../support/newer_etcd.ts";

const STAND_INS: Readonly<Record<string, string>> = {
  ssh: `[ -d "$BENCH/$1" ] || { echo "ssh: $1 is down" >&2; exit 255; }
ROOT=$BENCH/$1 exec sh -c "$2"`,
  // sudo -n sh FOLDER/install.sh NAME
  sudo: `set -e
cd "$(dirname "$3")"
find . -type f ! -name '*.crt' ! -name '*.key' -exec sed -i -E "s#/(etc/etcd|var/lib|var/backups|usr/local|run)/#$ROOT&#g; s#//0.0.0.0:#//127.0.0.1:#g" {} +
for tree in all "machines/$4"; do
  [ -d "$tree" ] || continue
  mv "$tree" moved && mkdir -p "$tree$(dirname "$ROOT")" && mv moved "$tree$ROOT"
done
exec sh "$3" "$4"`,
  install: `for target; do :; done
case $target in "$ROOT"/*) ;; *) echo "$target is outside the machine" >&2; exit 1 ;; esac
how=$1; shift 5; exec /usr/bin/install "$how" "$@"`,
  "systemd-sysusers": `test -f "$ROOT/etc/sysusers.d/$1"`,
  systemctl:
    `case $1 in is-active) cat "$ROOT/run/state" ;; daemon-reload) ;; *) echo "asked: systemctl $*" ;; esac`,
};

export interface Programs {
  readonly etcd: string;
  readonly etcdctl: string;
  readonly etcdutl?: string;
}

/** The tools of a server's own release where they are beside it, and otherwise those of 3.5. */
export function programsBeside(etcd: string): Programs {
  if (etcd === "etcd") return { etcd, etcdctl: "etcdctl" };
  const tool = (name: "etcdctl" | "etcdutl") => {
    const own = etcd.replace(/[^/]*$/, name);
    return existsSync(own) ? own : newer(name);
  };
  return { etcd, etcdctl: tool("etcdctl"), etcdutl: tool("etcdutl") };
}

/** Three machines with TLS, with the same ports on three addresses. */
export function loopbackForm(change: Partial<SetupForm> = {}): SetupForm {
  for (;;) {
    const [client, peer, metrics] = freePorts(2).flat() as [number, number, number];
    if (client > peer || metrics !== peer + 1) continue;
    const machines = [0, 1, 2].map((i) => ({
      name: `etcd${i}`,
      peerUrl: `https://127.0.0.${i + 2}:${peer}`,
      clientUrl: `https://127.0.0.${i + 2}:${client}`,
    }));
    return { ...TUTORIALS.tenNet, machines, ...change };
  }
}

export async function succeeded(process: MemberProcess): Promise<string> {
  const { code, output } = await process.ended;
  assert.equal(code, 0, output);
  return output;
}

export async function refused(process: MemberProcess, why: RegExp): Promise<void> {
  const { code, output } = await process.ended;
  assert.notEqual(code, 0, output);
  assert.match(output, why);
}

/** The unpacked archive on the operator's machine, and the members' machines. */
export class TestDeployment {
  readonly folder: string;
  readonly machines: readonly Machine[];

  private constructor(readonly bench: Bench, machines: readonly SetupMachine[], programs: Programs) {
    this.folder = `${bench.root}/etcd-setup`;
    this.machines = machines.map((machine) => new Machine(this, { ...machine, programs }));
  }

  static unpack(bench: Bench, form: SetupForm, programs: Programs): Promise<TestDeployment> {
    const review = reviewOf(form, "en");
    assert(review.kind === "files", JSON.stringify(review));
    const files = review.files.map(({ path, text, isExecutable }) => (
      { name: `etcd-setup/${path}`, bytes: utf8(text), isExecutable }
    ));
    return TestDeployment.fromArchive(bench, { archive: tar(files, 1e9), machines: form.machines }, programs);
  }

  /** The archive is as the page saves it. */
  static async fromArchive(
    bench: Bench,
    { archive, machines }: { archive: Uint8Array; machines: readonly SetupMachine[] },
    programs: Programs,
  ): Promise<TestDeployment> {
    const site = new TestDeployment(bench, machines, programs);
    for (const folder of [site.folder, `${bench.root}/bin`]) Deno.mkdirSync(folder, { recursive: true });
    for (const [name, text] of Object.entries(STAND_INS)) {
      Deno.writeTextFileSync(`${bench.root}/bin/${name}`, `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    }
    Deno.writeFileSync(`${bench.root}/setup.tar`, archive);
    await succeeded(site.run("tar -xf ../setup.tar -C .."));
    return site;
  }

  /** A command in the operator's folder. */
  run(command: string, env: Record<string, string> = {}): MemberProcess {
    const { root } = this.bench;
    const PATH = `${root}/bin:${env.ROOT ? `${env.ROOT}/usr/local/sbin:` : ""}${Deno.env.get("PATH")}`;
    // Otherwise each call of openssl reads the system's authorities, which takes most of its time.
    const all = { BENCH: root, PATH, SSL_CERT_FILE: "/dev/null", ...env };
    return this.bench.run("sh", ["-ec", `cd ${this.folder}\n${command}`], all);
  }
}

export class Machine {
  readonly name: string;
  readonly clientUrl: string;
  readonly peerUrl: string;
  readonly root: string;
  readonly dataDir: string;
  /** The operator's working directory there. */
  readonly home: string;
  /** For every command on this machine. */
  readonly environment: Record<string, string> = {};
  /** What `systemctl is-active` and `is-enabled` would say. */
  isActive = false;
  isEnabled = true;
  process: MemberProcess | null = null;
  readonly #programs: Programs;

  constructor(readonly site: TestDeployment, spec: SetupMachine & { programs: Programs }) {
    this.name = spec.name;
    this.clientUrl = spec.clientUrl;
    this.peerUrl = spec.peerUrl;
    this.#programs = spec.programs;
    this.root = `${site.bench.root}/${/\/\/(.*):/.exec(spec.clientUrl)![1]}`;
    this.dataDir = `${this.root}/var/lib/etcd`;
    this.home = `${this.root}/root`;
  }

  /** A new machine that has the programs gets its files. */
  async install(): Promise<void> {
    for (const folder of ["usr/local/bin", "run", "root"]) {
      Deno.mkdirSync(`${this.root}/${folder}`, { recursive: true });
    }
    this.#setState("inactive");
    const links = Object.entries(this.#programs).map(([name, program]) =>
      `ln -s "$(command -v ${program})" ${this.root}/usr/local/bin/${name}`
    );
    await succeeded(this.site.run(`${links.join("\n")}\n./send.sh ${this.name}`));
  }

  run(command: string, env: Record<string, string> = {}): MemberProcess {
    return this.site.run(command, { ROOT: this.root, ...this.environment, ...env });
  }

  /** etcdctl for this member alone. */
  ctl(words: string): MemberProcess {
    return this.run(`etcd-ctl ${words}`, { ENDPOINTS: this.clientUrl });
  }

  /** What the unit and its drop-ins run, with their variables. */
  service(name: string): MemberProcess {
    const variables = this.#values(name, "Environment").map((pair) => `export ${pair}`);
    const files = this.#values(name, "EnvironmentFile").map((path) =>
      path.startsWith("-") ? `[ ! -e ${path.slice(1)} ] || . ${path.slice(1)}` : `. ${path}`
    );
    const start = `exec ${this.#values(name, "ExecStart")}`;
    const commands = ["set -a", ...variables, ...files, ...this.#values(name, "ExecStartPre"), start];
    return this.run(commands.join("\n"), { PAUSE_SECONDS: "0" });
  }

  configure(settings: string): void {
    Deno.writeTextFileSync(`${this.root}/etc/etcd/etcd.env`, settings, { append: true });
  }

  allowEmptyStart(settings = ""): void {
    Deno.writeTextFileSync(`${this.root}/run/etcd-first-start.env`, settings);
  }

  /** `systemctl start etcd` */
  start(): Promise<void> {
    this.launch();
    return this.ready();
  }

  launch(): void {
    this.#setState("active");
    this.process = this.service("etcd");
  }

  async ready(): Promise<void> {
    await this.process!.printed(/serving client traffic/);
    await succeeded(this.run(this.#values("etcd", "ExecStartPost").join("\n").replace(/^\+/gm, "")));
  }

  async stop(signal: Deno.Signal = "SIGKILL"): Promise<Ended | undefined> {
    const ended = await this.process?.kill(signal);
    this.#setState("inactive");
    return ended;
  }

  async lose(): Promise<void> {
    await this.stop();
    Deno.removeSync(this.root, { recursive: true });
  }

  #setState(state: string): void {
    this.isActive = state === "active";
    Deno.writeTextFileSync(`${this.root}/run/state`, `${state}\n`);
  }

  #values(name: string, key: string): string[] {
    const unit = `${this.root}/etc/systemd/system/${name}.service`;
    const dropIns = existsSync(`${unit}.d`) ? [...Deno.readDirSync(`${unit}.d`)] : [];
    const text = [unit, ...dropIns.map((file) => `${unit}.d/${file.name}`)]
      .map((path) => Deno.readTextFileSync(path)).join("\n").replaceAll("\\\n", " ");
    return [...text.matchAll(new RegExp(`^${key}=(.*)$`, "gm"))].map(([, value]) => value!);
  }
}
