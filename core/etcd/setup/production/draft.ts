// A generated deployment file before its header comment is added, and the paths that several files share.

import type { ReviewPart } from "../form.ts";
import type { Purpose } from "./purposes_en.ts";

export interface Draft {
  /**
   * The path in the archive. Under `all/` or `machines/NAME/`, the rest is the install path on the machine.
   */
  readonly path: string;
  readonly purpose: Purpose;
  /** The optional feature that the file belongs to; null for a required file. */
  readonly part: ReviewPart | null;
  readonly format: "script" | "settings";
  readonly body: string;
}

export const PROGRAMS = "/usr/local/bin";
export const SCRIPTS = "/usr/local/sbin";
export const UNITS = "/etc/systemd/system";
export const MEMBER_SETTINGS = "/etc/etcd/etcd.env";
/** Allows one start without data, and has the settings for it. */
export const FIRST_START = "/run/etcd-first-start.env";
export const SNAPSHOTS = "/var/backups/etcd";
/** For the textfile collector of node_exporter. */
export const METRIC_FILES = "/var/lib/etcd-metrics";

/** Joins lines, skipping those that are `false`. */
export function lines(...all: readonly (string | false)[]): string {
  return all.filter((line) => line !== false).map((line) => `${line}\n`).join("");
}
