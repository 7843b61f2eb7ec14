<script lang="ts">
// Keys with their revisions, the history of one key since the page attached, and the form that reads and
// writes keys.
import Field from "#web/kit/Field.svelte";
import { fitLabel } from "#web/kit/geometry/text_fit.ts";
import { getAttachment } from "../attachment.svelte.ts";
import { shownKey, shownValue } from "../editors/key_bytes.ts";
import { KeyForm, VALUE_LENGTH_MAX } from "../editors/key_form.svelte.ts";
import { failureSentence } from "./notice.ts";
import { type KeyRow, readHeader, readKeyPage } from "../connection/responses.ts";
import { getWords } from "../words.svelte.ts";
import Spoken from "#web/kit/Spoken.svelte";

let { name }: { name: string } = $props();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text.keys);
const keys = attachment.keys;
const form = new KeyForm();
/** The result of the last request, in the page's language whenever it is shown. */
let notice = $state.raw<() => string>(() => "");
/** "What happened" announces this result, so the notice is not spoken. */
let isInAccount = $state(false);
/** Requests may overlap: only the newest one shows its result. */
let requestCount = 0;

const page = $derived(keys.page);
const selected = $derived(page?.rows.find((row) => row.key === keys.selected) ?? null);
const past = $derived(selected === null ? null : keys.pastOf(selected));
const error = $derived(
  keys.error && attachment.source
    ? failureSentence(keys.error, {
        name,
        endpoint: attachment.source.endpoint,
        text: words.text,
        origin: location.origin,
      })
    : null,
);

$effect(() => {
  if (page !== null && keys.hasValues) form.follow(page.rows);
});

async function choose(row: KeyRow): Promise<void> {
  keys.selected = keys.selected === row.key ? null : row.key;
  form.choose(row, keys.hasValues);
  if (keys.hasValues) return;
  const asked = await keys.get(row.key);
  const [read] = (asked.kind === "ok" ? readKeyPage(asked.value)?.rows : null) ?? [];
  // The reader may have chosen another key or typed a value in the meantime.
  if (read !== undefined && form.isValueLeftOut && form.keyBytes === read.key) form.choose(read, true);
}

async function run(verb: "get" | "put" | "delete"): Promise<void> {
  const { keyBytes: key, valueBytes: value } = form;
  isInAccount = false;
  if (key === "" || (verb === "put" && value === null)) {
    notice = () => (key === "" ? text.needKey : text.needValue);
    return;
  }
  const request = ++requestCount;
  const sent = { verb, name, key, value };
  notice = () => "";
  const send = () => (verb === "put" ? keys.put(key, value!) : keys[verb](key));
  const asked = await (sent.name === "" ? send() : attachment.noted(sent, send));
  if (request !== requestCount) return;
  const shown = shownKey(key);
  if (asked.kind !== "ok") {
    const at = { name, endpoint: attachment.source?.endpoint ?? null, origin: location.origin };
    notice = () => failureSentence(asked, { ...at, text: words.text });
    return;
  }
  isInAccount = sent.name !== "";
  const revision = readHeader(asked.value)?.revision ?? 0;
  if (verb === "put") {
    notice = () => text.done.put(shown, revision);
    if (form.keyBytes === key && form.valueBytes === value) form.written(revision);
  } else if (verb === "delete") notice = () => text.done.deleted(shown, Number(asked.value["deleted"] ?? 0));
  else {
    const row = readKeyPage(asked.value)?.rows[0];
    notice = () =>
      row ? text.done.got(shown, shownValue(row.value), row.modRevision) : text.done.nothing(shown);
  }
}

/** A key followed by Enter reads the key. It must not overwrite a real cluster's value with an empty one. */
function ask(event: KeyboardEvent): void {
  if (event.key !== "Enter") return;
  event.preventDefault();
  void run("get");
}
</script>

