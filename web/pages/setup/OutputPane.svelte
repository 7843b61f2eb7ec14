<script lang="ts">
// The commands and files, and where each belongs: to copy or to save. Text that a warning refers to is
// underlined.
import { utf8 } from "#core/base/bytes.ts";
import { tar } from "#core/base/tar.ts";
import { reviewOf } from "#core/etcd/setup/production/review.ts";
import { saveFile } from "#web/kit/save_file.ts";
import type { SetupStrings } from "./en.ts";
import Icon from "../../kit/Icon.svelte";
import { changedRequestOf } from "./changed_request.ts";
import ReviewFiles from "./ReviewFiles.svelte";
import { checkedText, copiedText, savedText, splitAtMatches, startsMembers } from "./output.ts";
import { CHECK_HASH, offerFiles } from "./files_to_check.ts";
import { getSetup } from "./setup.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { copyText } from "../../kit/clipboard.ts";
import { announcedOnChange } from "#web/kit/announced.ts";

let { text, onsaved }: { text: SetupStrings; onsaved: () => void } = $props();
const setup = getSetup();
const page = getPage();
const owners = $derived(setup.files.flatMap(({ machine }) => (machine === null ? [] : [machine])));
const review = $derived(
  setup.kind === "review"
    ? reviewOf(setup.form, page.language, changedRequestOf(setup, page.language))
    : null,
);
const folder = $derived(review?.kind === "files" ? review.files : []);
let openPath = $state("");
const open = $derived(folder.find(({ path }) => path === openPath) ?? folder[0]);
const whole = $derived(open?.text ?? setup.shown.map((file) => copiedText(file, text.on)).join("\n"));
const underlines = $derived(review === null && setup.suspects.some((suspect) => whole.includes(suspect)));
/** What the last button did, in the page's language whenever it is shown. */
let statusMessage = $state.raw<() => string>(() => "");
$effect(() => {
  void whole;
  statusMessage = () => "";
});

async function copy(what: string): Promise<void> {
  statusMessage = (await copyText(what)) ? () => text.copied : () => text.byHand;
}

function save(): void {
  for (const file of setup.shown) saveFile(file.name, "text/plain;charset=utf-8", savedText(file));
  const count = setup.shown.length;
  statusMessage = () => text.saved(count);
  onsaved();
}

function check(): void {
  offerFiles({ text: checkedText(setup.plan, setup.kind, setup.form), release: setup.form.release });
}

function saveFolder(): void {
  const files = folder.map(({ path, text, isExecutable }) => ({
    name: `etcd-setup/${path}`,
    bytes: utf8(text),
    isExecutable,
  }));
  saveFile("etcd-setup.tar", "application/x-tar", tar(files, Math.floor(Date.now() / 1000)));
  statusMessage = () => text.review.saved;
  onsaved();
}
</script>

<!-- A long list of members can break after a comma; text copied from the page has no line break there. -->
{#snippet foldable(
  words: string,
)}{#each words.split(/(?<=,)/) as part, at (at)}{#if at > 0}<wbr />{/if}{part}{/each}{/snippet}

<section class="pane region ruled-left" aria-label={text.output}>
  <div class="bar hstack wrap gap-8 on-panel">
    <span class="seg wrap" role="group">
      {#each setup.kinds as kind (kind)}<button
          class="ellipsis"
          type="button"
          aria-pressed={kind === setup.kind}
          onclick={() => setup.show(kind)}>
          {text.kinds[kind]}
        </button>{/each}
    </span>
    <span class="grow"></span>
    {#if owners.length > 1}
      <span class="seg wrap" role="group">
        <button
          class="ellipsis"
          type="button"
          aria-pressed={setup.machine === null}
          onclick={() => (setup.machine = null)}>
          {text.all}
        </button>
        {#each owners as owner, at (at)}<button
            class="ellipsis"
            type="button"
            aria-pressed={setup.machine === owner}
            onclick={() => (setup.machine = owner)}>
            {owner}
          </button>{/each}
      </span>
    {/if}
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll overflows" tabindex="0" role="region" aria-label={text.kinds[setup.kind]}>
    <p class="small-label sub">{text.kindNotes[setup.kind]}</p>
    {#if review}<ReviewFiles {text} {review} {open} onopen={(path) => (openPath = path)} />{/if}
    {#each setup.shown as file, at (at)}
      <pre class="mono text-code mb-16" data-file={file.name}>{#if file.host !== ""}<span class="where sub"
            >{text.on(file.host)}{"\n"}</span
          >{/if}{#each splitAtMatches(file.text, setup.suspects) as stretch, i (i)}{#if i % 2 === 1}<u
              class="bold">{stretch}</u
            >{:else}{@render foldable(stretch)}{/if}{/each}</pre>
    {/each}
  </div>
  <div class="foot hstack wrap gap-8 ruled-strong on-panel">
    {#if review === null}
      <button type="button" class="btn" onclick={() => copy(whole)}><Icon name="copy" />{text.copy}</button>
      <button type="button" class="btn ghost" onclick={save}>{text.save(setup.shown.length)}</button>
      {#if CHECK_HASH && startsMembers(setup.kind)}
        <a class="btn ghost" href={CHECK_HASH} onclick={check}>{text.checkFiles}</a>
      {/if}
    {:else if open}
      <button type="button" class="btn" onclick={saveFolder}>{text.review.save(folder.length)}</button>
      <button type="button" class="btn ghost" onclick={() => copy(whole)}>{text.review.copy}</button>
    {/if}
    <button type="button" class="btn ghost" onclick={() => copy(page.settings.sharedAddress)}>
      {text.link}
    </button>
    <span class="small-label" {@attach announcedOnChange}>{statusMessage()}</span>
    <span class="grow"></span>
    {#if underlines}<span class="small-label">{text.underlined}</span>{/if}
  </div>
</section>

<style>
.pane {
  grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr);
  background: var(--sunken);
}
.bar,
.foot {
  padding: var(--s-12) var(--s-20);
}
.foot {
  position: sticky;
  bottom: 0;
}
.bar {
  border-bottom: 1px solid var(--line-strong);
}
.seg {
  max-width: 100%;
}
.seg button {
  max-width: 100%;
}
.scroll {
  padding: var(--s-16) var(--s-20) var(--s-20);
}
.scroll .small-label {
  margin-bottom: var(--s-12);
}
u {
  text-decoration-thickness: 2px;
  text-underline-offset: 3px;
}
@media (max-width: 959.9px) {
  .pane {
    border-left: 0;
    border-top: 1px solid var(--line-strong);
    grid-template-rows: auto auto auto;
  }
  .foot {
    position: static;
  }
  .scroll {
    overflow: visible;
  }
}
@media (max-width: 799.9px) {
  .bar,
  .foot {
    padding: var(--s-12) var(--s-16);
  }
  .scroll {
    padding: var(--s-16);
  }
}
</style>
