// A unit as systemd holds it, on a simulated machine or for a real process. Its files are read at
// `daemon-reload` only: until then, every start uses what was loaded before.

import {
  readEnvironmentFile,
  readUnit,
  type UnitSettings,
  type UnitText,
  withVariables,
} from "#core/etcd/services/unit_file.ts";

export interface UnitFiles {
  /** Null when there is no such file. */
  read(path: string): string | null;
  /** The names in a folder; none when it is missing. */
  list(folder: string): readonly string[];
}

export interface UnitCommand {
  readonly kind: "command";
  readonly program: string;
  readonly argv: readonly string[];
  readonly variables: ReadonlyMap<string, string>;
}

/** The unit cannot start. `why` is systemd's journal line. */
export type NoCommand = { readonly kind: "none"; readonly why: string };

/** StartLimitBurst= and StartLimitIntervalSec=, as they are by default. */
const STARTS_MAX = 5;
const STARTS_WITHIN_MS = 10_000;
const STARTS_KEPT = 100;

export class Unit {
  readonly path: string;
  readonly name: string;
  isMasked = false;
  isEnabled = true;
  /** The number of automatic restarts that systemd has scheduled. */
  restartCount = 0;
  readonly #files: UnitFiles;
  #loaded: readonly UnitText[];
  #starts: { readonly atMs: number; readonly command: UnitCommand }[] = [];

  constructor(path: string, files: UnitFiles) {
    this.path = path;
    this.name = path.slice(path.lastIndexOf("/") + 1);
    this.#files = files;
    this.#loaded = this.texts;
  }

  /** The file that `systemctl edit` opens. */
  get overridePath(): string {
    return `${this.path}.d/override.conf`;
  }

  /** The unit file and its drop-ins, as they are on the disk now. None without a unit file. */
  get texts(): readonly UnitText[] {
    const dropIns = this.#files.list(`${this.path}.d`).filter((name) => name.endsWith(".conf")).toSorted();
    const texts = [this.path, ...dropIns.map((name) => `${this.path}.d/${name}`)].flatMap((path) => {
      const text = this.#files.read(path);
      return text === null ? [] : [{ path, text }];
    });
    return texts[0]?.path === this.path ? texts : [];
  }

  get loaded(): readonly UnitText[] {
    return this.#loaded;
  }

  get needsReload(): boolean {
    return JSON.stringify(this.texts) !== JSON.stringify(this.#loaded);
  }

  /** The latest starts, the oldest first. */
  get starts(): readonly { readonly atMs: number; readonly command: UnitCommand }[] {
    return this.#starts;
  }

  /** @returns the lines that systemd logs. */
  reload(): readonly string[] {
    const isChanged = this.needsReload;
    this.#loaded = this.texts;
    return isChanged ? this.faults : [];
  }

  /** What systemd finds wrong in the files, as they are on the disk now. */
  get faults(): readonly string[] {
    const { texts } = this, settings = readUnit(texts);
    const bad = texts.length === 0 ? null : badSetting(settings);
    return [...settings.warnings, ...(bad === null ? [] : [`${this.name}: ${bad}`])];
  }

  get hasBadSetting(): boolean {
    return badSetting(readUnit(this.#loaded)) !== null;
  }

  /** What a start runs: now, or after the next `daemon-reload` or boot. */
  command(of: "loaded" | "disk" = "loaded"): UnitCommand | NoCommand {
    const settings = readUnit(of === "loaded" ? this.#loaded : this.texts);
    const bad = badSetting(settings);
    if (bad !== null) return { kind: "none", why: `${this.name}: ${bad}` };
    const variables = new Map(settings.environment);
    for (const name of settings.environmentFiles) {
      const text = this.#files.read(name.replace(/^-/, ""));
      if (text === null && !name.startsWith("-")) {
        return {
          kind: "none",
          why: `${this.name}: Failed to load environment files: No such file or directory`,
        };
      }
      for (const [variable, value] of readEnvironmentFile(text ?? "")) variables.set(variable, value);
    }
    const [program = "", ...argv] = withVariables(settings.commands[0]!, variables);
    return { kind: "command", program, argv, variables };
  }

  /** Records a start and returns the command to run. */
  start(nowMs: number): UnitCommand | NoCommand {
    const command = this.command();
    if (command.kind === "command") {
      this.#starts = [...this.#starts, { atMs: nowMs, command }].slice(-STARTS_KEPT);
    }
    return command;
  }

  /** After how long a process that has failed is started again; null when it is not. */
  restartDelayMs(nowMs: number): number | null {
    const recent = this.#starts.filter(({ atMs }) => nowMs - atMs < STARTS_WITHIN_MS);
    const delayMs = recent.length >= STARTS_MAX ? null : readUnit(this.#loaded).restartMs;
    if (delayMs !== null) this.restartCount += 1;
    return delayMs;
  }
}

function badSetting({ commands }: UnitSettings): string | null {
  if (commands.length === 1) return null;
  return commands.length === 0
    ? "Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing."
    : "Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing.";
}

/** A command as one text, to compare it with another. */
export function commandText(command: UnitCommand | NoCommand): string {
  if (command.kind === "none") return command.why;
  const variables = [...command.variables].map(([name, value]) => `${name}=${value}`);
  return [...variables, command.program, ...command.argv].join("\n");
}
