// A simulated machine: its files, and the service `etcd` with its unit file and its log. The folder in which
// commands run has the unit file and the data directory, so commands need no long paths.

import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { type MemberConfig, parseCommandLine } from "#core/etcd/flags/flags.ts";
import { type Refusal, refusal } from "#core/base/refusal.ts";
import { type ReleaseName, RELEASES } from "#core/member/release.ts";
import { APP_UNIT_FILE, appUnitText } from "./app_unit.ts";
import { type FileError, FileTree, isError, parentOf, resolvePath } from "./file_tree.ts";
import { CRONTAB, ETCD_PROGRAM, HOME } from "./home.ts";
import type { EtcdProcess } from "./etcd_process.ts";
import type { DiskSpeed } from "./process_machine.ts";
import type { LogLine, Service } from "./service.ts";
import { Unit, type UnitCommand, type UnitFiles } from "./unit.ts";

export interface MachinePlan {
  readonly name: string;
  /** An address such as 10.0.1.10. */
  readonly address: string;
  /** The arguments of etcd; null for a machine without it. */
  readonly flags: readonly string[] | null;
  /** The members that the clients on this machine ask; null for a machine without them. */
  readonly appEndpoints: readonly string[] | null;
  readonly disk: DiskSpeed;
}

export const UNIT_FILE = `${HOME}/etcd.service`;
export const MEMORY_BYTES = 4 * 1024 ** 3;
const FOLDERS = [
  HOME,
  "/tmp",
  "/root",
  "/var/log",
  "/var/lib",
  "/opt",
  "/dev/fd",
  "/etc/systemd/system",
  parentOf(CRONTAB),
  parentOf(ETCD_PROGRAM),
];
/** Flags that etcd 3.6 does not know any more. */
const REMOVED_IN_36 = /^--?(enable-v2|experimental-enable-v2v3|proxy(-[a-z-]+)?)(=|$)/;
const LOG_LINES_MAX = 2_000;

export class Machine {
  readonly name: string;
  readonly address: string;
  readonly files = new FileTree();
  diskSpeed: DiskSpeed;
  /** Null while etcd does not run. */
  etcd: EtcdProcess | null = null;
  /** Whether etcd exited on its own. */
  hasFailed = false;
  /** The machine's systemd services, by name. */
  readonly services = new Map<string, Service>();
  /** A machine without power answers no request and accepts no login. */
  isOn = true;
  /** When etcd changed its state, as the clock showed it. */
  changedAt = "";
  readonly kernelLines: LogLine[] = [];
  /** The commands that cron has started. `running` is empty once a command has exited. */
  cronJobs: readonly { readonly command: string; readonly running: ReadonlySet<{ interrupt(): void }> }[] =
    [];
  /** Bytes added to the reported database size, to simulate a database too large for a browser tab. */
  ballastBytes = 0;
  readonly unit: Unit;
  readonly #unitFiles: UnitFiles;
  /** The unit of the client application, if it runs on this machine. */
  readonly appUnit: Unit | null;
  readonly #clock: { readonly clockText: string };
  #log: LogLine[] = [];

