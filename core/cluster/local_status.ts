// What `cluster start` reports about its processes, to `cluster run status --json` and to its page. Links
// name their members.

import type { ClusterCommand } from "./actions/actions.ts";
import type { LinkCut, LinkFault } from "./network/links.ts";
import type { SiteLayout } from "./sites/sites.ts";

/** What the runner knows without asking its members. */
export interface ProcessStatus {
  readonly members: readonly {
    readonly name: string;
    readonly site: string;
    readonly clientUrl: string;
    readonly running: boolean;
    readonly paused: boolean;
    readonly isLearner: boolean;
    readonly process: string;
    /** It is listed in a Procfile's cluster, but none of that file's processes is known to run it. */
    readonly isExternal?: boolean;
  }[];
  readonly cuts: readonly LinkCut[];
  /** Injected delays, in addition to the round trips between sites. */
  readonly delays: readonly LinkFault[];
  readonly layout: SiteLayout;
  /** The runner has configured the members itself, and cuts or delays their links in relays. */
  readonly hasRelays: boolean;
}

export interface LocalStatus extends ProcessStatus {
  readonly leader: string | null;
  /** The name that an added member gets if its ports are free; null if none can be added. */
  readonly nextName: string | null;
  /** The members that have lost their data. They stay down until they are replaced. */
  readonly wiped: readonly string[];
  /** The members that were added by hand and have no relay: their names or, until they start, their IDs. */
  readonly unmanaged: readonly string[];
  /** The members that run, but lack committed entries. Only `cluster run status` asks for it. */
  readonly catchingUp?: readonly {
    readonly member: string;
    readonly applied: number | null;
    readonly committed: number;
  }[];
  /** The members run in terminals of their own, and apply partitions and delays themselves. */
  readonly isByHand?: boolean;
  /** No member has sent its member list yet, so `members` may lack some, and no quorum can be counted. */
  readonly lacksMemberList?: boolean;
  /** A member on this machine applies partitions and delays itself. */
  readonly holdsFaults?: boolean;
  /** For the live view: when the relays last cut or mended a link, in milliseconds since 1970. */
  readonly cutAtMs?: number | undefined;
  /** For `cluster view`: the client URLs that the user gave, or that of the member that it has found. */
  readonly endpoints?: readonly string[];
  /** For `cluster view`: the members that were listed last. */
  readonly knownMembers?: readonly KnownMember[];
  /** For the live view of real etcd: by each client URL, the URL at which the runner answers for that member. */
  readonly bridges?: Readonly<Record<string, string>>;
}

/** A member that was seen earlier. By now, its client URL may be another's. */
export interface KnownMember {
  /** In hex, without leading zeros. */
  readonly id: string;
  readonly endpoint: string;
}

export type LocalCommand =
  | Exclude<ClusterCommand, { readonly kind: "add" }>
  | { readonly kind: "add"; readonly learner: boolean; readonly site?: string };

export type LocalChange = Extract<LocalCommand, { readonly kind: "add" | "promote" | "remove" }>;

export function isMembershipChange(command: LocalCommand): command is LocalChange {
  return ["add", "promote", "remove"].includes(command.kind);
}

/** The actions that the page may ask for. */
export const PROCESS_ACTIONS = ["crash", "restart", "pause", "resume"];
/** The only actions on members that were started by hand. */
export const LINK_ACTIONS = ["cut", "mend", "cutBoth", "mendBoth", "heal", "slowNetwork"];
/** The actions that need members which the runner has configured itself. */
export const RELAY_ACTIONS = [
  ...LINK_ACTIONS,
  "wipe",
  "add",
  "promote",
  "remove",
  "move",
];
/** The fields of those actions that name a member. */
export const MEMBER_FIELDS = ["member", "a", "b", "from", "to"];

/**
 * 2379 and 12380, 22379 and 22380, and so on. Ports end at 65535, so the seventh member gets 12479 and 12480.
 */
export function tutorialPorts(place: number): [client: number, peer: number] {
  const peer = 10_000 * (1 + place % 6) + (place < 6 ? 2380 : 2480);
  return [place === 0 ? 2379 : peer - 1, peer];
}
