// The facts that the stage shows, and the words that it draws for them. All texts are already translated.

import type { OperationOutcome } from "#core/cluster/verification/history.ts";
import type { Area, RingLayout, StageForm } from "#web/kit/geometry/ring_layout.ts";
import type { WallCurve } from "#web/kit/geometry/wall.ts";
import type { Segment, Size } from "../geometry/room.ts";

/** One statement in several lengths, the longest first. A role may have several lines. */
export type Wordings = readonly string[];

/** Members are given by their index. */
export interface StageFacts {
  readonly members: readonly MemberFacts[];
  readonly links?: readonly LinkFacts[];
  readonly requests?: readonly RequestFacts[];
  readonly clients?: readonly ClientFacts[];
  /** The oldest first. */
  readonly messages?: readonly MessageFacts[];
  readonly quorum?: { readonly text: string; readonly members: readonly number[] } | null;
}

export interface MemberFacts {
  readonly name: string;
  readonly role: Wordings;
  readonly standing: "leader" | "follower" | "other";
  readonly isRemoved?: boolean;
  readonly faults?: readonly Wordings[];
  /** One sign for all its faults: "3 faults". */
  readonly faultCount?: string;
  readonly vote?: Wordings | null;
  /** The most important first. */
  readonly notes?: readonly string[];
  /** Its applied value, and the label of its copy of the newest write. */
  readonly value?: { readonly whole: string; readonly wordings: Wordings } | null;
  readonly copy?: string | null;
  /** The box of its clients, if it has any. */
  readonly clients?: { readonly rowCount: number; readonly isTroubled: boolean } | undefined;
}

export interface LinkFacts {
  readonly a: number;
  readonly b: number;
  readonly wordings: Wordings;
  /** Set if the link's wall is its sign, and the word only names it. */
  readonly wall: Segment | null;
}

export interface RequestFacts {
  readonly member: number;
  readonly what: Wordings;
  readonly answer: Wordings;
  readonly outcome: OperationOutcome;
  readonly isStale: boolean;
}

export interface ClientFacts {
  readonly who: "you" | "shell" | "load" | "proxy";
  readonly caption: string;
}

/** Identical messages from one sender. */
export interface MessageFacts {
  readonly sender: number;
  readonly kind: string;
  readonly wordings: Wordings;
}

/** What is drawn under the words. */
export interface Ground extends Size {
  readonly form: StageForm;
  readonly layout: RingLayout;
  readonly walls?: readonly WallCurve[];
  /** The walls of single links. */
  readonly shortWalls?: readonly Segment[];
  readonly sites?: SiteGround | null;
}

export interface SiteGround {
  readonly headHeight: number;
  readonly boxes: readonly { readonly area: Area; readonly title: Wordings }[];
  readonly trunks: readonly (Segment & {
    /** Half its width. */
    readonly reach: number;
    readonly wall: Segment | null;
    readonly label: string | null;
    /** The leader waits for this round trip. */
    readonly isAwaited: boolean;
  })[];
}

/**
 * The rank of each kind of word. A word with no free position may displace words with a higher number,
 * which are then omitted.
 */
export const RANKS = {
  name: 0,
  site: 0,
  fault: 1,
  leader: 2,
  vote: 2,
  role: 3,
  value: 3,
  clients: 3,
  request: 4,
  client: 4,
  copy: 5,
  caption: 5,
  note: 5,
  trip: 5,
  cut: 5,
  quorum: 5,
  // A message passes quickly, so whatever it displaced would blink.
  follower: 6,
  message: 7,
} as const;

export type WordKind = keyof typeof RANKS;

export interface Line {
  readonly text: string;
  readonly fontSize: number;
  /** A "sign" is light text on a dark plate. */
  readonly style: "strong" | "plain" | "quiet" | "sign";
}

/** The width of a text in pixels. */
export type MeasureText = (text: string, font: { readonly size: number; readonly isBold: boolean }) => number;

/** Stacked lines of text, and their size including the frame. */
export interface Block extends Size {
  readonly lines: readonly (Line & Size)[];
}

export interface Word {
  readonly key: string;
  readonly kind: WordKind;
  /** The member that it is about; null for a link, a site or a client. */
  readonly member: number | null;
  readonly box: Area;
  readonly lines: Block["lines"];
  /** Connects a distant word to its subject. */
  readonly lead: Segment | null;
  /** A request's outcome, a message's kind, a whole value, "removed" for a name, or "count" for a small box. */
  readonly detail: string | null;
}
