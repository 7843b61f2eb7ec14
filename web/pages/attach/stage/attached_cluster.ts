// Adapts an attached cluster to the stage. Actions work only through `cluster start` or `cluster view`.

import { Failure } from "#core/base/reason.ts";
import type { ClusterCommand } from "#core/cluster/actions/actions.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { TAB_REASONS } from "#workers/browser/reasons.ts";
import { ShownCluster } from "#web/watch/player/shown_cluster.ts";
import type { LocalControl } from "../connection/local_control.svelte.ts";

export class AttachedCluster extends ShownCluster {
  frame: ClusterFrame;

  constructor(first: ClusterFrame, control: () => LocalControl | null) {
    super();
    this.frame = first;
    this.act = (command: ClusterCommand) =>
      control()?.act(command, this.frame) ?? Promise.reject(this.refusal());
  }

  show(frame: ClusterFrame): void {
    this.frame = frame;
    this.notify();
  }

  now(): number {
    return Date.now();
  }

  protected refusal(): Error {
    return new Failure(TAB_REASONS.needsSimulator());
  }
}
