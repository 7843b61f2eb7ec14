<script lang="ts">
// Above the stage of a run that is not correct Raft: the rule that is off, or the student's code. It reads only
// the run's plan, so it follows the run into every link, file, branch and embed.
import { alterationsOf } from "#core/cluster/sentences/altered_raft.ts";
import { ALTERED_RAFT_EN } from "#core/cluster/sentences/altered_raft_en.ts";
import { ALTERED_RAFT_ZH } from "#core/cluster/sentences/altered_raft_zh.ts";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";

/** `isBrief`: for an embed, which has room for one line and cannot open the gallery. */
let { isBrief = false }: { readonly isBrief?: boolean } = $props();
const page = getPage();
const { display } = getSession();
const text = $derived(page.language === "zh" ? ALTERED_RAFT_ZH : ALTERED_RAFT_EN);
const { plan } = $derived(display.frame);
const { broken } = $derived(plan);
const alterations = $derived(alterationsOf(plan, text));
</script>

<aside
  aria-label={alterations[0]?.label}
  class="band hstack spread gap-16 text-sm banner"
  data-rule-band={broken ?? "code"}>
  <div class="can-shrink">
    {#each alterations as { label, detail } (label)}
      <p class={isBrief ? "brief nowrap" : "break-anywhere"}><b>{label}</b> {detail}</p>
    {/each}
  </div>
  {#if !isBrief && broken}
    <a class="nowrap touch-target" href={hashOf("gallery", undefined, [broken])}>{text.allRules}</a>
  {/if}
</aside>

<style>
.brief {
  overflow: hidden;
  text-overflow: ellipsis;
}
@media (max-width: 799.9px) {
  .band {
    padding: var(--s-2) var(--s-12);
  }
  a {
    display: inline-flex;
    align-items: center;
  }
}
</style>
