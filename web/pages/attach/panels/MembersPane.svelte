<script lang="ts">
// Shows each member's status and metrics, and the buttons that change the membership.
import type { MemberId } from "#core/base/ids.ts";
import AddLocalMember from "./AddLocalMember.svelte";
import { readEndpoint } from "../connection/endpoints.ts";
import { getAttachment } from "../attachment.svelte.ts";
import type { Json, RequestResult } from "../connection/gateway.ts";
import { mayStop, riskOfAdding, riskOfRemoving } from "../advice/may_stop.ts";
import { labelOf } from "../connection/member_reading.ts";
import { failureSentence } from "./notice.ts";
import type { AttachedNode } from "../connection/attached_nodes.ts";
import { readAddedId } from "../connection/responses.ts";
import { getWords } from "../words.svelte.ts";
import CodeText from "#web/kit/CodeText.svelte";
import Spoken from "#web/kit/Spoken.svelte";
import { announced } from "#web/kit/announced.ts";

let { name }: { name: string } = $props();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text.members);
const advice = $derived(words.text.duties);
const { situation, findings } = $derived(attachment.adviser);
const runner = $derived(attachment.control?.status?.hasRelays ? attachment.control : null);
let peerUrl = $state("");
let asLearner = $state(false);
const additionRisk = $derived(peerUrl.trim() === "" ? null : riskOfAdding(asLearner, situation));
/** The result of the last request, in the page's language whenever it is shown. */
let notice = $state.raw<() => string>(() => "");
/** "What happened" announces this result, so the notice is not spoken. */
let isInAccount = $state(false);
/** The member to remove once the reader confirms. */
let leaving: string | null = $state(null);
let isBusy = $state(false);

async function run(verb: Promise<RequestResult<Json>>, done: (answer: Json) => () => string): Promise<void> {
  isBusy = true;
  const asked = await verb;
  isBusy = false;
  leaving = null;
  const at = { name, endpoint: attachment.source?.endpoint ?? null, origin: location.origin };
  isInAccount = asked.kind === "ok";
  notice =
    asked.kind === "ok" ? done(asked.value) : () => failureSentence(asked, { ...at, text: words.text });
}

function add(event: SubmitEvent): void {
  event.preventDefault();
  const url = readEndpoint(peerUrl.trim());
  if (peerUrl.trim() === "" || typeof url !== "string") {
    const isEmpty = peerUrl.trim() === "";
    isInAccount = false;
    notice = () => (isEmpty || typeof url === "string" ? text.needUrl : words.text.error(url));
    return;
  }
  const isLearner = asLearner;
  void run(attachment.addMember(url, isLearner), (answer) => {
    const id = readAddedId(answer);
    peerUrl = "";
    return () => (isLearner ? text.addedLearner(id) : text.added(id));
  });
}

function remove({ id, name }: AttachedNode): Promise<void> {
  // The runner also deletes the member's data, which frees its name.
  const removal = runner?.status?.members.some((member) => member.name === name)
    ? runner.send([{ kind: "remove", member: name as MemberId }]).then(
        (): RequestResult<Json> => ({ kind: "ok", value: {} }),
        ({ message }: Error): RequestResult<Json> => ({ kind: "refused", message, status: 400 }),
      )
    : attachment.removeMember(id!);
  return run(removal, () => () => text.removed(name));
}

const promote = (node: AttachedNode) =>
  run(attachment.promoteMember(node.id!), () => () => text.promoted(node.name));
</script>

