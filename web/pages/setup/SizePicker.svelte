<script lang="ts">
// Sizes one to nine: the number, and below it how many members may fail. Even sizes are dashed: they tolerate
// no more failures than the size below.
import { MACHINE_COUNT_MAX } from "#core/etcd/setup/mod.ts";
import { toleratedFailures } from "#core/member/raft/quorum.ts";
import type { SetupStrings } from "./en.ts";
import { getSetup } from "./setup.svelte.ts";

let { text }: { text: SetupStrings } = $props();
const setup = getSetup();
const sizes = Array.from({ length: MACHINE_COUNT_MAX }, (_, i) => i + 1);
</script>

<div class="sizes columns gap-6">
  {#each sizes as size (size)}
    <button
      class={["vstack relative on-panel", { even: size % 2 === 0 }]}
      type="button"
      aria-pressed={size === setup.form.machines.length}
      onclick={() => setup.resize(size)}>
      <span class="n size-lg bold">{size}</span><span class="visually-hidden">{text.sizeUnit(size)}</span>
      <small class="text-xs muted">{text.canFail(toleratedFailures(size))}</small>
    </button>
  {/each}
</div>

<style>
.sizes {
  grid-template-columns: repeat(auto-fit, minmax(60px, 1fr));
}
button {
  align-content: center;
  justify-items: center;
  height: 54px;
  border: 1px solid var(--line-strong);
  border-radius: var(--r-md);
}
button:hover {
  background: var(--hover);
}
.n {
  line-height: 20px;
}
small {
  white-space: nowrap;
}
.even {
  border-style: dashed;
}
.even .n {
  font-weight: var(--w-regular);
  color: var(--ink-2);
}
[aria-pressed="true"] {
  border: 2px solid var(--accent);
  background: var(--accent-wash);
}
[aria-pressed="true"] small {
  color: var(--ink-2);
}
</style>
