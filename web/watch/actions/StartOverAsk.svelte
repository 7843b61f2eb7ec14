<script lang="ts">
// The confirmation before a new cluster replaces the current one. It is under the top bar, beside the control
// that it belongs to.
import { getSession } from "../session.svelte.ts";
import { closedByEscape } from "#web/kit/escape.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const session = getSession();
const text = $derived(page.text.top);
const question = $derived.by(() => {
  const plan = session.proposedPlan;
  if (plan === null) return "";
  const { profile } = session.frame.plan;
  const isKept = session.player.runs.stageOwner !== null;
  if (plan.size !== session.members.length) {
    return (isKept ? text.anotherSizeAsk : text.startOverAsk)(plan.size);
  }
  return (isKept ? text.otherRulesAsk : text.rulesAsk)(
    plan.profile === profile
      ? text.rulesNames[plan.rules]
      : text.rulesAndClock(text.rulesNames[plan.rules], text.clocks[plan.profile]),
  );
});
</script>

{#if session.proposedPlan}
  {@const plan = session.proposedPlan}
  <div
    class="hstack wrap gap-8 banner pack-end"
    role="alertdialog"
    aria-label={question}
    {@attach closedByEscape(() => void (session.proposedPlan = null))}>
    <span>{question}</span>
    <button type="button" class="btn primary" onclick={() => page.act(session.operator.replace(plan))}>
      {text.startOver}
    </button>
    <button type="button" class="btn" onclick={() => (session.proposedPlan = null)}>{text.keep}</button>
  </div>
{/if}

<style>
span {
  margin-right: auto;
}
</style>
