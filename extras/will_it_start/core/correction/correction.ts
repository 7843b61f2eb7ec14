// Finds an edit of the pasted text that corrects its earliest fault, wherever that is written. A correction needs
// evidence in the paste, and it is checked like a new paste: the start must get further, and no member may be worse off.

import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { type Check, checkPaste, repeatsName } from "../check.ts";
import type { FaultKind } from "../fault.ts";
import { linesAt } from "../marks.ts";
import { ADVERTISE_PEER, INITIAL_CLUSTER, type Member, textOf } from "../member/member.ts";
import { listedNameOf } from "../member/own_entry.ts";
import { isKnown } from "../paste/traced.ts";
import { withCopies } from "./copies.ts";
import { type Change, narrowEdits, settingEdits } from "./edits.ts";
import { changesServingCluster, getsFurther, isHarmless, newListeners } from "./harm.ts";
import type { Evidence, Proposal } from "./proposal.ts";
import { referenceEdits } from "./references.ts";
import { edited, editedOffsets } from "./text_edits.ts";
import { commonListProposal, valueProposals } from "./values.ts";
import { writingProposals } from "./writing.ts";

export interface Correction {
  /** The whole paste, corrected. */
  readonly text: string;
  /** The lines of the original on which it replaces something. */
  readonly oldLines: readonly number[];
  /** The lines of the corrected text that are changed or new. */
  readonly newLines: readonly number[];
  readonly evidence: Evidence;
  /** The URLs beyond loopback on which members would newly listen. */
  readonly newListeners: readonly string[];
  /** Whether a member that has already run would keep its old identity despite it. */
  readonly needsEmptyData: boolean;
  /** It changes a peer's URL in the list of a cluster that serves without that peer, and so may hold data. */
  readonly changesServingCluster: boolean;
}

/** One proposal for each of these members, to be applied together. */
type Plan = readonly { readonly member: Member; readonly proposal: Proposal }[];

export function correctionOf(
  text: string,
  check: Check,
  picked: SetupRelease | null = null,
): Correction | null {
  if (check.culprits.length === 0 || isOverriddenByData(check)) return null;
  // If the list repeats the name too, nothing shows the other name, and dropping an entry would lose a member.
  if (check.culprits.some((one) => repeatsName(one, check.members) && listedNameOf(one) === one.name)) {
    return null;
  }
  let best: Correction | null = null;
  let toBeat = check;
  const needsEmptyData = changesIdentity(check);
  for (const plan of plansFor(text, check)) {
    const carriedOut = carryOut(plan, { text, check, picked });
    if (carriedOut === null) continue;
    const { corrected, edits, after } = carriedOut;
    if (!isHarmless(check, after) || !getsFurther(toBeat, after)) continue;
    best = {
      text: corrected,
      oldLines: linesAt(text, edits.filter(({ from, to }) => from < to).map(({ from }) => from)),
      newLines: linesAt(corrected, editedOffsets(edits)),
      evidence: plan[0]!.proposal.evidence,
      newListeners: newListeners(check, after),
      needsEmptyData,
      changesServingCluster: changesServingCluster(check, after),
    };
    toBeat = after;
    if (after.culprits.length === 0) break;
  }
  return best;
}

/**
 * Whether nothing is left to correct or to confirm.
 * @param after is the check of the corrected text.
 */
export function isComplete({ evidence }: Correction, after: Check): boolean {
  return after.outcome === "forms" && after.culprits.length === 0 && after.clue === null &&
    evidence !== "eitherName";
}

/** A member that ran with one of these has stored another cluster, or another URL for itself. */
const IDENTITY_FAULTS: readonly FaultKind[] = [
  "cut",
  "urlNotListed",
  "urlTwice",
  "noList",
  "notExisting",
  "token",
  "list",
  "misplacedPeer",
  "loopbackUrl",
  "noRoute",
];

export function changesIdentity(check: Check): boolean {
  return !isOverriddenByData(check) &&
    check.culprits.some(({ fault }) => IDENTITY_FAULTS.includes(fault!.kind));
}

function isOverriddenByData({ culprits }: Check): boolean {
  return culprits.some(({ doubt }) => doubt?.kind === "data");
}

function plansFor(text: string, check: Check): Plan[] {
  const { culprits, members, release } = check;
  const proposalsByCulprit = culprits.map((member) => [
    ...writingProposals({ text, member, release }),
    ...valueProposals(member, check),
  ]);
  // The culprits have the same kind of fault, and so the same number of proposals. Plan n takes each one's nth.
  const culpritPlans = proposalsByCulprit[0]!.map((_, planIndex) =>
    culprits.map((member, index) => ({ member, proposal: proposalsByCulprit[index]![planIndex]! }))
  );
  const commonList = commonListProposal(check);
  const commonListPlan = members.map((member) => ({ member, proposal: commonList }));
  return [...culpritPlans, commonListPlan];
}

interface Original {
  readonly text: string;
  readonly check: Check;
  readonly picked: SetupRelease | null;
}

/** Returns null unless the edited text gives every member exactly the values of the plan. */
function carryOut(plan: Plan, { text, check, picked }: Original) {
  const changes = changesOf(plan, check);
  const direct = plan.flatMap(({ proposal }) => proposal.edits ?? []);
  const [narrow, whole] = [narrowEdits, settingEdits].map((editsFor) => {
    const edits = changes.map((change) => editsFor(text, change));
    return edits.every((some) => some !== null) ? edits.flat() : null;
  });
  const commands = check.culprits.map(({ launch }) => launch.span);
  // A variable that another setting needs as it is cannot change, so the use of another one is tried next.
  const ways = narrow ? [narrow, ...referenceEdits(text, narrow, commands), ...whole ? [whole] : []] : [];
  for (const valueEdits of ways) {
    const edits = [...direct, ...valueEdits];
    const corrected = edited(text, edits);
    if (corrected === null || corrected === text) continue;
    const after = checkPaste(corrected, picked);
    if (isAsPlanned(changes, { before: check, after })) return { corrected, edits, after };
  }
  return null;
}

function changesOf(plan: Plan, { members }: Check): Change[] {
  const proposed = plan.flatMap(({ member, proposal: { values = {} } }) =>
    Object.entries(values).map(([flag, value]) => ({ member, flag, value }))
  );
  // An open value is neither copied nor overwritten.
  const isOpen = ({ member, flag, value }: Change) => !isKnown(value + textOf(member, flag));
  return withCopies(proposed.filter((change) => !isOpen(change)), members).filter((change) =>
    !isOpen(change)
  );
}

/** A variable may feed more settings than were meant to change. A name, list or peer URL changes only as planned. */
function isAsPlanned(
  changes: readonly Change[],
  { before, after }: { before: Check; after: Check },
): boolean {
  if (changes.length === 0) return true;
  return before.members.every((member, index) => {
    const corrected = after.members[index];
    const planned = changes.filter((change) => change.member === member);
    const unchanged = IDENTITY_FLAGS.filter((flag) => planned.every((change) => change.flag !== flag))
      .map((flag) => ({ flag, value: textOf(member, flag) }));
    return corrected &&
      [...planned, ...unchanged].every(({ flag, value }) => textOf(corrected, flag) === value);
  });
}

const IDENTITY_FLAGS = ["name", INITIAL_CLUSTER, ADVERTISE_PEER];
