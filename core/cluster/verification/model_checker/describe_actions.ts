// Describes a counterexample in words. The search renames the members in every state, so their names change
// from action to action. Here the actions are repeated from the initial state with fixed names.

import type { Message } from "#core/member/raft/mod.ts";
import { FIRST_MESSAGE, INPUT, type StateTable } from "./state_table.ts";
import { memberName } from "./global_history.ts";
import { entryText } from "./member_step.ts";
import { type Action, canonical, initialState, successorOf } from "./model_state.ts";

/** @param actions those of the search, each with the names of the canonical state that it starts from. */
export function describeActions(
  table: StateTable,
  actions: readonly Action[],
  usesSymmetry: boolean,
): readonly string[] {
  let state = initialState(table);
  return actions.map((action) => {
    const here = canonical(table, state, usesSymmetry);
    const real = renamed(table, action, inverse(table, here.renaming));
    const successor = successorOf(table, state, real, () => false);
    if (successor.kind === "state") state = successor.state;
    return describeAction(table, real);
  });
}

function renamed(table: StateTable, { place, input, stays }: Action, renaming: number): Action {
  return {
    place: table.renamings[renaming]![place]!,
    input: input < FIRST_MESSAGE
      ? input
      : FIRST_MESSAGE + table.renamedMessage(input - FIRST_MESSAGE, renaming),
    stays,
  };
}

function inverse(table: StateTable, renaming: number): number {
  const to = table.renamings[renaming]!;
  return table.renamings.findIndex((back) => to.every((place, from) => back[place] === from));
}

const PLAIN: ReadonlyMap<number, string> = new Map([
  [INPUT.campaign, "campaigns"],
  [INPUT.beat, "sends a heartbeat"],
  [INPUT.written, "has its write on disk"],
  [INPUT.crash, "crashes and starts again"],
  [INPUT.compact, "takes a snapshot and cuts its log"],
]);

function describeAction(table: StateTable, { place, input, stays }: Action): string {
  const who = memberName(place);
  if (input < INPUT.propose) return `${who} ${PLAIN.get(input)}`;
  if (input < FIRST_MESSAGE) {
    return `${who} is asked for "${String.fromCharCode(97 + input - INPUT.propose)}"`;
  }
  const message = table.message(input - FIRST_MESSAGE);
  const from = memberName(table.route(input - FIRST_MESSAGE).from);
  return `${who} receives from ${from}: ${describe(message)}${stays ? ", which comes once more" : ""}`;
}

function describe({ kind, term, index, logTerm, entries, commit, reject, snapshot }: Message): string {
  switch (kind) {
    case "vote":
      return `vote in term ${term}, log ends at ${logTerm}/${index}`;
    case "append":
      return `append of term ${term} after ${logTerm}/${index}: [${
        entries.map(entryText).join(" ")
      }], commit ${commit}`;
    case "appendReply":
      return `append of term ${term} ${reject ? `refused at ${index}` : `acknowledged to ${index}`}`;
    case "snapshot":
      return `snapshot at ${snapshot?.meta.index} of term ${term}`;
    case "heartbeat":
      return `heartbeat of term ${term}, commit ${commit}`;
    default:
      return `${kind} of term ${term}${reject ? ", no" : ""}`;
  }
}
