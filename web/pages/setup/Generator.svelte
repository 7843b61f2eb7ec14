<script lang="ts">
// Turns a form into the commands for each machine of a real cluster. The form is stored in the URL.
import { setupSentence } from "#core/etcd/setup/mod.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { ESSAY_PATH, plainPath } from "../../addresses/plain.ts";
import { hashOf } from "#web/addresses/place.ts";
import { reportPageAction } from "#web/app/page_actions.ts";
import { getSession } from "#web/watch/state/session.ts";
import type { SetupStrings } from "./en.ts";
import TopBarContent from "#web/shell/TopBarContent.svelte";
import BarQuorum from "#web/kit/BarQuorum.svelte";
import { queryOf } from "../sizing/link.ts";
import FindMethod from "./FindMethod.svelte";
import { FIELD_LENGTH_MAX, isEncrypted, TUTORIAL_NAMES, type TutorialName } from "./form.ts";
import LoadWarning from "./LoadWarning.svelte";
import MachineTable from "./MachineTable.svelte";
import MemberSettings from "./MemberSettings.svelte";
import OutputPane from "./OutputPane.svelte";
import { getSetup } from "./setup.svelte.ts";
import SizePicker from "./SizePicker.svelte";
import WarningBar from "./WarningBar.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { playWith } from "#web/pages/play_with.ts";

let { text }: { readonly text: SetupStrings } = $props();
const page = getPage();
const session = getSession();
const { router } = page;
const language = $derived(page.language);
const setup = getSetup();

// URL updates are debounced, because browsers reject one per keystroke.
const ADDRESS_MS = 250;
$effect(() => {
  const { query } = setup;
  const { scope } = router;
  const timer = setTimeout(() => scope.keepQuery(query), ADDRESS_MS);
  return () => clearTimeout(timer);
});

const size = $derived(setup.form.machines.length);
const sites = $derived(setup.description.placement.sites);
const plan = $derived(setup.plan);
const about = (prefixes: readonly string[]) =>
  plan.warnings.filter(
    ({ key, machine }) => machine === null && prefixes.some((prefix) => key.startsWith(prefix)),
  );
const sizeWarnings = $derived(about(["text.", "size."]));
const methodWarnings = $derived(about(["token.", "discovery.", "dns."]));
let isConfirming = $state(false);

function runOnStage(): void {
  isConfirming = false;
  playWith(session, { scope: router.scope, size });
}

function fillFrom(name: string): void {
  if (TUTORIAL_NAMES.includes(name as TutorialName)) setup.fillFrom(name as TutorialName);
}
</script>

