<script lang="ts">
// A command, in lines that break between words, not after the hyphens of a flag. A long command continues
// below with an indent, which shows where the next command begins. The backslash at its end stays with the
// last word. A list of members breaks after a comma.
let { text }: { readonly text: string } = $props();
</script>

{#each text.split("\n") as line, at (at)}<span class="line">
    {#each line.split(/( +)(?!\\$)/) as word, part (part)}{#if word.trim() === ""}{word}{:else}<span
          class="word break-anywhere">
          {#each word.split(/(?<=,)/) as item, place (place)}{#if place > 0}<wbr />{/if}<span class="word">
              {item}
            </span>{/each}
        </span>{/if}{/each}
  </span>{/each}

<style>
.line {
  display: block;
  padding-left: 3ch;
  text-indent: -3ch;
}
.word {
  display: inline-block;
  max-width: 100%;
  text-indent: 0;
}
</style>
