<script lang="ts">
// A row of identical marks in the fault tolerance table. They repeat the number beside them, so they are decorative.
let { count, kind }: { count: number; kind: "up" | "down" | "copy" } = $props();
</script>

{#if count > 0}
  <span class="marks no-shrink {kind}" aria-hidden="true">
    {#each { length: count }}<i></i>{/each}
  </span>
{/if}

<style>
.marks {
  display: flex;
  gap: calc(var(--mark) / 6);
}
i {
  box-sizing: border-box;
  width: var(--mark);
  height: var(--mark);
  border: 1.5px solid var(--ink);
  border-radius: 50%;
}
.up {
  padding: calc(var(--mark) / 6);
  border: 1px solid var(--water-line);
  border-radius: var(--mark);
  background: var(--water);
}
.up i {
  background: var(--ink);
}
.copy {
  gap: 2px;
}
.copy i {
  width: calc(var(--mark) / 2);
  height: calc(var(--mark) * 0.85);
  border: calc(var(--mark) / 4) solid var(--ink-4);
  border-radius: 2px;
  background: var(--ink-4);
}
</style>