{#snippet folder(name: "dataDir" | "certificateDir", id: string)}
  <label for={id} class="sub">{text[name]}</label>
  <input
    {id}
    class="field"
    maxlength={FIELD_LENGTH_MAX}
    spellcheck="false"
    value={setup.form[name]}
    oninput={(event) => setup.change({ [name]: event.currentTarget.value.trim() })} />
{/snippet}

<TopBarContent>
  <BarQuorum
    pips={Array.from({ length: size }, (_, at) => (at < plan.quorum ? "up" : "outside"))}
    quorum={text.quorum(plan.quorum, size)}
    sentence={text.tolerates(plan.tolerates)} />
</TopBarContent>

<div class="deployment columns">
  <div class="form can-shrink">
    <div class="hstack spread wrap gap-8">
      <h2 class="text-xl">{text.deploy}</h2>
      <label class="hstack inline gap-6 nowrap">
        <span class="sub">{text.filledFrom}</span>
        <span
          class="fit-select"
          data-text={setup.tutorial === null ? text.ownForm : text.tutorials[setup.tutorial]}>
          <select
            class="bare-select"
            value={setup.tutorial ?? ""}
            onchange={(event) => fillFrom(event.currentTarget.value)}>
            {#if setup.tutorial === null}<option value="">{text.ownForm}</option>{/if}
            {#each TUTORIAL_NAMES as name (name)}<option value={name}>
                {text.tutorials[name]}
              </option>{/each}
          </select>
        </span>
      </label>
    </div>
    <p class="lede">{text.subtitle}</p>
    {#if setup.origin !== ""}<LoadWarning {text} />{/if}
    <section class="wide columns ruled-strong">
      <h3 class="text-sm">{text.members}</h3>
      <div>
        <SizePicker {text} />
        <p class="mt-8">
          <a href={hashOf("lab", queryOf(setup.description.stated, null))}>
            {text.survives(printPlacement({ sites }))}
          </a>
        </p>
        {#if sites.some(({ learners }) => learners > 0)}
          <p class="sub mt-8">
            {text.votersOnly} <a href="{plainPath(ESSAY_PATH, language)}#replace">{text.addLearner}</a>
          </p>
        {/if}
        {#each sizeWarnings as warning (warning.key)}<div class="gap mt-8">
            <WarningBar sentence={setupSentence(warning, language)} />
          </div>{/each}
      </div>
    </section>
    <section class="columns ruled-strong">
      <h3 class="text-sm">{text.find}</h3>
      <div>
        <FindMethod {text} />
        {#each methodWarnings as warning (warning.key)}<div class="gap mt-8">
            <WarningBar sentence={setupSentence(warning, language)} />
          </div>{/each}
      </div>
    </section>
    <section class="wide columns ruled-strong">
      <h3 class="text-sm">{text.machines}</h3>
      <div>
        <MachineTable {text} {language} />
        {#if setup.form.farMachines?.length}<p class="sub mt-8 break-anywhere">
            {text.far(setup.form.farMachines, setup.form.acceptsSlowWrites === true)}
          </p>{/if}
        <div class="both columns middle mt-12">
          <span class="sub">{text.program}</span>
          <span class="seg" role="group" aria-label={text.program}>
            {#each ["etcd", "flotilla"] as const as program (program)}<button
                type="button"
                aria-pressed={setup.form.program === program}
                onclick={() => setup.change({ program })}>
                {text.programs[program]}
              </button>{/each}
          </span>
          <span class="sub">{text.encryption}</span>
          <span class="seg" role="group" aria-label={text.encryption}>
            {#each [false, true] as wanted (wanted)}<button
                type="button"
                aria-pressed={isEncrypted(setup.form) === wanted}
                onclick={() => setup.encrypt(wanted)}>
                {wanted ? text.withTls : text.withoutTls}
              </button>{/each}
          </span>
          {@render folder("dataDir", "setup-dir")}
          {#if isEncrypted(setup.form)}{@render folder("certificateDir", "setup-certificates")}{/if}
        </div>
      </div>
    </section>
    <section class="columns ruled-strong">
      <h3 class="text-sm">{text.settings.title}</h3>
      <MemberSettings text={text.settings} />
    </section>
    <div class="start hstack wrap ruled-strong">
      {#if isConfirming}
        <div class="ask callout hstack wrap gap-8" role="alertdialog" aria-label={text.ask}>
          <span>{text.ask}</span>
          <button type="button" class="btn primary" onclick={runOnStage}>
            {text.startOver}
          </button>
          <button type="button" class="btn" onclick={() => (isConfirming = false)}>{text.keep}</button>
        </div>
      {:else}
        <button type="button" class="btn" onclick={() => (isConfirming = true)}>
          {text.start(size)}
        </button>
        <span class="small-label">{text.startNote}</span>
      {/if}
    </div>
  </div>
  <OutputPane {text} onsaved={() => reportPageAction(["setup", "saved"])} />
</div>

<style>
.deployment {
  grid-template-columns: minmax(0, 760fr) minmax(0, 680fr);
  align-items: start;
}
.deployment > :global(.pane) {
  position: sticky;
  top: 0;
  height: calc(100dvh - var(--h-top) - 1px);
}
.form {
  padding: var(--s-24) var(--s-40);
}
.lede {
  margin: var(--s-4) 0 var(--s-16);
}
section {
  grid-template-columns: 118px minmax(0, 1fr);
  padding: var(--s-16) 0;
}
.wide {
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s-6);
}
h3 {
  padding: 5px 12px 0 0;
}
.both {
  grid-template-columns: auto minmax(0, 1fr) auto minmax(0, 1fr);
  gap: var(--s-8) var(--s-12);
}
.start {
  gap: var(--s-8) var(--s-12);
  padding: var(--s-16) 0 0 118px;
}
.start .small-label {
  flex: 1;
  min-width: 200px;
}
.fit-select {
  max-width: 230px;
}
@media (max-width: 1199.9px) {
  .form {
    padding: var(--s-20) var(--s-24);
  }
  section {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s-6);
  }
  .start {
    padding-left: 0;
  }
}
@media (max-width: 959.9px) {
  .deployment {
    grid-template-columns: minmax(0, 1fr);
  }
  .deployment > :global(.pane) {
    position: static;
    height: auto;
  }
}
@media (max-width: 799.9px) {
  .form {
    padding: var(--s-16);
  }
  .both {
    grid-template-columns: auto minmax(0, 1fr);
  }
}
</style>
