// Shows the film of a press in real time. The run itself is already at the film's end.

import type { Shot } from "#core/teaching/lessons/scene/film.ts";

/** The real time of a beat, unless the film would be too long. */
const BEAT_MS = 450;

export class FilmPlayer {
  /** Null while no film plays. */
  shot: Shot | null = $state.raw(null);
  /** The virtual time within the shot. */
  nowMs = $state(0);
  #onEnd: ((isComplete: boolean) => void) | null = null;
  #request = 0;

  /** @param onEnd is called exactly once, with false if the film was cancelled. */
  play(shots: readonly Shot[], lengthMsMax: number, onEnd: (isComplete: boolean) => void): void {
    this.cancel();
    this.#onEnd = onEnd;
    const beatCount = shots.reduce((sum, { beats }) => sum + beats, 0);
    const beatMs = Math.min(BEAT_MS, lengthMsMax / beatCount);
    const startMs = performance.now();
    const draw = () => {
      const hasShot = this.#seek(shots, (performance.now() - startMs) / beatMs);
      if (hasShot) this.#request = requestAnimationFrame(draw);
      else this.skip();
    };
    draw();
  }

  skip(): void {
    this.#end(true);
  }

  cancel(): void {
    this.#end(false);
  }

  #seek(shots: readonly Shot[], beat: number): boolean {
    let beatsLeft = beat;
    for (const shot of shots) {
      if (beatsLeft < shot.beats) {
        this.shot = shot;
        this.nowMs = shot.fromMs + (shot.toMs - shot.fromMs) * beatsLeft / shot.beats;
        return true;
      }
      beatsLeft -= shot.beats;
    }
    return false;
  }

  #end(isComplete: boolean): void {
    const onEnd = this.#onEnd;
    if (onEnd === null) return;
    cancelAnimationFrame(this.#request);
    this.#onEnd = null;
    this.shot = null;
    onEnd(isComplete);
  }
}
