<script lang="ts">
// The actions for a member or a link, each with the matching command for a real cluster. On a phone the same
// list is a sheet at the bottom. A disabled action keeps its place, with its reason under it.
import { memberByName } from "#core/cluster/frame/reading.ts";
import { getSession } from "#web/watch/state/session.ts";
import { siteViewFor } from "#web/watch/drawings/sites/site_view.svelte.ts";
import {
  type ActionRow,
  actionRow,
  clusterActions,
  groupActions,
  linkActions,
} from "#web/watch/drawings/menus/action_table.ts";
import { memberActions } from "#web/watch/drawings/menus/member_actions.ts";
import { realRows } from "#web/watch/drawings/menus/real_rows.ts";
import BottomSheet from "#web/kit/BottomSheet.svelte";
import Icon from "#web/kit/Icon.svelte";
import Popover from "#web/kit/Popover.svelte";
import Kbd from "#web/kit/Kbd.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { OFFERED_QUESTIONS } from "#core/teaching/what_if/member_questions.ts";
import Lazy from "#web/kit/Lazy.svelte";
import type { HostedMember } from "#core/cluster/frame/frame.ts";
import { choiceRows, suitsStory } from "#web/watch/drawings/menus/watch_menus.ts";
import { faultTexts } from "#web/watch/drawings/words/fault_signs.ts";
import { roleWordOf } from "#web/watch/text/role_word.ts";

const page = getPage();
const session = getSession();
const { display, operator, panels, player, selection, stories } = session;
/** Wider where the entries name two members or a partition. */
const width = $derived(["link", "cluster", "site"].includes(panels.menu?.kind ?? "") ? 380 : 324);

const content = $derived.by(() => {
  const menu = panels.menu;
  if (menu === null || menu.kind === "placement") return null;
  const sites = siteViewFor(display.frame);
  if (menu.kind === "site") {
    const found = sites?.siteMenu(display.frame, menu, page);
    return found ? { title: found.title, rest: "", items: itemsOf(found.rows) } : null;
  }
  if (menu.kind === "member") {
    const member = memberByName(display.frame, menu.name);
    if (!member) return null;
    return {
      title: menu.name,
      rest: [
        roleWordOf(display.frame, member, page.text),
        page.text.termWord(member.view?.term ?? 0),
        ...faultTexts(display.frame, member, page.text.stage),
      ].reduce(page.text.pair),
      items: itemsOf(memberRows(member)),
    };
  }
  if (menu.kind === "group") {
    const members = display.members.filter(({ name }) => selection.group.includes(name));
    return {
      title: page.text.list(selection.group),
      rest: "",
      items: itemsOf(groupActions(display.frame, members, page.text)),
    };
  }
  if (menu.kind === "cluster") {
    return {
      title: page.text.verbs.cluster,
      rest: "",
      items: clusterItems(),
    };
  }
  if (menu.kind !== "link") {
    return {
      title: page.text.watch.choices[menu.kind],
      rest: "",
      items: [
        ...itemsOf(choiceRows(menu.kind, display.frame, page.text)),
        ...(menu.kind === "crash"
          ? []
          : [
              item(actionRow("keys", page.text.watch.otherKey, "keys", { apart: true }), () =>
                panels.showKeys(display.isReal),
              ),
            ]),
      ],
    };
  }
  const a = memberByName(display.frame, menu.a);
  const b = memberByName(display.frame, menu.b);
  if (!a || !b) return null;
  return {
    title: page.text.stage.linkLabel(a.name, b.name),
    rest: "",
    items: itemsOf(linkActions(display.frame, a, b, page.text)),
  };
});

/** An item that changes the page instead of the cluster. */
function item(row: ActionRow, run: () => void) {
  return { ...row, run: () => (panels.closeMenu(), run()) };
}

