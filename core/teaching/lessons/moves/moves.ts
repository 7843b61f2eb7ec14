// The moves that a lesson step can let the reader choose freely, such as crashing a member or starting an election,
// and which of them are possible in a given state of the cluster.

import type { MemberPosition, Position } from "./position.ts";

/** What lesson.txt can list after `moves`. A kind includes its repair: `crash` also offers a restart. */
export const MOVE_KINDS = [
  "crash",
  "isolate",
  "drop-incoming",
  "drop-outgoing",
  "campaign",
  "write",
  "read",
  "serializable-read",
  "fail",
  "cut",
] as const;

export type MoveKind = typeof MOVE_KINDS[number];

/** Each failure, and the verb that reverses it. `fail` stops a whole site, and `cut` the link between two sites. */
export const REPAIRS = { crash: "restart", isolate: "rejoin", fail: "repair", cut: "mend" } as const;

export type Verb = MoveKind | typeof REPAIRS[keyof typeof REPAIRS];

export interface Move {
  readonly verb: Verb;
  /** A member's name, a site's for `fail` and `repair`, or empty for the link between two sites. */
  readonly target: string;
}

export interface MoveRules {
  readonly kinds: readonly MoveKind[];
  /** A client tries a write after each move. */
  readonly writesAfterMove: boolean;
  /** Each failure first repairs the one before it. */
  readonly isOneFailure: boolean;
  /** Each move is made on a new copy of the step's cluster. */
  readonly isFromStart: boolean;
}

/** One button. It keeps its place while its move changes between a failure and the repair. */
export interface Offer {
  readonly kind: MoveKind;
  readonly move: Move;
  readonly isPossible: boolean;
}

/** Whether a client makes this move, through the member that is its target. */
export function isRequest(verb: Verb): boolean {
  return verb === "write" || verb === "read" || verb === "serializable-read";
}

export function offersIn(position: Position, { kinds }: MoveRules): readonly Offer[] {
  return kinds.flatMap((kind): readonly Offer[] => {
    if (kind === "cut") return [failureOrRepair(kind, { target: "", isBroken: position.isLinkCut })];
    if (kind === "fail") return siteOffers(position);
    return position.members.map((member) => memberOffer(kind, member));
  });
}

function siteOffers({ members }: Position): readonly Offer[] {
  const membersBySite = Map.groupBy(members, ({ site }) => site!);
  return [...membersBySite].map(([site, siteMembers]) => {
    const isDown = siteMembers.every(({ isRunning }) => !isRunning);
    return failureOrRepair("fail", { target: site, isBroken: isDown });
  });
}

function memberOffer(kind: Exclude<MoveKind, "fail" | "cut">, member: MemberPosition): Offer {
  const { name: target, isRunning, isIsolated, isLeader } = member;
  if (kind === "crash") return failureOrRepair(kind, { target, isBroken: !isRunning });
  if (kind === "isolate") {
    const offer = failureOrRepair(kind, { target, isBroken: isIsolated });
    return { ...offer, isPossible: isRunning || isIsolated };
  }
  const isPointless = kind === "campaign" && isLeader;
  return { kind, move: { verb: kind, target }, isPossible: isRunning && !isPointless };
}

function failureOrRepair(
  kind: keyof typeof REPAIRS,
  { target, isBroken }: { readonly target: string; readonly isBroken: boolean },
): Offer {
  return { kind, move: { verb: isBroken ? REPAIRS[kind] : kind, target }, isPossible: true };
}

/** The move that reverses a failure; null for any other move. */
export function repairOf({ verb, target }: Move): Move | null {
  return verb in REPAIRS ? { verb: REPAIRS[verb as keyof typeof REPAIRS], target } : null;
}