  constructor(
    { name, address, flags, appEndpoints, disk }: MachinePlan,
    clock: { readonly clockText: string },
  ) {
    this.#clock = clock;
    this.name = name;
    this.address = address;
    this.diskSpeed = disk;
    for (const folder of FOLDERS) this.files.addFolder(folder);
    this.files.writeText(ETCD_PROGRAM, "etcd 3.4\n");
    this.files.writeText("/etc/hostname", `${name}\n`);
    this.files.writeText("/etc/os-release", 'PRETTY_NAME="Debian GNU/Linux 12 (bookworm)"\nID=debian\n');
    if (flags !== null) this.files.write(UNIT_FILE, utf8(unitText(name, flags)));
    if (appEndpoints !== null) this.files.write(APP_UNIT_FILE, utf8(appUnitText(appEndpoints)));
    // This placeholder only appears in listings. `pathIn` redirects the path to the real unit file.
    if (flags !== null) this.files.writeText("/etc/systemd/system/etcd.service", "");
    const { files } = this;
    const unitFiles: UnitFiles = this.#unitFiles = {
      read: (path) => files.exists(path) && !files.isFolder(path) ? this.readText(path) : null,
      list: (folder) => files.isFolder(folder) ? files.list(folder) as readonly string[] : [],
    };
    this.unit = new Unit(UNIT_FILE, unitFiles);
    this.appUnit = appEndpoints === null ? null : new Unit(APP_UNIT_FILE, unitFiles);
  }

  get logLines(): readonly LogLine[] {
    return this.#log;
  }

  addUnit(name: string, text: string): Unit {
    this.save(`${HOME}/${name}.service`, text);
    return new Unit(`${HOME}/${name}.service`, this.#unitFiles);
  }

  /** Puts these versions of etcd under /opt, and installs the first. */
  install(versions: readonly string[]): void {
    for (const version of versions) {
      this.files.addFolder(`/opt/etcd-v${version}`);
      this.files.writeText(`/opt/etcd-v${version}/etcd`, `etcd ${version}\n`);
    }
    this.files.writeText(ETCD_PROGRAM, `etcd ${versions[0]}\n`);
  }

  /** The release of the program at this path; null where there is none. */
  releaseAt(program: string): ReleaseName | null {
    const text = this.readText(program.includes("/") ? resolvePath(HOME, program) : ETCD_PROGRAM);
    return Object.values(RELEASES).find(({ name }) => text.startsWith(`etcd ${name}`))?.name ?? null;
  }

  logOfKernel(text: string): void {
    this.kernelLines.push({ at: this.#clock.clockText, text });
    this.kernelLines.splice(0, this.kernelLines.length - LOG_LINES_MAX);
  }

  logOfSystemd(text: string): void {
    this.log(`systemd[1]: ${text}`);
  }

  log(text: string, unit = this.appUnit === null ? "etcd" : "app"): void {
    this.#log.push({ at: this.#clock.clockText, text, unit });
    if (this.#log.length > 2 * LOG_LINES_MAX) this.#log = this.#log.slice(-LOG_LINES_MAX);
  }

  /** A file's text; "" when there is none. */
  readText(path: string): string {
    const bytes = this.files.read(path);
    return isError(bytes) ? "" : fromUtf8(bytes);
  }

  /** Writes what an editor holds. `systemctl edit` makes the folder of a drop-in. */
  save(path: string, text: string): FileError | null {
    if (parentOf(path).endsWith(".service.d")) this.files.addFolder(parentOf(path));
    return this.files.write(path, utf8(text));
  }

  /** The configuration that etcd would start with now. */
  loadedConfig(): MemberConfig | Refusal {
    const command = this.unit.command();
    return command.kind === "none" ? refusal(command.why, "") : this.configOf(command);
  }

  configOf({ program, argv, variables }: UnitCommand): MemberConfig | Refusal {
    const release = this.releaseAt(program);
    if (release === null) return refusal(`Failed to execute ${program}: No such file or directory`, "");
    const removed = release >= "3.6"
      ? argv.map((word) => REMOVED_IN_36.exec(word)?.[1]).find(Boolean)
      : undefined;
    if (removed !== undefined) return refusal(`flag provided but not defined: -${removed}`, "");
    // Pre-vote is off by default in etcd 3.4.
    const defaults = release !== "3.4"
      ? [`--etcd-release=${release}`]
      : variables.has("ETCD_PRE_VOTE")
      ? []
      : ["--pre-vote=false"];
    const config = parseCommandLine([...defaults, ...argv], variables);
    if (config.kind === "errors") return refusal(config.errors.join("; "), "");
    if (config.kind !== "config") return refusal("etcd printed its help and ended", "");
    return { ...config, dataDir: resolvePath(HOME, config.dataDir) };
  }
}

/** A unit as the Set-up page writes it, with one flag on each line. */
export function unitText(name: string, flags: readonly string[], folder = HOME): string {
  return [
    "[Unit]",
    `Description=etcd member ${name}`,
    "",
    "[Service]",
    `WorkingDirectory=${folder}`,
    `ExecStart=${["/usr/local/bin/etcd", ...flags].join(" \\\n  ")}`,
    "",
  ].join("\n");
}
