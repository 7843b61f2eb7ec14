<script lang="ts">
// A small client: put, get and delete through the leader or any member, with the answer or a plain error.
import { byKind } from "#core/base/by_kind.ts";
import { PROXY } from "#web/watch/state/clients/proxy.svelte.ts";
import { isUp } from "#core/cluster/frame/reading.ts";
import { getSession } from "#web/watch/state/session.ts";
import { bytesOfKeyText } from "#core/base/printed_key.ts";
import Field from "#web/kit/Field.svelte";
import { typesIntoItsField } from "#web/kit/typing.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { announced } from "#web/kit/announced.ts";

const page = getPage();
const { clients, display, panels } = getSession();
const text = $derived(page.text.keys);
let key = $state("x");
let value = $state("1");
let at = $state("");
let own = $state(false);
let emptyKey = $state(false);

const client = $derived(clients.own.state);
const answer = $derived.by((): string => {
  if (emptyKey) return text.emptyKey;
  return byKind(
    {
      idle: () => "",
      waiting: () => text.waiting,
      put: ({ key, value, revision }) => text.putDone(key, value, revision),
      got: ({ key, answer }) => (answer === null ? text.gotNone(key) : text.gotOne(answer)),
      deleted: ({ key, deleted, revision }) => text.deleted(key, deleted, revision),
      failed: ({ why }) => text.failed(page.text.reason(why)),
    },
    client,
  );
});

const hashes = $derived(new Set(display.members.filter(isUp).map((member) => member.view!.kvHash)));
const through = $derived(at === "" ? undefined : at);

function takeFocus(field: HTMLInputElement): void {
  if (panels.earlyKey === null) return;
  field.focus();
  if (panels.earlyKey === "") field.select();
  else key = panels.earlyKey;
  panels.bufferKey(null);
}

function ask(run: () => Promise<unknown>): void {
  emptyKey = key === "";
  // An error is shown under the form, and nowhere else.
  if (!emptyKey) run().catch(() => {});
}

const agreement = $derived.by(() => {
  if (hashes.size === 0) return "";
  return hashes.size === 1 ? text.agree([...hashes][0]!) : text.differ;
});

function get(): void {
  const options = { serializable: own, ...(through === undefined ? {} : { at: through }) };
  ask(() => clients.own.get(bytesOfKeyText(key), options));
}
</script>

<form
  class="columns gap-8"
  {@attach typesIntoItsField}
  onsubmit={(event) => {
    event.preventDefault();
    ask(() => clients.own.put(bytesOfKeyText(key), value, through));
  }}>
  <Field label={text.key} bind:value={key} {@attach takeFocus} />
  <Field label={text.value} bind:value />
  <div class="acts wide columns gap-6">
    <button type="submit" class="btn primary" data-verb="put">{text.put}</button>
    <button type="button" class="btn" data-verb="get" onclick={get}>
      {text.get}
    </button>
    <button
      type="button"
      class="btn"
      data-verb="del"
      onclick={() => ask(() => clients.own.del(bytesOfKeyText(key), through))}>
      {text.del}
    </button>
  </div>
  <label class="wide vstack gap-2 can-shrink">
    <span class="small-label">{text.at}</span>
    <select class="field" bind:value={at}>
      <option value="">{text.any}</option><option value={PROXY}>{text.proxy}</option>
      {#each display.members as member (member.id)}<option value={member.name}>{member.name}</option>{/each}
    </select>
  </label>
  <label class="check wide hstack gap-8 can-shrink sub">
    <input type="checkbox" bind:checked={own} />
    {text.serializable}
  </label>
</form>
<p
  class={["answer break-anywhere", { warn: client.kind === "failed" || emptyKey }]}
  {@attach (emptyKey || client.kind === "failed") && announced}
  data-answer={client.kind}>
  {answer}
</p>
<p class="small-label hashes">
  {agreement}
</p>

<style>
form {
  grid-template-columns: 1fr 1fr;
  padding: var(--s-12) var(--s-16) 0;
}
.wide {
  grid-column: 1 / 3;
}
.check {
  min-height: 24px;
}
.acts {
  grid-template-columns: repeat(3, 1fr);
}
.answer {
  margin: var(--s-12) var(--s-16) 0;
  min-height: 20px;
}
.hashes {
  margin: var(--s-12) var(--s-16) var(--s-16);
}
</style>
