// Attachments that hand an element's text to the announcer, in place of a live region. An element with
// `aria-busy` waits until it is done.

import { enqueue, withdraw, withFullStop } from "./announcer.ts";

/** Says the text when it appears, and when it changes. */
export function announced(element: Element): () => void {
  return follow(element, "");
}

/** For a text that is part of the page from the start. */
export function announcedOnChange(element: Element): () => void {
  return follow(element, textOf(element));
}

function follow(element: Element, known: string): () => void {
  const speaker = () => {
    const text = textOf(element);
    if (text === known || element.getAttribute("aria-busy") === "true") return [];
    known = text;
    return [text];
  };
  const observer = new MutationObserver(() => {
    // After a blank, an equal result is a new one.
    if (textOf(element) === "") known = "";
    enqueue(speaker);
  });
  observer.observe(element, { subtree: true, childList: true, characterData: true, attributes: true });
  if (textOf(element) !== known) enqueue(speaker);
  return () => {
    observer.disconnect();
    withdraw(speaker);
  };
}

function textOf(element: Element): string {
  return [...element.childNodes].map(wordsOf).join("").replace(/\s+/g, " ").trim();
}

function wordsOf(node: Node): string {
  if (node instanceof Text) return node.data;
  const isProse = node instanceof Element && !node.matches("[aria-hidden=true], button, svg, table");
  if (!isProse) return "";
  const words = [...node.childNodes].map(wordsOf).join("");
  return node.matches("h2, h3, p, li") ? withFullStop(words.trim()) : words;
}
