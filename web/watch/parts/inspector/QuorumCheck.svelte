<script lang="ts">
// The members that a leader counts for its quorum check: itself, and the peers that answered within an
// election timeout. With fewer than a quorum it steps down.
import type { HostedMember } from "#core/cluster/frame/frame.ts";
import { timingOf } from "#core/cluster/frame/reading.ts";
import { getSession } from "#web/watch/state/session.ts";
import { getPage } from "#web/app/page.svelte.ts";

let { member }: { member: HostedMember } = $props();
const page = getPage();
const { display } = getSession();
const heard = $derived(
  display.members.map((peer) => {
    if (peer.id === member.id) return { name: peer.name, on: true };
    const ago = member.view?.progress.find((progress) => progress.peer === peer.id)?.heardTicksAgo ?? null;
    return { name: peer.name, on: ago !== null && ago <= timingOf(display.frame).electionTicks };
  }),
);
</script>

<ul class="plain-list hstack stretch gap-4 mt-8" aria-label={page.text.inspector.heard}>
  {#each heard as one (one.name)}<li class={["size-xs muted text-center", { on: one.on }]}>
      {one.name.replace("infra", "")}
    </li>{/each}
</ul>

<style>
li {
  flex: 1;
  height: 20px;
  border-radius: 4px;
  border: 1.25px dashed var(--ink-4);
  line-height: 18px;
}
li.on {
  background: var(--ink);
  border: 1.25px solid var(--ink);
  color: var(--on-ink);
  font-weight: 700;
}
</style>
