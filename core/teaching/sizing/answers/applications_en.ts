// What the sheet says about each application. applications_zh.ts has the same shape.

import { listed } from "#core/base/language.ts";
import type { ApplicationName } from "../model/application.ts";

export interface ApplicationWords {
  /** The head of its column. */
  readonly name: string;
  /** @param isSiteLost then it holds only for the other sites. */
  readonly none: (isSiteLost: boolean) => string;
  readonly pause: (isSiteLost: boolean) => string;
  /** @param sites empty if it can happen anywhere. */
  readonly harm: (sites: readonly string[]) => string;
  readonly stop: string;
  /** The setting that lets it ride out a pause. */
  readonly limit: (seconds: number) => string;
  /** What to set, for a limit of at least this. */
  readonly raise: (seconds: number) => string;
  /** @param bridge a site that reaches both ends of the broken link. */
  readonly cutOff: (bridge: string | null) => string;
}

/** gRPC notices a silent member after 13 s at best, and a renewal may be a third of the TTL old by then. */
export function ttlFor(pauseSeconds: number): number {
  return Math.max(30, 2 * pauseSeconds);
}

const inSites = (sites: readonly string[]) => sites.length > 0 ? ` in ${listed(sites, "or")}` : "";
const noEffect = (isSiteLost: boolean) => isSiteLost ? "no effect elsewhere" : "no effect";
const ridesOut = (isSiteLost: boolean) => isSiteLost ? "other sites ride it out" : "rides it out";
const keepAlive = (seconds: number) =>
  `A client keeps waiting for a silent member. Use a TTL of ${
    ttlFor(seconds)
  } s, with \`DialKeepAliveTime\` 10 s and \`DialKeepAliveTimeout\` 3 s.`;

export const APPLICATIONS_EN: Readonly<Record<ApplicationName, ApplicationWords>> = {
  kubernetes: {
    name: "Kubernetes",
    none: () => "writes continue",
    pause: () => "within the renew deadline",
    harm: (sites) => `controllers${inSites(sites)} can lose their leases`,
    stop: "nothing is scheduled",
    limit: (seconds) => `Controllers allow ${seconds} s, their \`--leader-elect-renew-deadline\`.`,
    raise: (seconds) =>
      `Raise \`--leader-elect-renew-deadline\` to ${seconds} s, and the lease duration above that.`,
    cutOff: (bridge) =>
      `That takes a cut longer than \`--leader-elect-renew-deadline\`. ${
        bridge === null
          ? "Run controllers in both sites."
          : `\`etcdctl move-leader\` to ${bridge} restores writes.`
      }`,
  },
  patroni: {
    name: "Patroni",
    none: noEffect,
    pause: ridesOut,
    harm: (sites) => `a primary${inSites(sites)} can be demoted`,
    stop: "every primary is demoted",
    limit: (seconds) =>
      `Patroni rides that out without a failover. Keep \`retry_timeout\` at ${seconds} s or more.`,
    raise: (seconds) =>
      `Patroni divides \`retry_timeout\` among the members. Raise it to ${seconds} s, and \`ttl\` to ${
        2 * seconds + 10
      } s.`,
    cutOff: () =>
      "A longer `retry_timeout` rides out longer cuts. A member in a third site lets Patroni go around them.",
  },
  discovery: {
    name: "Registry",
    none: noEffect,
    pause: ridesOut,
    harm: () => "registrations can expire",
    stop: "the list freezes",
    limit: keepAlive,
    raise: keepAlive,
    cutOff: (bridge) =>
      bridge === null
        ? "Only a TTL longer than the cut prevents that, or a member in a third site."
        : keepAlive(0),
  },
};
