<script lang="ts">
// The Timing panel, which is downloaded when it is first opened.
import Lazy from "#web/kit/Lazy.svelte";
import { getSession } from "../state/session.ts";

const { panels } = getSession();
</script>

<Lazy load={() => import("../parts/timing/TimingPanel.svelte")} onclose={() => panels.closeTiming()}>
  {#snippet children(TimingPanel)}<TimingPanel />{/snippet}
</Lazy>
