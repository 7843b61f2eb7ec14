<script lang="ts">
// The summary of a snapshot: the result of its hash check, etcdctl's four figures, and the members of the
// cluster.
import type { SnapshotSummary } from "#workers/jobs/snapshot/snapshot_protocol.ts";
import { humanBytes } from "#core/etcd/ctl/go_text.ts";
import { type SnapshotStrings } from "./en.ts";

let { summary, text }: { readonly summary: SnapshotSummary; readonly text: SnapshotStrings } = $props();
const { status } = $derived(summary);
const figures = $derived([
  [text.figures.hash, status.hash.toString(16)],
  [text.figures.revision, String(status.revision)],
  [text.figures.totalKeys, String(status.totalKeys)],
  [text.figures.totalSize, humanBytes(status.totalSizeBytes)],
]);
const more = $derived([
  [text.figures.keys, String(summary.keyCount)],
  [text.figures.changes, String(summary.changeCount)],
  [text.figures.compacted, summary.compactRevision > 0 ? String(summary.compactRevision) : text.never],
  [text.figures.applied, String(summary.applied)],
  [text.figures.version, summary.clusterVersion ?? text.notAgreed],
  [text.figures.auth, text.auth(summary.auth.enabled, summary.auth.userCount, summary.auth.roleCount)],
]);
const LEASES_PER_PAGE = 50;
let leaseCount = $state(LEASES_PER_PAGE);
const leasesLeft = $derived(summary.leases.length - leaseCount);
const nameOf = (id: string) => summary.members.find((member) => member.id === id)?.name ?? id;
</script>

{#snippet table(rows: readonly (readonly string[])[])}
  <dl class="fact-rows mb-8">
    {#each rows as [name, value] (name)}<div>
        <dt>{name}</dt>
        <dd class="r">{value}</dd>
      </div>{/each}
  </dl>
{/snippet}

<div class="summary">
  <p class="verdict {summary.hash.kind} text-sm well" data-hash-verdict={summary.hash.kind}>
    {text.hash[summary.hash.kind]}
  </p>
  <section aria-label={text.statusTitle}>
    <h2 class="text-sm mb-6">{text.statusTitle}</h2>
    {@render table(figures)}
    {@render table(more)}
    {#if summary.auth.enabled}<p class="sub">{text.authLost}</p>{/if}
  </section>
  <section aria-label={text.members}>
    <h2 class="text-sm mb-6">{text.members}</h2>
    <ul class="plain-list">
      {#each summary.members as member (member.id)}
        <li class="text-sm">
          <b>{member.name || "?"}</b>
          {#if member.isLearner}<span class="sub">{text.learner}</span>{/if}
          <span class="mono">{member.id}</span><br /><span class="sub">{member.peerUrls.join(", ")}</span>
        </li>
      {:else}<li class="sub text-sm">{text.noMembers}</li>{/each}
    </ul>
    {#if summary.removedCount > 0}<p class="sub">{text.removed(summary.removedCount)}</p>{/if}
  </section>
  {#if summary.leases.length > 0}
    <section aria-label={text.leases}>
      <h2 class="text-sm mb-6">{text.leases}</h2>
      <ul class="plain-list">
        {#each summary.leases.slice(0, leaseCount) as lease (lease.id)}<li class="text-sm">
            <span class="mono">{lease.id}</span>
            <span class="sub">{text.lease(lease.ttlSeconds, lease.keyCount)}</span>
          </li>{/each}
      </ul>
      {#if leasesLeft > 0}
        <p class="hstack gap-8 mt-4">
          <span class="sub">{text.found(leaseCount, summary.leases.length)}</span>
          <button type="button" class="btn" onclick={() => (leaseCount += LEASES_PER_PAGE)}>
            {text.more(Math.min(LEASES_PER_PAGE, leasesLeft))}
          </button>
        </p>
      {/if}
    </section>
  {/if}
  {#if summary.alarms.length > 0}
    <section aria-label={text.alarms}>
      <h2 class="text-sm mb-6">{text.alarms}</h2>
      <ul class="plain-list">
        {#each summary.alarms as alarm (`${alarm.member}${alarm.alarm}`)}<li class="text-sm">
            {text.alarm[alarm.alarm] ?? alarm.alarm}, {nameOf(alarm.member)}
          </li>{/each}
      </ul>
    </section>
  {/if}
</div>

<style>
.summary {
  display: grid;
  gap: var(--s-20);
  min-width: 0;
}
.verdict.matches::before {
  content: "✓ ";
  font-weight: var(--w-bold);
}
.verdict.differs {
  outline: 1.5px solid var(--violation);
}
.verdict.differs::before {
  content: "! ";
  font-weight: var(--w-bold);
}
li {
  padding: var(--s-4) 0;
  border-top: 1px solid var(--line);
  overflow-wrap: anywhere;
}
</style>
