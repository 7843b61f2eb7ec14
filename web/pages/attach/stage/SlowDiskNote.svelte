<script lang="ts">
// Names the members whose disks are slower than etcd advises, by the same rule as Sizing.
import { FSYNC_P99_MS_MAX, isSlowDisk } from "#core/teaching/sizing/model/disk.ts";
import { ESSAY_PATH, plainPath } from "#web/addresses/plain.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getAttachment } from "../attachment.svelte.ts";
import { getWords } from "../words.svelte.ts";

const page = getPage();
const attachment = getAttachment();
const words = getWords();
const slow = $derived(
  attachment.nodes.flatMap((node) => {
    const ms = attachment.of(node)?.figures?.syncs?.p99Ms ?? 0;
    return node.state === "answers" && isSlowDisk(ms) ? [{ name: node.name, ms: Math.round(ms) }] : [];
  }),
);
</script>

{#if slow.length > 0}
  <p class="well" data-slow-disk>
    {words.text.slowDisks(
      slow.map(({ name }) => name),
      Math.max(...slow.map(({ ms }) => ms)),
      FSYNC_P99_MS_MAX,
    )}
    <a href="{plainPath(ESSAY_PATH, page.language)}#disk">{words.text.measureDisk}</a>
  </p>
{/if}
