// Hands a terminal's new output to the announcer.

import type { Attachment } from "svelte/attachments";
import { enqueue, withdraw } from "../announcer.ts";

/** Further lines are only counted. */
const LINE_COUNT_MAX = 8;

/** Says the `pre` elements that are added to the screen, apart from the echo of a command. */
export function announcedOutput(moreLines: (count: number) => string): Attachment {
  return (screen) => {
    const heard = new WeakSet(screen.querySelectorAll("pre"));
    const speaker = () => {
      const added = [...screen.querySelectorAll("pre")].filter((row) => !heard.has(row));
      for (const row of added) heard.add(row);
      const output = added.filter((row) => !row.matches(".typed"));
      const lines = output.flatMap((row) => row.textContent.split("\n")).filter((line) => line.trim() !== "");
      if (lines.length <= LINE_COUNT_MAX) return lines;
      return [...lines.slice(0, LINE_COUNT_MAX), moreLines(lines.length - LINE_COUNT_MAX)];
    };
    const observer = new MutationObserver(() => enqueue(speaker));
    observer.observe(screen, { childList: true });
    return () => {
      observer.disconnect();
      withdraw(speaker);
    };
  };
}
