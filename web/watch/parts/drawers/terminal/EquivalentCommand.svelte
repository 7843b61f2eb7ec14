<script lang="ts">
// The last action as the command for a real cluster, and a suggestion for the next one.
import { getSession } from "#web/watch/state/session.ts";
import { clientAddressOf, type Terminal } from "./terminal.svelte.ts";
import { equivalentCommand, withoutRemark } from "#core/cluster/actions/action_rows.ts";
import { suggestedCommands } from "./suggested_commands.ts";
import type { PanelStrings } from "#web/text/panels_en.ts";
import CommandText from "#web/kit/CommandText.svelte";
import CopyBlock from "#web/kit/CopyBlock.svelte";

let { terminal, strings }: { terminal: Terminal; strings: PanelStrings } = $props();
const { display } = getSession();
const text = $derived(strings.terminal);

const done = $derived.by(() => {
  const events = display.moment.lane.cluster.archive;
  const last = events.findLast(
    ({ event }) =>
      event.kind === "operator" &&
      equivalentCommand(event.verb, event.names) !== "" &&
      event.verb !== "put" &&
      event.verb !== "del",
  );
  return last?.event.kind === "operator"
    ? { atMs: last.atMs, verb: last.event.verb, names: last.event.names }
    : null;
});
const command = $derived.by((): string => {
  const typed = terminal.lastCommand;
  if (done !== null && done.atMs > (typed?.atMs ?? -1)) return equivalentCommand(done.verb, done.names);
  if (typed === null) {
    return `etcdctl --endpoints=${clientAddressOf(display.frame, terminal.endpoint)} member list -w table`;
  }
  const plain = typed.line.replace(/^\$\s+/, "");
  if (!plain.startsWith("etcdctl") || plain.includes("--endpoints")) return plain;
  return plain.replace(
    /^etcdctl/,
    `etcdctl --endpoints=${clientAddressOf(display.frame, terminal.endpoint)}`,
  );
});
const suggestions = $derived(suggestedCommands(display.frame, terminal.endpoint));
</script>

<aside class="twin can-shrink overflows ruled-left" aria-label={text.twin}>
  <h2 class="text-md">{text.twin}</h2>
  <p class="sub mb-8">{done === null && terminal.lastCommand === null ? text.twinFirst : text.twinWhy}</p>
  <CopyBlock {command} copied={withoutRemark(command)} text={strings.copy} />
  <h2 class="next text-md mt-20">{text.worth}</h2>
  <ul class="plain-list mt-4">
    {#each suggestions as one (one.command)}
      <li class="columns gap-8 baseline">
        <button
          type="button"
          class="mono"
          onclick={() => {
            terminal.input = one.command;
            document.getElementById("terminal-line")?.focus();
          }}>
          <CommandText text={one.command} />
        </button><span class="sub">{text.tries[one.why]}</span>
      </li>
    {/each}
  </ul>
</aside>

<style>
.twin {
  padding: var(--s-12) var(--s-20);
}
li {
  grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
}
button {
  min-height: 25px;
}
button:hover {
  color: var(--accent);
  text-decoration: underline;
}
</style>