<section class="list flex-column gap-8">
  <input
    class="field no-shrink full-width"
    aria-label={text.prefix}
    placeholder={text.prefix}
    maxlength="1000"
    spellcheck="false"
    value={keys.prefix}
    oninput={(event) => keys.look(event.currentTarget.value)} />
  {#if error}<p class="warn" role="alert">{error}</p>{/if}
  {#if page}
    {#if page.rows.length === 0}<p class="sub">{text.none}</p>
    {:else}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="rows overflows" role="region" aria-label={words.text.panes.keys} tabindex="0">
        <table>
          <thead>
            <tr>
              <th class="on-panel" scope="col">{text.head.key}</th><th class="on-panel" scope="col">
                {text.head.value}
              </th><th scope="col" class="r on-panel">
                {text.head.revision}
              </th>
            </tr>
          </thead>
          <tbody>
            {#each page.rows as row (row.key)}
              <tr class={{ on: row.key === keys.selected }} data-key={shownKey(row.key)}>
                <td class="mono truncate ruled">
                  <button
                    type="button"
                    class="truncate full-width"
                    aria-pressed={row.key === keys.selected}
                    onclick={() => choose(row)}>
                    {shownKey(row.key)}
                  </button>
                </td>
                <td class="mono value truncate ruled" title={shownValue(row.value, 400)}>
                  {keys.hasValues ? shownValue(row.value, 60) : "…"}
                </td>
                <td class="r truncate ruled">{words.figure(row.modRevision)}</td>
              </tr>
            {/each}
          </tbody>
        </table>
      </div>
    {/if}
    <p class="small-label">
      {text.shown(page.rows.length, page.count)} · {keys.isWatching ? text.live : text.notLive}
    </p>
  {/if}
</section>

{#if selected}
  <section data-history={shownKey(selected.key)}>
    <p class="of hstack baseline gap-8 break-anywhere">
      <b class="mono">{shownKey(selected.key)}</b><span class="grow"></span><span class="small-label version">
        {text.version(selected.version)}
      </span>
    </p>
    <svg width="284" height="40" viewBox="0 0 284 40" aria-hidden="true">
      <path class="life grid-line" d="M0 26H284" />
      {#each past?.versions.slice(-3) ?? [] as version, at (version.revision)}
        {const x = $derived(at * 98)}
        <g class={version.term === null ? "" : `t${version.term % 6}`}>
          <text class="axis" x={x + 44} y="10" text-anchor="middle">{words.figure(version.revision)}</text>
          <rect
            class={version.term === null ? "no-term" : "cell applied"}
            x={x + 0.9}
            y="16"
            width="86"
            height="21"
            rx="3" />
          <text class={["cell-op", { on: version.term !== null }]} x={x + 44} y="30.5" text-anchor="middle">
            {version.value === null ? text.deleted : fitLabel(shownValue(version.value, 40), 12)}
          </text>
        </g>
      {/each}
    </svg>
    <p class="small-label">
      {text.changes(past?.changes ?? 0)}{#if selected.lease}
        {text.lease(selected.lease)}{/if}
    </p>
  </section>
{/if}

<section class="verbs">
  <form
    class="columns gap-8"
    onsubmit={(event) => {
      event.preventDefault();
      void run("put");
    }}>
    <Field
      label={text.name}
      bind:value={() => form.key, (typed) => form.typeKey(typed)}
      onkeydown={ask}
      maxlength={2000} />
    <Field
      label={text.value}
      bind:value={() => form.value, (typed) => form.typeValue(typed)}
      placeholder={form.isValueLeftOut ? text.valueTooLong : ""}
      maxlength={VALUE_LENGTH_MAX} />
    <div class="row columns gap-6">
      <button type="button" class="btn" onclick={() => run("get")}>{text.get}</button>
      <button type="submit" class="btn">{text.put}</button>
      <button type="button" class="btn" onclick={() => run("delete")}>{text.delete}</button>
    </div>
  </form>
  {#if form.byteExample}<p class="small-label byte mt-6">{text.byte(form.byteExample)}</p>{/if}
  <p class="said break-anywhere">{notice()}</p>
  <Spoken text={isInAccount ? "" : notice()} />
  <p class="small-label">{text.warning}</p>
</section>

<style>
.list {
  flex: 1 0 auto;
}
.rows {
  flex: 1 0 80px;
  min-height: 0;
}
table {
  table-layout: fixed;
}
th:nth-child(1) {
  width: 42%;
}
th:nth-child(2) {
  padding: 0 var(--s-8);
}
th:nth-child(3) {
  width: 62px;
}
thead th {
  position: sticky;
  top: 0;
}
td {
  line-height: 24px;
}
td button {
  min-height: 24px;
}
.value {
  padding: 0 var(--s-8);
}
.on td {
  background: var(--accent-wash);
}
.version {
  flex: none;
}
svg {
  max-width: 100%;
  overflow: visible;
}
.no-term {
  fill: var(--sunken);
  stroke: var(--ink);
  stroke-width: 1.75;
}
form {
  grid-template-columns: 1fr 1fr;
}
.row {
  grid-column: 1 / -1;
  grid-template-columns: repeat(3, 1fr);
}
@media (max-width: 959.9px) {
  .rows {
    flex: none;
    max-height: 300px;
  }
  td button {
    min-height: 44px;
  }
  .row .btn {
    min-height: 44px;
  }
}
</style>
