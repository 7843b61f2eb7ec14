<script lang="ts">
// A repair procedure for the cluster that the visitor has described.
import type { ProcedureName } from "#core/etcd/procedures/procedures.ts";
import { advisedWorkload } from "#core/teaching/sizing/model/advice.ts";
import Procedure from "#web/kit/Procedure.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { panelStrings } from "#web/text/panels.ts";
import { getSizing } from "./sizing.svelte.ts";

let { name, startsOpen = false }: { name: ProcedureName; startsOpen?: boolean } = $props();
const page = getPage();
const sizing = getSizing();
const cluster = $derived.by(() => {
  const { placement, workload } = sizing.description;
  const { quotaBytes } = advisedWorkload(sizing.description);
  return {
    release: workload.release,
    hasLearners: placement.sites.some(({ learners }) => learners > 0),
    values: quotaBytes > workload.quotaBytes ? { QUOTA: `${quotaBytes}` } : {},
  };
});
</script>

<Procedure {name} {cluster} {startsOpen} language={page.language} copy={panelStrings(page.language).copy} />
