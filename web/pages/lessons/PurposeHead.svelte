<script module lang="ts">
export type Purpose = "playground" | "lab" | "setup";
</script>

<script lang="ts">
// Introduces the playground, Sizing or Set up beside the related lessons, with a preview and a link.
import { FLOTILLA } from "#core/base/command_name.ts";
import { placementOf, voterCountOf } from "#core/cluster/placement.ts";
import { printPlacement } from "#core/cluster/placement_text.ts";
import { quorumOf, votersLeft } from "#core/teaching/sizing/losses.ts";
import { ESSAY_PATH, plainPath } from "../../addresses/plain.ts";
import SmallRing from "../../kit/SmallRing.svelte";
import { hashOf } from "#web/app/router.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "./en.ts";

let { purpose, text }: { purpose: Purpose; text: LearnStrings } = $props();
const page = getPage();
const { nav } = $derived(page.text);

/** An old leader with one follower, and the new leader of the other three. */
const PARTITIONED = [
  { role: "follower", term: 3 },
  { role: "leader", term: 3 },
  { role: "follower", term: 3 },
  { role: "follower", term: 2 },
  { role: "leader", term: 2 },
] as const;
const CUTS = [0, 1, 2].flatMap((a) =>
  [3, 4].flatMap(
    (b) =>
      [
        [a, b],
        [b, a],
      ] as const,
  ),
);
const EXAMPLES = [
  [1, 1, 1],
  [3, 2],
  [2, 2, 1],
];
</script>

<h2 class="text-lg" id="purpose-{purpose}">{purpose === "setup" ? nav.runReal : nav.main[purpose]}</h2>
<p class="sub text-md">{text.purposes[purpose].lede}</p>
<div class="glimpse vstack middle">
  {#if purpose === "playground"}
    <svg width="140" height="128" aria-hidden="true">
      <SmallRing members={PARTITIONED} cuts={CUTS} x={70} y={68} radius={50} dot={16} />
    </svg>
  {:else if purpose === "lab"}
    <table class="data-table">
      <thead>
        <tr>
          {#each text.exampleColumns as column (column)}<th scope="col">{column}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each EXAMPLES as counts (counts)}
          {@const placement = placementOf(counts)}
          {@const quorum = quorumOf(placement)}
          <tr>
            <th scope="row" class="bold">{printPlacement(placement)}</th>
            <td>{text.progress(quorum, voterCountOf(placement))}</td>
            <td>
              {text.mayFail(
                voterCountOf(placement) - quorum,
                votersLeft(counts, { site: true, members: 0 }) >= quorum,
              )}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {:else}
    <pre class="code-block">$ <b>{FLOTILLA} cluster start</b>{"\n"}$ <b>etcdctl put x 7</b>{"\n"}OK</pre>
  {/if}
</div>
<p class="hstack wrap gap-12">
  <a class="btn" href={hashOf(purpose, undefined, purpose === "lab" ? ["figures"] : [])}>
    {text.purposes[purpose].open}
  </a>
  {#if purpose === "lab"}<a class="btn" href={plainPath(ESSAY_PATH, page.language)}>{nav.essay}</a>
  {:else if purpose === "setup"}<a class="btn" href={hashOf("attach")}>{text.attach}</a>{/if}
</p>

<style>
.glimpse {
  margin-block: var(--s-12);
}
@media (min-width: 1100px) {
  .glimpse {
    min-height: 128px;
  }
}
</style>
