// Runs a classroom in real time and connects it to the relay: it receives the phones' events, and sends each
// phone its screen whenever that changes.

import { Classroom } from "../../core/class/classroom.ts";
import type { Side } from "../../core/class/seating.ts";
import { readLines } from "#web/pages/attach/connection/json_lines.ts";
import { type PhoneScreen, phoneScreen, RESUME_TICKET } from "./phone_screen.ts";

/** How phones join. `isLocal`: only browsers on this computer can. */
export interface Invitation {
  readonly code: string;
  readonly address: string;
  readonly isLocal: boolean;
}

type RelayEvent =
  | ({ readonly kind: "class" } & Invitation)
  | { readonly kind: "here"; readonly id: number; readonly side: Side }
  | { readonly kind: "lost"; readonly id: number }
  | { readonly kind: "answer"; readonly id: number; readonly ticket: number; readonly yes: boolean }
  | { readonly kind: "replaced" };

export type LinkState = "connecting" | "open" | "lost" | "replaced" | "noClass";

const TICK_MS = 60;
/** Caps a tick, so that time in which the computer slept does not count. */
const TICK_MS_MAX = 1_500;
const RETRY_MS = 1_000;

export class Projector {
  readonly classroom = new Classroom();
  link: LinkState = "connecting";
  invitation: Invitation | null = null;
  readonly #relay: { readonly url: string; readonly key: string };
  readonly #onChange: () => void;
  readonly #closed = new AbortController();
  readonly #timer = setInterval(() => this.#tick(), TICK_MS);
  readonly #sides = new Map<number, Side>();
  /** The last view sent to each phone, serialized without its countdown. */
  readonly #sent = new Map<number, string>();
  #isSending = false;
  #tickedAtMs = performance.now();

  /** @param relay `url` is any address on the relay's server. */
  constructor(relay: { readonly url: string; readonly key: string }, onChange: () => void) {
    this.#relay = relay;
    this.#onChange = onChange;
    void this.#listen();
  }

  close(): void {
    clearInterval(this.#timer);
    this.#closed.abort();
  }

  async #listen(): Promise<void> {
    const response = await this.#post("events", "");
    if (response?.ok && response.body) {
      await readLines(response.body, (line) => this.#handleEvent(line as RelayEvent));
    } else await response?.body?.cancel();
    if (this.#closed.signal.aborted) return;
    if (this.link !== "replaced") this.link = this.invitation === null ? "noClass" : "lost";
    this.#onChange();
    if (this.link === "lost") setTimeout(() => this.#closed.signal.aborted || this.#listen(), RETRY_MS);
  }

  /** @returns whether to go on reading. */
  #handleEvent(event: RelayEvent): boolean {
    const { classroom } = this;
    switch (event.kind) {
      case "class":
        this.link = "open";
        this.invitation = event;
        // The relay follows this with a "here" event for each phone that is still connected.
        for (const id of classroom.present) classroom.disconnect(id);
        break;
      case "here":
        this.#sides.set(event.id, event.side);
        this.#sent.delete(event.id);
        classroom.connect({ id: event.id, side: event.side });
        break;
      case "lost":
        classroom.disconnect(event.id);
        break;
      case "answer":
        if (event.ticket !== RESUME_TICKET) classroom.answer(event.id, event.ticket, event.yes);
        else classroom.connect({ id: event.id, side: this.#sides.get(event.id)! });
        break;
      case "replaced":
        this.link = "replaced";
    }
    return this.link === "open";
  }

  #tick(): void {
    const nowMs = performance.now();
    const passedMs = Math.min(nowMs - this.#tickedAtMs, TICK_MS_MAX);
    this.#tickedAtMs = nowMs;
    if (this.link !== "open") return;
    this.classroom.advance(passedMs);
    this.#onChange();
    if (!this.#isSending) void this.#sendScreens();
  }

  /** One request at a time, so that screens arrive in their order. */
  async #sendScreens(): Promise<void> {
    const screens = this.classroom.present.flatMap((id): (readonly [number, PhoneScreen])[] => {
      const view = this.classroom.viewOf(id);
      const key = JSON.stringify(view, (name, value) => name.endsWith("Ms") ? value !== null : value);
      if (this.#sent.get(id) === key) return [];
      this.#sent.set(id, key);
      return [[id, phoneScreen(view)]];
    });
    if (screens.length === 0) return;
    this.#isSending = true;
    if (!(await this.#post("screens", JSON.stringify(screens)))?.ok) this.#sent.clear();
    this.#isSending = false;
  }

  /** Null without a connection. */
  #post(path: string, body: string): Promise<Response | null> {
    const { url, key } = this.#relay;
    const headers = { Authorization: `Bearer ${key}` };
    return fetch(new URL(`/relay/${path}`, url), {
      method: "POST",
      headers,
      body,
      signal: this.#closed.signal,
    })
      .catch(() => null);
  }
}
