<script module lang="ts">
export const addressForm = () => ({ partCountMax: 1 });
</script>

<script lang="ts">
// The broken-Raft gallery: every rule by group, and the one that is open. `#/gallery/oneVotePerTerm` opens
// that one.
import {
  BROKEN_RULES,
  type BrokenRule,
  type BrokenRuleGroup,
  brokenRuleOf,
} from "#core/cluster/broken_rules.ts";
import { galleryRecord } from "#core/cluster/timeline/gallery/mod.ts";
import { hashOf, PAGE_NAMES } from "#web/addresses/place.ts";
import { galleryEn, type GalleryStrings } from "./en.ts";
import { galleryZh } from "./zh.ts";
import TopBarContent from "#web/shell/TopBarContent.svelte";
import { visitorsGuesses } from "./guesses.svelte.ts";
import RuleOpen from "./RuleOpen.svelte";
import RuleRow from "./RuleRow.svelte";
import { moveFocus } from "#web/kit/focus_keeper.ts";
import { usesKeys } from "#web/kit/input_mode.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { router } = page;
const text: GalleryStrings = $derived(page.language === "zh" ? galleryZh : galleryEn);
const guesses = visitorsGuesses();
const asked = $derived(router.place.path[0] ?? null);
const rule = $derived(asked === null ? null : brokenRuleOf(asked));
/** Wide pages always have one open. */
const shown = $derived(rule ?? BROKEN_RULES[0]!);
const record = $derived(galleryRecord(shown.key));
const groups = [...new Set(BROKEN_RULES.map(({ group }) => group))];
const ofGroup = (group: BrokenRuleGroup) => BROKEN_RULES.filter((one) => one.group === group);
const keys = BROKEN_RULES.map(({ key }) => key);

/** The open rule comes after the whole list, so a visitor who chooses one by keys is taken there. */
let chosenByKeys: BrokenRule | null = $state.raw(null);
let aside: HTMLElement;
$effect(() => {
  if (chosenByKeys === null || chosenByKeys !== rule) return;
  chosenByKeys = null;
  moveFocus(aside.querySelector("h2")!);
});
</script>

<div class="page-layout">
  <TopBarContent>
    <span class="count sub text-sm" data-seen-count={guesses.seenAmong(keys)}>
      {text.seenOf(guesses.seenAmong(keys), keys.length)}
    </span>
  </TopBarContent>
  <main class={["page-main", { chosen: rule !== null }]}>
    <header>
      <h1 class="page-title">{text.title}</h1>
      <p class="lede">
        {text.lede}
        {#if PAGE_NAMES.includes("write")}<a href={hashOf("write")}>{text.write}</a>{/if}
      </p>
      {#if asked !== null && rule === null}<p class="warn" role="alert">{text.unknown(asked)}</p>{/if}
      {#if guesses.error}<p class="warn">{text.notKept(page.text.reason(guesses.error))}</p>{/if}
    </header>
    <div class="columns mt-20">
      <div class="list">
        {#each groups as group (group)}
          <section class="group ruled-strong" aria-labelledby="group-{group}">
            <div>
              <h2 class="text-sm" id="group-{group}">{text.groups[group]}</h2>
              {#if group === "progress"}<p class="note small-label">{text.progressNote}</p>{/if}
            </div>
            <ul class="plain-list">
              {#each ofGroup(group) as one (one.key)}<RuleRow
                  rule={one}
                  record={galleryRecord(one.key)}
                  seen={guesses.of(one.key)?.seen ?? false}
                  open={one === shown}
                  onchoose={() => (chosenByKeys = usesKeys() ? one : null)}
                  {text} />{/each}
            </ul>
          </section>
        {/each}
      </div>
      <div class="aside" bind:this={aside}>
        <a class="back touch-target" href={hashOf("gallery")}>{text.back}</a>
        {#if record}<RuleOpen rule={shown} {record} {text} />{/if}
      </div>
    </div>
  </main>
</div>

<style>
.columns {
  grid-template-columns: minmax(0, 840px) minmax(340px, 464px);
  column-gap: 56px;
}
.group {
  display: grid;
  grid-template-columns: 92px minmax(0, 1fr);
}
.group h2 {
  padding-top: var(--s-12);
}
.note {
  padding-right: var(--s-16);
}
.aside {
  position: sticky;
  top: 0;
  align-self: start;
}
.back {
  display: none;
}
@media (max-width: 1199.9px) {
  .columns {
    grid-template-columns: minmax(0, 1fr);
    row-gap: var(--s-24);
  }
  .aside {
    position: static;
    order: -1;
    max-width: 560px;
  }
}
@media (max-width: 799.9px) {
  .group {
    grid-template-columns: minmax(0, 1fr);
  }
  .group ul {
    padding-left: var(--s-12);
  }
  .back {
    display: inline-flex;
    align-items: center;
    color: var(--accent);
  }
  .chosen .columns {
    margin-top: 0;
  }
  main:not(.chosen) .aside,
  .chosen header,
  .chosen .list {
    display: none;
  }
}
</style>
