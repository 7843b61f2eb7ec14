<script lang="ts">
// The first steps on the visitor's own machine.
import { tuningFlags } from "#core/etcd/setup/flags.ts";
import { placementWords } from "#core/teaching/sizing/real_commands.ts";
import GetFlotilla from "#web/shell/GetFlotilla.svelte";
import { COMMAND } from "#web/app/program.ts";
import CodeText from "../../kit/CodeText.svelte";
import CopyBlock from "../../kit/CopyBlock.svelte";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { panelStrings } from "../../text/panels.ts";
import type { SetupStrings } from "./en.ts";
import { getSetup } from "./setup.svelte.ts";

const MEMBER_STEPS = [
  ["one", "member"],
  ["three", "member --join localhost:2379"],
] as const;
const LAST_STEPS = [
  ["write", "ctl put hello world"],
  ["view", "cluster view"],
] as const;
/** An installed package has no tasks. */
const IS_IN_CLONE = ["./flotilla", ".\\flotilla"].includes(COMMAND);

/** `isDesigned`: the visitor has brought a cluster from Sizing, which the first step then starts. */
let { text, isDesigned }: { text: SetupStrings["quick"]; isDesigned: boolean } = $props();
const page = getPage();
const setup = getSetup();
const steps = $derived.by(() => {
  if (!isDesigned) return [...MEMBER_STEPS, ...LAST_STEPS];
  const flags = tuningFlags(setup.form).map(({ flag, value }) => `--${flag}=${value}`);
  const start = `cluster start --sites ${placementWords(setup.description.placement)} -- ${flags.join(" ")}`;
  return [["designed", start] as const, ...LAST_STEPS];
});
</script>

<div class="vstack gap-16 mt-4 text-md" data-quick-start>
  <GetFlotilla />
  <ol class="plain-list columns">
    {#each steps as [step, words], at (step)}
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
