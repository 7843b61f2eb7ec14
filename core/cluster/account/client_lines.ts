// The lines about a real cluster's clients. Within a section, each topic has one line, which counts up.

import { type ClientFact, combined, topicOf } from "../clients/client_facts.ts";
import type { Ledger, LineRef } from "./ledger.ts";

export class ClientLines {
  readonly #ledger: Ledger;
  readonly #open = new Map<string, { readonly line: LineRef; readonly fact: ClientFact }>();
  #section = 0;

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  take(news: ClientFact): void {
    const topic = topicOf(news), earlier = this.#open.get(topic);
    const line = earlier?.line ?? this.#ledger.newLine();
    const fact = earlier ? combined(earlier.fact, news) : news;
    this.#open.set(topic, { line, fact });
    this.#ledger.update(line, { kind: "clients", fact });
  }

  /** Call this before each event. */
  advance(): void {
    if (this.#section === this.#ledger.current) return;
    this.#section = this.#ledger.current;
    for (const { line } of this.#open.values()) this.#ledger.close(line);
    this.#open.clear();
  }
}
