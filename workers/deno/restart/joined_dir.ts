// The data directory of a member that --join starts. Its join.json holds what --join chose, so that the same
// command resumes the member. The file is written before the cluster is changed.

import { type MemberId } from "#core/base/ids.ts";
import { parsedJson } from "#core/base/json.ts";
import { type Refusal, refusal } from "#core/base/refusal.ts";
import { URL_FLAGS, type UrlFlags } from "#core/etcd/join/shorthand.ts";
import { isDiskOpen } from "../disk/file_disk.ts";
import { exists, syncFile, syncPath } from "../disk/files.ts";

const FORMAT = 1;
const RECORD_BYTES_MAX = 64 * 1024;
/** Not NAME.etcd, which `cluster start` and etcd's tutorials use for members of another cluster. */
export const JOINED_SUFFIX = ".joined.etcd";

export interface JoinRecord {
  readonly name: string;
  readonly urls: UrlFlags;
  /** Flags chose its name or ports, so a command without them means another member. */
  readonly isPinned: boolean;
  /** Client URLs by which --join may name this member's cluster. */
  readonly cluster: readonly string[];
  /** Null until the cluster has confirmed the addition. */
  readonly added: { readonly id: MemberId; readonly initialCluster: string } | null;
}

/** Its methods throw the file system's errors. */
export class JoinedDir {
  readonly path: string;
  #lock: Deno.FsFile | null = null;

  constructor(path: string) {
    this.path = path;
  }

  get hasMember(): boolean {
    return exists(`${this.path}/member`) || exists(`${this.path}/proxy`);
  }

  /** Creates and reserves the directory, until `unlock` or the end of the process. False if it is in use. */
  lock(): boolean {
    Deno.mkdirSync(this.path, { recursive: true, mode: 0o700 });
    this.#lock = Deno.openSync(`${this.path}/join.lock`, { create: true, write: true, mode: 0o600 });
    if (!this.#lock.tryLockSync(true) || isDiskOpen(this.path)) this.unlock();
    return this.#lock !== null;
  }

  unlock(): void {
    this.#lock?.close();
    this.#lock = null;
  }

  read(): JoinRecord | Refusal | null {
    const path = `${this.path}/join.json`;
    try {
      return (Deno.statSync(path).size > RECORD_BYTES_MAX
        ? null
        : parseRecord(Deno.readTextFileSync(path))) ??
        refusal(
          `${path} is damaged or from a newer Flotilla`,
          `start that member with etcd's flags, or move ${this.path} to another folder`,
        );
    } catch (error) {
      if (error instanceof Deno.errors.NotFound) return null;
      throw error;
    }
  }

  write(record: JoinRecord): void {
    const path = `${this.path}/join.json`;
    Deno.writeTextFileSync(`${path}.tmp`, `${JSON.stringify({ format: FORMAT, ...record }, null, 2)}\n`);
    syncFile(`${path}.tmp`);
    Deno.renameSync(`${path}.tmp`, path);
    syncPath(this.path);
  }

  /**
   * Frees the directory for a new member, and keeps the old one's data.
   * @returns the data directory that now holds it, or null if there was none.
   */
  setAside(id: MemberId): string | null {
    const kept = this.hasMember ? `${this.path}/removed-${id}` : null;
    if (kept !== null) {
      Deno.mkdirSync(kept, { recursive: true });
      Deno.renameSync(`${this.path}/member`, `${kept}/member`);
    }
    this.release();
    return kept;
  }

  /** Only for a learner that this process has just removed from its cluster. */
  discard(): void {
    if (this.hasMember) Deno.removeSync(`${this.path}/member`, { recursive: true });
    this.release();
  }

  /** Removes the record, and the directory if that leaves it empty. */
  release(): void {
    for (const name of ["join.json", "join.lock"]) {
      if (exists(`${this.path}/${name}`)) Deno.removeSync(`${this.path}/${name}`);
    }
    this.unlock();
    try {
      if (this.path.endsWith(JOINED_SUFFIX)) Deno.removeSync(this.path);
    } catch {
      // It holds other files.
    }
  }
}

export function parseRecord(json: string): JoinRecord | null {
  const { format, name, urls, isPinned, cluster, added } = Object(parsedJson(json));
  if (format !== FORMAT || !Array.isArray(cluster)) return null;
  const flags = URL_FLAGS.map((flag) => [flag, urls?.[flag]]);
  const ofAddition = added === null ? [] : [added?.id, added?.initialCluster];
  if ([name, ...cluster, ...flags.flat(), ...ofAddition].some((one) => typeof one !== "string")) return null;
  if (added !== null && !/^[\da-f]{16}$/.test(added.id)) return null;
  return { name, urls: Object.fromEntries(flags), isPinned: isPinned === true, cluster, added };
}
