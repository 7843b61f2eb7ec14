// What to tell the operator of a member whose log is damaged. The member cannot know whether its peers still
// have the data, so the advice covers both cases.

import type { DiskFiles } from "#core/base/disk.ts";
import { FLOTILLA } from "#core/base/command_name.ts";
import { type Refusal, refusal } from "#core/base/refusal.ts";
import { shellWord } from "#core/base/shell_word.ts";
import type { MemberOptions } from "#core/member/options.ts";
import type { DamagedWal } from "#core/member/wal/recovery_verdict.ts";
import { recover as recoverWal } from "#core/member/wal/wal_reader.ts";
import { type DiskPaths, foldersOf } from "../disk/data_dir.ts";

export function refusalOfDamagedLog(
  { file, offsetBytes, why }: DamagedWal,
  { places, files, options }: { places: DiskPaths; files: DiskFiles; options: MemberOptions },
): Refusal {
  const path = file.replace(/^(wal|snap)/, (folder) => foldersOf(places)[folder as "wal" | "snap"]);
  const keptIndex = offsetBytes > 0
    ? lastIndexIfCut({ ...files, sizes: new Map(files.sizes).set(file, offsetBytes) }, options)
    : null;
  const truncation = keptIndex === null
    ? ""
    : `, or give up every entry after ${keptIndex}, acknowledged or not, with "truncate -s ${offsetBytes} ${
      shellWord(path)
    }" ` +
      "and start again (once with --force-new-cluster, if it had peers)";
  return refusal(
    `data-dir ${places.dataDir}: ${path} is damaged. ${why.text.replace(/\.$/, "")}`,
    `back up this directory first. If this is the last copy of the data, do not empty it: restore a snapshot ` +
      `with "${FLOTILLA} restore"${truncation}. But if the cluster has a quorum without this member, do neither: ` +
      "remove this member from the cluster, and add it again with an empty data directory",
  );
}

/** Null if the shortened files would be refused too. */
function lastIndexIfCut(files: DiskFiles, { segmentBytesMax, clusterId, id }: MemberOptions): number | null {
  const verdict = recoverWal(files, { segmentBytesMax, identity: { clusterId, memberId: id } });
  return verdict.kind === "recovered" && verdict.writer.lastIndex > 0 ? verdict.writer.lastIndex : null;
}
