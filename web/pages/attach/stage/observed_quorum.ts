// How many voters of an attached cluster respond, as the top bar says it.

import type { ReportedQuorum } from "#core/cluster/frame/frame.ts";
import { caughtUpVoters } from "../advice/catching_up.ts";
import type { Attachment } from "../attachment.svelte.ts";
import type { AttachStrings } from "../en.ts";
import { countVoters } from "../connection/attached_nodes.ts";

/** Undefined while the voters are unknown, or all of them ask for a login. */
export function observedQuorum(attachment: Attachment, text: AttachStrings): ReportedQuorum | undefined {
  const { agreed: { nodes, leader, isChanging }, members, loginProblem, adviser } = attachment;
  const { answering, needed, voters } = countVoters(nodes);
  if (!members?.length || (answering === 0 && loginProblem)) return undefined;
  // Voters that respond but do not follow the leader add no fault tolerance.
  const apart = adviser.situation.absent.filter(({ status, isLearner }) => status !== null && !isLearner);
  const caughtUp = caughtUpVoters(adviser.situation, adviser.findings.rounds);
  const pips = nodes.filter(({ id, isLearner }) => id !== null && !isLearner)
    .map(({ state }) => state === "answers" ? "up" : "unheard");
  const hasQuorum = answering >= needed;
  const isAwaited = nodes.some(({ id, state }) => id !== null && state === "asking");
  // A narrow bar drops the second sentence.
  return hasQuorum || isChanging || isAwaited
    ? { pips, quorum: text.quorum(needed, voters), sentence: sentence() }
    : { pips, quorum: text.tooFew, sentence: text.tooFewAnswers(answering, needed, voters) };

  function sentence(): string {
    if (isChanging) return text.words.changing[0]!;
    if (isAwaited && (!hasQuorum || leader === null)) return text.words.awaited[0]!;
    if (leader === null) return text.answersWithoutLeader(answering);
    if (leader !== null && apart.length > 0) return text.answersApart(answering, apart.length);
    const isLagging = caughtUp.length < adviser.situation.working.length;
    return isLagging
      ? text.answersCaughtUp(answering, caughtUp.length)
      : text.quorumAnswers(answering, needed);
  }
}
