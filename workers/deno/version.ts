// The versions of a member: the etcd release of its API, and Flotilla's own.

import { isNewer } from "#core/base/versions.ts";
import type { Release } from "#core/member/release.ts";
import packageJson from "../../package.json" with { type: "json" };

export const FLOTILLA_VERSION: string = packageJson.version;

export interface Versions {
  readonly release: Release;
  /** Null until the members have agreed on one. */
  readonly clusterVersion: string | null;
}

/** For the live view, where the trace is served. */
interface Watching {
  /** The path of the live trace. */
  readonly trace?: string;
  /** A person has started the member, so advice about systemd does not apply. */
  readonly byHand?: boolean;
}

/** Body of GET /version: etcd's fields, then Flotilla's. */
export function versionJson({ release, clusterVersion }: Versions, watching: Watching = {}): string {
  return JSON.stringify({
    etcdserver: release.version,
    etcdcluster: clusterVersion ?? "not_decided",
    ...(isNewer(release.version, "3.5") ? { storage: clusterVersion ?? "unknown" } : {}),
    flotilla: FLOTILLA_VERSION,
    ...watching,
  });
}
