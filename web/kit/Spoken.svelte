<script lang="ts">
// Hands the announcer a text that is not on the page in these words.
import { onDestroy, untrack } from "svelte";
import { enqueue, type Topic, withdraw } from "./announcer.ts";

interface Props {
  readonly text: string;
  /** The first text is not spoken. */
  readonly onlyChanges?: boolean;
  readonly topic?: Topic;
}
let { text, onlyChanges = false, topic = "news" }: Props = $props();

let known = untrack(() => (onlyChanges ? text : ""));

function speaker(): readonly string[] {
  if (text === known) return [];
  known = text;
  return [text];
}

$effect(() => {
  if (text === "") known = "";
  else if (text !== known) enqueue(speaker, topic);
});
onDestroy(() => withdraw(speaker));
</script>
