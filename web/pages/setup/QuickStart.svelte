<script lang="ts">
// The first steps on the visitor's own machine.
import GetFlotilla from "#web/shell/GetFlotilla.svelte";
import { COMMAND } from "#web/app/program.ts";
import CodeText from "../../kit/CodeText.svelte";
import CopyBlock from "../../kit/CopyBlock.svelte";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { panelStrings } from "../../text/panels.ts";
import type { SetupStrings } from "./en.ts";

const STEPS = [
  ["one", "member"],
  ["three", "member --join localhost:2379"],
  ["write", "ctl put hello world"],
  ["view", "cluster view"],
] as const;
/** An installed package has no tasks. */
const IS_IN_CLONE = ["./flotilla", ".\\flotilla"].includes(COMMAND);

let { text }: { text: SetupStrings["quick"] } = $props();
const page = getPage();
</script>

<div class="vstack gap-16 mt-4 text-md" data-quick-start>
  <GetFlotilla />
  <ol class="plain-list columns">
    {#each STEPS as [step, words], at (step)}
      <li class="flex-column">
        <h2 class="size-lg">{at + 1}. {text[step].title}</h2>
        <p class="sub grow mt-2 mb-8">
          <CodeText text={step === "one" && IS_IN_CLONE ? text.withDeno(text.one.text) : text[step].text} />
        </p>
        <CopyBlock command={`${COMMAND} ${words}`} text={panelStrings(page.language).copy} />
      </li>
    {/each}
  </ol>
  <p class="sub"><CodeText text={text.otherwise(COMMAND)} /> <a href={hashOf("attach")}>{text.attach}</a></p>
</div>

<style>
ol {
  grid-template-columns: repeat(auto-fit, minmax(min(max(400px, 40%), 100%), 1fr));
  gap: var(--s-20) var(--s-40);
}
</style>
