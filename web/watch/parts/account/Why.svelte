<script lang="ts">
// The answer to "Why?": the reason, each voter's part, a replay, and the rule behind it. While it is open, the
// stage highlights the members that decided and the entry in question.
import { counts, type Line, type Part } from "#core/cluster/account/lines.ts";
import Lazy from "#web/kit/Lazy.svelte";
import { replaySteps } from "./replay_steps.ts";
import { type AccountWords, entryOf, type Names, partsOf } from "#web/watch/text/account/words.ts";
import { rulesOf } from "./rules/rules.ts";
import { unbroken } from "#web/text/rich.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";

let { line, words, names }: { readonly line: Line; readonly words: AccountWords; readonly names: Names } =
  $props();

const REFUSALS: readonly Part["kind"][] = [
  "rejected",
  "rejectedEarlier",
  "newerLog",
  "newerTerm",
  "votedFor",
  "hasLeader",
  "follows",
];

const page = getPage();
const { panels, player, selection } = getSession();
const { outcome } = $derived(line);
const subject = $derived("member" in outcome ? outcome.member : null);
const rank = ({ member }: { member: typeof subject }) => (member === subject ? "" : names.one(member!));
const parts = $derived(partsOf(outcome).toSorted((a, b) => rank(a).localeCompare(rank(b))));
const steps = $derived(replaySteps(line, player));
/** The step that the replay is playing towards. */
let targetMs: number | null = $state(null);
const at = $derived(steps.indexOf(targetMs ?? player.pastMs!));
const isReplaying = $derived(at >= 0);
const nextMs = $derived(steps[at + 1]);
const rules = $derived(rulesOf(outcome));
let showsRule = $state(false);

$effect(() => panels.noteExplanation());

$effect(() => {
  const members = [...parts.filter(counts).map(({ member }) => member), subject ?? []].flat();
  const remove = selection.highlight({ names: members.map(names.one), entry: entryOf(outcome) });
  return () => {
    queueMicrotask(remove);
  };
});

async function replayNext(): Promise<void> {
  const ms = nextMs;
  if (ms === undefined) return player.goLive();
  if (!isReplaying) return await player.seek(ms);
  // A press during the animation skips the rest of it.
  const skipped = targetMs === null ? null : player.seek(targetMs);
  targetMs = ms;
  await Promise.all([skipped, player.playTo(ms)]).finally(() => targetMs === ms && (targetMs = null));
}
</script>

<div
  class="reason text-sm mt-2 mb-6"
  data-why
  {@attach (node) => node.parentElement!.scrollIntoView({ block: "nearest" })}>
  <p>{unbroken(words.why(outcome, names))}</p>
  {#if parts.length > 0}
    <table class="full-width mt-4">
      <tbody>
        {#each parts as part (part.member)}
          <tr>
            <td aria-hidden="true">{counts(part) ? "✓" : REFUSALS.includes(part.kind) ? "✕" : "–"}</td>
            <th scope="row" class="nowrap bold" translate="no">{names.one(part.member)}</th>
            <td class="full-width">{unbroken(words.part(part, outcome, names))}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  <p class="links hstack wrap mt-4">
    {#if steps.length > 0}
      <button type="button" class="quiet-link accent-text" onclick={() => page.act(replayNext())}>
        {!isReplaying
          ? words.labels.replay
          : nextMs === undefined
            ? words.labels.backToNow
            : words.labels.nextStep}
        {#if isReplaying}({at + 1}/{steps.length}){/if}
      </button>
    {/if}
    {#if rules.length > 0}<button
        type="button"
        class="quiet-link accent-text"
        aria-haspopup="dialog"
        onclick={() => (showsRule = true)}>
        {words.labels.rule}
      </button>{/if}
  </p>
</div>
{#if showsRule}
  <Lazy load={() => import("./rules/RuleSheet.svelte")} onclose={() => (showsRule = false)}>
    {#snippet children(RuleSheet)}<RuleSheet
        {rules}
        title={words.labels.rule}
        onclose={() => (showsRule = false)} />{/snippet}
  </Lazy>
{/if}

<style>
.reason {
  padding: var(--s-8) var(--s-12) var(--s-4);
  border-radius: var(--r-md);
  background: var(--accent-wash);
}
td,
th {
  padding: var(--s-2) var(--s-6) var(--s-2) 0;
  border-top: 1px solid var(--water-line);
  text-align: left;
  color: inherit;
  font-size: inherit;
  vertical-align: baseline;
}
.links {
  column-gap: var(--s-20);
}
button {
  min-height: var(--hit);
  font-weight: var(--w-bold);
}
</style>
