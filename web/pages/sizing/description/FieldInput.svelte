<script lang="ts">
// The input for one field of the description.
import { statedValue } from "#core/teaching/sizing/model/description.ts";
import type { SizingStrings } from "../en.ts";
import { getSizing } from "../sizing.svelte.ts";
import QuantityInput from "./QuantityInput.svelte";

let {
  name,
  label,
  assumed,
  text,
}: {
  name: keyof SizingStrings["fields"];
  label?: string;
  assumed: string;
  text: SizingStrings;
} = $props();
const sizing = getSizing();
</script>

<QuantityInput
  label={label ?? text.fields[name]}
  edits={sizing.edits}
  field={name}
  value={sizing.said.fields[name] ?? ""}
  {assumed}
  canRead={(typed) => statedValue({ ...sizing.description.stated, fields: { [name]: typed } }, name) !== null}
  error={text.answers.invalid[name]}
  change={(typed) => sizing.change({ fields: { ...sizing.said.fields, [name]: typed || null } })} />
