<script lang="ts">
// The arguments of a function with their values: of a real run, or of the call that decided wrongly.
import type { PlainValue } from "../core/host/sandbox.ts";
import type { ExerciseArgument } from "../core/verdict.ts";
import { valueText } from "./values.ts";
import type { Language } from "#core/base/language.ts";

interface Props {
  readonly language: Language;
  readonly known: readonly ExerciseArgument[];
  /** By name. */
  readonly values: ReadonlyMap<string, PlainValue>;
  readonly label: string;
  /** Whether to show each argument's type and description. */
  readonly long?: boolean;
}
let { language, known, values, label, long = false }: Props = $props();
const typed = $derived(new Map(known.map((argument) => [argument.name, argument])));
</script>

<dl class={["vstack", { long }]} aria-label={label}>
  {#each values as [name, value] (name)}
    <div class="named-row">
      <dt class="vstack pack-start can-shrink">
        <code class="code-line">{name}</code>{#if long}<span class="type text-code muted">
            {typed.get(name)?.type}
          </span>{/if}
      </dt>
      <dd class="vstack pack-start can-shrink">
        <code class="code-line">{valueText(value)}</code>{#if long}<span class="description sub">
            {typed.get(name)?.description[language]}
          </span>{/if}
      </dd>
    </div>
  {/each}
</dl>

<style>
.long div {
  padding: 9px 0;
}
dt code {
  font-weight: var(--w-bold);
}
.description {
  line-height: 20px;
  text-wrap: pretty;
}
</style>
