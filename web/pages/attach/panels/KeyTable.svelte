<script lang="ts">
// The keys under their prefixes, each with its lease's time, and then the leases without keys.
import LeaseRing from "#web/kit/LeaseRing.svelte";
import { getAttachment } from "../attachment.svelte.ts";
import type { HexId, KeyRow } from "../connection/responses.ts";
import { shownValue } from "../editors/key_bytes.ts";
import { keyGroups } from "../editors/key_groups.ts";
import type { LeaseList } from "../editors/lease_list.svelte.ts";
import { getWords } from "../words.svelte.ts";

let { leases, onchoose }: { readonly leases: LeaseList; readonly onchoose: (row: KeyRow) => void } = $props();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text.keys);
const { keys } = attachment;
const groups = $derived(keyGroups(keys.page?.rows ?? [], keys.gone));
const leased = $derived(new Set(groups.flatMap(([, rows]) => rows.flatMap(({ row }) => row.lease ?? []))));
const keyless = $derived(leases.keyless.filter((id) => !leased.has(id)));

/** A lease that has outlived the key is not the reason, even if it has ended since. */
function reasonOf({ lease }: KeyRow, goneAtMs: number): string {
  const read = lease === null ? undefined : leases.reads.get(lease);
  if (lease === null || (read?.aliveAtMs ?? 0) > goneAtMs) return text.deleted;
  // The members' reports are not reactive.
  void attachment.nowMs;
  const end = attachment.leaseEnd(BigInt(`0x${lease}`));
  if (end !== undefined) return text.ended[end];
  return read?.grantedTtl === 0 ? text.ended.unknown : text.deleted;
}
</script>

{#snippet timeOf(id: HexId)}
  {const read = $derived(leases.reads.get(id))}
  {#if read === undefined}<span class="sub" title={id}>{words.text.leases.notReported}</span>
  {:else if read.grantedTtl === 0}{text.ended.unknown}
  {:else}
    {const age = $derived(Math.max(0, Math.round((attachment.nowMs - read.atMs) / 1000)))}
    <span class="time hstack gap-6" title={words.text.leases.answer(id, age)}>
      <LeaseRing left={read.ttl} granted={read.grantedTtl} isSmall />
      {words.text.leases.left(Math.max(read.ttl, 0), read.grantedTtl)}
    </span>
  {/if}
{/snippet}

{#if groups.length + keyless.length > 0}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="rows overflows" role="region" aria-label={words.text.panes.keys} tabindex="0">
    <table>
      <thead>
        <tr>
          <th class="on-panel name" scope="col">{text.head.key}</th>
          <th class="on-panel" scope="col">{text.head.value}</th>
          <th class="on-panel revision r not-on-phone" scope="col">{text.head.revision}</th>
          <th class="on-panel lease" scope="col">{text.head.lease}</th>
        </tr>
      </thead>
      {#each groups as [prefix, rows] (prefix)}
        <tbody class={{ grouped: prefix !== "" }}>
          {#if prefix !== ""}<tr>
              <th class="mono ruled break-anywhere" scope="rowgroup" colspan="2">{prefix}</th>
              <td class="ruled not-on-phone"></td><td class="ruled"></td>
            </tr>{/if}
          {#each rows as { row, name, goneAtMs } (row.key)}
            {const isChosen = $derived(row.key === attachment.keyForm?.seen?.key)}
            <tr class={{ on: isChosen, gone: goneAtMs !== null }} data-key={prefix + name}>
              <td class="mono ruled break-anywhere key">
                {#if goneAtMs !== null}<s>{name}</s>
                {:else}<button
                    type="button"
                    class="full-width touch-target"
                    aria-label={prefix + name}
                    aria-current={isChosen}
                    onclick={() => onchoose(row)}>
                    {name}
                  </button>{/if}
              </td>
              <td class="mono value truncate ruled" title={shownValue(row.value, 400)}>
                {keys.hasValues ? shownValue(row.value, 100) : "…"}
              </td>
              <td class="r truncate ruled not-on-phone">{words.figure(row.modRevision)}</td>
              <td class="ruled">
                {#if goneAtMs !== null}{reasonOf(row, goneAtMs)}
                {:else if row.lease !== null}{@render timeOf(row.lease)}{/if}
              </td>
            </tr>
          {/each}
        </tbody>
      {/each}
      {#if keyless.length > 0}
        <tbody class="grouped">
          <tr>
            <th class="ruled" scope="rowgroup" colspan="2">{words.text.leases.keyless}</th>
            <td class="ruled not-on-phone"></td><td class="ruled"></td>
          </tr>
          {#each keyless as id (id)}
            <tr data-lease={id}>
              <td class="mono ruled key" colspan="2">{id}</td>
              <td class="ruled not-on-phone"></td>
              <td class="ruled">{@render timeOf(id)}</td>
            </tr>
          {/each}
        </tbody>
      {/if}
    </table>
  </div>
{/if}
{#if keys.page && groups.length === 0}<p class="sub">{text.none}</p>{/if}

<style>
.rows {
  flex: 0 1 auto;
  min-height: 52px;
  /* Painted apart from the stage, which changes in every frame. */
  contain: paint;
  will-change: transform;
}
table {
  table-layout: fixed;
}
td,
th {
  padding: 2px var(--s-6);
}
td {
  line-height: 24px;
}
.name {
  width: 30%;
}
.revision {
  width: 72px;
}
.lease {
  width: 148px;
}
thead th {
  position: sticky;
  top: 0;
}
.grouped .key {
  padding-left: var(--s-16);
}
.on td {
  background: var(--accent-wash);
}
.gone {
  color: var(--ink-2);
}
.gone .value {
  text-decoration: line-through;
}
@media (max-width: 799.9px) {
  .rows {
    max-height: 300px;
  }
  .lease {
    width: 116px;
  }
}
</style>
