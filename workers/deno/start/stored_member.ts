// The member that a start finds on disk: Flotilla's own files, or those of a real etcd, which `take`
// converts. A start that is refused before `take` leaves etcd's files unchanged.

import type { DiskFiles, DiskOp } from "#core/base/disk.ts";
import type { DiskPaths } from "../disk/data_dir.ts";
import { type FileDisk, openFileDisk } from "../disk/file_disk.ts";
import { type Refusal, refusal } from "#core/base/refusal.ts";

export interface StoredMember {
  readonly kind: "stored";
  /** The files that a member recovers from. */
  readonly files: DiskFiles;
  /** Writes these files and these operations to disk, and returns the disk, which the caller must close. */
  take(ops: readonly DiskOp[]): Promise<FileDisk | Refusal>;
  /** Does nothing after `take`. */
  close(): void;
}

/**
 * Opens the files of a Flotilla member, or creates empty directories for a member that starts for the first
 * time.
 */
export function openOwnMember(places: DiskPaths): StoredMember | Refusal {
  const opened = openFileDisk(places);
  if (opened.kind === "refused") return opened;
  const { disk, files } = opened;
  let isTaken = false;
  return {
    kind: "stored",
    files,
    take: async (ops) => {
      const failed = ops.length === 0 ? null : await disk.writeAll(ops);
      if (failed !== null) {
        return refusal(
          `data-dir ${places.dataDir}: ${failed}`,
          "free space or repair the disk, then start again",
        );
      }
      isTaken = true;
      return disk;
    },
    close: () => {
      if (!isTaken) disk.close();
    },
  };
}
