// Reports actions of the visitor that concern only the page and reach no member. Lessons wait for some of
// them.

export type OnPageAction = (words: readonly string[]) => void;

const listeners = new Set<OnPageAction>();

/** For example `["setup", "saved"]`: a file of the setup page was saved. */
export function reportPageAction(words: readonly string[]): void {
  for (const onPageAction of listeners) onPageAction(words);
}

/** @returns a function that removes the listener. */
export function onPageAction(listener: OnPageAction): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
