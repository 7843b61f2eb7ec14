<script lang="ts">
// Sets the cluster's size, one to nine members. Another size needs a new cluster, so the step asks before it
// discards the disks. The number opens the menu that places members in sites; with sites, it is the only
// control.
import { bySite, ONE_SITE } from "#core/cluster/sites/sites.ts";
import { getSession } from "../session.svelte.ts";
import { getPanels } from "../panels.svelte.ts";
import Icon from "#web/kit/Icon.svelte";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const session = getSession();
const panels = getPanels();
const size = $derived(session.proposedPlan?.size ?? session.members.length);
const text = $derived(page.text.top);
/** "2+2+1", with "L" behind the learners; null for one site. */
const placement = $derived.by(() => {
  const sites = bySite(session.topology.layout ?? ONE_SITE, session.topology.members).map(({ members }) => {
    const voters = members.filter(({ isVoter }) => isVoter).length;
    const learners = session.frame.forced ? 0 : members.length - voters;
    return [members.length - learners || "", learners ? `${learners}L` : ""].filter(Boolean).join(",");
  });
  return sites.length > 1 && session.proposedPlan === null ? sites.join("+") : null;
});

function open({ currentTarget }: { currentTarget: Element }): void {
  const { left, bottom } = currentTarget.getBoundingClientRect();
  session.proposedPlan = null;
  panels.openMenu({ kind: "placement", x: left - 28, y: bottom + 6 });
}
</script>

<span class="stepper hstack inline no-shrink on-panel" role="group" aria-label={text.members(size)}>
  {#if placement === null}<button
      type="button"
      class="centered sub"
      aria-label={text.fewer}
      disabled={size <= 1}
      onclick={() => session.proposePlan({ size: size - 1 })}>
      <Icon name="minus" />
    </button>{/if}
  <button
    type="button"
    class="size hstack gap-4 sub"
    class:alone={placement !== null}
    title={text.sites}
    aria-haspopup="dialog"
    data-placement
    onclick={open}>
    <span>
      <b>{placement ?? size}</b>
      {#if placement === null}<span class="word">{text.members(size)}</span>{/if}
    </span><Icon name="down" size={12} />
  </button>
  {#if placement === null}<button
      type="button"
      class="centered sub"
      aria-label={text.more}
      disabled={size >= 9}
      onclick={() => session.proposePlan({ size: size + 1 })}>
      <Icon name="plus" />
    </button>{/if}
</span>

<style>
.stepper {
  border: 1px solid var(--line-strong);
  border-radius: var(--r-sm);
  height: max(28px, calc(var(--hit) - 4px));
}
button {
  width: 28px;
  height: 100%;
}
button.size {
  width: auto;
  color: inherit;
}
.alone {
  padding-inline: var(--s-8);
}
button:disabled {
  color: var(--line-strong);
}
button:hover:not(:disabled) {
  background: var(--hover);
}
@media (pointer: coarse) {
  button {
    width: 44px;
  }
  .stepper {
    height: 44px;
  }
}
@media (min-width: 800px) and (max-width: 959.9px) {
  .word {
    display: none;
  }
}
</style>
