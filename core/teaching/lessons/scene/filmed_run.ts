// A replayable run that lets a film recorder look at each of its milliseconds.

import { RecordedRun } from "../script_runs.ts";
import type { FilmRecorder } from "./film.ts";

export class FilmedRun extends RecordedRun {
  recorder: FilmRecorder | null = null;

  override runFor(ms: number): void {
    if (this.recorder === null) super.runFor(ms);
    else this.runUntil(() => false, Math.max(1, Math.ceil(ms)));
  }

  override runUntil(done: () => boolean, limitMs: number): boolean {
    return super.runUntil(() => {
      this.recorder?.look();
      return done();
    }, limitMs);
  }
}
