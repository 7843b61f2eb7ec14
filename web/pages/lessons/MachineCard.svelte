<script lang="ts">
// One machine: the flags for its next start, and the output of its last one.
import { MediaQuery } from "svelte/reactivity";
import { shortId } from "#core/base/ids.ts";
import type { MachineView } from "#core/teaching/lessons/mod.ts";
import type { LearnStrings } from "./en.ts";
import { getPage } from "../../state/page.svelte.ts";

interface Props {
  readonly machine: MachineView;
  /** A question is open: no machine starts before it is answered. */
  readonly waits: boolean;
  /** Its flags list the members, and are what the lesson is about. */
  readonly isStatic: boolean;
  readonly words: LearnStrings["machines"];
  readonly onrun: (command: string) => void;
}
let { machine, waits, isStatic, words, onrun }: Props = $props();

/** These flags need no change in these lessons, so they are folded away. */
const QUIET: ReadonlySet<string> = new Set([
  "--data-dir",
  "--listen-peer-urls",
  "--listen-client-urls",
  "--advertise-client-urls",
]);

/** As one string: it stays equal while other machines start, so that typed text in the fields is kept. */
const given = $derived(machine.argv.join(" "));
/** The values of the fields: the machine's own flags, until the reader edits them. */
let flags = $derived(flagsOf(given.split(" ")));
const page = getPage();
const phone = new MediaQuery("max-width: 799.9px");
const isUp = $derived(["runs", "stranger"].includes(machine.state));

function flagsOf(argv: readonly string[]): { name: string; value: string }[] {
  const flags: { name: string; value: string }[] = [];
  for (let at = 0; at < argv.length; at++) {
    const [name = "", value] = argv[at]!.split(/=(.*)/s);
    flags.push({ name, value: value ?? argv[++at] ?? "" });
  }
  return flags;
}

function type(name: string, value: string): void {
  flags = flags.map((flag) => (flag.name === name ? { name, value: value.replace(/\s/g, "") } : flag));
}

/** The machine's output. Status lines are translated, and errors keep etcd's wording. */
const lines = $derived.by(() => {
  const { dataDir, id, clusterId, result, runningCount, memberCount, ignoredFlags, output } = machine;
  if (result === "waits" || result === "quorum") {
    return [
      words.isMember(shortId(id), shortId(clusterId)),
      ...(phone.current || machine.diagnosis.length > 0 ? [] : [words.running(runningCount, memberCount)]),
    ];
  }
  if (result === "stranger") return [words.isMember(shortId(id), shortId(clusterId)), ...output.slice(1)];
  if (result !== "restarted") return output;
  return [
    words.knownFrom(dataDir, shortId(id)),
    ...(ignoredFlags.length > 0 ? [words.ignored(ignoredFlags.join(" "))] : []),
  ];
});

const start = () =>
  onrun(`etcd ${flags.map(({ name, value }) => (value === "" ? `${name}=` : `${name} ${value}`)).join(" ")}`);
</script>

{#snippet fields(quiet: boolean)}
  {#each flags.filter(({ name }) => QUIET.has(name) === quiet) as { name, value } (name)}
    <label class="size-xs mb-6 sub">
      <span class="mono">{name}</span><textarea
        class="field mono text-code"
        rows="1"
        maxlength="400"
        spellcheck="false"
        autocomplete="off"
        readonly={isUp || !page.settings.allControls}
        {value}
        oninput={(event) => type(name, event.currentTarget.value)}></textarea
      >
    </label>
  {/each}
{/snippet}

<form
  class="machine card relative can-shrink"
  data-card={machine.name}
  data-state={machine.state}
  onsubmit={(event) => {
    event.preventDefault();
    start();
  }}>
  <header class="hstack spread gap-8 mb-6">
    <h2 class="text-md">{machine.name} <span class="sub">{words.states[machine.state]}</span></h2>
    {#if page.settings.allControls && isUp}<button type="button" class="btn sm" onclick={() => onrun(`kill ${machine.dataDir}`)}>
        {words.stop}
      </button>
    {:else if page.settings.allControls}<button type="submit" class="btn sm" disabled={waits}>{words.start}</button>{/if}
  </header>
  {#if lines.length > 0}<div class="output code-block mb-8" role="status">
      {#each lines as line, at (at)}<p>{line}</p>{/each}
      {#each machine.diagnosis as sentences, at (at)}<p>{words.diagnosis(sentences)}</p>{/each}
    </div>{/if}
  <!-- Folded flags leave room for every machine and its output. -->
  {#if phone.current || !isStatic || (lines.length > 0 && !page.settings.allControls)}<details>
      <summary class="sub size-sm">{words.flags}</summary>{@render fields(false)}{@render fields(true)}
    </details>
  {:else}
    {@render fields(false)}
    <details><summary class="sub size-sm">{words.more}</summary>{@render fields(true)}</details>
  {/if}
  {#if page.settings.allControls && !isUp && machine.id !== ""}<button
      type="button"
      class="btn sm"
      title="rm -rf {machine.dataDir}"
      onclick={() => onrun(`rm -rf ${machine.dataDir}`)}>
      {words.removeData}
    </button>{/if}
</form>

<style>
label {
  display: block;
  line-height: 18px;
}
/* A list of members is longer than a line, and all of it should be visible. */
.field {
  display: block;
  width: 100%;
  min-height: 28px;
  padding: var(--s-4) var(--s-8);
  resize: none;
  field-sizing: content;
}
summary {
  line-height: 24px;
}
@media (max-width: 799.9px) {
  .machine {
    padding: var(--s-4) var(--s-8);
  }
  header {
    margin: 0 64px 0 0;
  }
  .output {
    margin: 0;
    padding: 0;
    border: 0;
    background: none;
  }
  summary {
    position: absolute;
    top: var(--s-2);
    right: var(--s-8);
  }
}
</style>
