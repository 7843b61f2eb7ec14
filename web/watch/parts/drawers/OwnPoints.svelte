<script lang="ts">
// The linearizability puzzle for an excerpt of the current cluster's history, fixed when the board opens.
import { untrack } from "svelte";
import { excerptOf } from "#core/teaching/puzzles/own_history.ts";
import { checkKey, keyOf } from "../../model/linearizability.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../../state/session.ts";
import { panelStrings } from "#web/text/panels.ts";
import { boardStrings } from "#web/puzzles/board_words.ts";
import PointsBoard from "#web/puzzles/PointsBoard.svelte";

let { key }: { readonly key: string } = $props();
const page = getPage();
const { display, recorders } = getSession();

const history = $derived.by(() => {
  const [wanted, { clientShort }] = [key, panelStrings(page.language)];
  return untrack(() => {
    const operations = display.requests;
    const { baseline, droppedUntilMs } = recorders.clientRequests;
    const verdict = checkKey(wanted, operations, baseline, droppedUntilMs !== null);
    const culprits =
      verdict.kind === "stale"
        ? [verdict.reads[0]!.missed.requestId, verdict.reads[0]!.read.requestId]
        : verdict.kind === "violation"
          ? [verdict.requestId]
          : [];
    const own = operations.filter((operation) => keyOf(operation) === wanted);
    return excerptOf(
      wanted,
      own.map((one) => ({ ...one, client: clientShort(one.client) })),
      culprits,
    );
  });
});
</script>

{#if history !== null}
  {#key history}<PointsBoard {history} />{/key}
  <p class="sub">{boardStrings(page.language).points.excerpt}</p>
{/if}
