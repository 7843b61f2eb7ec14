// The free moves of a step, and which of them a position offers.

import type { MemberPosition, Position } from "./position.ts";

/** What lesson.txt can list after `moves`. A kind includes its repair: `crash` also offers a restart. */
export const MOVE_KINDS = [
  "crash",
  "isolate",
  "campaign",
  "write",
  "read",
  "serializable-read",
  "fail",
  "cut",
] as const;

export type MoveKind = typeof MOVE_KINDS[number];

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
}

/** One button. It keeps its place while its move changes between a failure and the repair. */
export interface Offer {
  readonly kind: MoveKind;
  readonly move: Move;
  readonly isPossible: boolean;
}

export function offersIn(position: Position, { kinds }: MoveRules): readonly Offer[] {
  return kinds.flatMap((kind): readonly Offer[] => {
    if (kind === "cut") return [toggle(kind, { target: "", isBroken: position.isLinkCut })];
    if (kind !== "fail") return position.members.map((member) => memberOffer(kind, member));
    return [...Map.groupBy(position.members, ({ site }) => site!)].map(([site, members]) =>
      toggle(kind, { target: site, isBroken: members.every(({ isRunning }) => !isRunning) })
    );
  });
}

function memberOffer(kind: Exclude<MoveKind, "fail" | "cut">, member: MemberPosition): Offer {
  const { name: target, isRunning, isIsolated, isLeader } = member;
  if (kind === "crash") return toggle(kind, { target, isBroken: !isRunning });
  if (kind === "isolate") {
    return { ...toggle(kind, { target, isBroken: isIsolated }), isPossible: isRunning || isIsolated };
  }
  const isPointless = kind === "campaign" && isLeader;
  return { kind, move: { verb: kind, target }, isPossible: isRunning && !isPointless };
}

function toggle(
  kind: keyof typeof REPAIRS,
  { target, isBroken }: { readonly target: string; readonly isBroken: boolean },
): Offer {
  return { kind, move: { verb: isBroken ? REPAIRS[kind] : kind, target }, isPossible: true };
}

/** The move that reverses a failure; null for any other move. */
export function repairOf({ verb, target }: Move): Move | null {
  return verb in REPAIRS ? { verb: REPAIRS[verb as keyof typeof REPAIRS], target } : null;
}
