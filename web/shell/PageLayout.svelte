<script lang="ts">
// The layout of a page: a title, one sentence and the content, which scroll.
import type { Snippet } from "svelte";

interface Props {
  readonly title: string;
  readonly lede: string;
  /** Uses a centred column, for prose. */
  readonly reading?: boolean;
  readonly children: Snippet;
}
let { title, lede, reading = false, children }: Props = $props();
</script>

<div class="page-layout">
  <main class={["page-main", { reading }]}>
    <h1 class="page-title">{title}</h1>
    <p class="lede">{lede}</p>
    {@render children()}
  </main>
</div>
