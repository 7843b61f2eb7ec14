<script lang="ts">
// The title of a run that was opened from a famous moment or an exam, and what to look at. It is shown for as
// long as the run is open.
import { momentsEn } from "./en.ts";
import { momentsZh } from "./zh.ts";
import { hashOf } from "#web/addresses/place.ts";
import { valuesIn } from "#web/addresses/address_form.ts";
import { examHash, examSeed } from "../../addresses/exam.ts";
import { type Lane, rootOf } from "#web/watch/model/lane.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";

let { lane, query }: { readonly lane: Lane; readonly query: URLSearchParams } = $props();
const page = getPage();
const { player } = getSession();
/** The seed of the exam. */
const exam = $derived(valuesIn(query, { exam: examSeed }).exam ?? null);
const slug = $derived(query.get("m") ?? exam?.toString() ?? null);
const text = $derived(page.language === "zh" ? momentsZh : momentsEn);
let closed = $state<string | null>(null);
/** The stage may show another run, for example after a file was opened. */
const words = $derived(
  slug === null || closed === slug || rootOf(player.lane) !== lane
    ? null
    : ((exam === null ? text.moments[slug] : text.exam) ?? null),
);
</script>

{#if words}
  <aside class="run-words text-sm banner columns" aria-label={words.title} data-words={slug}>
    <p><b>{words.title}</b> {words.sentence} <span class="sub not-on-phone">{words.watch}</span></p>
    {#if exam === null}<a class="nowrap" href={hashOf("moments")}>{text.all}</a>{:else}<a
        class="back nowrap"
        href={examHash(exam)}>
        {text.exam.back}
      </a>{/if}
    <button type="button" class="ibtn" aria-label={page.text.runs.close} onclick={() => (closed = slug)}>
      ×
    </button>
  </aside>
{/if}

<style>
.run-words {
  grid-template-columns: minmax(0, 1fr) auto auto;
  align-items: start;
  gap: var(--s-2) var(--s-12);
}
b {
  margin-right: var(--s-8);
}
.ibtn {
  width: 28px;
  height: 22px;
  font-size: var(--t-lg);
}
@media (max-width: 799.9px) {
  .run-words {
    grid-template-columns: minmax(0, 1fr) auto;
    padding: var(--s-6) var(--s-2) var(--s-6) var(--s-12);
  }
  p {
    grid-row: span 2;
  }
  .ibtn {
    grid-area: 1 / 2;
    width: 44px;
    height: 40px;
    justify-self: end;
  }
  a:not(.back) {
    display: none;
  }
  .back {
    grid-area: 3 / 1;
    line-height: 28px;
  }
}
</style>
