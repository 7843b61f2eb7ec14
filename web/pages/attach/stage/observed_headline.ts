// The headline of an attached cluster, where Watch's own would claim more than the members report.

import type { Language } from "#core/base/language.ts";
import { inEnglish } from "#core/etcd/diagnosis/sentences.ts";
import { inChinese } from "#core/etcd/diagnosis/sentences_zh.ts";
import { diagnoseMajority } from "#core/teaching/local_cluster/mod.ts";
import { stalledMembers } from "../advice/availability.ts";
import { laggingVoters } from "../advice/catching_up.ts";
import { labelsOf } from "../advice/situation.ts";
import { refusesPage } from "../connection/answer.ts";
import type { AttachedNode } from "../connection/attached_nodes.ts";
import type { Attachment } from "../attachment.svelte.ts";
import type { AttachStrings } from "../en.ts";
import { nodeNameOf } from "../events/observed_events.ts";
import type { MemberId } from "#core/base/ids.ts";
import { linkState } from "#core/cluster/network/links.ts";

/** A sentence and its detail. Null if every member responds, and the known cuts explain any trouble. */
export function observedHeadline(
  attachment: Attachment,
  { words }: AttachStrings,
  language: Language,
): readonly string[] | null {
  const { nodes, leader, control, adviser: { situation, findings } } = attachment;
  const members = nodes.filter(({ id }) => id !== null);
  const answering = members.filter(({ state }) => state === "answers").length;
  if (!nodes.some(({ state }) => state === "answers")) {
    if (attachment.loginProblem) return words.login;
    if (attachment.own.some(({ error }) => refusesPage(error))) return words.refused;
    return nodes.some(({ state }) => state === "asking") ? words.asking : words.nobody;
  }
  const lack = control?.runner ? diagnoseMajority(control.runner) : [];
  if (lack.length > 0) return [words.noMajority, (language === "zh" ? inChinese : inEnglish)(lack)];
  const isKnown = answering === nodes.length;
  if (isKnown && (control?.status?.cuts.length ?? 0) > 0) return null;
  if (leader === null) return lostQuorum(attachment, words) ?? words.noLeader;
  const name = nodeNameOf(nodes, leader.id);
  const apart = labelsOf(situation.absent.filter(({ status }) => status !== null));
  if (apart.length > 0) return words.apart(name, leader.term, apart);
  const stalled = labelsOf(stalledMembers(situation, findings.applied));
  if (stalled.length > 0) return words.stalled(name, leader.term, stalled);
  const lagging = laggingVoters(situation, findings.rounds).map((lag) => ({
    ...lag,
    member: lag.member.label,
  }));
  if (lagging.length > 0) return words.catchingUp(name, leader.term, lagging);
  const silent = unexplainedNodes(attachment).map(({ name }) => name);
  if (silent.length > 0) return words.partly(name, leader.term, silent);
  return isKnown ? null : words.whole(name, leader.term, answering, members.length);
}

/**
 * Null unless too few voters respond and reach each other. That alone could be the page's own connection, so it is
 * said only while no member has a leader.
 */
function lostQuorum(
  { nodes, quorum, control }: Attachment,
  words: AttachStrings["words"],
): readonly string[] | null {
  const voters = nodes.filter(({ id, isLearner }) => id !== null && !isLearner);
  const absent = voters.filter(({ state }) => state === "silent" || state === "unstarted");
  const present = voters.filter((voter) => !absent.includes(voter)).map(({ name }) => name as MemberId);
  const cuts = control?.status?.cuts ?? [];
  const reachedBy = (a: MemberId) => present.filter((b) => linkState(cuts, a, b) === "open").length;
  if (absent.length === 0 || present.some((name) => reachedBy(name) >= quorum.needed)) return null;
  return words.noQuorum(absent.map(({ name }) => name), quorum);
}

/** The silent members, except those of `cluster start`, which knows why one does not respond. */
function unexplainedNodes({ nodes, control }: Attachment): readonly AttachedNode[] {
  const managed = control?.runner?.members.map(({ clientUrl }) => clientUrl) ?? [];
  return nodes.filter(({ state, endpoint }) => state === "silent" && !managed.includes(endpoint ?? ""));
}
