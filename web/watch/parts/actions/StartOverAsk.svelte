<script lang="ts">
// The confirmation before a new cluster replaces the current one. It is under the top bar, beside the control
// that it belongs to.
import { currentMembers } from "#core/cluster/frame/reading.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { getSession } from "#web/watch/state/session.ts";
import { closedByEscape } from "#web/kit/escape.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { display, operator, player, proposal } = getSession();
const text = $derived(page.text.top);
const { runs } = player;

function questionFor({ size, rules, profile }: ClusterPlan): string {
  if (size !== currentMembers(display.frame).length) return text.startOverAsk(size);
  const { plan } = display.frame;
  const [name, clock] = [text.rulesNames[rules], text.clocks[profile]];
  if (profile === plan.profile) return text.rulesAsk(name);
  return text.rulesAsk(rules === plan.rules ? clock : text.rulesAndClock(name, clock));
}

const consequence = $derived.by(() => {
  if (runs.stageOwner !== null) return text.afterStartOver.kept;
  return runs.lanes[0]!.cluster.kind === "live" ? text.afterStartOver.canUndo : text.afterStartOver.gone;
});
</script>

{#if proposal.pending}
  {const { plan, why } = $derived(proposal.pending)}
  {const sentences = $derived([why?.(), questionFor(plan), consequence].filter(Boolean))}
  {const question = $derived(sentences.join(page.language === "zh" ? "" : " "))}
  <div
    class="hstack wrap gap-8 banner pack-end"
    role="alertdialog"
    aria-label={question}
    {@attach closedByEscape(() => proposal.withdraw())}>
    <span>{question}</span>
    <button type="button" class="btn primary" onclick={() => page.act(operator.replace(plan))}>
      {text.startOver}
    </button>
    <button type="button" class="btn" onclick={() => proposal.withdraw()}>{text.keep}</button>
  </div>
{/if}

<style>
span {
  margin-right: auto;
}
</style>
