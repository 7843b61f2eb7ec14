<script module lang="ts">
import { type AddressForm, type Parser, Refusal, valuesIn } from "#web/addresses/address_form.ts";

const file: Parser<string> = (name) =>
  /^[^/]+$/.test(name) ? name : new Refusal({ kind: "notPrinted", command: "flotilla logs" });

export const addressForm = (): AddressForm => ({ parameters: { file } });
</script>

<script lang="ts">
// The Log analysis page. It replays a Raft program's debug log as a cluster, and lists the lines that
// contradict Raft. `#/logs?file=NAME` opens the file that `flotilla logs` serves.
import { shivizOfLog } from "../core/logs/played_shiviz.ts";
import { LOGS_EN } from "../core/logs/sentences_en.ts";
import { LOGS_ZH } from "../core/logs/sentences_zh.ts";
import { lacksLeaders, LOG_BYTES_MAX } from "../jobs/checked_log.ts";
import { saveFile } from "#web/kit/save_file.ts";
import { getSession } from "#web/watch/state/session.ts";
import { logsEn } from "./en.ts";
import { logsZh } from "./zh.ts";
import { bytesText } from "#web/text/bytes.ts";
import SpaceTime from "#web/watch/parts/drawers/space_time/SpaceTime.svelte";
import LogMatrix from "#web/watch/parts/log/LogMatrix.svelte";
import Stage from "#web/watch/parts/stage/Stage.svelte";
import LogFindings from "./LogFindings.svelte";
import LogLines from "./LogLines.svelte";
import LogsStart from "./LogsStart.svelte";
import LogTime from "./LogTime.svelte";
import { OpenLog } from "./open_log.svelte.ts";
import { EXPRESSION } from "./snippets.ts";
import { getPage } from "#web/app/page.svelte.ts";
import FilePicker from "#web/kit/FilePicker.svelte";
import FileDrop from "#web/kit/FileDrop.svelte";
import LogCard from "#web/watch/layout/LogCard.svelte";

const page = getPage();
const session = getSession();
const { router } = page;
const isChinese = $derived(page.language === "zh");
const text = $derived(isChinese ? logsZh : logsEn);
const words = $derived(isChinese ? LOGS_ZH : LOGS_EN);
const opened = new OpenLog(session, () => words);
const shown = $derived(opened.state);
const run = $derived(shown.kind === "open" ? shown.log.runs[opened.at]! : null);
let picker: FilePicker | undefined = $state();
let over = $state(false);
let expression = $state("");

async function fetched(address: string | URL, name: string): Promise<void> {
  const { scope } = router;
  const response = await fetch(address);
  if (!response.ok) throw new Error(`${name}: HTTP ${response.status}`);
  opened.read(new File([await scope.wait(response.blob())], name));
}
$effect(() => {
  router.scope.signal.addEventListener("abort", () => opened.close());
  const name = valuesIn(router.place.query, { file }).file;
  if (name !== undefined) page.act(fetched(`runs/${encodeURIComponent(name)}`, name));
});

const markOf = ({
  contradictions,
  outcome,
}: {
  readonly contradictions: readonly unknown[];
  readonly outcome: "passed" | "failed" | null;
}) => (contradictions.length > 0 ? `! ${text.marks.broken}` : outcome === null ? "" : text.marks[outcome]);
</script>

