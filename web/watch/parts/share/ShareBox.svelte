<script lang="ts">
// The seed that identifies this run, and the ways to share it: a link to this moment, a file to save, and a
// file to open.
import { shareEn } from "./en.ts";
import { shareZh } from "./zh.ts";
import { openFile } from "./open_file.ts";
import { getSession } from "#web/watch/state/session.ts";
import Popover from "#web/kit/Popover.svelte";
import Icon from "#web/kit/Icon.svelte";
import { takesFocus } from "#web/kit/typing.ts";
import IconButton from "#web/kit/IconButton.svelte";
import FilePicker from "#web/kit/FilePicker.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import Lazy from "#web/kit/Lazy.svelte";
import SharedContent from "./SharedContent.svelte";
import { announced } from "#web/kit/announced.ts";

/** `isBrief`: one button, whose box has the other ways to share. */
let { isBrief = false }: { readonly isBrief?: boolean } = $props();

const page = getPage();
const session = getSession();
const { display, sharing } = session;
const text = $derived(page.text.runs);
const words = $derived(page.language === "zh" ? shareZh : shareEn);
const shared = $derived(sharing.shown);
/** What the box shows. A new link or file opens it too. */
let part: "ways" | "embed" | "etcd" | null = $state(null);
const isOpen = $derived(part !== null || shared !== null);
let picker: FilePicker | undefined = $state();

// A new link or file takes the place of the other parts.
$effect(() => {
  if (shared !== null) part = null;
});

/** On a phone the box opens below the fold. If it is taller than the room there, its beginning shows. */
function reveal(box: HTMLElement): void {
  void [part, shared];
  for (const element of [box, box.firstElementChild!]) element.scrollIntoView({ block: "nearest" });
}

function close(): void {
  part = null;
  sharing.close();
}

async function openChosen(file: File): Promise<void> {
  await openFile(session, file.text());
  part = null;
}
</script>

{#snippet toggle(name: "embed" | "etcd", label: string)}
  <button
    type="button"
    class="btn sm"
    aria-expanded={part === name}
    onclick={() => (part = part === name ? "ways" : name)}>
    {label}
  </button>
{/snippet}

<div class={["run hstack gap-8 nowrap relative", { brief: isBrief }]}>
  {#if isBrief}
    <button
      type="button"
      class="btn touch-target"
      aria-busy={sharing.isBusy}
      onclick={() => page.act(sharing.share())}>
      {text.shareShort}
    </button>
  {:else}
    <span class="small-label">{page.text.time.seed}</span>
    <span class="mono" data-seed>{display.frame.plan.seed.toString(16).padStart(4, "0")}</span>
    {#if display.frame.run?.hash}<span
        class="mono small-label"
        data-run-hash={display.frame.run?.hash}
        title={display.frame.run?.hash}>
        {display.frame.run?.hash.slice(0, 6)}
      </span>{/if}
    <button type="button" class="btn sm" aria-busy={sharing.isBusy} onclick={() => page.act(sharing.share())}>
      <Icon name="link" size={14} />{text.share}
    </button>
    <button
      type="button"
      class="btn sm"
      aria-haspopup="dialog"
      aria-expanded={part !== null}
      onclick={() => (part !== null ? close() : (part = "ways"))}>
      {text.shareMore}<Icon name="down" size={14} />
    </button>
  {/if}
  {#if isOpen}
    <Popover class="float box popover columns gap-8" label={text.shareShort} onclose={close} {@attach reveal}>
      {#if part === "embed"}
        <Lazy load={() => import("./embed/EmbedLines.svelte")}>
          {#snippet children(EmbedLines)}<EmbedLines />{/snippet}
        </Lazy>
      {:else if part === "etcd"}
        <Lazy load={() => import("./TryOnEtcd.svelte")} onclose={close}>
          {#snippet children(TryOnEtcd)}<TryOnEtcd />{/snippet}
        </Lazy>
      {:else if shared}
        {#if shared.limit}<p class="warn" data-share-limit={shared.limit}>
            {words.limits[shared.limit]}
          </p>{/if}
        {#if shared.done === "saved"}<p {@attach announced}>{text.saved}</p>{/if}
        {#if shared.link}
          <p {@attach announced}>{shared.done ? text.copied : text.copyThis}</p>
          <input
            class="url mono field full-width"
            readonly
            value={shared.link.url}
            aria-label={text.copyThis}
            data-run-link
            onfocus={(event) => event.currentTarget.select()}
            {@attach shared.done ? null : takesFocus} />
          <p class="sub" data-link-holds={shared.link.holds}>{words.linkHolds[shared.link.holds]}</p>
          {#if shared.link.isLong}<p class="warn" data-link-long>
              {words.longLink(shared.link.url.length)}
            </p>{/if}
        {/if}
        {#if shared.isMoment && shared.done}<p class="sub">{words.fileHoldsMoment}</p>{/if}
        <SharedContent
          offer={shared}
          choices={shared}
          later={shared.later}
          way={shared.way}
          onchoose={(choices) =>
            page.act(shared.way === "file" ? sharing.download(choices) : sharing.share(choices))} />
      {/if}
      <p class="acts hstack wrap gap-8">
        <button type="button" class="btn sm" onclick={() => page.act(sharing.download())}>
          {text.download}
        </button>
        <button type="button" class="btn sm" onclick={() => picker?.open()}>{text.upload}</button>
        {#if !(isBrief && page.phone)}{@render toggle("embed", text.embed)}{/if}
        {@render toggle("etcd", text.tryOnEtcd)}
        <IconButton icon="close" label={text.close} size={14} onclick={close} />
      </p>
      <FilePicker
        accept=".json,application/json"
        bind:this={picker}
        onfile={(file) => page.act(openChosen(file))} />
    </Popover>
  {/if}
</div>

<style>
.run > :global(.box) {
  grid-template-columns: minmax(0, 1fr);
  width: 440px;
  max-height: calc(100dvh - 72px);
  overflow-y: auto;
}
/* On a phone there is no room above the row, and enough below it. */
@media (max-width: 799.9px) {
  .run {
    flex-wrap: wrap;
  }
  .run:not(.brief) > :global(.box) {
    position: static;
    flex: 1 1 100%;
    width: auto;
    min-width: 0;
    max-width: 100%;
    box-shadow: none;
  }
}
</style>
