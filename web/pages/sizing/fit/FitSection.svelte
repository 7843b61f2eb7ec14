<script lang="ts">
// "Will it fit?": the database's size over time, the flags that bound it, memory, disk and hardware.
import type { FitAnswer } from "#core/teaching/sizing/answers/fit.ts";
import { summaryOf } from "#core/teaching/sizing/answers/summary.ts";
import AnswerSection from "../AnswerSection.svelte";
import type { SizingStrings } from "../en.ts";
import FactText from "../FactText.svelte";
import { getSizing } from "../sizing.svelte.ts";
import SizingProcedure from "../SizingProcedure.svelte";
import GrowthChart from "./GrowthChart.svelte";

let {
  answer,
  edit,
  guide,
  text,
}: { answer: FitAnswer; edit: (part: "workload") => void; guide: string; text: SizingStrings } = $props();
const sizing = getSizing();
const { lines, assumed } = $derived(summaryOf(sizing.description, text.answers).at(-1)!);
const { settings, memory, disk, hardware, watchers } = $derived(answer.facts);
</script>

<AnswerSection question="fit" {answer} {text}>
  <button type="button" class="btn mt-12" onclick={() => edit("workload")}>
    {text.editor.enter.workload}
  </button>
  <div class="pair">
    <figure>
      <GrowthChart workload={sizing.description.workload} label={answer.title} {text} />
      <figcaption class="text-sm muted mt-12">
        {text.fit.basis(lines, assumed && text.answers.summary.assumed[assumed])}
        {answer.caveat}
      </figcaption>
    </figure>
    <div class="vstack gap-24">
      <FactText fact={settings}><a href="{guide}#how-big">{text.fit.why}</a></FactText>
      {#if memory}<FactText fact={memory} />{/if}
      {#if watchers}<FactText fact={watchers}>
          <a href="{guide}#watchers">{text.fit.watchers}</a>
        </FactText>{/if}
    </div>
  </div>
  {#if disk && hardware}
    <div class="pair">
      <FactText fact={disk} />
      <FactText fact={hardware}>
        <a href="https://etcd.io/docs/v3.7/op-guide/hardware/" rel="noreferrer">{text.fit.hardwareGuide}</a>
      </FactText>
    </div>
  {/if}
  <h3 class="size-lg mt-24 mb-4">{text.fit.running}</h3>
  <SizingProcedure name="raiseQuota" />
  <SizingProcedure name="freeSpace" />
</AnswerSection>
