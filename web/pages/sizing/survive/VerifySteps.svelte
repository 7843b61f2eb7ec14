<script lang="ts">
// The commands that try the selected row on real processes.
import { serviceText } from "#core/teaching/sizing/answers/survival.ts";
import type { ClientRow } from "#core/teaching/sizing/model/client_view.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import { realCommands } from "#core/teaching/sizing/real_commands.ts";
import CodeText from "#web/kit/CodeText.svelte";
import CopyBlock from "#web/kit/CopyBlock.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { panelStrings } from "#web/text/panels.ts";
import type { SizingStrings } from "../en.ts";

let { description, row, text }: { description: Description; row: ClientRow; text: SizingStrings } = $props();
const page = getPage();
const copy = $derived(panelStrings(page.language).copy);
const words = $derived(text.verify);
const names = $derived(description.placement.sites.map(({ name }) => name));
const commands = $derived(realCommands(description, row));
const expected = $derived(
  commands.sites.map((site) => {
    const service = row.clients[site]!;
    return `${names[site]}: ${typeof service === "string" ? serviceText(service, text.answers) : "OK"}`;
  }),
);
</script>

<details class="can-shrink">
  <summary class="accent-text touch-target">{words.title}</summary>
  <p class="sub mt-4 mb-8">{words.row(expected)}</p>
  <CopyBlock command={commands.row} text={copy} />
  <p class="text-sm muted mt-8"><CodeText text={words.needs} /></p>
</details>
