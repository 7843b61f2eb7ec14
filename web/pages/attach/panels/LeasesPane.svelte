<script lang="ts">
// Leases and the time left of each, counted down from the last answer.
import LeaseRing from "#web/kit/LeaseRing.svelte";
import { getAttachment } from "../attachment.svelte.ts";
import { getWords } from "../words.svelte.ts";
import { announced } from "#web/kit/announced.ts";

let { name }: { name: string } = $props();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text.leases);
const editor = attachment.leases;
$effect(() => editor.look());
const oneDigit = (value: number) => value.toFixed(1);
</script>

<section>
  {#if editor.error}<p class="warn" {@attach announced}>{words.text.refused(name, editor.error)}</p>
  {:else if editor.count === 0}<p class="sub">{text.none}</p>
  {:else if editor.count === null}<p class="sub">{text.notReported}</p>{/if}
  <ul class="plain-list vstack gap-12">
    {#each editor.leases as lease (lease.id)}
      {const age = $derived(Math.max(attachment.nowMs - lease.atMs, 0) / 1000)}
      {const left = $derived(Math.max(lease.ttl - age, 0))}
      <li class="columns middle gap-12" data-lease={lease.id}>
        <LeaseRing {left} granted={lease.grantedTtl} />
        <div>
          <b>{text.left(oneDigit(left), lease.grantedTtl)}</b>
          <div class="sub">{text.answer(name, oneDigit(age))}</div>
          <div class="small-label">
            <span class="mono break-anywhere">{lease.id}</span> · {text.keys(lease.keyCount)}
          </div>
        </div>
      </li>
    {/each}
  </ul>
  {#if editor.count !== null && editor.count > editor.leases.length}<p class="small-label">
      {text.more(editor.leases.length, editor.count)}
    </p>{/if}
</section>

<style>
section {
  border-top: 0;
}
li {
  grid-template-columns: 44px minmax(0, 1fr);
}
</style>
