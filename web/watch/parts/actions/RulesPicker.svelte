<script lang="ts">
// Selects the cluster's Raft rules and its timing. Another choice needs a new cluster, so the picker asks
// before it discards the disks.
import {
  type ClusterPlan,
  hasPresetTimers,
  type ProfileName,
  type RulesName,
  timingOfPlan,
} from "#core/cluster/plan.ts";
import { getSession } from "#web/watch/state/session.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { display, proposal } = getSession();
const text = $derived(page.text.top);
const plan = $derived(proposal.pending?.plan ?? display.frame.plan);
// The paper's rules are listed only for a run that already uses them.
const RULES = $derived<readonly RulesName[]>(
  plan.rules === "paper" ? ["paper", "etcd", "textbook"] : ["etcd", "textbook"],
);
const CLOCKS: readonly ProfileName[] = ["teaching", "etcd"];
const named = (rules: RulesName, profile: ProfileName) =>
  profile === "teaching"
    ? text.rulesNames[rules]
    : text.rulesAndClock(text.rulesNames[rules], text.clocks[profile]);

/** A run from a link or from Sizing can have timeouts that no preset has. */
const own = $derived(hasPresetTimers(display.frame.plan) ? null : display.frame.plan);
const ownName = $derived(
  own && text.rulesAndClock(text.rulesNames[own.rules], text.ownClock(timeoutsOf(own))),
);
const isOwn = $derived(own !== null && proposal.pending === null);

type Timers = Pick<ClusterPlan, "profile" | "limits" | "broken">;

function timeoutsOf(timers: Timers): string {
  const { electionTicks, tickMs } = timingOfPlan(timers);
  const shortestMs = electionTicks * tickMs;
  const isSeconds = shortestMs >= 1000;
  // In seconds, the last tick is rounded away, as etcd's documentation does.
  const range = isSeconds ? [shortestMs / 1000, shortestMs / 500] : [shortestMs, 2 * shortestMs - tickMs];
  return text.timeouts(timers.broken === "randomTimeouts" ? range.slice(0, 1) : range, isSeconds);
}

function timersTitle(timers: Timers): string {
  const { heartbeatTicks, tickMs } = timingOfPlan(timers);
  const note = hasPresetTimers(timers) ? text.clocksNote[timers.profile] : "";
  return text.clocksTitle(heartbeatTicks * tickMs, timeoutsOf(timers)) + note;
}

function choose(event: Event & { currentTarget: HTMLSelectElement }): void {
  if (event.currentTarget.value === "own") return proposal.withdraw();
  const [rules, profile] = event.currentTarget.value.split(" ") as [RulesName, ProfileName];
  proposal.propose({ rules, profile });
}
</script>

<label
  class="rules hstack inline gap-6 no-shrink"
  title="{text.rulesTitle[plan.rules]}. {timersTitle(isOwn ? plan : { profile: plan.profile })}.">
  <span class="small-label">{text.rules}</span>
  <span class="fit-select" data-text={isOwn ? ownName : named(plan.rules, plan.profile)}>
    <select
      class="bare-select"
      aria-label={text.rules}
      value={isOwn ? "own" : `${plan.rules} ${plan.profile}`}
      onchange={choose}>
      {#if own}<optgroup label={timersTitle(own)}><option value="own">{ownName}</option></optgroup>{/if}
      {#each CLOCKS as profile (profile)}
        <optgroup label={timersTitle({ profile })}>
          {#each RULES as rules (rules)}<option value="{rules} {profile}">
              {named(rules, profile)}
            </option>{/each}
        </optgroup>
      {/each}
    </select>
  </span>
</label>

<style>
.fit-select {
  max-width: 150px;
}
select {
  padding-left: var(--s-4);
  border-radius: var(--r-sm);
  background: var(--page);
}
select:hover {
  background: var(--hover);
}
@media (min-width: 1200px) {
  .fit-select {
    max-width: 220px;
  }
}
@media (min-width: 800px) and (max-width: 959.9px) {
  .small-label {
    display: none;
  }
  .fit-select {
    max-width: 118px;
  }
}
</style>
