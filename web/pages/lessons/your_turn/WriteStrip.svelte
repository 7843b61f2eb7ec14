<script lang="ts">
// The writes of a trial so far: a tick for each that succeeded, between marks for the upgrade and the failure.
import { placedMembers } from "#core/cluster/sites/placement.ts";
import { writeLatencyMs } from "#core/teaching/sizing/model/client_view.ts";
import type { Scene } from "./brief_play.svelte.ts";
import type { YourTurnStrings } from "./en.ts";

interface Props {
  readonly scene: Scene;
  readonly showsMs: boolean;
  readonly text: YourTurnStrings["strip"];
}
let { scene, showsMs, text }: Props = $props();
const { description, trial, at } = $derived(scene);
const { steps, upgradedAt, failedAt } = $derived(scene.recording);

const phases = $derived(
  [
    { from: 0, event: "", down: [] },
    { from: upgradedAt, event: text.upgrade, down: [trial.upgraded!] },
    { from: failedAt, event: text.failure, down: trial.outage.down },
  ]
    .flatMap(({ from, ...rest }) => (from === null ? [] : [{ from, ...rest }]))
    .map(({ from, event, down }, place, all) => {
      const own = steps
        .slice(from, all[place + 1]?.from)
        .map((step, offset) => ({ ...step, at: from + offset }));
      const written = own.filter(({ write }) => write.latencyMs !== null);
      return { from, event, written, hasGap: written.length < own.length, ms: msOf(written.at(-1), down) };
    }),
);
const writtenCount = $derived(steps.slice(0, at + 1).filter(({ write }) => write.latencyMs !== null).length);

/** For a client beside that write's leader. It includes the disks, which the recording leaves out. */
function msOf(step: (typeof steps)[number] | undefined, down: readonly number[]): number | null {
  if (step === undefined || !showsMs) return null;
  const { site } = placedMembers(description.placement)[step.write.leader!]!;
  return writeLatencyMs(description, { outage: { down, cut: null }, leader: site, site });
}
</script>

<div class="writes nowrap" role="img" aria-label={text.label(writtenCount, at + 1)}>
  <span class="muted">{text.writes}</span>
  {#each phases as { from, event, written, hasGap, ms } (from)}
    <div class={["phase", { hasEvent: event !== "", hasGap, ahead: from > at }]}>
      <p class="hstack spread sub">
        <span>{event}</span>
        {#if ms !== null}<b class={["ink-text", { ahead: written[0]!.at > at }]}>{ms} ms</b>{/if}
      </p>
      <div class="hstack">
        {#if hasGap}<b class="gap hstack gap-4">{written.length > 0 ? text.election : text.noQuorum}</b>{/if}
        {#each written as { write, discs, at: index } (index)}
          <i
            class={["tick", { ahead: index > at }]}
            style:color="var(--term-{discs[write.leader!]!.term! % 6})"></i>
        {/each}
      </div>
    </div>
  {/each}
</div>

<style>
.writes {
  display: flex;
  align-items: end;
  gap: var(--s-6);
  font-size: var(--t-md);
  line-height: 20px;
}
.phase {
  flex: 1;
}
.hasGap {
  flex: 1.7;
}
.hasEvent {
  padding-left: var(--s-6);
  border-left: 1px solid var(--ink-4);
}
p {
  gap: var(--s-4);
  height: 20px;
}
.tick {
  flex: 1;
  height: 20px;
  background: linear-gradient(currentColor, currentColor) center / 4px 16px no-repeat;
}
.gap {
  flex: 6;
}
.gap::before,
.gap::after {
  content: "";
  flex: 1;
  border-top: 2px dotted var(--ink-4);
}
.ahead {
  visibility: hidden;
}
@media (max-width: 799.9px) {
  .writes {
    gap: var(--s-4);
    font-size: var(--t-xs);
  }
}
</style>
