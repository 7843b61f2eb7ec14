<script lang="ts">
// Shows a warning with its consequence in bold, and a button for the suggested fix if there is one.
interface Props {
  sentence: string;
  offer?: { readonly label: string; take(): void } | null;
}
let { sentence, offer = null }: Props = $props();
/** The consequence ends at the first full stop that is followed by another sentence. */
const [consequence, cause] = $derived.by(() => {
  const end = /^.*?(?:\.(?= )|。(?=.))/.exec(sentence)?.[0].length ?? sentence.length;
  return [sentence.slice(0, end), sentence.slice(end)];
});
</script>

<div class="warn hstack gap-12">
  <p class="break-anywhere can-shrink grow"><b>{consequence}</b><span class="sub">{cause}</span></p>
  {#if offer}<button type="button" class="btn sm" onclick={() => offer.take()}>{offer.label}</button>{/if}
</div>
