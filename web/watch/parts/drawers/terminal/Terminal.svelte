<script lang="ts">
// etcdctl in the browser tab: the same commands with the same output, beside the command line for a real
// cluster.
import { isUp } from "#core/cluster/frame/reading.ts";
import { getSession } from "#web/watch/state/session.ts";
import { type TerminalLine, terminalOf } from "./terminal.svelte.ts";
import { keysOf } from "#web/watch/model/linearizability.ts";
import { panelStrings } from "#web/text/panels.ts";
import EndpointPicker from "#web/kit/terminal/EndpointPicker.svelte";
import { typesIntoItsField } from "#web/kit/typing.ts";
import EquivalentCommand from "./EquivalentCommand.svelte";
import TerminalScreen from "#web/kit/terminal/TerminalScreen.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { announced } from "#web/kit/announced.ts";

/** `typed`: text that was typed while this component was loading. */
let { typed = $bindable("") }: { typed?: string } = $props();
const page = getPage();
const session = getSession();
const { display, player } = session;
const strings = $derived(panelStrings(page.language));
const text = $derived(strings.terminal);
// svelte-ignore state_referenced_locally
const terminal = terminalOf(session, text.greeting);

// svelte-ignore state_referenced_locally
terminal.input += typed;
typed = "";

let screen: { focus(): void } | undefined = $state();
</script>

<div class="pair region" {@attach typesIntoItsField}>
  <div class="left region">
    <div class="head toolbar">
      <b>etcdctl</b><span class="sub">{text.against}</span>
      <EndpointPicker
        choices={display.members.map((member) => ({ name: member.name, isDown: !isUp(member) }))}
        chosen={terminal.endpoint}
        label={text.against}
        onpick={(name) => {
          terminal.endpoint = name;
          screen?.focus();
        }} />
      <span class="grow"></span>
      <span class="small-label">{text.version}</span>
    </div>
    <TerminalScreen
      {terminal}
      {text}
      bind:this={screen}
      oncomplete={() => terminal.completeWord(keysOf(display.requests))}>
      {#snippet row(line: TerminalLine)}<pre class={line.kind}>{#if line.kind === "typed"}<i
              >$ </i>{/if}{line.text}</pre>{/snippet}
      {#snippet prompt()}{terminal.prompt ?? (terminal.busy ? "…" : "$")}{/snippet}
      {#snippet below()}
        {#each terminal.pending as line, at (at)}<pre
            class="note"
            data-queued>{line}  # {text.queued}</pre>{/each}
      {/snippet}
      {#snippet beside()}
        {#if terminal.busy}<button
            type="button"
            class="btn sm no-shrink"
            data-act="stop-command"
            onclick={() => terminal.interrupt()}>
            {text.stop}
          </button>{/if}
      {/snippet}
    </TerminalScreen>
    <!-- Members answer only while time passes. -->
    {#if terminal.busy && display.frame.clock.paused}<p
        class="paused hstack gap-8 ruled-strong"
        {@attach announced}>
        {text.paused}
        <button
          type="button"
          class="btn sm"
          onclick={() => {
            player.resume();
            screen?.focus();
          }}>
          {page.text.stage.resume}
        </button>
      </p>{/if}
  </div>
  <EquivalentCommand {terminal} {strings} />
</div>

<style>
.pair {
  grid-template-columns: minmax(0, 71fr) minmax(0, 29fr);
}
.left {
  grid-template-rows: auto minmax(0, 1fr) auto;
}
.paused {
  padding: var(--s-6) var(--s-20);
}
.head {
  border-bottom: 1px solid var(--line-strong);
}
@media (max-width: 959.9px) {
  .pair {
    grid-template-columns: minmax(0, 1fr);
  }
  .pair > :global(.twin) {
    display: none;
  }
}
</style>
