<script lang="ts">
// The card of a classic scenario ("moment"): a picture, a title and one sentence. The whole card is a link.
import type { Moment } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { hashOf } from "#web/addresses/place.ts";
import type { MomentsStrings, MomentWords } from "./en.ts";
import { getPage } from "#web/app/page.svelte.ts";

interface Props {
  readonly moment: Moment;
  readonly words: MomentWords;
  readonly text: MomentsStrings;
}
let { moment, words, text }: Props = $props();
const { settings } = getPage();
/** The picture follows the system's theme, unless its address names one. */
const theme = $derived(settings.theme === "auto" ? "" : `#${settings.theme}`);
</script>

<article class="vstack relative gap-6 on-panel" data-moment={moment.slug}>
  <img src="pictures/{moment.slug}.svg{theme}" alt={text.still(words.title)} />
  <h3><a class="cover-link" href={hashOf("moments", undefined, [moment.slug])}>{words.title}</a></h3>
  <p class="text-sm sub">{words.sentence}</p>
  <p class="text-sm sub size-xs muted">{text.facts(moment.plan)}</p>
</article>

<style>
article {
  grid-template-rows: auto auto 1fr auto;
  padding: var(--s-16) var(--s-16) var(--s-12);
  border: 1px solid var(--line);
  border-radius: var(--r-md);
}
article:hover {
  border-color: var(--line-strong);
  box-shadow: var(--shadow-1);
}
/* The height is reserved before the picture is loaded. */
img {
  width: 100%;
  aspect-ratio: 304 / 164;
  margin-bottom: var(--s-6);
}
a:hover {
  color: var(--accent);
}
</style>
