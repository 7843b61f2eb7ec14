<script lang="ts">
// A result in one bold line, with its reason below. Only a final result has a mark. Keep one instance for all
// results: only a change is spoken.
import { announcedOnChange } from "./announced.ts";

interface Props {
  readonly mark: "good" | "bad" | null;
  readonly title: string;
  readonly note: string;
}
let { mark, title, note }: Props = $props();
</script>

<p class="verdict vstack gap-2 {mark ?? ''} pack-start" {@attach announcedOnChange}>
  <b class="hstack gap-8 text-lg">
    {#if mark !== null}<span class={["status-mark", { failed: mark === "bad" }]} aria-hidden="true">
        {mark === "good" ? "✓" : "!"}
      </span>{/if}{title}
  </b>
  <span>{note}</span>
</p>

<style>
.verdict {
  min-height: 52px;
  margin-block: var(--s-8);
  line-height: var(--lh-md);
}
.bad b {
  color: var(--violation-ink);
}
</style>
