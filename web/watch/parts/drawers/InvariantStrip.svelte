<script lang="ts">
// Shows the invariants that are checked in this run, and the number of checks. Violations are vermilion.
import { INVARIANT_NAMES } from "#web/watch/text/invariant_names.ts";
import { checkedInvariants } from "#core/cluster/verification/frame_invariants.ts";
import { getSession } from "#web/watch/state/session.ts";
import Popover from "#web/kit/Popover.svelte";
import { invariantsEn } from "./invariants_en.ts";
import { invariantsZh } from "./invariants_zh.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { display, monitor } = getSession();
const text = $derived(page.language === "zh" ? invariantsZh : invariantsEn);
const proof = $derived(monitor.invariants);
const names = $derived([
  ...new Set([...checkedInvariants(display.frame), ...(proof.broken ? [proof.broken.invariant] : [])]),
]);
let open = $state(false);
</script>

<span class="strip no-shrink relative">
  <button
    type="button"
    class={["hstack inline gap-6 sub", { broken: proof.broken }]}
    disabled={names.length === 0}
    aria-haspopup="dialog"
    aria-expanded={open}
    data-invariants={proof.broken ? "broken" : "held"}
    data-checks={proof.checkCount}
    onclick={() => (open = !open)}>
    {#if proof.broken}
      <span class="mark failed status-mark" aria-hidden="true">!</span><b class="ink-text">
        {text.broken(names.length)}
      </b>
      {text.atEvent(proof.broken.eventNumber)}
    {:else if names.length === 0}
      {display.frame.forced
        ? text.notChecked
        : display.frame.hasLostDisk
          ? text.notCheckedAfterWipe
          : text.noneChecked}
    {:else}
      <svg width="12" height="12" viewBox="0 0 12 12" aria-hidden="true">
        <path d="M2 6.5l2.8 2.8L10 3.4" />
      </svg><b class="ink-text">{text.held(names.length)}</b>
      {text.heldOver(proof.checkCount)}
    {/if}
  </button>
  {#if open && names.length > 0}
    <Popover class="float" label={text.proof} onclose={() => (open = false)}>
      <ul class="plain-list vstack gap-6 nowrap" aria-label={text.proof}>
        {#each names as name (name)}
          <li class={{ broken: proof.broken?.invariant === name }}>
            {proof.broken?.invariant === name ? "!" : "✓"}
            {INVARIANT_NAMES[page.language][name]}
          </li>
        {/each}
      </ul>
    </Popover>
  {/if}
</span>

<style>
button {
  min-height: 26px;
}
.broken,
.broken b {
  color: var(--violation-ink);
}
.mark {
  --mark: 16px;
}
path {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.75;
}
.strip > :global(.float) {
  position: fixed;
  z-index: 6;
  right: 12px;
  bottom: calc(var(--h-tabs) + 6px);
  padding: var(--s-8) var(--s-12);
}
</style>
