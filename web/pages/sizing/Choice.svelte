<script lang="ts" generics="T extends string">
// A segmented control for choosing one of a few options.
interface Props {
  readonly label: string;
  readonly words: readonly T[];
  /** Without them, each word is its own name. */
  readonly names?: Readonly<Record<T, string>>;
  readonly value: T | null;
  readonly choose: (word: T) => void;
}
let { label, words, names, value, choose }: Props = $props();
</script>

<span class="seg" role="group" aria-label={label}>
  {#each words as word (word)}<button
      type="button"
      aria-pressed={word === value}
      onclick={() => choose(word)}>
      {names?.[word] ?? word}
    </button>{/each}
</span>

<style>
.seg {
  flex-wrap: wrap;
}
button {
  white-space: nowrap;
}
@media (max-width: 799.9px) {
  button {
    min-height: var(--hit);
  }
}
</style>
