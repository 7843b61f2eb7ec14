<script lang="ts">
// All events, newest first, each as a sentence. They can be filtered by kind and by member.
import type { MemberId } from "#core/base/ids.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import { equivalentCommand } from "#core/cluster/actions/action_rows.ts";
import { EventDescriber, isNotable } from "#core/cluster/sentences/event_describer.ts";
import { memberNameOf } from "#core/cluster/frame/reading.ts";
import { getSession } from "#web/watch/state/session.ts";
import { panelStrings } from "#web/text/panels.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { display, player } = getSession();
const text = $derived(panelStrings(page.language).events);

const ROWS_MAX = 300;
const KINDS = ["all", "notable", "election", "log", "disk", "operator", "client"] as const;
let kind: (typeof KINDS)[number] = $state("notable");
let member = $state("");
let words = $state("");

const EVENTS: Partial<Record<(typeof KINDS)[number], readonly ClusterEvent["event"]["kind"][]>> = {
  election: ["role", "electionTimer", "voteCast", "voteCounted"],
  log: ["appended", "overwritten", "committed", "applied", "progress", "config"],
  disk: ["writeIssued", "writeDurable", "promised", "recovered", "snapshot"],
  operator: ["operator"],
};
const kindOf = ({ event }: ClusterEvent) =>
  KINDS.find((one) => EVENTS[one]?.includes(event.kind)) ?? "client";

const rows = $derived.by(() => {
  const describer = new EventDescriber();
  const described = display.moment.lane.cluster.archive.map((event) => {
    const description = describer.describe(event, display.frame);
    const twin =
      event.event.kind === "operator" ? equivalentCommand(event.event.verb, event.event.names) : "";
    return {
      event,
      isNotable: isNotable(description),
      twin,
      sentence: page.text.sentence(description),
      name: event.member === null ? "" : memberNameOf(display.frame, event.member as MemberId),
    };
  });
  const wanted = words.trim().toLowerCase();
  return described
    .filter(
      ({ event, isNotable, name }) =>
        (kind === "all" || (kind === "notable" ? isNotable : kindOf(event) === kind)) &&
        (member === "" || name === member),
    )
    .filter(({ sentence }) => wanted === "" || sentence.toLowerCase().includes(wanted))
    .slice(-ROWS_MAX)
    .reverse();
});
</script>

<div class="events region headed">
  <header class="toolbar">
    <h2>{text.title}</h2>
    <label class="sub">
      {text.kind}
      <select class="bare-select" bind:value={kind}>
        {#each KINDS as one (one)}<option value={one}>{text.kinds[one]}</option>{/each}
      </select>
    </label>
    <label class="sub">
      {text.member}
      <select class="bare-select" bind:value={member}>
        <option value="">{text.everyone}</option>{#each display.members as one (one.id)}<option
            value={one.name}>
            {one.name}
          </option>{/each}
      </select>
    </label>
    <label class="sub">
      {text.find} <input class="field" bind:value={words} autocomplete="off" spellcheck="false" />
    </label>
    <span class="grow"></span>
    <span class="small-label">{text.count(rows.length)}</span>
  </header>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll scrolls" role="group" aria-label={text.what} tabindex="0">
    <table>
      <thead class="visually-hidden">
        <tr>
          <th>{text.at}</th>
          <th>{text.member}</th>
          <th>{text.what}</th>
          <th>{text.twin}</th>
        </tr>
      </thead>
      <tbody>
        {#each rows as row (row.event.number)}
          <tr class={{ sub: !row.isNotable }} data-event={row.event.event.kind}>
            <td class="mono at nowrap">
              <button type="button" title={text.jump} onclick={() => page.act(player.seek(row.event.atMs))}>
                {(row.event.atMs / 1000).toFixed(3)} s
              </button>
            </td>
            <td class="who"><b>{row.name}</b></td><td class="what break-anywhere">{row.sentence}</td><td
              class="mono sub twin break-anywhere">
              {row.twin}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
</div>

<style>
header {
  border-bottom: 1px solid var(--line);
}
.field {
  height: 26px;
  width: 140px;
}
.scroll {
  padding: var(--s-4) var(--s-20) var(--s-12);
}
td {
  padding: var(--s-2) var(--s-12) var(--s-2) 0;
  vertical-align: baseline;
}
.at {
  width: 84px;
}
.at button:hover {
  color: var(--accent);
  text-decoration: underline;
}
.who {
  width: 70px;
}
/* The command goes under its sentence, which needs the width. */
@media (max-width: 799.9px) {
  tr {
    display: grid;
    grid-template-columns: auto auto minmax(0, 1fr);
  }
  .at {
    width: 76px;
  }
  .twin {
    grid-column: 3;
  }
  .twin:empty {
    display: none;
  }
}
</style>
