// Lets a component's event handlers say what they did, where no text on the page changes to say it.

import { onDestroy } from "svelte";
import { enqueue, withdraw } from "./announcer.ts";

/** Call it while a component is initialised. After several quick presses, only the last sentence is said. */
export function createVoice(): (sentence: string) => void {
  let latest = "";
  const speaker = () => [latest];
  onDestroy(() => withdraw(speaker));
  return (sentence) => {
    latest = sentence;
    enqueue(speaker);
  };
}
