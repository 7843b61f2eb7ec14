// The headline of an attached cluster, where Watch's own would claim more than the members report.

import type { Language } from "#core/base/language.ts";
import { inEnglish } from "#core/etcd/diagnosis/sentences.ts";
import { inChinese } from "#core/etcd/diagnosis/sentences_zh.ts";
import { diagnoseMajority } from "#core/teaching/local_cluster/mod.ts";
import { stalledMembers } from "../advice/availability.ts";
import { laggingVoters } from "../advice/catching_up.ts";
import { labelsOf } from "../advice/situation.ts";
import { refusesPage } from "../connection/answer.ts";
import { type AttachedNode, countVoters, factsOfNodes } from "../connection/attached_nodes.ts";
import type { Attachment } from "../attachment.svelte.ts";
import type { AttachStrings } from "../en.ts";
import { nodeNameOf } from "../events/observed_events.ts";
import { reachesQuorum } from "#core/cluster/facts/cluster_facts.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { sidesOf, situationOf } from "#core/cluster/frame/situation.ts";
import { agreedFrame } from "./attached_frame.ts";

/** A sentence and its detail. Null if every member responds, and the known cuts explain any trouble. */
export function observedHeadline(
  attachment: Attachment,
  { words }: AttachStrings,
  language: Language,
): readonly string[] | null {
  const { agreed: { nodes, leader, isChanging }, control, adviser: { situation, findings } } = attachment;
  const members = nodes.filter(({ id }) => id !== null);
  const answering = members.filter(({ state }) => state === "answers").length;
  if (!isChanging && !nodes.some(({ state }) => state === "answers")) {
    if (attachment.loginProblem) return words.login;
    if (attachment.own.some(({ error }) => refusesPage(error))) return words.refused;
    return nodes.length === 0 || nodes.some(({ state }) => state === "asking") ? words.asking : words.nobody;
  }
  const lack = control?.runner ? diagnoseMajority(control.runner) : [];
  if (lack.length > 0) return [words.noMajority, (language === "zh" ? inChinese : inEnglish)(lack)];
  const leading = nodes.find(({ id }) => id === leader?.id);
  const process = control?.runner?.members.find(({ clientUrl }) => clientUrl === leading?.endpoint);
  const isKnown = answering === nodes.length;
  if (process && (!process.running || process.paused)) return words.noLeader;
  if (isKnown && explainsItself(agreedFrame(attachment))) return null;
  if (isChanging) return words.changing;
  if (leader === null && members.some(({ state }) => state === "asking")) return words.awaited;
  if (leader === null) return lostQuorum(attachment, words) ?? words.noLeader;
  const name = nodeNameOf(nodes, leader.id);
  if (leading?.state === "silent") return words.silentLeader(name, leader.term);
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
  return isKnown && leading ? null : words.whole(name, leader.term, answering, members.length);
}

/** Whether Watch's headline can describe the cuts. A poll tells nothing of timers and candidates. */
function explainsItself(frame: ClusterFrame): boolean {
  return frame.cuts.length > 0 &&
    (sidesOf(frame) !== null || !["waiting", "campaign"].includes(situationOf(frame).kind));
}

/**
 * Null unless too few voters respond and reach each other. That alone could be the page's own connection, so it is
 * said only while no member has a leader.
 */
function lostQuorum(
  { agreed: { nodes }, control }: Attachment,
  words: AttachStrings["words"],
): readonly string[] | null {
  const facts = factsOfNodes(
    { nodes, cuts: control?.status?.cuts },
    ({ state }) => state !== "silent" && state !== "unstarted",
  );
  const absent = facts.members.filter(({ isUp }) => !isUp).map(({ id }) => id);
  if (absent.length === 0 || facts.members.some(({ id }) => reachesQuorum(facts, id))) return null;
  return words.noQuorum(absent, countVoters(nodes));
}

/** The silent members, except those of `cluster start`, which knows why one does not respond. */
function unexplainedNodes({ agreed: { nodes }, control }: Attachment): readonly AttachedNode[] {
  const managed = control?.runner?.members.map(({ clientUrl }) => clientUrl) ?? [];
  return nodes.filter(({ state, endpoint }) => state === "silent" && !managed.includes(endpoint ?? ""));
}
