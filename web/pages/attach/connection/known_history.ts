// Notices that the cluster was started over. With the same flags, the new cluster has the old one's IDs. But on the
// same data, a member's term never falls, and no member leads one term twice. (Raft §5.1, §5.2)

import type { EndpointReading } from "./attached_nodes.ts";
import type { HexId, Status } from "./responses.ts";

/** The furthest that the member at an endpoint has been seen. */
interface Mark {
  readonly memberId: HexId;
  readonly term: number;
  readonly index: number;
}

export class KnownHistory {
  readonly #marks = new Map<string, Mark>();

  /**
   * A single member may have been started in the wrong folder, so none of the others may continue the old history.
   * @returns whether the members that respond belong to a new cluster.
   */
  isStartedOver(readings: readonly EndpointReading[], clusterId: HexId | null): boolean {
    const verdicts = readings.flatMap(({ answers, endpoint, status }) =>
      answers ? this.#judge(endpoint, status!, clusterId) : []
    );
    return verdicts.includes("new") && !verdicts.includes("continues");
  }

  #judge(endpoint: string, status: Status, clusterId: HexId | null): "new" | "continues" | "unknown" {
    const { header: { memberId }, term, index, leader } = status;
    const mark = this.#marks.get(endpoint);
    if (status.header.clusterId !== clusterId) return mark === undefined ? "unknown" : "new";
    const isSame = mark?.memberId === memberId;
    if (isSame && (term < mark.term || index < mark.index)) {
      // A member that restarts on its own data may report a lower index for a moment.
      return leader !== null && (term < mark.term || (term === mark.term && leader === memberId))
        ? "new"
        : "unknown";
    }
    this.#marks.set(endpoint, { memberId, term, index });
    return isSame ? "continues" : "unknown";
  }
}
