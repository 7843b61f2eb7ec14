<script lang="ts">
// The status text beside the stage: advice, a one-sentence summary, the legend and connection errors.
import { inEnglish } from "#core/etcd/diagnosis/sentences.ts";
import { inChinese } from "#core/etcd/diagnosis/sentences_zh.ts";
import { diagnoseMajority } from "#core/teaching/local_cluster/mod.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { arcPath } from "#web/kit/geometry/angles.ts";
import { WORDS_LEFT, wordsWidth } from "#web/kit/geometry/ring_layout.ts";
import { stalledMembers } from "../advice/availability.ts";
import { labelsOf } from "../advice/situation.ts";
import { getAttachment } from "../connection/attachment.svelte.ts";
import { hostOf } from "../connection/endpoints.ts";
import InjectedFaults from "./InjectedFaults.svelte";
import LoginForm from "../connection/LoginForm.svelte";
import { nodeNameOf } from "./observed_events.ts";
import SlowDiskNote from "./SlowDiskNote.svelte";
import { getWords } from "../words.svelte.ts";
import CodeText from "#web/kit/CodeText.svelte";

let { stageWidth }: { stageWidth: number } = $props();
const page = getPage();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text);
const { control, loginProblem } = $derived(attachment);
/** Client URLs of the members that `cluster start` manages. It knows why one of them does not respond. */
const managed = $derived(control?.runner?.members.map(({ clientUrl }) => clientUrl) ?? []);
const unexplained = $derived(
  attachment.nodes.filter(({ state, endpoint }) => state === "silent" && !managed.includes(endpoint ?? "")),
);

const [headline, detail] = $derived.by((): readonly [string, string] => {
  const { nodes, leader } = attachment;
  const pick = (pair: readonly string[]) => [pair[0]!, pair[1]!] as const;
  if (!nodes.some(({ state }) => state === "answers")) {
    return pick(nodes.some(({ state }) => state === "asking") ? text.words.asking : text.words.nobody);
  }
  const lack = control?.runner ? diagnoseMajority(control.runner) : [];
  if (lack.length > 0) return [text.words.noMajority, (page.language === "zh" ? inChinese : inEnglish)(lack)];
  if (leader === null) return pick(text.words.noLeader);
  const silent = unexplained.map(({ name }) => name);
  const name = nodeNameOf(nodes, leader.id);
  const members = nodes.filter(({ id }) => id !== null);
  const answering = members.filter(({ state }) => state === "answers").length;
  const apart = attachment.adviser.situation.absent
    .filter(({ status }) => status !== null)
    .map(({ label }) => label);
  if (apart.length > 0) return pick(text.words.apart(name, leader.term, apart));
  const stalled = labelsOf(stalledMembers(attachment.adviser.situation, attachment.adviser.findings.applied));
  if (stalled.length > 0) return pick(text.words.stalled(name, leader.term, stalled));
  return pick(
    silent.length === 0
      ? text.words.whole(name, leader.term, answering, members.length)
      : text.words.partly(name, leader.term, silent),
  );
});

const duties = $derived(attachment.adviser.duties);

function showSteps(): void {
  attachment.pane = "duties";
  document.getElementById("attach-pane")?.scrollIntoView({ block: "nearest" });
}

const errors = $derived(
  attachment.endpoints.flatMap(({ endpoint, error }) => {
    const node = attachment.nodes.find((one) => one.endpoint === endpoint);
    if (attachment.foreign.some((one) => one.endpoint === endpoint)) {
      return [{ endpoint, message: text.foreignCluster(hostOf(endpoint)), hint: null }];
    }
    // The ring already labels a listed member that is merely unreachable.
    if (error === null || (error.kind === "silent" && error.why === "unreachable" && node?.id !== null)) {
      return [];
    }
    if (
      error.kind === "refused"
        ? loginProblem !== null
        : managed.includes(endpoint) && ["timeout", "unreachable"].includes(error.why)
    )
      return [];
    const message =
      error.kind === "refused"
        ? text.refused(hostOf(endpoint), error.message)
        : text.silence(error.why, hostOf(endpoint), location.origin);
    const unreachable = error.kind === "silent" && error.why === "unreachable";
    return [
      {
        endpoint,
        message,
        hint: unreachable && endpoint.startsWith("https:") ? text.certificate(endpoint) : null,
      },
    ];
  }),
);
const anyAnswer = $derived(attachment.nodes.some(({ state }) => state === "answers"));
const traced = $derived(
  attachment.nodes
    .filter(({ state }) => state === "answers")
    .map((node) => attachment.of(node)?.trace?.glance != null),
);
const anyTraced = $derived(traced.includes(true));
const anyUntraced = $derived(traced.includes(false));
</script>

