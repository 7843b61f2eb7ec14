/// <reference lib="dom" />

// Extracts a procedure's steps from what a reader sees: a page, or the production files' README.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";

export interface ReadStep {
  /** It begins with where the step runs. */
  readonly text: string;
  /** Any settings, then the command. */
  readonly blocks: readonly string[];
}

/** Finds a procedure by a part of its title. */
export type Manual = (title: string) => Promise<readonly ReadStep[]>;

export async function stepsOnPage(page: Page, title: string): Promise<readonly ReadStep[]> {
  const summary = page.locator("summary", { hasText: title });
  const folded = summary.locator("..");
  if (await folded.getAttribute("open") === null) await summary.click();
  await folded.locator("ol").waitFor();
  return await folded.locator("ol > li").evaluateAll((items) =>
    items.map((item) => ({
      text: (item as HTMLElement).innerText,
      blocks: [...item.querySelectorAll("pre")].map((block) => block.innerText),
    }))
  );
}

export function stepsInMarkdown(markdown: string, title: string): readonly ReadStep[] {
  const section = markdown.split(/^## /m).find((text) => text.split("\n")[0]!.includes(title));
  assert(section !== undefined, `no section "${title}"`);
  return section.split(/^\d+\. /m).slice(1).map((item) => ({
    text: item.replaceAll("**", ""),
    blocks: [...item.replace(/^ {3}/gm, "").matchAll(/```\w+\n([^]*?)\n```/g)].map(([, code]) => code!),
  }));
}
