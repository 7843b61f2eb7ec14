<script lang="ts">
// A link to another placement's sheet, with the same sites, load and requirements.
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { SizingStrings } from "../en.ts";
import { queryOf } from "../link.ts";
import { getSizing } from "../sizing.svelte.ts";

let { description, text }: { description: Description; text: SizingStrings } = $props();
const sizing = getSizing();
const page = getPage();
</script>

<!-- The address follows typing with a delay, and Back must return to all that was typed. -->
<p class="text-sm mt-6 not-printed">
  <a
    href={hashOf("lab", queryOf(description.stated, null))}
    onclick={() => page.router.scope.keepQuery(sizing.query)}>
    {text.showSheet(printPlacement(description.placement))}
  </a>
</p>
