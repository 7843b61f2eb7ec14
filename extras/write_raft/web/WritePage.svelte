<script module lang="ts">
import { OWN_CLUSTER, WHOLE } from "./addresses.ts";
import type { LoadedPage } from "#web/app/router.svelte.ts";
import type { Place } from "#web/addresses/place.ts";
import type { Session } from "#web/watch/state/session.ts";
import { installCodeHost } from "../jobs/code_host.ts";
import { OwnCluster } from "./own_cluster.ts";
import { savedCodeOfVisitor } from "./saved_code.svelte.ts";

export { addressForm } from "./address_form.ts";

const savedCode = savedCodeOfVisitor();
/** Why the visitor's code could not start a cluster. */
let error: string | null = $state(null);

export async function load({ path }: Place, session: Session): Promise<Partial<LoadedPage>> {
  await savedCode.ready;
  if (path[0] !== OWN_CLUSTER) return {};
  const record = savedCode.records.get(WHOLE);
  if (record === undefined) return { enter: ({ signal }) => session.stageLock.showOwn(signal) };
  await installCodeHost(true);
  return {
    enter({ signal }) {
      error = null;
      if (session.page.phone) session.panels.showPhoneTab("lesson");
      try {
        new OwnCluster(session.stageLock.acquire(signal), {
          kind: "whole",
          source: record.code,
          stage: record.done ? 4 : 3,
        });
      } catch (cause) {
        error = (cause as Error).message;
        session.stageLock.showOwn(signal);
      }
    },
  };
}
</script>

<script lang="ts">
// The page "Write Raft": the list of exercises, or one of them. `#/write/who-gets-my-vote` opens that one.
import { MILESTONES } from "../core/whole_algorithm/milestones/mod.ts";
import { writeEn, type WriteStrings } from "./en.ts";
import { writeZh } from "./zh.ts";
import TopBarContent from "#web/shell/TopBarContent.svelte";
import OwnClusterPage from "./OwnClusterPage.svelte";
import ExerciseScreen from "./ExerciseScreen.svelte";
import { exercises, mistakes, whole } from "virtual:write-raft";
import AlgorithmScreen from "./AlgorithmScreen.svelte";
import WriteIndex from "./WriteIndex.svelte";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { router } = page;
const text: WriteStrings = $derived(page.language === "zh" ? writeZh : writeEn);
const asked = $derived(router.place.path[0] ?? null);
const exercise = $derived(exercises.find(({ key }) => key === asked) ?? null);
const milestone = $derived(
  MILESTONES.find(({ number }) => String(number) === router.place.path[1])?.number ?? null,
);
const doneCount = $derived(exercises.filter(({ key }) => savedCode.stateOf(key) === "done").length);
</script>

{#if asked === OWN_CLUSTER}
  <OwnClusterPage hasCode={savedCode.records.has(WHOLE)} {error} {text} />
{:else}
  <div class="page-layout">
    <TopBarContent>
      <span class="count sub text-sm" data-done={doneCount}>{text.doneOf(doneCount, exercises.length)}</span>
    </TopBarContent>
    {#if exercise}{#key exercise}<ExerciseScreen {exercise} {exercises} {mistakes} {savedCode} {text} />{/key}
    {:else if asked === WHOLE}<AlgorithmScreen {whole} asked={milestone} {mistakes} {savedCode} {text} />
    {:else}<WriteIndex {exercises} {whole} {savedCode} {text} unknown={asked} />{/if}
  </div>
{/if}