/** Partitions come first: the guided one, the presets, and the visitor's own line. */
function clusterItems() {
  const { frame } = display,
    text = page.text.watch;
  // Heal has a button. So has Add, unless the cluster is real or has sites.
  const hasAddButton = !frame.reported && siteViewFor(frame) === null;
  const rows = clusterActions(frame, page.text).filter(
    ({ verb }) => verb !== "heal" && !(verb === "add" && hasAddButton),
  );
  const additions = rows.filter(({ verb }) => verb.startsWith("add"));
  const disabledReason = suitsStory(frame) && player.runs.stageOwner === null ? null : text.storyNeeds;
  return [
    ...(frame.reported
      ? []
      : [
          item(actionRow("story", text.story, "play", { disabledReason }), () =>
            page.act(stories.startPartition()),
          ),
          ...(player.runs.stageOwner
            ? []
            : [item(actionRow("repair", text.repair, "play", {}), () => page.act(stories.startLogRepair()))]),
        ]),
    item(actionRow("draw", text.draw, "knife", { key: frame.reported ? null : "P" }), () =>
      panels.pickTool("knife"),
    ),
    ...itemsOf(
      page.settings.allControls || frame.reported
        ? [...rows.filter((row) => !additions.includes(row)), ...additions]
        : rows
            .filter((row) => !additions.includes(row) && !["chained", "constrained"].includes(row.verb))
            .filter(({ commands }) => commands.length > 0)
            .map((row) => ({ ...row, equivalentCommand: "" })),
    ),
  ];
}

/** Ways to recover from a lost quorum follow the four frequent actions. Moves between sites come last. */
function memberRows(member: HostedMember): readonly ActionRow[] {
  const sited = siteViewFor(display.frame)?.moveActions(display.frame, member, page) ?? [];
  const group = (isMove: boolean) =>
    sited
      .filter(({ verb }) => verb.startsWith("move ") === isMove)
      .map((row, at): ActionRow => (at === 0 ? { ...row, apart: true } : row));
  return [
    ...memberActions(display.frame, member, page.text).toSpliced(4, 0, ...group(false)),
    ...group(true),
  ];
}

/** The submenu takes the place of the list, so that it works by touch too. It closes with its menu. */
let isInSubmenu = $derived((void panels.menu, false));
const submenuAt = $derived(content?.items.findIndex(({ inSubmenu }) => inSubmenu) ?? -1);

function itemsOf(rows: readonly ActionRow[]) {
  return realRows(rows, display.frame).map((row) => ({
    ...row,
    run: () => page.act(operator.perform(row)),
  }));
}

/** Questions about the member of the menu. */
const questions = $derived.by(() => {
  const member = panels.menu?.kind === "member" ? memberByName(display.frame, panels.menu.name) : undefined;
  if (member === undefined || member.report || isInSubmenu) return [];
  return OFFERED_QUESTIONS.map((kind) => ({
    kind,
    label: page.text.questions[kind],
    member: member.id,
  }));
});
function ask({ kind, member }: (typeof questions)[number]): void {
  panels.closeMenu();
  page.act(session.questions.ask({ kind, member }));
}

/** The height of the longest menu, a stopped member's. Reserving it puts Restart where Crash was. */
const MEMBER_HEIGHT = 658;
const place = $derived.by(() => {
  const { kind = "", x = 0, y = 0 } = panels.menu ?? {};
  // The menu of a button under the stage opens above it.
  if (["write", "read", "crash", "cluster"].includes(kind))
    return { x: x + 10, y: y - 6, opensUpwards: true };
  return { x: x + 10, y: Math.min(y - 30, kind === "member" ? innerHeight - MEMBER_HEIGHT : Infinity) };
});

function move(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
  const items = [...event.currentTarget.querySelectorAll<HTMLElement>("[role=menuitem]")];
  const at = items.indexOf(document.activeElement as HTMLElement);
  const to =
    event.key === "ArrowDown"
      ? at + 1
      : event.key === "ArrowUp"
        ? at - 1
        : event.key === "Home"
          ? 0
          : event.key === "End"
            ? items.length - 1
            : null;
  const toggle = items.find((item) => item.hasAttribute("aria-expanded"));
  if (isInSubmenu && (event.key === "ArrowLeft" || event.key === "Escape")) {
    toggle?.focus();
    isInSubmenu = false;
  } else if (event.key === "ArrowRight" && toggle === document.activeElement) isInSubmenu = true;
  else if (event.key === "Tab") panels.closeMenu();
  else if (to !== null) items[(to + items.length) % items.length]?.focus();
  else return;
  event.preventDefault();
  event.stopPropagation();
}
</script>

