<script lang="ts">
// A button that shows an icon alone. Its label is also its tooltip. Other attributes go to the button.
import type { HTMLButtonAttributes } from "svelte/elements";
import Icon from "./Icon.svelte";
import type { IconName } from "./icons.ts";

interface Props extends HTMLButtonAttributes {
  readonly icon: IconName;
  readonly label: string;
  readonly size?: number;
  /** Drawn filled, as the chosen tool is. */
  readonly isOn?: boolean;
}
let { icon, label, size = 16, isOn = false, ...attributes }: Props = $props();
</script>

<button type="button" class={["ibtn", { on: isOn }]} aria-label={label} title={label} {...attributes}>
  <Icon name={icon} {size} />
</button>
