<script lang="ts">
// Says what the log's numbers are, and why its first column is not entry 1.
import { getPage } from "#web/app/page.svelte.ts";

interface Props {
  /** The index of the first column. */
  readonly first: number;
  /** Where the entries before it are. */
  readonly earlier: "setup" | "scrolled" | "dropped";
}
let { first, earlier }: Props = $props();

const page = getPage();
const text = $derived(page.text.matrix);
</script>

<p class="key small-label no-shrink" data-log-key>
  {text.key(first > 1 ? text.before[earlier](first - 1) : "")}
</p>
