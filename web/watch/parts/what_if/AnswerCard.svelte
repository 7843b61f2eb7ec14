<script lang="ts">
// Shows a what-if question with its answer and evidence: diagrams of majorities, or steps that can be played.
import { MediaQuery } from "svelte/reactivity";
import type { MemberId } from "#core/base/ids.ts";
import { ANSWERS_EN } from "#core/teaching/what_if/sentences_en.ts";
import { ANSWERS_ZH } from "#core/teaching/what_if/sentences_zh.ts";
import { votersOf } from "#core/cluster/frame/quorum.ts";
import { getSession } from "#web/watch/state/session.ts";
import { askEn } from "./en.ts";
import { askZh } from "./zh.ts";
import { closedByEscape } from "#web/kit/escape.ts";
import Icon from "#web/kit/Icon.svelte";
import IconButton from "#web/kit/IconButton.svelte";
import MajorityMark from "./MajorityMark.svelte";
import VoteTable from "./VoteTable.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { memberNameOf } from "#core/cluster/frame/reading.ts";
import { announced } from "#web/kit/announced.ts";

let { plain = false }: { /** Without a frame of its own: in a sheet. */ plain?: boolean } = $props();
const page = getPage();
const { display, questions } = getSession();
const isLow = new MediaQuery("(min-width: 800px) and (max-height: 819.9px)");
/** Only a tall window has room for the steps and the table of votes. */
const foldsVotes = new MediaQuery("(max-height: 1099.9px)");
const isChinese = $derived(page.language === "zh");
const text = $derived(isChinese ? askZh : askEn);
const words = $derived(isChinese ? ANSWERS_ZH : ANSWERS_EN);
const asked = $derived(questions.asked);
const answer = $derived(asked?.answer ?? null);
const steps = $derived(answer?.future?.steps ?? []);
const because = $derived(answer?.because ?? null);
const nameOf = (id: MemberId) => memberNameOf(display.frame, id);
/** In the order of the stage. */
const voters = $derived.by(() => {
  const ids = votersOf(display.frame);
  return display.members.flatMap(({ id }) => (ids.includes(id) ? [id] : []));
});
/** The step that was done last on the branch; -1 before the first. */
const done = $derived.by(() => {
  if (questions.shownOn === null) return null;
  return steps.findLastIndex(({ atMs }) => atMs <= display.moment.nowMs);
});
const election = $derived(because !== null && "election" in because ? because.election : null);
/** Questions that follow from this one. */
const next = $derived.by((): readonly { readonly label: string; readonly ask: () => Promise<void> }[] => {
  if (asked === null || answer === null || questions.shownOn !== null) return [];
  const { question } = asked;
  const lead = (member: MemberId) => ({
    label: text.lead(nameOf(member)),
    ask: () => questions.ask({ kind: "lead", member }),
  });
  const stop = (member: MemberId) => ({
    label: text.stop(nameOf(member)),
    ask: () => questions.ask({ kind: "stop", member }),
  });
  if (question.kind !== "lost") {
    return [question.kind === "lead" ? stop(question.member) : lead(question.member)];
  }
  const holders =
    because?.kind === "everyMajorityHasIt" || because?.kind === "otherCanLead" ? because.holders : [];
  const without = voters.find((id) => !holders.includes(id));
  const holder = holders.find((id) => id !== display.leader?.id) ?? holders[0];
  return [...(without === undefined ? [] : [lead(without)]), ...(holder === undefined ? [] : [stop(holder)])];
});

async function again(): Promise<void> {
  questions.back();
  await questions.show();
}
</script>

