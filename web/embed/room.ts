// What an embed of a given size has room for, besides its stage.

export interface EmbedRoom {
  /** The list of chapters, with "Why?". */
  readonly hasChapters: boolean;
  readonly hasSpeed: boolean;
  readonly log: "beside" | "below" | null;
}

// In CSS pixels. Below `COLUMN_WIDTH_MIN`, the words are under the stage instead of beside it.
const COLUMN_WIDTH_MIN = 520;
const SPEED_WIDTH_MIN = 680;
const LOG_BESIDE_WIDTH_MIN = 860;
const STAGE_HEIGHT_MIN = 180;
const HEIGHTS = { footer: 60, caption: 108, chapters: 220, logHead: 50, logRow: 36 };

export function embedRoom(
  { width, height }: { readonly width: number; readonly height: number },
  memberCount: number,
): EmbedRoom {
  const hasColumn = width >= COLUMN_WIDTH_MIN, free = height - HEIGHTS.footer - STAGE_HEIGHT_MIN;
  const hasChapters = hasColumn || free >= HEIGHTS.chapters;
  const wordsHeight = hasColumn ? 0 : hasChapters ? HEIGHTS.chapters : HEIGHTS.caption;
  const fitsBelow = free - wordsHeight >= HEIGHTS.logHead + memberCount * HEIGHTS.logRow;
  const log = width >= LOG_BESIDE_WIDTH_MIN ? "beside" : fitsBelow ? "below" : null;
  return { hasChapters, hasSpeed: width >= SPEED_WIDTH_MIN, log };
}
