<script lang="ts">
// The cluster's size. "+" and "−" change the membership of the running cluster. The number opens the menu that
// starts over and places members in sites; with sites, it is the only control.
import { currentMembers } from "#core/cluster/frame/reading.ts";
import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { memberToRemove, type Resize, resize } from "./resize.ts";
import { bySite, ONE_SITE } from "#core/cluster/sites/sites.ts";
import type { Lane } from "#web/watch/model/lane.ts";
import { getSession } from "#web/watch/state/session.ts";
import Icon from "#web/kit/Icon.svelte";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const session = getSession();
const { display, panels, player, proposal } = session;
const size = $derived(currentMembers(display.frame).length);
const text = $derived(page.text.top);
const leavingName = $derived(memberToRemove(display.frame)?.name);
const removeLabel = $derived(leavingName === undefined ? text.fewer : text.remove(leavingName));
const addLabel = $derived(display.frame.nextName ? page.text.verbs.add(display.frame.nextName) : text.more);
/** The run in which a change is under way. etcd takes one at a time. */
let changingLane: Lane | null = $state.raw(null);
const isChanging = $derived(changingLane === player.lane);
/** "2+2+1", with "L" behind the learners; null for one site. */
const placement = $derived.by(() => {
  const sites = bySite(display.topology.layout ?? ONE_SITE, display.topology.members).map(({ members }) => {
    const voters = members.filter(({ isVoter }) => isVoter).length;
    const learners = display.frame.forced ? 0 : members.length - voters;
    return [members.length - learners || "", learners ? `${learners}L` : ""].filter(Boolean).join(",");
  });
  return sites.length > 1 ? sites.join("+") : null;
});

function change(how: Resize): void {
  if (isChanging) return;
  changingLane = player.lane;
  page.act(resize(session, how).finally(() => (changingLane = null)));
}

function open({ currentTarget }: { currentTarget: Element }): void {
  const { left, bottom } = currentTarget.getBoundingClientRect();
  proposal.withdraw();
  panels.openMenu({ kind: "placement", x: left - 28, y: bottom + 6 });
}
</script>

<span class="stepper hstack inline no-shrink on-panel" role="group" aria-label={text.members(size)}>
  {#if placement === null}<button
      type="button"
      class="named hstack gap-4 sub size-sm"
      aria-label={removeLabel}
      title={removeLabel}
      aria-disabled={isChanging}
      disabled={leavingName === undefined}
      data-resize="remove"
      onclick={() => change("remove")}>
      <Icon name="minus" /><span class="word" translate="no">{leavingName}</span>
    </button>{/if}
  <button
    type="button"
    class={["size hstack gap-4 sub", { alone: placement !== null }]}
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
      aria-label={addLabel}
      title={addLabel}
      aria-disabled={isChanging}
      disabled={size >= MEMBER_COUNT_MAX}
      data-resize="add"
      onclick={() => change("add")}>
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
button.named {
  width: auto;
  margin-right: var(--s-8);
  padding-inline: var(--s-6) var(--s-8);
  border-right: 1px solid var(--line);
}
.alone {
  padding-inline: var(--s-8);
}
button:disabled,
button[aria-disabled="true"] {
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
