<script lang="ts">
// The panel with the selected member's details. It is docked beside the stage so that both are visible.
import { discOf, leaderProblem } from "#core/cluster/frame/reading.ts";
import { getSession } from "../session.svelte.ts";
import { getSelection } from "../selection.svelte.ts";
import { closedByEscape } from "#web/kit/escape.ts";
import LazyPanel from "./LazyPanel.svelte";
import SmallDisc from "#web/kit/SmallDisc.svelte";
import IconButton from "#web/kit/IconButton.svelte";
import ActionGrid from "../actions/ActionGrid.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { getPanels, type PanelName } from "../panels.svelte.ts";
import { roleWordOf } from "../stage/role_word.ts";

const page = getPage();
const session = getSession();
const panels = getPanels();
const selection = getSelection();
const TABS: readonly PanelName[] = ["raft", "disk", "keys", "flags"];
/** At this width the actions move beside the member's state. At this height they all fit below it. */
const [WIDE, HIGH] = [600, 700];
let width = $state(0);
let height = $state(0);
/** A lesson always gets the full list of actions, because its hints can name any of them. */
const isShort = $derived(width < WIDE && height < HIGH && session.player.runs.stageOwner === null);
const text = $derived(page.text.inspector);
const member = $derived(selection.inspected);
const problem = $derived(member && leaderProblem(session.frame, member));
const role = $derived.by(() => {
  if (member === null) return "";
  return problem === null ? roleWordOf(session.frame, member, page.text) : page.text.stage[problem];
});

function close(): void {
  panels.inspectorOpen = false;
  selection.name = null;
}

/** Escape closes a selection on the stage first. */
function closeLast(): void | false {
  if (panels.tool === "knife" || selection.followed !== null || session.player.isPast) return false;
  selection.group = [];
  close();
}

/** Arrow keys move along the tabs. */
function move(event: KeyboardEvent): void {
  const by = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
  if (by === 0) return;
  event.preventDefault();
  const next = TABS[(TABS.indexOf(panels.inspectorTab) + by + TABS.length) % TABS.length]!;
  panels.inspectorTab = next;
  document.getElementById(`tab-${next}`)?.focus();
}
</script>

<aside
  class="inspector"
  aria-label={text.label}
  bind:offsetWidth={width}
  bind:offsetHeight={height}
  {@attach closedByEscape(closeLast)}>
  <div class="head hstack gap-12">
    {#if member}<svg width="38" height="38" viewBox="0 0 38 38" aria-hidden="true">
        <SmallDisc disc={discOf(member)} x={19} y={19} radius={15} />
      </svg>{/if}
    <div class="grow">
      <h2 class="extra-bold">{member?.name ?? text.label}</h2>
      {#if member}<div class="sub">{text.subtitle(role, member.view?.term ?? 0)}</div>{/if}
    </div>
    <IconButton icon="close" label={text.close} onclick={close} />
  </div>
  <div class="tabs hstack stretch gap-16" role="tablist" aria-label={text.label}>
    {#each TABS as name (name)}
      <button
        class="relative"
        type="button"
        role="tab"
        id="tab-{name}"
        aria-selected={panels.inspectorTab === name}
        aria-controls="tab-panel"
        tabindex={panels.inspectorTab === name ? 0 : -1}
        onclick={() => (panels.inspectorTab = name)}
        onkeydown={move}>
        {text.tabs[name]}
      </button>
    {/each}
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="body overflows"
    class:flows={panels.inspectorTab === "raft"}
    role="tabpanel"
    id="tab-panel"
    aria-labelledby="tab-{panels.inspectorTab}"
    tabindex="0">
    <LazyPanel name={panels.inspectorTab} {member} />
  </div>
  {#if member}<div class="verbs panel-section"><ActionGrid {member} short={isShort} /></div>{/if}
</aside>

<style>
/* Where an open drawer leaves little height, the whole inspector scrolls, so that its buttons stay complete and
     inside it. */
.inspector {
  display: flex;
  flex-direction: column;
  min-height: 0;
  overflow: hidden auto;
  background: var(--panel);
  border-left: 1px solid var(--line-strong);
}
.head {
  padding: var(--s-12) var(--s-8) var(--s-8) var(--s-16);
}
.head :global(.ibtn) {
  align-self: flex-start;
}
h2 {
  font-size: var(--t-lead);
  line-height: 22px;
  letter-spacing: -0.01em;
}
.tabs {
  padding: 0 var(--s-16);
  border-bottom: 1px solid var(--line);
}
.tabs button {
  padding: 7px 0 8px;
  min-height: var(--hit);
  color: var(--ink-2);
}
.tabs [aria-selected="true"] {
  color: var(--ink);
  font-weight: var(--w-bold);
}
.tabs [aria-selected="true"]::after {
  content: "";
  position: absolute;
  left: 0;
  right: 0;
  bottom: -1px;
  height: 2px;
  background: var(--accent);
}
.body {
  flex: 1 0 180px;
}
/* In the place of the log the inspector is wide and low: the member's state at the left, the actions at the right. */
@container dock (min-width: 600px) {
  .inspector {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) minmax(0, 460px);
    overflow: hidden;
    border-left: 0;
  }
  .head {
    grid-area: 1 / 2;
    gap: var(--s-8);
    padding: 3px 8px 3px 18px;
    border-bottom: 1px solid var(--line);
  }
  .head svg {
    width: 26px;
    height: 26px;
  }
  .head .grow {
    display: flex;
    align-items: baseline;
    gap: var(--s-8);
    min-width: 0;
    white-space: nowrap;
  }
  h2 {
    font-size: var(--t-md);
  }
  .tabs {
    grid-area: 1 / 1;
    align-items: end;
  }
  .body {
    grid-area: 2 / 1;
    min-height: 0;
  }
  .body.flows {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(250px, 1fr));
    align-content: start;
  }
  .body.flows > :global(section) {
    border-top: 0;
  }
  .verbs {
    grid-area: 2 / 2;
    min-height: 0;
    overflow: auto;
    padding: var(--s-8) var(--s-12) var(--s-8) var(--s-16);
    border-top: 0;
    border-left: 1px solid var(--line);
  }
  .verbs :global(.verbs) {
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
  .verbs :global(.btn) {
    height: 28px;
    font-size: var(--t-xs);
  }
}
</style>