{#if asked}
  <section
    class={["answer flex-column", { float: !plain }]}
    aria-label={words.question(asked.question, nameOf)}
    {@attach closedByEscape(() => questions.close())}>
    <header class="hstack spread gap-8">
      <h2 class="text-md">{words.question(asked.question, nameOf)}</h2>
      <IconButton icon="close" label={text.close} size={14} onclick={() => questions.close()} />
    </header>
    <div class="body scrolls">
      {#if answer === null}<p class="sub" {@attach announced}>{text.searching}</p>
      {:else}
        <p class="verdict text-xl" {@attach announced}>
          <b>{words.word(answer, asked.question)}</b>{isChinese ? "" : " "}{words.short(
            answer,
            asked.question,
            nameOf,
          )}
        </p>
        {#if because?.kind === "everyMajorityHasIt"}
          {const { term, index } = $derived(because.anchor)}
          <div class="majorities hstack stretch wrap gap-4" role="group">
            {#each because.majorities as majority (majority.members.join())}
              <MajorityMark
                {majority}
                members={voters}
                {term}
                pressed={questions.majority === majority}
                label={text.majority(majority.members.map(nameOf).join(", "), majority.holders.length)}
                onpress={() => questions.showMajority(majority)} />
            {/each}
          </div>
          <p class="legend hstack wrap size-sm">
            <span class="dot has t{term % 6}"></span>{text.has(index)}<span class="dot"></span
            >{text.lacks}<span class="ring"></span>{text.onRing}
          </p>
        {/if}
        {#if words.reason(answer, asked.question, nameOf) !== ""}<p
            class="reason size-md"
            {@attach announced}>
            {words.reason(answer, asked.question, nameOf)}
          </p>{/if}
        {#if steps.length > 0}
          <ol class="step-list mt-12" aria-label={text.steps}>
            {#each steps as { step, atMs }, at (at)}
              <li
                class={{ now: done === at, ahead: done !== null && at > done }}
                aria-current={done === at ? "step" : undefined}
                data-at={atMs}
                {@attach (node) => {
                  if (done === at) node.scrollIntoView({ block: "nearest" });
                }}>
                <span class="step-number">{at + 1}</span><span>{words.step(step, nameOf)}</span>
              </li>
            {/each}
          </ol>
        {/if}
        {#if election !== null && questions.shownOn === null}
          {#if foldsVotes.current && !plain && steps.length > 0}
            <details>
              <summary class="mt-6 sub">{text.votes}</summary><VoteTable {election} {voters} {text} />
            </details>
          {:else}<VoteTable {election} {voters} {text} />{/if}
        {/if}
      {/if}
      {#if isLow.current && questions.exam === null}{@render further()}{/if}
    </div>
    {#if steps.length > 0}
      <div class="acts touch-targets hstack gap-12 ruled">
        {#if questions.shownOn === null}
          <button type="button" class="btn primary" onclick={() => page.act(questions.show())}>
            <Icon name="play" />{text.show}
          </button>
          <span class="sub">{asked.question.kind === "stop" ? text.showNoteNo : text.showNote}</span>
        {:else}
          <button type="button" class="btn primary" onclick={() => questions.back()}>{text.back}</button>
          <button type="button" class="btn" onclick={() => page.act(again())}>{text.again}</button>
        {/if}
      </div>
    {/if}
    {#if questions.exam !== null}<footer class="hstack wrap gap-8 ruled">
        <a href={questions.exam}>{text.toExam}</a>
      </footer>
    {:else if !isLow.current}{@render further()}{/if}
  </section>
{/if}

{#snippet further()}
  {#if next.length > 0}
    <footer class="touch-targets hstack wrap gap-8 ruled">
      <span class="sub">{text.also}</span>{#each next as { label, ask } (label)}<button
          type="button"
          class="btn sm"
          onclick={() => page.act(ask())}>
          {label}
        </button>{/each}
    </footer>
  {/if}
{/snippet}

<style>
.answer {
  max-height: min(620px, calc(100dvh - var(--log-height, 0px) - 240px));
}
header {
  padding: var(--s-8) var(--s-8) 0 var(--s-16);
}
.body {
  padding: var(--s-4) var(--s-16) var(--s-8);
}
.majorities {
  margin: 10px -4px 6px;
}
.legend {
  gap: var(--s-4) var(--s-6);
  color: var(--ink-2);
}
.dot {
  width: 12px;
  height: 12px;
  border: 1.5px solid var(--ink-2);
  border-radius: 50%;
}
.dot:not(:first-child),
.ring {
  margin-left: var(--s-12);
}
.dot.has {
  border-color: var(--ink);
  background: var(--hue);
}
.ring {
  width: 22px;
  height: 13px;
  border: 1.5px solid var(--accent);
  border-radius: 7px;
  background: var(--water);
}
.reason {
  margin-top: var(--s-8);
  line-height: 21px;
}
details :global(caption) {
  display: none;
}
.acts {
  padding: var(--s-8) var(--s-16) var(--s-12);
}
.acts .btn {
  flex: none;
}
footer {
  padding: var(--s-8) var(--s-16);
  background: var(--page);
  border-radius: 0 0 var(--r-md) var(--r-md);
}
/* On a small laptop the card takes the whole stage, and all steps are in sight. */
@media (min-width: 800px) and (max-height: 819.9px) {
  .answer.float {
    max-height: calc(100dvh - var(--log-height, 0px) - 184px);
  }
  header {
    padding-top: var(--s-4);
  }
  .body {
    padding-top: 0;
  }
  .verdict {
    font-size: var(--t-lg);
    line-height: 22px;
  }
  .reason,
  li {
    font-size: var(--t-sm);
    line-height: 18px;
  }
  .reason,
  ol {
    margin-top: var(--s-4);
  }
  ol {
    gap: var(--s-2);
  }
  .acts {
    padding-block: var(--s-6);
  }
  .acts .sub {
    font-size: var(--t-xs);
    line-height: var(--lh-xs);
  }
  .body footer {
    margin: 6px -16px -10px;
    padding-block: 4px;
  }
  footer .sub {
    display: none;
  }
}
@media (max-width: 799.9px) {
  .answer {
    max-height: none;
  }
  .body,
  header,
  .acts,
  footer {
    padding-inline: 0;
  }
  footer {
    background: none;
  }
}
</style>
