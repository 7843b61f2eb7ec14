// Writes the caption that tells the reader of a lesson what their latest move did, and why. The facts come from the
// lines that the move added to the account, the event list that the page shows as "What happened".

import type { ElectionLine, Line, Parts } from "#core/cluster/account/lines.ts";
import type { AttemptState, Report } from "#core/teaching/lessons/course/attempt.ts";
import type { Move } from "#core/teaching/lessons/moves/moves.ts";
import { holds, type Position } from "#core/teaching/lessons/moves/position.ts";
import type { Phrasing } from "#web/watch/text/account/phrasing.ts";
import { plain } from "#web/text/rich.ts";
import type { MoveStrings } from "./en.ts";
import { type VoteLabel, voteLabelOf } from "./votes.ts";

/** Sentences: first the result, and then its reasons. */
export type Explanation = readonly string[];

/** The texts in the reader's language. `words` phrases the account's lines, and `names` names members. */
interface Wording extends Pick<Phrasing, "words" | "names"> {
  readonly text: MoveStrings;
}

/** What the sentences are made from: the attempt after a move, and the texts. */
interface Context extends Wording {
  readonly state: AttemptState;
}

export function explain(state: AttemptState, wording: Wording): Explanation {
  const { report } = state;
  if (report === null) return [];
  const context = { ...wording, state };
  const explanation = explainTurn(report, context);
  if (state.stage !== "reached" && state.stage !== "sizeDone") return explanation;
  // The achievement replaces the bare result. An impossible goal ends on a vote, which stays its reason.
  return [achievementOf(context), ...explanation.slice(state.isImpossible ? 0 : 1)];
}

function achievementOf({ state, text: { solved } }: Context): string {
  const { members } = state.position;
  const running = members.filter(({ isRunning }) => isRunning);
  switch (state.goal) {
    case "open-entry-erased":
      return solved.erased(state.write!.label);
    case "committed-gone":
      return solved.impossible(state.write!.label);
    case "stale-read":
      return solved.stale(state.staleRead!);
    case "write-fails":
      return solved.crashes(members.length - running.length, members.length);
    case "stops-without":
      return solved.site(state.report!.move!.target);
    case "down-with-majority": {
      const alone = running.filter(({ isIsolated }) => isIsolated).map(() => 1);
      const groups = [running.length - alone.length, ...alone].filter((size) => size > 0);
      return solved.scattered(running.length, groups);
    }
    case "outage-by-one-cut":
      return solved.outage(Math.floor(state.outageMs));
  }
}

function explainTurn(report: Report, context: Context): Explanation {
  const { state, text } = context;
  if (report.ballot !== null) return explainVote(report.ballot, context);
  if (state.write !== null) return explainWriteToErase(report, context);
  const action = describeMove(report.move!, context);
  if (state.goal === "outage-by-one-cut") {
    return [text.outage(Math.floor(state.outageMs)), action!, ...sideEffectsIn(report, context)];
  }
  const response = report.lines.find(({ request }) => request !== undefined);
  if (response === undefined) return [action!, ...sideEffectsIn(report, context)];

  const [result, ...reasons] = explainResponse(response, context);
  // A missing quorum is reason enough for a failure. A success can need an election first.
  const sideEffects = response.outcome.kind === "failed" ? [] : sideEffectsIn(report, context);
  const isRepairDue = state.repair !== null && state.stage === "open";
  const warning = isRepairDue ? text.repairsFirst : null;
  return [result!, action, ...sideEffects, ...reasons, warning].filter((sentence) => sentence !== null);
}

function explainVote(ballot: ElectionLine, context: Context): Explanation {
  const { state, words, names, text } = context;
  const election = ballot.outcome;
  const { tally } = election;
  const candidate = names.one(election.member);
  const isWon = election.result.kind === "won";
  const votersWith = (label: VoteLabel) => {
    const answers = tally.parts.filter((answer) => voteLabelOf(answer, election) === label);
    return answers.map(({ member }) => member);
  };

  // With its clock stopped, a candidate without a majority never times out, so its election is told as lost.
  const ended = isWon ? election : { ...election, result: { kind: "lost" } } as const;
  const result = words.line({ ...ballot, outcome: ended }, names);
  const sentences = [plain(result)];
  for (const why of ["longer", "laterTerm"] as const) {
    const voters = votersWith(why);
    if (voters.length > 0) sentences.push(text.refused(names.all(voters), { candidate, why }));
  }
  if (isWon) {
    const hasLateVotes = tally.parts.some(({ kind }) => kind === "replyLate");
    if (hasLateVotes) sentences.push(text.notNeeded);
    return [...sentences, text.sendsNext(candidate)];
  }

  const silent = votersWith("silent");
  if (state.isRefusal && state.isImpossible) {
    const write = state.write!;
    const lacking = state.position.members.filter((member) => !holds(member, write));
    sentences.push(text.lacking({ write: write.label, count: lacking.length, needed: tally.needed! }));
  } else if (silent.length > 0) {
    sentences.push(text.unreached(names.all(silent)));
  }
  return [...sentences, ...sideEffectsIn(state.report!, context)];
}

