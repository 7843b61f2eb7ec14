// Fits rows of text into a box of a fixed height. Each row gets the whole lines that those above it leave, and
// ends in an ellipsis if it has more. CSS alone can only limit each row to a constant number of lines.

import type { Attachment } from "svelte/attachments";

/** Pixels that rounding, or a chip in a line, may add. */
const TOLERANCE = 2;

/**
 * Sets `--lines` on each child of the box, and `data-left-out` on those without any room.
 * @param onfit is told whether any text is missing.
 */
export function fitsRows(onfit: (isCut: boolean) => void): Attachment<HTMLElement> {
  return (box) => {
    const fit = () => onfit(fitRows(box));
    const [resizes, edits] = [new ResizeObserver(fit), new MutationObserver(fit)];
    resizes.observe(box);
    edits.observe(box, { subtree: true, childList: true, characterData: true });
    return () => {
      resizes.disconnect();
      edits.disconnect();
    };
  };
}

function fitRows(box: HTMLElement): boolean {
  const rows = [...box.children].filter((row) => row instanceof HTMLElement);
  for (const row of rows) setLines(row, null);
  if (box.scrollHeight <= box.clientHeight) return false;

  const sizes = rows.map((row) => ({
    row,
    height: row.offsetHeight,
    lineHeight: parseFloat(getComputedStyle(row).lineHeight),
  }));

  let room = box.clientHeight + TOLERANCE;
  let isCut = false;
  for (const { row, height, lineHeight } of sizes) {
    if (isCut) setLines(row, 0);
    else if (height > room) setLines(row, Math.floor(room / lineHeight));
    isCut ||= height > room;
    room -= height;
  }
  return isCut;
}

/** @param count null for all of them. */
function setLines(row: HTMLElement, count: number | null): void {
  if (count) row.style.setProperty("--lines", `${count}`);
  else row.style.removeProperty("--lines");
  row.toggleAttribute("data-left-out", count === 0);
}