<div
  class="words vstack gap-8 items-left overflows"
  style:left="{WORDS_LEFT}px"
  style:--width="{wordsWidth(stageWidth)}px">
  {#each duties as advice, at (at)}
    <div class="duty full-width on-panel" role="alert" data-duty={advice.kind}>
      <p class="cap phrases text-xl size-lg bold">{text.duties.head(advice)}</p>
      <p class="cap2 mb-8 text-md mt-4 sub">{text.duties.why(advice)}</p>
      <button type="button" class="btn sm" onclick={showSteps}>{text.duties.show}</button>
    </div>
  {/each}
  {#if anyAnswer || !loginProblem}
    <div role="status">
      <p class="cap phrases text-xl bold">{headline}</p>
      <p class="cap2 text-md mt-4 sub">{detail}</p>
    </div>
  {/if}
  {#if loginProblem}<LoginForm problem={loginProblem} />{/if}
  {#if control}<InjectedFaults {control} />{/if}
  <SlowDiskNote />
  {#if anyAnswer && !loginProblem}
    <ul class="key plain-list vstack gap-6 mt-4 sub">
      {#if anyTraced}<li class="hstack gap-6">
          <svg class="no-shrink" width="16" height="16" aria-hidden="true">
            <circle cx="8" cy="8" r="6.5" class="timer-track" stroke-width="3" /><path
              class="timer-arc"
              stroke-width="3"
              d={arcPath({ x: 8, y: 8 }, 6.5, 20, 270)} />
          </svg>{text.key.ring}
        </li>{/if}
      {#if anyUntraced}<li class="hstack gap-6">
          <svg class="no-shrink" width="16" height="16" aria-hidden="true">
            <circle cx="8" cy="8" r="6.5" class="dots guide-line" />
          </svg>{text.key.dots}
        </li>{/if}
      {#if unexplained.length > 0}<li class="hstack gap-6">
          <svg class="no-shrink" width="16" height="16" aria-hidden="true">
            <circle cx="8" cy="8" r="6.5" class="outline unheard" /><text
              x="8"
              y="12"
              text-anchor="middle"
              font-size="11">
              ?
            </text>
          </svg>{text.key.question}
        </li>{/if}
    </ul>
  {/if}
  {#each errors as { endpoint, message, hint } (endpoint)}
    <p class="warn break-anywhere" role="alert">
      <CodeText text={message} />{#if hint}
        {hint}{/if}
      <button
        type="button"
        class="again in-text"
        onclick={() => attachment.endpoints.find((one) => one.endpoint === endpoint)?.retry()}>
        {text.retry}
      </button>
    </p>
  {/each}
  {#each attachment.offers as offer (offer)}
    <button type="button" class="btn sm" onclick={() => attachment.alsoAsk(offer)}>
      {text.newEndpoint(hostOf(offer))}
    </button>
  {/each}
</div>

<style>
.words {
  position: absolute;
  top: 26px;
  width: var(--width);
  max-height: calc(100% - 40px);
}
.duty {
  padding: var(--s-12);
  border: 2px solid var(--ink);
  border-radius: var(--r-md);
}
.duty .cap {
  line-height: var(--lh-lg);
}
.cap {
  text-wrap: balance;
}
.key svg {
  overflow: visible;
}
.dots {
  stroke-dasharray: 0.1 4.1;
  stroke-linecap: round;
}
.again {
  min-height: 24px;
}
@media (max-width: 959.9px) {
  .words {
    position: static;
    width: auto;
    padding: 0 var(--s-16) var(--s-16);
    max-height: none;
  }
}
</style>