<div class="members">
  {#each attachment.nodes as node (node.key)}
    {const watch = $derived(attachment.of(node))}
    {const status = $derived(node.state === "answers" ? (watch?.status ?? null) : null)}
    {const stop = $derived(node.id === null ? null : mayStop(node.id, situation, findings))}
    <section data-row={node.name}>
      <p class="of mb-4">
        <b>{node.name}</b> <span class="sub">{words.text.roles[labelOf(node, watch)]}</span>
      </p>
      {#if status}
        <dl class="dl">
          <dt>{text.term}</dt>
          <dd><span class="term t{status.term % 6}">{status.term}</span></dd>
          <dt>{text.index}</dt>
          <dd>{words.figure(status.index)}</dd>
          <dt>{text.applied}</dt>
          <dd>{status.applied === null ? text.notReported : words.figure(status.applied)}</dd>
          <dt>{text.revision}</dt>
          <dd>{words.figure(status.header.revision)}</dd>
          <dt>{text.db}</dt>
          <dd>
            {text.dbValue(
              words.size(status.dbBytes),
              status.dbBytesInUse === null ? null : words.size(status.dbBytesInUse),
            )}
          </dd>
          {#if watch?.figures?.quotaBytes}<dt>{text.quota}</dt>
            <dd>
              {text.quotaValue(
                words.size(watch.figures.quotaBytes),
                Math.round((status.dbBytes / watch.figures.quotaBytes) * 100),
              )}
            </dd>{/if}
          {#if watch?.answerMs != null}<dt>{text.answerTime}</dt>
            <dd>{text.ms(watch.answerMs)}</dd>{/if}
          {#if watch?.figures?.syncMs != null}<dt>{text.syncTime}</dt>
            <dd>{text.ms(watch.figures.syncMs)}</dd>{/if}
          <dt>{text.health}</dt>
          <dd>{status.leader !== null && status.errors.length === 0 ? text.healthy : text.unhealthy}</dd>
        </dl>
      {/if}
      {#if stop}<p class="stop mt-6" data-stop={stop.kind}><b>{text.mayStop}</b> {advice.stop(stop)}</p>{/if}
      {#if node.id}<p class="small-label ids mt-4 break-anywhere">
          <span class="mono">{node.id}</span>{#if node.peerUrls.length > 0}{" · "}<span class="mono">
              {node.peerUrls.join(", ")}
            </span>{/if}
        </p>{/if}
      {#if node.id}
        {#if leaving === node.id}
          {const risk = $derived(riskOfRemoving(node.id, situation, findings))}
          <div
            class="ask hstack wrap gap-6 callout mt-6"
            role="alertdialog"
            aria-label={text.removeAsk(node.name)}>
            <p>{text.removeAsk(node.name)}</p>
            {#if runner}<p>{text.deletesData}</p>{/if}
            {#if risk}<p><b>{advice.removalRisk(risk)}</b></p>{/if}
            <button type="button" class="btn sm" disabled={isBusy} onclick={() => remove(node)}>
              {text.removeYes}
            </button>
            <button type="button" class="btn sm" onclick={() => (leaving = null)}>{text.keep}</button>
          </div>
        {:else}
          <p class="row hstack gap-6 pack-end">
            {#if node.isLearner}<button
                type="button"
                class="btn sm"
                disabled={isBusy}
                onclick={() => promote(node)}>
                {text.promote}
              </button>{/if}
            <button
              type="button"
              class="btn sm ghost"
              aria-label="{text.remove} {node.name}"
              onclick={() => (leaving = node.id)}>
              {text.remove}
            </button>
          </p>
        {/if}
      {/if}
    </section>
  {/each}
</div>
<section class="add">
  {#if runner}<AddLocalMember control={runner} />{:else}
    <form onsubmit={add} novalidate>
      <p class="h3">{text.add}</p>
      <label for="attach-peer" class="small-label">{text.peerUrl}</label>
      <div class="line hstack gap-6">
        <input
          id="attach-peer"
          class="field grow"
          bind:value={peerUrl}
          maxlength="300"
          placeholder="http://127.0.0.1:42380"
          spellcheck="false"
          autocapitalize="off"
          autocomplete="off" /><button type="submit" class="btn" disabled={isBusy}>{text.addDo}</button>
      </div>
      <label class="check hstack gap-6">
        <input type="checkbox" bind:checked={asLearner} />
        {text.asLearner}
      </label>
      {#if additionRisk}<p {@attach announced}><b>{advice.additionRisk(additionRisk)}</b></p>{/if}
    </form>
  {/if}
  <p class="said break-anywhere">
    <CodeText text={notice()} />
  </p>
  <Spoken text={isInAccount ? "" : notice().replaceAll("`", "")} />
  {#if !attachment.control || attachment.control.isByHand}<p class="small-label">{text.machine}</p>{/if}
</section>

<style>
.members {
  flex: 1 1 auto;
}
.ids .mono {
  font-size: var(--t-mark);
}
.ask p {
  flex-basis: 100%;
}
.line {
  margin: var(--s-2) 0 var(--s-6);
}
.check {
  min-height: 24px;
}
@media (max-width: 959.9px) {
  .field,
  .line .btn {
    height: 44px;
  }
  .check {
    min-height: 44px;
  }
}
</style>
