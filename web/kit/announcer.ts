// The page's one voice for screen readers. Speakers queue up, and are asked for their words when their turn
// comes. So nothing stale is said, and a page or a step that is gone takes its announcements with it.

import { isFocusMoving } from "./focus_keeper.ts";

/** Returns the sentences that are news by now. */
export type Speaker = () => readonly string[];

/** Lets a change finish, and the focus move first: that would interrupt the speech. */
const SETTLE_MS = 300;
/** Screen readers miss a text that is replaced sooner. */
const REST_MS = 1_000;
/** After this, the text is removed, so that it is not found again at the end of the page. */
const KEEP_MS = 7_000;

/** A comment, such as a verdict, follows the news that it is about, whichever was drawn first. */
export type Topic = "news" | "comment";

const queue = new Map<Speaker, Topic>();
let isScheduled = false;
let pageRegion: HTMLElement | undefined;

/** A live region must be on the page before its first text. */
export function startAnnouncer(): void {
  pageRegion = addRegion(document.body);
}

/** A modal dialog needs a region of its own, because the page behind it is inert. */
export function addRegion(parent: HTMLElement): HTMLElement {
  const region = document.createElement("section");
  region.className = "visually-hidden";
  region.style.top = "0";
  region.setAttribute("aria-live", "polite");
  region.setAttribute("data-announcer", "");
  return parent.appendChild(region);
}

/** A speaker that is already waiting keeps its place. */
export function enqueue(speaker: Speaker, topic: Topic = "news"): void {
  queue.set(speaker, topic);
  if (!isScheduled) schedule(SETTLE_MS);
}

export function withdraw(speaker: Speaker): void {
  queue.delete(speaker);
}

function schedule(delayMs: number): void {
  isScheduled = true;
  setTimeout(speak, delayMs);
}

function speak(): void {
  if (isFocusMoving()) return schedule(SETTLE_MS);
  const speakers = [...speakersOn("news"), ...speakersOn("comment")];
  queue.clear();
  isScheduled = false;
  const sentences = speakers.flatMap((speaker) => speaker()).filter((sentence) => sentence !== "");
  if (sentences.length === 0) return;
  const paragraph = document.createElement("p");
  paragraph.textContent = sentences.map(withFullStop).join("\n");
  const region = document.querySelector("dialog[open] > [data-announcer]") ?? pageRegion;
  region?.replaceChildren(paragraph);
  setTimeout(() => paragraph.remove(), KEEP_MS);
  schedule(REST_MS);
}

function speakersOn(topic: Topic): readonly Speaker[] {
  return [...queue.keys()].filter((speaker) => queue.get(speaker) === topic);
}

/** A title or a label would otherwise run into the next sentence. */
export function withFullStop(sentence: string): string {
  if (/\p{Script=Han}$/u.test(sentence)) return `${sentence}。`;
  return /[\p{L}\d]$/u.test(sentence) ? `${sentence}.` : sentence;
}
