// A stopped member's view, with the log that its disk really holds: a write that was in flight when the
// member stopped may have reached the disk although its completion was never reported.

import type { DiskImage } from "../../base/disk.ts";
import { recover } from "../wal/wal_reader.ts";
import { entryCaption } from "../facts/entry_labels.ts";
import { LOG_CELLS_MAX, type LogCell, type MemberView } from "./view.ts";

const SEGMENT_BYTES_MAX = 2 ** 26;

/** @param view the member's last one. It stays as it is when the disk is damaged. */
export function withLogOnDisk(view: MemberView, image: DiskImage): MemberView {
  const found = recover(image, { identity: null, segmentBytesMax: SEGMENT_BYTES_MAX });
  if (found.kind !== "recovered") return view;
  const { entries, snapshot, hardState } = found;
  const known = new Map(view.log.map((cell) => [cell.index, cell]));
  const log = entries.slice(-LOG_CELLS_MAX).map((entry): LogCell => {
    const { index, term, kind } = entry;
    const cell = known.get(index);
    const caption = cell?.term === term ? cell : entryCaption(entry, view.members);
    const isCommitted = index <= hardState.commit || (cell?.term === term && index <= view.commit);
    return { ...caption, index, term, kind, safety: isCommitted ? "committed" : "disk" };
  });
  const lastIndex = entries.at(-1)?.index ?? snapshot?.meta.index ?? 0;
  return { ...view, log, lastIndex, durableIndex: lastIndex };
}