{#snippet list()}
  {#if content}
    {#each content.items as item, at (item.slot ?? item.verb)}
      {#if at === submenuAt}
        <button
          type="button"
          role="menuitem"
          class="item columns middle full-width"
          aria-haspopup="menu"
          aria-expanded={isInSubmenu}
          onclick={() => (isInSubmenu = !isInSubmenu)}>
          <Icon name={isInSubmenu ? "next" : "disk"} /><span>
            {panels.menu?.kind === "read" ? page.text.watch.serializable : page.text.verbs.faults}
          </span><span></span>
          {#if !isInSubmenu}<Icon name="next" />{/if}
        </button>
        {#if isInSubmenu}<hr />{/if}
      {/if}
      {#if (item.inSubmenu ?? false) === isInSubmenu}
        {#if item.apart && at > 0}<hr />{/if}
        <button
          type="button"
          role="menuitem"
          class="item columns middle full-width"
          aria-disabled={item.disabledReason !== null}
          onclick={() => item.disabledReason === null && item.run()}>
          <Icon name={item.icon} />
          <span>{item.label}</span>
          <span class="mono truncate muted">{item.equivalentCommand}</span>
          {#if item.key}<Kbd key={item.key} />{:else}<span></span>{/if}
          {#if item.disabledReason}<small class="text-xs sub">{item.disabledReason}</small>{/if}
        </button>
      {/if}
    {/each}
    {#if questions.length > 0}<hr />{/if}
    {#each questions as question (question.kind)}
      <button
        type="button"
        role="menuitem"
        class="item columns middle full-width"
        data-ask={question.kind}
        onclick={() => ask(question)}>
        <Icon name="help" /><span>{question.label}</span><span></span>{#if question.kind === "lead"}<Kbd
            key="Q" />{:else}<span></span>{/if}
      </button>
    {/each}
  {/if}
{/snippet}

{#if panels.menu?.kind === "placement"}
  {const { x, y } = $derived(panels.menu)}
  <Lazy load={() => import("./PlacementMenu.svelte")} onclose={() => panels.closeMenu()}>
    {#snippet children(PlacementMenu)}<PlacementMenu {x} {y} />{/snippet}
  </Lazy>
{:else if content && page.phone}
  <BottomSheet title={content.title} rest={content.rest} onclose={() => panels.closeMenu()}>
    <div role="menu" tabindex="-1" aria-label={content.title} onkeydown={move}>
      {@render list()}
    </div>
  </BottomSheet>
{:else if content}
  <Popover
    class="menu float"
    role="menu"
    label={content.title}
    at={place}
    {width}
    hasVeil
    onclose={() => panels.closeMenu()}
    onkeydown={move}>
    <div class="head mb-4"><b>{content.title}</b> <span class="sub">{content.rest}</span></div>
    {@render list()}
  </Popover>
{/if}

<style>
.head {
  padding: 5px 9px 7px;
  border-bottom: 1px solid var(--line);
}
.item {
  grid-template-columns: 24px auto minmax(0, 1fr) 22px;
  column-gap: var(--s-4);
  min-height: var(--hit);
  padding: 0 9px;
  border-radius: var(--r-sm);
}
.item:hover:not([aria-disabled="true"]),
.item:focus-visible {
  background: var(--accent-wash);
}
.item:focus-visible {
  outline-offset: -2px;
}
.item > span:not(.mono) {
  white-space: nowrap;
}
.item[aria-expanded="true"] :global(.icon) {
  rotate: 180deg;
}
hr {
  height: 1px;
  margin: var(--s-4) 0;
  border: 0;
  background: var(--line);
}
.mono {
  font-size: var(--t-mark);
  padding: 0 var(--s-8);
  text-align: right;
}
.item :global(.kbd) {
  justify-self: end;
}
.item[aria-disabled="true"] {
  color: var(--ink-3);
  cursor: default;
  padding-block: 5px;
}
small {
  grid-column: 2 / 5;
}
</style>
