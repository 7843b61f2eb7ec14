// The result of the latest free move, and its reasons. All of them come from that move's lines in "What happened".

import type { ElectionLine, Line } from "#core/cluster/account/lines.ts";
import type { AttemptState, Report } from "#core/teaching/lessons/moves/attempt.ts";
import type { Move } from "#core/teaching/lessons/moves/moves.ts";
import { holds, type Position } from "#core/teaching/lessons/moves/position.ts";
import type { Phrasing } from "#web/watch/account/phrasing.ts";
import { plain } from "#web/text/rich.ts";
import type { MoveStrings } from "./en.ts";
import { type VoteLabel, voteLabelOf } from "./votes.ts";

/** The result, and then its reasons. */
export type Explanation = readonly string[];

interface Voice extends Pick<Phrasing, "words" | "names"> {
  readonly text: MoveStrings;
}

export function explain(state: AttemptState, voice: Voice): Explanation {
  const { report, position } = state;
  if (report === null) return [];
  if (report.ballot !== null) return explainVote(report.ballot, state, voice);
  if (state.write !== null) return explainFate(report, state, voice);
  const action = actionOf(report.move!, position, voice);
  const response = report.lines.find(({ request }) => request !== undefined);
  if (response === undefined) return [action!, ...newsIn(report, voice)];

  const [result, ...reasons] = explainResponse(response, position, voice);
  // A missing quorum is reason enough for a failure. A success can need an election first.
  const news = response.outcome.kind === "failed" ? [] : newsIn(report, voice);
  const isRepairDue = state.repair !== null && state.stage === "open";
  const warning = isRepairDue ? voice.text.repairsFirst : null;
  return [result!, action, ...news, ...reasons, warning].filter((sentence) => sentence !== null);
}

function explainVote(ballot: ElectionLine, state: AttemptState, voice: Voice): Explanation {
  const { words, names, text } = voice;
  const { outcome, outcome: { tally } } = ballot;
  const isWon = outcome.result.kind === "won";
  const votersThat = (label: VoteLabel) =>
    tally.parts.filter((part) => voteLabelOf(part, outcome) === label).map(({ member }) => member);

  // With its clock stopped, a candidate without a majority would go on asking for ever.
  const ended = isWon ? outcome : { ...outcome, result: { kind: "lost" } } as const;
  const sentences = [plain(words.line({ ...ballot, outcome: ended }, names))];
  for (const why of ["longer", "laterTerm"] as const) {
    const voters = votersThat(why);
    if (voters.length > 0) {
      sentences.push(text.refused(names.all(voters), { candidate: names.one(outcome.member), why }));
    }
  }
  if (isWon) {
    if (tally.parts.some(({ kind }) => kind === "replyLate")) sentences.push(text.notNeeded);
    return [...sentences, text.sendsNext(names.one(outcome.member))];
  }
  if (state.isRefusal && state.isImpossible) {
    const count = state.position.members.filter((member) => !holds(member, state.write!)).length;
    sentences.push(text.lacking({ write: state.write!.label, count, needed: tally.needed! }));
  } else if (votersThat("silent").length > 0) sentences.push(text.unreached(names.all(votersThat("silent"))));
  return [...sentences, ...newsIn(state.report!, voice)];
}

/** What became of the write that the reader is to erase. */
function explainFate(report: Report, { stage, position, write }: AttemptState, voice: Voice): Explanation {
  const { names, text } = voice;
  const { label } = write!;
  const leader = position.members.filter(({ isLeader }) => isLeader).toSorted((a, b) => b.term - a.term)[0];
  if (stage === "outOfReach") return [text.outOfReach(label), text.committedBy(leader!.name)];
  const action = report.move ? actionOf(report.move, position, voice)! : text.sent(leader!.name);
  const news = newsIn(report, voice);
  const holders = position.members.filter((member) => holds(member, write!)).map(({ id }) => id);
  if (holders.length === 0) return [text.erased(label), action, ...news];
  return [action, ...news, text.copies(label, names.all(holders))];
}

function explainResponse(line: Line, { members }: Position, { words, names, text }: Voice): Explanation {
  const { outcome } = line;
  const { summary } = line.request!;
  const told = plain(words.line(line, names));
  if (outcome.kind === "read") return [told, words.why(outcome, names)];
  if (outcome.kind === "committed" && summary.kind === "put") {
    const stored = outcome.commit!.tally.parts.filter(({ kind }) => kind === "stored");
    const sites = new Set(stored.map(({ member }) => members.find(({ id }) => id === member)!.site));
    const [site] = sites;
    const isOneSite = sites.size === 1 && site;
    return [
      text.written(`${summary.key}=${summary.value}`),
      told,
      ...isOneSite ? [text.ownQuorum(site)] : [],
    ];
  }
  if (outcome.kind !== "failed" || outcome.progress.kind !== "noLeader") {
    return [told, words.why(outcome, names)];
  }
  const { member, tally: { count, parts, needed } } = outcome.progress;
  return [
    text.timedOut[summary.kind === "read" ? "read" : "write"],
    text.noQuorum(names.one(member), { count, all: parts.length, needed: needed! }),
  ];
}

/** Null for a move that its own lines describe. */
function actionOf(
  { verb, target }: Move,
  { members }: Position,
  { words, names, text }: Voice,
): string | null {
  switch (verb) {
    case "crash":
    case "restart":
    case "isolate": {
      const { id } = members.find(({ name }) => name === target)!;
      return words.heading({ kind: verb, members: [id], leader: null }, names);
    }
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
function newsIn({ lines, ballot }: Report, { words, names }: Voice): readonly string[] {
  const isNews = ({ outcome }: Line) =>
    outcome.kind === "stepDown" || outcome.kind === "discard" ||
    (ballot === null && outcome.kind === "election" && outcome.result.kind === "won");
  return lines.filter(isNews).map((line) => plain(words.line(line, names)));
}
