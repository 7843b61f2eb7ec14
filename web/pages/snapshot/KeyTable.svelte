<script lang="ts">
// The keys of the snapshot: searched by content, each with the part of its history that compaction has left.
import type { ShownBytes } from "#workers/jobs/snapshot/snapshot_protocol.ts";
import { bytesText } from "../../text/bytes.ts";
import { type SnapshotStrings } from "./en.ts";
import { KEYS_PER_PAGE, type SnapshotView } from "./snapshot.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { announcedOnChange } from "#web/kit/announced.ts";

let { view, text }: { readonly view: SnapshotView; readonly text: SnapshotStrings } = $props();
const page = getPage();
const left = $derived(Math.min(KEYS_PER_PAGE, view.total - view.keys.length));
</script>

{#snippet bytes(shown: ShownBytes)}<span class="mono exact">{shown.text}</span>{#if shown.isHex}&nbsp;<span
      class="sub">
      {text.hex}
    </span>{/if}{/snippet}

{#snippet rest(shown: ShownBytes, onclick: () => void)}
  {#if shown.isCut}
    <button type="button" class="rest quiet-link" {onclick}>{text.rest(bytesText(shown.sizeBytes))}</button>
  {/if}
{/snippet}

<section class="can-shrink" aria-labelledby="snapshot-keys">
  <div class="head hstack wrap mb-8">
    <h2 class="text-md" id="snapshot-keys">{text.keysTitle}</h2>
    <label>
      <span class="sub">{text.search}</span>
      <input
        class="field mono"
        type="search"
        maxlength="256"
        spellcheck="false"
        value={view.search}
        oninput={(event) => page.act(view.find(event.currentTarget.value))} />
    </label>
    <span class="sub" {@attach announcedOnChange} data-found={view.total}>
      {text.found(view.keys.length, view.total)}
    </span>
  </div>
  {#if view.total === 0}
    <p class="empty sub">{view.search === "" ? text.noKeys : text.noneFound}</p>
  {:else}
    <div class="scroll scrolls-x">
      <table class="data-table text-sm">
        <thead>
          <tr>
            <th scope="col">{text.columns.key}</th><th scope="col">{text.columns.value}</th><th
              scope="col"
              class="num">
              {text.columns.mod}
            </th><th scope="col" class="num">{text.columns.version}</th><th scope="col">
              {text.columns.lease}
            </th>
          </tr>
        </thead>
        <tbody>
          {#each view.keys as key (key.hex)}
            <tr class={{ chosen: view.chosen === key.hex }}>
              <td>
                <button
                  type="button"
                  class="key quiet-link break-anywhere"
                  aria-expanded={view.chosen === key.hex}
                  onclick={() => page.act(view.choose(key.hex))}>
                  {@render bytes(key.key)}{#if key.checksum !== null}&nbsp;<span class="sub">
                      {text.cutKey(bytesText(key.key.sizeBytes), key.checksum)}
                    </span>{/if}
                </button>
              </td>
              <td class="value break-anywhere">
                {@render bytes(key.value)}
                {@render rest(key.value, () => page.act(view.open(key)))}
              </td>
              <td class="num">{key.modRevision}</td>
              <td class="num">{key.version}</td>
              <td class="mono">{key.lease}</td>
            </tr>
            {#if view.chosen === key.hex && view.history !== null}
              {const { total, versions } = $derived(view.history)}
              <tr class="history">
                <td colspan="5">
                  <h3 class="size-xs break-anywhere sub exact">{text.history(view.history.key.text)}</h3>
                  <p class="sub on-phone">
                    {text.columns.version}
                    {key.version}{#if key.lease}, {text.columns.lease} {key.lease}{/if}
                  </p>
                  {#if total === 1}<p class="sub">{text.noHistory}</p>{/if}
                  <ol class="plain-list mt-4">
                    {#each versions as version (`${version.revision}-${version.version}`)}
                      <li class="columns gap-12 break-anywhere">
                        <span class="num">{version.revision}</span>
                        <div>
                          {#if version.version === 0}<i>{text.deleted}</i>{:else}
                            {@render bytes(version.value)}
                            {@render rest(version.value, () => page.act(view.showWhole(version.revision)))}
                          {/if}
                        </div>
                      </li>
                    {/each}
                  </ol>
                  {#if versions.length < total}
                    <p class="hstack gap-8 mt-4">
                      <span class="sub">{text.found(versions.length, total)}</span>
                      <button type="button" class="btn" onclick={() => page.act(view.moreVersions())}>
                        {text.more(Math.min(KEYS_PER_PAGE, total - versions.length))}
                      </button>
                    </p>
                  {/if}
                </td>
              </tr>
            {/if}
          {/each}
        </tbody>
      </table>
    </div>
    {#if left > 0}<button type="button" class="btn more mt-12" onclick={() => page.act(view.more())}>
        {text.more(left)}
      </button>{/if}
  {/if}
</section>

<style>
.head {
  gap: var(--s-8) var(--s-16);
}
.field {
  width: 200px;
}
.num {
  text-align: right;
}
.key {
  display: block;
  min-height: 24px;
  color: var(--accent);
}
.value {
  width: 45%;
}
.exact {
  white-space: pre-wrap;
}
.rest {
  display: block;
  min-height: 24px;
  color: var(--accent);
}
.on-phone {
  display: none;
}
.chosen td {
  border-bottom: 0;
}
.history td {
  padding: 0 0 var(--s-12) var(--s-16);
  background: var(--sunken);
}
h3 {
  padding-top: var(--s-8);
  line-height: 18px;
}
li {
  grid-template-columns: 64px minmax(0, 1fr);
  padding: var(--s-2) 0;
}
.empty {
  padding: var(--s-16) 0;
}
/* On a phone a row becomes two lines: the key and its last change, and below them its value. */
@media (max-width: 559.9px) {
  table,
  tbody {
    display: block;
  }
  thead {
    display: none;
  }
  tr {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    padding: var(--s-6) 0;
    border-bottom: 1px solid var(--line);
  }
  td {
    padding: 0;
    border: 0;
  }
  .value {
    grid-area: 2 / 1 / auto / span 2;
    width: auto;
  }
  td:nth-child(4),
  td:nth-child(5) {
    display: none;
  }
  .history {
    padding: 0;
  }
  .history td {
    grid-column: span 2;
    padding: 0 var(--s-12) var(--s-12);
  }
  .on-phone {
    display: block;
  }
  .key,
  .rest {
    min-height: 32px;
  }
}
</style>
