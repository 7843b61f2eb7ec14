<script lang="ts">
// The selected member's details, as a tab of the column beside the stage.
import { discOf, leaderProblem } from "#core/cluster/frame/reading.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { closedByEscape } from "#web/kit/escape.ts";
import Icon from "#web/kit/Icon.svelte";
import SmallDisc from "#web/kit/SmallDisc.svelte";
import Tabs from "#web/kit/Tabs.svelte";
import { getSession } from "#web/watch/state/session.ts";
import { faultTexts } from "#web/watch/drawings/words/fault_signs.ts";
import { roleWordOf } from "#web/watch/text/role_word.ts";
import LazyPanel from "./LazyPanel.svelte";

const page = getPage();
const { display, panels, player, selection } = getSession();
const text = $derived(page.text.inspector);
const tabs = $derived(
  (["raft", "disk", "keys", "flags"] as const).map((name) => ({ name, label: text.tabs[name] })),
);
const member = $derived(selection.inspected);
const problem = $derived(member && leaderProblem(display.frame, member));

/** Escape closes a selection on the stage first. */
function closeLast(): void | false {
  if (panels.tool === "knife" || selection.followed !== null || player.isPast) return false;
  panels.closeInspector();
}

function openMenu({ currentTarget }: { currentTarget: Element }): void {
  const { right, bottom } = currentTarget.getBoundingClientRect();
  panels.openMenu({ kind: "member", name: member!.name, x: right, y: bottom });
}
</script>

<aside class="inspector flex-column" aria-label={text.label} {@attach closedByEscape(closeLast)}>
  {#if member}
    {const role = $derived(
      problem === null ? roleWordOf(display.frame, member, page.text) : page.text.stage[problem],
    )}
    {const faults = $derived(faultTexts(display.frame, member, page.text.stage))}
    <div class="head hstack gap-8">
      <svg class="no-shrink" width="30" height="30" aria-hidden="true">
        <SmallDisc disc={discOf(member)} x={15} y={15} radius={12} />
      </svg>
      <h2 class="visually-hidden">{member.name}</h2>
      <span class="sub grow">
        {[text.subtitle(role, member.view?.term ?? 0), ...faults].reduce(page.text.pair)}
      </span>
      <button type="button" class="btn sm no-shrink" aria-haspopup="menu" onclick={openMenu}>
        {page.text.watch.actions}<Icon name="down" size={12} />
      </button>
    </div>
  {/if}
  <div class="tabs">
    <Tabs
      label={text.label}
      {tabs}
      controls="tab-panel"
      bind:current={() => panels.inspectorTab, (tab) => panels.showInspector(tab)} />
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="body overflows"
    role="tabpanel"
    id="tab-panel"
    aria-labelledby="tab-{panels.inspectorTab}"
    tabindex="0">
    <LazyPanel name={panels.inspectorTab} {member} />
  </div>
</aside>

<style>
.inspector {
  min-height: 0;
}
.head {
  padding: var(--s-4) var(--s-12) 0;
}
.tabs {
  padding: 0 var(--s-16);
  border-bottom: 1px solid var(--line);
}
.body {
  flex: 1 0 100px;
}
</style>
