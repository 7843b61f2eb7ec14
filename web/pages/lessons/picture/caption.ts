// The caption of a lesson's picture. It is computed from the frame, so it is true of what is drawn.

import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { answersTo, quorumIn } from "#core/cluster/frame/quorum.ts";
import { isUp, isVoter, splitLeaders, workingLeader } from "#core/cluster/frame/reading.ts";
import type { LessonStep, Outcome } from "#core/teaching/lessons/mod.ts";
import type { Caption, LearnStrings } from "../en.ts";
import { serviceNameOf } from "./scene_words.ts";

export function stateCaption(frame: ClusterFrame, text: LearnStrings["state"]): Caption {
  if (frame.violation) return text.violated;
  if (splitLeaders(frame).length > 0) return text.splitBrain;
  const { needed, voterCount, lostBecause, isJoint } = quorumIn(frame);
  const running = frame.members.filter(isUp);
  const leader = workingLeader(frame);
  const stale = running.find((member) => member !== leader && member.view!.role === "leader");
  if (leader !== null) {
    const reached = answersTo(frame, leader).count + Number(isVoter(frame, leader));
    const leads = text.leads(leader.name);
    if (stale) return [leads, text.stale(stale.name)];
    if (voterCount === 1) return [leads, text.alone];
    if (reached >= voterCount) return [leads, ""];
    return [
      leads,
      text.reaches(reached, { all: voterCount, hasLearners: voterCount < frame.members.length }),
    ];
  }
  if (lostBecause === "stopped" || lostBecause === "links") {
    const reach = running.filter((one) => isVoter(frame, one)).map((one) => answersTo(frame, one).count + 1);
    return [text.stopped, isJoint ? text.joint : text.votes(Math.max(0, ...reach), needed)];
  }
  if (stale) return [text.cutOff(stale.name), text.cannotCommit];
  const candidates = running.filter(({ view }) => view!.role === "candidate");
  // A candidate of an older term has only not heard yet that its election is over.
  const newestTerm = Math.max(...candidates.map(({ view }) => view!.term));
  const rivals = candidates.filter(({ view }) => view!.term === newestTerm).map(({ name }) => name);
  if (rivals.length > 0) return [text.noLeader, text.campaign(rivals)];
  return [text.noLeader, lostBecause === null ? text.timers : text.stopped];
}

/** For a reader who knows no leaders or votes yet. */
export function serversCaption({ members }: ClusterFrame, text: LearnStrings["state"]): Caption {
  return [text.servers(members.filter(isUp).length), ""];
}

/** The caption for what a client saw, and a word or two for the timeline. */
export function outcomeWords(
  outcome: Outcome,
  text: LearnStrings["outcome"],
  { showsTimes, shows }: Pick<LessonStep, "showsTimes" | "shows">,
): readonly [...Caption, short: string] {
  switch (outcome.kind) {
    case "written":
      return showsTimes
        ? [text.writtenIn(outcome.pair, outcome.ms), "", `OK, ${outcome.ms} ms`]
        : [text.written(outcome.pair), "", "OK"];
    case "read": {
      const found = outcome.pair ?? text.nothing;
      return [text.read(found), outcome.version === 0 ? "" : text.version(outcome.version), found];
    }
    case "compared":
      return outcome.holds
        ? [text.holds, "", "OK"]
        : [text.differs, outcome.found && text.found(outcome.found), text.unchanged];
    case "lease":
      return [text.lease(outcome.secondsLeft), "", `${outcome.secondsLeft} s`];
    case "watched": {
      const changes = outcome.events.map(({ kind, key, value }) => {
        if (shows.hasPrograms) return text.listing[kind](serviceNameOf(key));
        return kind === "put" ? value : text.deletion;
      }).join(", ");
      return [text.watched(changes), "", changes];
    }
    case "compacted":
    case "leaderless":
    case "expired":
      return [...text[outcome.kind], text.error];
    case "failed": {
      const { request, isTimeout, message } = outcome;
      return isTimeout
        ? [text.timedOut[request], "", text.timeout]
        : [text.failed[request], message, text.error];
    }
  }
}
