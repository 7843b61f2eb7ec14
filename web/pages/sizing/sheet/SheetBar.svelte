<script lang="ts">
// The bar above the sheet: it unfolds the fault tolerance table, and copies or prints the answer.
import type { Sheet } from "#core/teaching/sizing/answers/sheet.ts";
import { sheetAsText, type TextLayout } from "#core/teaching/sizing/answers/sheet_text.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { announcedOnChange } from "#web/kit/announced.ts";
import { copyText } from "#web/kit/clipboard.ts";
import Icon from "#web/kit/Icon.svelte";
import type { SizingStrings } from "../en.ts";
import { getSizing } from "../sizing.svelte.ts";

/** `sheet` is null if no placement meets the needs. */
let { sheet, text }: { sheet: Sheet | null; text: SizingStrings } = $props();
const sizing = getSizing();
const page = getPage();
/** What the last button did. It is cleared when the answer changes. */
let status: "copied" | "linkNotCopied" | "textNotCopied" | null = $derived((void sizing.query, null));
// While a field's text is refused, the answer is for another cluster than the field shows.
const hasLink = $derived(sizing.edits.refusals.length === 0);
const hasSheet = $derived(sheet !== null && !sizing.isUnfinished);

/** Tickets, wikis and chats all take Markdown. */
const MARKDOWN: TextLayout = {
  paragraph: (words) => `\n${words}`,
  heading: (words) => `**${words}**`,
  code: (lines) => `\n\`\`\`\n${lines}\n\`\`\``,
  table: (rows) => {
    const count = rows[0]!.cells.length;
    const [head, ...body] = rows.map(({ cells, effect }) =>
      effect === null ? cells : [...cells, ...new Array<string>(count - cells.length).fill(""), effect],
    );
    return `\n${[head!, head!.map(() => "-"), ...body].map((row) => `| ${row.join(" | ")} |`).join("\n")}`;
  },
};

async function copyLink(): Promise<void> {
  page.router.scope.keepQuery(sizing.query);
  status = (await copyText(page.settings.sharedAddress)) ? "copied" : "linkNotCopied";
}

async function copySheet(): Promise<void> {
  status = (await copyText(sheetAsText(sheet!, text, MARKDOWN).replace(/\n{3,}/g, "\n\n")))
    ? "copied"
    : "textNotCopied";
}
</script>

{#snippet action(label: string, isOffered: boolean, act: () => void)}
  <button
    type="button"
    class="btn"
    aria-disabled={!isOffered || undefined}
    onclick={() => isOffered && act()}>
    {label}
  </button>
{/snippet}

<div class="bar hstack wrap not-printed">
  <button
    type="button"
    class="hstack gap-4 accent-text touch-target"
    aria-expanded={sizing.said.showsSizes}
    onclick={() => sizing.change({ showsSizes: !sizing.said.showsSizes })}>
    <Icon name="down" />{text.bySize.toggle}
  </button>
  <span class="status grow small-label" {@attach announcedOnChange}>{status && text.share[status]}</span>
  <span class="hstack wrap gap-8">
    {@render action(text.share.link, hasLink, copyLink)}
    {@render action(text.share.text, hasSheet, copySheet)}
    {@render action(text.share.print, hasSheet, () => print())}
  </span>
</div>

<style>
.bar {
  gap: 0 var(--s-12);
  min-height: 52px;
  padding: var(--s-6) 0;
}
.status {
  flex-basis: 0;
  text-align: right;
}
[aria-expanded="false"] :global(.icon) {
  rotate: -90deg;
}
</style>
