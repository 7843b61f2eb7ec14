<script lang="ts">
// "How fast is it?": latency by client site, the timeouts, the disk, and the price of more members.
import { costRows, type SpeedAnswer } from "#core/teaching/sizing/answers/speed.ts";
import { worstLeaderSite } from "#core/teaching/sizing/model/client_view.ts";
import AnswerSection from "../AnswerSection.svelte";
import DistanceChoice from "../description/DistanceChoice.svelte";
import type { SizingStrings } from "../en.ts";
import FactText from "../FactText.svelte";
import { getSizing } from "../sizing.svelte.ts";
import LatencyBars from "./LatencyBars.svelte";

let {
  answer,
  edit,
  guide,
  text,
}: {
  answer: SpeedAnswer;
  edit: (part: "roundTrips" | "disk" | "limits") => void;
  guide: string;
  text: SizingStrings;
} = $props();
const sizing = getSizing();
const description = $derived(sizing.description);
const leaders = $derived([...new Set([description.leader, worstLeaderSite(description)])]);
const link = $derived(leaders.length > 1 ? { href: `${guide}#leader`, text: text.speed.moveBack } : null);
</script>

<AnswerSection question="fast" {answer} {link} {text}>
  <div class="hstack wrap gap-8 mt-12">
    <DistanceChoice {text} />
    {#each ["roundTrips", "disk"] as const as part (part)}
      <button type="button" class="btn" onclick={() => edit(part)}>{text.editor.enter[part]}</button>
    {/each}
  </div>
  <div class="pair">
    <div class="region gap-24">
      <LatencyBars {description} {leaders} {text} />
      {#if leaders.length === 1}<FactText fact={answer.facts.rate} />{/if}
    </div>
    <div class="vstack gap-24">
      <FactText fact={answer.facts.timeouts} />
      <FactText fact={answer.facts.disk}><a href="{guide}#disk">{text.speed.measureDisk}</a></FactText>
      {#if leaders.length > 1}<FactText fact={answer.facts.rate} />{/if}
    </div>
  </div>
  <div class="pair">
    <table aria-label={answer.facts.members.title}>
      <thead>
        <tr>
          {#each text.answers.speed.costHead as head, index (index)}<th scope="col" class={{ r: index > 0 }}>
              {head}
            </th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each costRows(description, text.answers) as { isOwn, voters, placement, cells } (voters)}
          <tr class={{ isOwn }}>
            <th scope="row" class="size-md"><b class="ink-text">{voters}</b>&ensp;{placement}</th>
            {#each cells as cell, index (index)}<td class="r nowrap">{cell}</td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
    <FactText fact={answer.facts.members}>
      <button type="button" class="in-text" onclick={() => edit("limits")}>{text.speed.change}</button>
    </FactText>
  </div>
</AnswerSection>

<style>
th,
td {
  padding: var(--s-6) var(--s-8);
}
thead th {
  padding-top: 0;
  border-bottom: 1px solid var(--line-strong);
  line-height: var(--lh-xs);
  vertical-align: bottom;
}
tbody th {
  overflow-wrap: anywhere;
}
.isOwn {
  background: var(--accent-wash);
  font-weight: var(--w-bold);
}
</style>