{#snippet ownExpression()}
  <form
    class="wrap gap-8 mt-12"
    onsubmit={(event) => {
      event.preventDefault();
      opened.readAgain(expression);
    }}>
    <label class="vstack gap-4">
      {text.expression}<input
        class="mono field"
        bind:value={expression}
        required
        spellcheck="false"
        placeholder={EXPRESSION} />
    </label>
    <button class="btn">{text.readAgain}</button>
  </form>
{/snippet}

<FileDrop bind:over onfile={(file) => opened.read(file)} />

<div class={["page page-layout", { grows: run !== null, over }]}>
  <FilePicker bind:this={picker} onfile={(file) => opened.read(file)} />
  {#if shown.kind === "open" && run !== null}
    <main data-logs="open">
      <div class="cluster region relative" style:--members={opened.played?.servers.length ?? 0}>
        {#if opened.played}
          <div class="stage region clips"><Stage form={page.phone ? "phone" : "tablet"} /></div>
          <div class="log region clips">
            <LogMatrix compact={page.narrow}><LogCard compact={page.narrow} /></LogMatrix>
          </div>
          <div class="spacetime region ruled clips">
            <SpaceTime
              endMs={opened.played.endMs}
              onsave={() =>
                saveFile("flotilla-shiviz.log", "text/plain", shivizOfLog(opened.played!.notes))} />
          </div>
          {#key opened.played}<LogTime played={opened.played} {text} />{/key}
        {:else}<p class="nothing text-center">{run.noteCount === 0 ? text.nothing : ""}</p>{/if}
      </div>
      <aside class="vstack gap-16 pack-start overflows ruled-left">
        <p class="file hstack spread gap-12">
          <b class="break-anywhere">{shown.name}</b>
          <button type="button" class="btn sm" onclick={() => picker?.open()}>{text.another}</button>
        </p>
        {#if shown.log.runs.length > 1}
          <label class="tests vstack gap-4">
            <span class="sub">{text.test}</span>
            <select
              class="field full-width"
              data-tests
              value={opened.at}
              onchange={(event) => opened.show(Number(event.currentTarget.value))}>
              {#each shown.log.runs as one, at (at)}<option value={at}>
                  {[one.name || text.run(at + 1), markOf(one)].filter(Boolean).join(" · ")}
                </option>{/each}
            </select>
          </label>
        {/if}
        <LogFindings {run} {words} {text} onseek={(line) => opened.seek(line)} />
        {#if lacksLeaders(shown.log)}<p class="sub advice break-anywhere" data-advice>{words.advice}</p>{/if}
        {#if opened.played}
          {#if opened.played.hiddenCount > 0}<p class="sub">{text.hidden(opened.played.hiddenCount)}</p>{/if}
          <LogLines played={opened.played} {text} />
        {/if}
        {#if shown.log.unread.length > 0}
          <details>
            <summary>{text.unread(shown.log.unread.reduce((sum, { count }) => sum + count, 0))}</summary>
            <ul class="plain-list vstack gap-8 text-sm mt-8 break-anywhere">
              {#each shown.log.unread as unread (`${unread.what} ${unread.name}`)}<li>
                  {words.unread(unread)}<br /><span class="mono">
                    {unread.example.line}: {unread.example.text}
                  </span>
                </li>{/each}
            </ul>
            {@render ownExpression()}
          </details>
        {/if}
      </aside>
    </main>
  {:else}
    <main class="start page-main" data-logs={shown.kind}>
      <h1 class="page-title">{text.title}</h1>
      <p class="lede">{text.lede}</p>
      <div class={["box drop-zone", { over }]}>
        <button type="button" class="btn primary" onclick={() => picker?.open()}>{text.choose}</button>
        <span class="small-label">{text.drop}</span>
        <button
          type="button"
          class="btn"
          data-act="example"
          onclick={() => page.act(fetched(new URL("./example.log", import.meta.url), text.exampleName))}>
          {text.example}
        </button>
      </div>
      <div role="status">
        {#if shown.kind === "reading"}<p>{text.reading(shown.name, Math.round(shown.share * 100))}</p>{/if}
      </div>
      {#if shown.kind === "tooLarge"}<p class="warn" role="alert">
          {text.tooLarge(shown.name, bytesText(shown.bytes), bytesText(LOG_BYTES_MAX))}
        </p>
      {:else if shown.kind === "failed"}<p class="warn" role="alert">
          {text.failed(shown.name, page.text.reason(shown.why))}
        </p>
      {:else if shown.kind === "refused"}
        <p class="warn" role="alert">{text.refused(shown.name, words.problem(shown.reading))}</p>
        {@render ownExpression()}
      {/if}
      <LogsStart {text} />
    </main>
  {/if}
</div>

<style>
.page.over::after {
  content: "";
  position: absolute;
  inset: 4px;
  z-index: 4;
  border: 2px dashed var(--accent);
  border-radius: var(--r-lg);
  pointer-events: none;
}
.lede {
  margin: var(--s-4) 0 var(--s-16);
}
.start p {
  margin-top: var(--s-12);
}
form {
  display: flex;
  align-items: end;
}
form label {
  flex: 1 1 420px;
}
main:not(.start) {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 420px;
  min-height: 0;
}
.cluster {
  grid-template-rows:
    minmax(190px, 1fr) max(168px, calc(56px + var(--members) * 27px)) minmax(
      160px,
      calc(92px + var(--members) * 34px)
    )
    auto;
}
.spacetime :global(.hint) {
  display: none;
}
.nothing {
  align-self: center;
  justify-self: center;
  max-width: 48ch;
  padding: var(--s-20);
  line-height: 22px;
}
aside {
  padding: var(--s-16) var(--s-20) var(--s-32);
}
.file button {
  flex: none;
}
details .mono {
  color: var(--ink-2);
}
summary {
  min-height: 28px;
}
@media (max-width: 959.9px) {
  main:not(.start) {
    grid-template-columns: minmax(0, 1fr);
  }
  .cluster {
    grid-template-rows: 320px auto 300px auto;
  }
  .log {
    overflow: visible;
  }
  aside {
    overflow: visible;
    border-left: 0;
    border-top: 1px solid var(--line-strong);
    padding: var(--s-16);
  }
  select,
  summary {
    min-height: 44px;
  }
}
</style>
