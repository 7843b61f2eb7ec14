<script lang="ts">
// A member's Raft state, in two parts: the part on its disk, which survives a crash, and the part in memory,
// which does not.
import type { HostedMember } from "#core/cluster/frame/frame.ts";
import { linkState } from "#core/cluster/network/links.ts";
import { memberNameOf, tickMsOf } from "#core/cluster/frame/reading.ts";
import { getSession } from "#web/watch/state/session.ts";
import QuorumCheck from "./QuorumCheck.svelte";
import { getPage } from "#web/app/page.svelte.ts";

let { member }: { member: HostedMember } = $props();
const page = getPage();
const { display, operator } = getSession();
const text = $derived(page.text.inspector);
const view = $derived(member.view);
const gone = $derived(member.state === "stopped" || member.state === "refused");
const tickMs = $derived(tickMsOf(display.frame, member));
/** In member order, like everything else on the page. */
const peers = $derived(
  display.members.flatMap((peer) =>
    peer.id === member.id ? [] : (view?.progress.filter((progress) => progress.peer === peer.id) ?? []),
  ),
);
const database = $derived(display.moment.lane.cluster.databaseOf?.(member.name));
const others = $derived(
  display.members
    .filter((other) => other.id !== member.id)
    .map((other) => ({ other, state: linkState(display.frame.cuts, member.id, other.id) })),
);
</script>

{#if view}
  {#if view.role === "leader" && !gone && others.length > 0}
    <section class="first panel-section">
      <h3 class="h3">{text.heard}</h3>
      <QuorumCheck {member} />
    </section>
  {/if}
  <section class={["panel-section", { first: view.role !== "leader" || gone }]}>
    <h3 class="h3">{text.survives}</h3>
    <dl class="dl">
      <dt>{text.term}</dt>
      <dd>{view.term}</dd>
      <dt>{text.votedFor}</dt>
      <dd>{view.votedFor === null ? text.nobody : memberNameOf(display.frame, view.votedFor)}</dd>
      {#if view.snapshotIndex > 0}<dt>{text.snapshotUpTo}</dt>
        <dd>{view.snapshotIndex}</dd>{/if}
      <dt>{text.logOnDisk}</dt>
      <dd>{text.range(view.firstIndex, view.durableIndex)}</dd>
    </dl>
  </section>
  <section class="panel-section">
    <h3 class="h3">{text.forgotten}</h3>
    {#if gone}
      <p class="sub">{text.wasForgotten}</p>
    {:else}
      <dl class="dl">
        <dt>{text.leader}</dt>
        <dd>{view.leader === null ? text.unknown : memberNameOf(display.frame, view.leader)}</dd>
        <dt>{text.commit}</dt>
        <dd>{view.commit}</dd>
        <dt>{text.applied}</dt>
        <dd>{view.applied}</dd>
        <dt>{text.memoryOnly}</dt>
        <dd>{text.range(view.durableIndex + 1, view.lastIndex)}</dd>
        <dt>{text.revision}</dt>
        <dd>{view.revision}</dd>
        <dt>{text.hash}</dt>
        <dd class="mono">{view.kvHash}</dd>
      </dl>
      <p class="sub">{text.commitNote}</p>
      {#if peers.length > 0}
        <table class="mt-8" aria-label={text.peers}>
          <thead>
            <tr>
              <th>{text.peer}</th><th>{text.mode}</th><th class="r">{text.matchHead}</th><th class="r">
                {text.nextHead}
              </th><th class="r">{text.heard}</th>
            </tr>
          </thead>
          <tbody>
            {#each peers as peer (peer.peer)}
              <tr class={{ sub: !peer.recentActive }}>
                <td><b>{memberNameOf(display.frame, peer.peer)}</b></td><td>{text.modes[peer.state]}</td><td
                  class="r">
                  {peer.match}
                </td><td class="r">{peer.next}</td><td class="r">
                  {peer.heardTicksAgo === null
                    ? text.never
                    : text.ms(Math.round(peer.heardTicksAgo * tickMs))}
                </td>
              </tr>
            {/each}
          </tbody>
        </table>
      {/if}
    {/if}
  </section>
  {#if others.length > 0}
    <section class="panel-section">
      <h3 class="h3">{text.links}</h3>
      <ul class="plain-list vstack gap-2">
        {#each others as { other, state } (other.id)}
          <li class="columns middle gap-12">
            <b>{other.name}</b><span class="sub">{text.linkStates[state]}</span>
            <button
              type="button"
              class="btn sm"
              aria-label={text.linkToggle(member.name, other.name, state === "open")}
              onclick={() =>
                page.act(
                  operator.act({
                    kind: state === "open" ? "cutBoth" : "mendBoth",
                    a: member.id,
                    b: other.id,
                  }),
                )}>
              {state === "open" ? text.cut : text.mend}
            </button>
          </li>
        {/each}
      </ul>
    </section>
  {/if}
  {#if database !== undefined}
    <section class="panel-section">
      <h3 class="h3">{text.whereItRuns}</h3>
      <p class="sub">{text.sameCore}</p>
      <dl class="dl mt-8">
        <dt class="nowrap">Web Worker</dt>
        <dd class="mono">{gone ? text.noWorker : member.name}</dd>
        <dt>IndexedDB</dt>
        <dd class="mono break-anywhere">{database}</dd>
      </dl>
    </section>
  {/if}
{/if}

<style>
li {
  grid-template-columns: 1fr auto 64px;
}
</style>
