// Where the visitor left the Timing panel for the hundred crashes, and how that run comes back on the stage.

import { isCrashesPlace } from "#web/addresses/crashes.ts";
import { hashOf } from "#web/addresses/place.ts";
import type { Lane } from "#web/watch/model/lane.ts";
import type { Session } from "#web/watch/state/session.ts";

class Departure {
  #from: { readonly hash: string; readonly lane: Lane; readonly pastMs: number | null } | null = null;

  /** The address of "Back to the cluster". */
  get hash(): string {
    return this.#from?.hash ?? hashOf("playground");
  }

  note({ page, player: { lane, pastMs } }: Session): void {
    // A played crash has a Timing panel too, but is not the visitor's cluster.
    if (isCrashesPlace(page.router.place)) return;
    this.#from = { hash: location.hash || hashOf("playground"), lane, pastMs };
  }

  /** Call it when another page has taken the place of the hundred crashes. Only the one that was left is restored. */
  end({ page, panels, player, stageLock }: Session): void {
    const from = this.#from;
    this.#from = null;
    if (from === null || from.hash !== (location.hash || hashOf("playground"))) return;
    // A link has been opened afresh by now, and its earlier run is still there only if it has the visitor's work.
    if (player.lane !== from.lane && player.runs.lanes.includes(from.lane)) {
      player.show(from.lane);
      stageLock.wake();
    }
    if (from.pastMs !== null) page.act(player.seek(from.pastMs));
    panels.showTiming();
  }
}

export const departure = new Departure();
