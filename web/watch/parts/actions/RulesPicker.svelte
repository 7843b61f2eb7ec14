<script lang="ts">
// Selects the cluster's Raft rules. Another choice needs a new cluster, so the picker asks before it discards the
// disks.
import type { RulesName } from "#core/cluster/plan.ts";
import { getSession } from "#web/watch/state/session.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { display, proposal } = getSession();
const text = $derived(page.text.top);
const { rules } = $derived(proposal.pending?.plan ?? display.frame.plan);
// The paper's rules are listed only for a run that already uses them.
const choices = $derived<readonly RulesName[]>(
  rules === "paper" ? ["paper", "etcd", "textbook"] : ["etcd", "textbook"],
);
</script>

<label class="rules hstack inline gap-6 no-shrink" title={text.rulesTitle[rules]}>
  <span class="small-label">{text.rules}</span>
  <span class="fit-select" data-text={text.rulesNames[rules]}>
    <select
      class="bare-select"
      aria-label={text.rules}
      value={rules}
      onchange={({ currentTarget }) => proposal.propose({ rules: currentTarget.value as RulesName })}>
      {#each choices as name (name)}<option value={name}>{text.rulesNames[name]}</option>{/each}
    </select>
  </span>
</label>

<style>
.fit-select {
  max-width: 150px;
}
select {
  padding-left: var(--s-4);
  border-radius: var(--r-sm);
  background: var(--page);
}
select:hover {
  background: var(--hover);
}
@media (min-width: 1200px) {
  .fit-select {
    max-width: 220px;
  }
}
@media (min-width: 800px) and (max-width: 959.9px) {
  .small-label {
    display: none;
  }
  .fit-select {
    max-width: 118px;
  }
}
</style>
