<script lang="ts">
// The selected rule: its purpose, a picture of the cluster just before the violation, a quiz, and a Run
// button.
import { untrack } from "svelte";
import { BROKEN_RULES, type BrokenRule } from "#core/cluster/broken_rules.ts";
import { galleryFile, type GalleryRecord } from "#core/cluster/timeline/gallery/mod.ts";
import { type Still, stillOf } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import MomentStill from "../../kit/MomentStill.svelte";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { GalleryStrings } from "./en.ts";
import { visitorsGuesses } from "./guesses.svelte.ts";
import RuleCode from "./RuleCode.svelte";
import { GUESSES, RULE_FACTS } from "./rule_facts.ts";
import { announced } from "#web/kit/announced.ts";

interface Props {
  readonly rule: BrokenRule;
  readonly record: GalleryRecord;
  readonly text: GalleryStrings;
}
let { rule, record, text }: Props = $props();
/**
 * The still shows the cluster this long before the end of the run, or after a later fault that the question names.
 * That is less than an election takes, so its candidates are in the picture.
 */
const BEFORE_MS = 10;

const page = getPage();
const words = $derived(text.rules[rule.key]);
const facts = $derived(RULE_FACTS[rule.key]);
const guesses = visitorsGuesses();
const guess = $derived(guesses.of(rule.key));
let chosen: number | null = $state(null);
let still: Still | null = $state.raw(null);
$effect(() => {
  void rule.key;
  still = untrack(() => stillBefore(record));
});
// Guesses of earlier visits arrive after the page was drawn.
$effect(() => {
  void rule.key;
  chosen = guess?.said ?? null;
});

function stillBefore({ endMs }: GalleryRecord): Still {
  const { plan, actions } = galleryFile(record);
  const run = new SimRun({ plan, actions });
  const lastAction = actions.findLast(({ atMs }) => atMs < endMs);
  run.advanceTo(Math.max(lastAction?.atMs ?? 0, endMs - BEFORE_MS));
  return stillOf(run);
}

function run(): void {
  if (chosen === null) return;
  guesses.commit(rule.key, chosen);
  location.hash = hashOf("run", new URLSearchParams({ g: rule.key }));
}
</script>

<section class="rule vstack gap-8 section" data-open={rule.key} aria-labelledby="rule-title">
  <p class="crumb hstack wrap text-xs muted">
    <span>{text.rule(rule.number, BROKEN_RULES.length)}</span>
    <span>{text.members((record.run as { plan: { size: number } }).plan.size)}</span>
    <span>{text.cutDown(record.foundEvents, record.events)}</span>
  </p>
  <h2 class="balanced" id="rule-title" tabindex="-1">{words.title}</h2>
  <figure class="mt-2">
    {#if still}<MomentStill {still} label={text.before} />{/if}
    <figcaption class="size-xs muted mt-4">{text.before}</figcaption>
  </figure>
  <fieldset class="mt-6" disabled={guess !== null}>
    <legend class="choice-legend">{words.ask}</legend>
    {#each words.options as option, at (at)}
      <label class={["choice", { chosen: chosen === at, right: guess !== null && facts.right === at }]}>
        <input
          type="radio"
          name="guess"
          value={GUESSES[at]}
          checked={chosen === at}
          onchange={() => (chosen = at)} />
        <span class="key sub bold">{GUESSES[at]}</span> <span>{option}</span>
      </label>
    {/each}
  </fieldset>
  {#if guess !== null}
    <p class="verdict" {@attach announced} data-right={guess.said === facts.right}>
      <b>{text.verdict(GUESSES[guess.said]!, GUESSES[facts.right]!, guess.said === facts.right)}</b>
      {words.outcome}
    </p>
    <p class="why sub">{words.why}</p>
    <RuleCode {facts} {text} />
  {/if}
  <p class="act hstack wrap mt-4">
    <button type="button" class="btn primary" data-act="run" disabled={chosen === null} onclick={run}>
      {guess === null ? text.run : text.runAgain}
    </button>
    <span class="small-label size-sm sub">
      {#if chosen === null}{text.chooseFirst}{/if}
      <!-- A phone has room for one cluster. -->
      {#if !page.phone}{text.beside}{/if}
    </span>
  </p>
</section>

<style>
.crumb {
  gap: var(--s-2) var(--s-12);
}
h2 {
  font-size: var(--t-head);
  line-height: var(--lh-head);
  letter-spacing: -0.012em;
}
.why {
  line-height: 24px;
}
.verdict {
  line-height: 24px;
}
.act {
  gap: var(--s-8) var(--s-12);
}
</style>
