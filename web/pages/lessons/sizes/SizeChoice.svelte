<script lang="ts">
// The end of "Three or five?": the recommendation, and a link that opens each choice in Sizing.
import { hashOf } from "#web/app/router.ts";
import type { LearnStrings } from "../en.ts";
import { takesFocus } from "../takes_focus.ts";

let { text }: { readonly text: LearnStrings["sizes"] } = $props();
const CHOICES = [
  { size: 3, sites: "1+1+1" },
  { size: 5, sites: "2+2+1" },
] as const;
</script>

<h1 class="balanced" tabindex="-1" {@attach takesFocus}>{text.verdict}</h1>
<div class="choices vstack gap-12 mt-12">
  {#each CHOICES as { size, sites } (size)}
    {@const { when, why, open } = text.choices[size]}
    <div class="card vstack gap-8">
      <p><b>{when}</b> {why}</p>
      <a class="btn primary big" href="{hashOf('lab')}?sites={sites}&rtt=zones">{open}</a>
    </div>
  {/each}
  <p class="sub">{text.zones}</p>
  <a class="further hstack" href="{hashOf('learn')}?part=sizing">{text.further}</a>
</div>

<style>
h1 {
  font-size: var(--title-size);
  line-height: 1.22;
}
.choices {
  font-size: var(--option-size);
  line-height: 1.45;
}
.further {
  min-height: var(--hit);
}
</style>
