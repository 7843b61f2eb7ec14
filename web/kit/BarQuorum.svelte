<script lang="ts">
// In the bar of a page: a pip for each voter, the quorum in bold, and a sentence about it.
interface Props {
  readonly pips: readonly ("up" | "outside" | "unheard")[];
  readonly quorum: string;
  readonly sentence: string;
}
let { pips, quorum, sentence }: Props = $props();
</script>

<svg
  class="no-shrink"
  width={pips.length * 14}
  height="12"
  viewBox="0 0 {pips.length * 14} 12"
  aria-hidden="true">
  {#each pips as pip, at (at)}<circle class="pip {pip}" cx={at * 14 + 6} cy="6" r="4.75" />{/each}
</svg>
<span class="words sub whole-sentences"><b class="ink-text">{quorum}</b> {sentence}</span>

<style>
@media (max-width: 799.9px) {
  .words {
    flex: 1 1 60%;
    height: auto;
  }
}
</style>
