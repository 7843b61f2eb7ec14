// Numbers the visitor's actions and requests, and keeps the latest on live members: an undo may have to repeat them.

import { Emitter } from "../emitter.ts";
import type { Player } from "./player.svelte.ts";

type Repeat = () => Promise<unknown>;

/** An undo repeats at most this many parts of earlier actions. */
const REPEAT_COUNT_MAX = 1_000;

export class Presses {
  /** Each press has its number as its ID. */
  count = 0;
  readonly pressed = new Emitter();

  readonly #player: Pick<Player, "kind">;
  #typed: readonly { readonly id: number; readonly line: string }[] = [];
  #repeats: readonly { readonly id: number; readonly repeat: Repeat }[] = [];

  constructor(player: Pick<Player, "kind">) {
    this.#player = player;
  }

  /** @param line the command, if it was typed. */
  nextId(line?: string): number {
    this.pressed.emit();
    const id = ++this.count;
    if (line !== undefined) this.#typed = [...this.#typed, { id, line }].slice(-REPEAT_COUNT_MAX);
    return id;
  }

  lineOf(id: number | null): string | undefined {
    return this.#typed.find((typed) => typed.id === id)?.line;
  }

  /** Call this with each part of an action. */
  record(id: number, repeat: Repeat): void {
    if (this.#player.kind !== "live") return;
    this.#repeats = [...this.#repeats, { id, repeat }].slice(-REPEAT_COUNT_MAX);
  }

  /** Does not wait for the responses, which "What happened" reports. */
  repeat(ids: readonly number[]): void {
    for (const { id, repeat } of this.#repeats) {
      if (ids.includes(id)) repeat().catch(() => {});
    }
  }
}