/** What became of the write that the reader is to erase. */
function explainWriteToErase(report: Report, context: Context): Explanation {
  const { state, names, text } = context;
  const { members } = state.position;
  const write = state.write!;
  // An isolated leader of an earlier term may not have stepped down yet.
  const leaders = members.filter(({ isLeader }) => isLeader);
  const [newestLeader] = leaders.toSorted((a, b) => b.term - a.term);
  if (state.stage === "outOfReach") {
    return [text.outOfReach(write.label), text.committedBy(newestLeader!.name)];
  }

  const action = report.move ? describeMove(report.move, context)! : text.sent(newestLeader!.name);
  const sideEffects = sideEffectsIn(report, context);
  const holders = members.filter((member) => holds(member, write)).map(({ id }) => id);
  if (holders.length === 0) return [text.erased(write.label), action, ...sideEffects];
  return [action, ...sideEffects, text.copies(write.label, names.all(holders))];
}

/** How a client's read or write ended. */
function explainResponse(line: Line, { state, words, names, text }: Context): Explanation {
  const { outcome } = line;
  const { summary } = line.request!;
  if (outcome.kind === "committed" && summary.kind === "put") {
    const { count, parts } = outcome.commit!.tally;
    const sentences = [text.written(`${summary.key}=${summary.value}`), text.committed(count, parts.length)];
    const site = onlySiteThatStored(parts, state.position);
    return site ? [...sentences, text.ownQuorum(site)] : sentences;
  }
  if (outcome.kind === "failed" && outcome.progress.kind === "noLeader") {
    const { member, tally } = outcome.progress;
    const counts = { count: tally.count, all: tally.parts.length, needed: tally.needed! };
    const timedOut = summary.kind === "read" ? text.timedOut.read : text.timedOut.write;
    return [timedOut, text.noQuorum(names.one(member), counts)];
  }
  const { verb, target } = state.report!.move!;
  const lineText = plain(words.line(line, names));
  if (verb === "serializable-read") return [lineText, text.ownStore(target)];
  return [lineText, words.why(outcome, names)];
}

/** The site of the members that stored an entry, if they are all at one. */
function onlySiteThatStored(answers: Parts, { members }: Position): string | null {
  const stored = answers.filter(({ kind }) => kind === "stored");
  const sites = new Set(stored.map(({ member }) => members.find(({ id }) => id === member)!.site));
  const [site = null] = sites;
  return sites.size === 1 ? site : null;
}

/** Null for a campaign or a request, which has a line of its own in the account. */
function describeMove({ verb, target }: Move, { state, words, names, text }: Context): string | null {
  switch (verb) {
    case "crash":
    case "restart":
    case "isolate": {
      const { id } = state.position.members.find(({ name }) => name === target)!;
      return words.heading({ kind: verb, members: [id], leader: null }, names);
    }
    case "drop-incoming":
    case "drop-outgoing":
    case "rejoin":
    case "fail":
    case "repair":
    case "cut":
    case "mend":
      return text.done[verb](target);
    default:
      return null;
  }
}

/** The changes of leader and the overwritten entries. */
function sideEffectsIn({ lines, ballot }: Report, { words, names }: Wording): readonly string[] {
  const isSideEffect = ({ outcome }: Line) => {
    // After a campaign, the election is the result and not a side effect.
    if (outcome.kind === "election") return ballot === null && outcome.result.kind === "won";
    return outcome.kind === "stepDown" || outcome.kind === "discard";
  };
  return lines.filter(isSideEffect).map((line) => plain(words.line(line, names)));
}
