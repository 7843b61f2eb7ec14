<script lang="ts">
// The value and meaning of each field of a record. Pointing at a row marks its bytes above.
import { byKind } from "#core/base/by_kind.ts";
import type { FieldPicture, FieldValue } from "./disk_picture.ts";
import type { PanelStrings } from "#web/text/panels_en.ts";

interface Props {
  fields: readonly FieldPicture[];
  chosen: string | null;
  text: PanelStrings["disk"];
  onchoose: (name: string) => void;
}
let { fields, chosen, text, onchoose }: Props = $props();

const shown = (value: FieldValue): string =>
  byKind(
    {
      plain: ({ text }) => text,
      recordKind: ({ byte, name }) => `${byte} · ${text.kinds[name] ?? name}`,
      write: ({ isLast, number }) => (isLast ? text.lastOfWrite(number) : String(number)),
      check: ({ holds }) => (holds === false ? text.broken : text.matches),
    },
    value,
  );
</script>

<div class="fields vstack" role="group" aria-label={text.fields}>
  {#each fields as field (field.name)}
    <button
      type="button"
      class={["columns gap-6 size-xs", { chosen: chosen === field.name }]}
      aria-pressed={chosen === field.name}
      onclick={() => onchoose(field.name)}
      onpointerenter={() => onchoose(field.name)}>
      <span class="at muted">
        {field.firstByte}{field.lastByte > field.firstByte ? `–${field.lastByte}` : ""}
      </span><span>{text.field(field.name)}</span><b class="r break-anywhere">{shown(field.value)}</b>
    </button>
  {/each}
</div>

<style>
button {
  grid-template-columns: 44px auto minmax(0, 1fr);
  min-height: 22px;
  padding: 1px 4px;
  margin: 0 -4px;
  border-radius: 3px;
  line-height: 18px;
}
.chosen {
  background: var(--accent-wash);
}
.at {
  font-family: var(--font-mono);
  font-size: var(--t-mark);
}
</style>
