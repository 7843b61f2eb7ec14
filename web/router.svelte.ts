// The address as state: components read the visitor's place from it; links and the Back button change it.

import { hashOf, type Place, placeOf, type RoomName } from "./router.ts";

export class Router {
  place: Place = $state.raw(placeOf(location.hash));
  /** The address that belongs to `place`. */
  #hash = location.hash;

  constructor() {
    addEventListener("hashchange", () => this.place = placeOf(this.#hash = location.hash));
  }

  /**
   * Whether the visitor is still at `place`. Whatever changes the address after a delay asks first, or it would undo their
   * step. The address changes some time before `hashchange` says so.
   */
  isAt(place: Place): boolean {
    return this.place === place && location.hash === this.#hash;
  }

  /** Enters a room. The Back button returns to the previous one. */
  go(room: RoomName, query?: URLSearchParams): void {
    location.hash = hashOf(room, query);
  }

  /**
   * Keeps the settings of a room in the address. This adds no step for the Back button, and the room is not notified of
   * its own change. Does nothing if the visitor has gone elsewhere in the meantime.
   */
  keepQuery(room: RoomName, query: URLSearchParams): void {
    if (this.place.room !== room || !this.isAt(this.place)) return;
    history.replaceState(history.state, "", hashOf(room, query, this.place.path));
    this.#hash = location.hash;
  }
}
