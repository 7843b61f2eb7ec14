<script lang="ts">
// The layout of a page: its bar, and below it a title, one sentence and the content, which scroll.
import type { Snippet } from "svelte";
import PageBar from "./PageBar.svelte";

interface Props {
  readonly title: string;
  readonly lede: string;
  /** Uses a centred column, for prose. */
  readonly reading?: boolean;
  /** The page's own part of the bar. */
  readonly bar?: Snippet | undefined;
  readonly children: Snippet;
}
let { title, lede, reading = false, bar, children }: Props = $props();
</script>

<div class="page-layout">
  <PageBar children={bar} />
  <main class="page-main" class:reading>
    <h1 class="page-title">{title}</h1>
    <p class="lede">{lede}</p>
    {@render children()}
  </main>
</div>
