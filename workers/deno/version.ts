// The versions of a member: the etcd release of its API, and Flotilla's own.

import { utf8 } from "#core/base/bytes.ts";
import { crc32c } from "#core/base/crc32c.ts";
import { type MemberId, shortId } from "#core/base/ids.ts";
import { isNewer } from "#core/base/versions.ts";
import type { Release } from "#core/member/release.ts";
import packageJson from "../../package.json" with { type: "json" };

export const FLOTILLA_VERSION: string = packageJson.version;

export interface Versions {
  readonly release: Release;
  /** Null until the members have agreed on one. */
  readonly clusterVersion: string | null;
}

/** Tells a member's data from that of an earlier member with the same ID. */
export interface DataIdentity {
  /** In hex, as etcdctl prints it. */
  readonly member: string;
  readonly id: string;
}

/** For the live view. */
interface Watching {
  readonly data?: DataIdentity | undefined;
  /** The path of the live trace, where it is served. */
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

/** @param createdAtMs of the data directory. Clients need only to see it change. */
export function dataIdentityOf(member: MemberId, createdAtMs: number): DataIdentity {
  return { member: shortId(member), id: crc32c(utf8(String(createdAtMs))).toString(16) };
}
