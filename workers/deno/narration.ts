// Follows a running member, and prints its story (core/etcd/story.ts).

import { setTimeout as pause } from "node:timers/promises";
import type { MemberId, Term } from "#core/base/ids.ts";
import { faultLines } from "#core/etcd/link_faults.ts";
import { type ClusterState, expiryLine, nameAmong, progressLines, storyLines } from "#core/etcd/story.ts";
import { readHint } from "#core/etcd/usage_hints.ts";
import type { Reason } from "#core/base/reason.ts";
import { TELL } from "#core/etcd/story_sentences.ts";
import type { KeyName } from "#core/member/view/client_report.ts";
import type { LocalMember } from "./running_member.ts";

export type Tell = (...lines: Reason[]) => void;

const CHECK_MS = 100;
/** A link that is just being opened or replaced does not count as a failure. */
const UNREACHABLE_CHECKS = 7;
/** Between two lines about a member that is catching up. */
const PROGRESS_MS = 5_000;
/** Between two lines about expired leases, and the most that one of them names. */
const EXPIRY_MS = 3_000;
const NAMED_COUNT_MAX = 3;

/** A member does this whether or not it tells the rest of its story. */
export function announceFaults({ member, faults }: LocalMember, tell: Tell): void {
  faults.onChange(() => tell(...faultLines(faults.present, member.id, member.machine.members.list())));
}

/**
 * For a member that has stopped.
 * @param lastTerm its term when it was told to stop.
 */
export function handOverLines({ member, lastHandOver }: LocalMember, lastTerm: Term): Reason[] {
  const seen = lastHandOver();
  if (seen?.from !== member.id || seen.to !== member.leader || seen.term <= lastTerm) return [];
  const members = member.machine.members.list();
  return [TELL.handedOverLast(nameAmong(members, seen.from), nameAmong(members, seen.to))];
}

/** A voter that returns serves no clients until it has caught up, and its story begins only then. */
export async function narrateOwnCatchUp(
  local: LocalMember,
  tell: Tell,
  ending: Promise<unknown>,
): Promise<void> {
  const { member } = local;
  const ended = ending.then(() => null);
  let toldApplied: number | null = null;
  while (await Promise.race([ended, pause(PROGRESS_MS)]) !== null) {
    if (member.leader === null || member.machine.members.get(member.id)?.isLearner !== false) continue;
    const lagging = await Promise.race([ended, local.findLagging()]);
    const own = lagging?.find((lag) => lag.member === member.id);
    if (own === undefined || own.applied === toldApplied) continue;
    toldApplied = own.applied;
    tell(...progressLines({ members: member.machine.members.list(), lagging: [own] }));
  }
}

/**
 * Tells of the leases that expire while this member leads.
 * @param isTerminal the lines go to a person. A log never gets keys.
 */
export function narrateExpiries(
  { services }: Pick<LocalMember, "services">,
  tell: Tell,
  { isTerminal, ending }: { readonly isTerminal: boolean; readonly ending: Promise<unknown> },
): void {
  let count = 0, names: KeyName[] = [];
  let timer: ReturnType<typeof setTimeout> | undefined;
  const flush = () => {
    timer = count === 0 ? undefined : setTimeout(flush, EXPIRY_MS);
    if (count > 0) tell(expiryLine(count, isTerminal && services.tracesKeys ? names : []));
    [count, names] = [0, []];
  };
  services.clients.onExpired = ({ name }) => {
    count += 1;
    if (name && names.length < NAMED_COUNT_MAX) names.push(name);
    timer ??= setTimeout(flush, CHECK_MS);
  };
  void ending.then(() => {
    services.clients.onExpired = null;
    clearTimeout(timer);
  });
}

/**
 * Call this once the member serves clients, so that its replayed log is not told as news. Resolves after the first
 * check, and goes on until `ending`.
 */
export async function narrate(local: LocalMember, tell: Tell, ending: Promise<unknown>): Promise<void> {
  let isOver = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  void ending.then(() => {
    isOver = true;
    clearTimeout(timer);
  });
  const narrator = new Narrator(local);
  const check = async () => {
    const lines = await narrator.news();
    if (isOver) return;
    tell(...lines);
    timer = setTimeout(check, CHECK_MS);
  };
  await check();
}

class Narrator {
  readonly #local: LocalMember;
  #told: ClusterState | null = null;
  #missedChecks = new Map<MemberId, number>();
  #handOverChecks = 0;
  /** A link has gone down or come up since the last round. Even a short absence may leave a member behind. */
  #hasLinkChanged = false;
  #progress = { applied: "", atMs: 0 };

  constructor(local: LocalMember) {
    this.#local = local;
  }

  async news(): Promise<Reason[]> {
    const before = this.#told;
    const now = await this.#observe();
    if (now === null) return [];
    this.#told = now;
    const { members, unreachable } = now;
    // An earlier hint may name only the member that is now down.
    const hasLostOne = before !== null && unreachable.length > before.unreachable.length;
    const hints = hasLostOne ? readHint(members.filter(({ id }) => !unreachable.includes(id))) : [];
    const lines = [...storyLines(before, now), ...hints];
    const progress = { applied: now.lagging.map(({ applied }) => applied).join(), atMs: performance.now() };
    const isDue = progress.applied !== this.#progress.applied &&
      progress.atMs - this.#progress.atMs > PROGRESS_MS;
    if (lines.length === 0 && !isDue) return [];
    this.#progress = progress;
    return lines.length > 0 ? lines : progressLines(now);
  }

  /** Null while it is not known what the cluster tolerates. */
  async #observe(): Promise<ClusterState | null> {
    const { member } = this.#local;
    const members = member.machine.members.list();
    const missing = this.#missing();
    this.#hasLinkChanged ||= missing.join() !== [...this.#missedChecks.keys()].join();
    this.#missedChecks = new Map(missing.map((id) => [id, (this.#missedChecks.get(id) ?? 0) + 1]));
    // While a link is in doubt, only the leader is news.
    const isInDoubt = this.#missedChecks.values().some((count) => count < UNREACHABLE_CHECKS);
    if (isInDoubt) return this.#told?.members === members ? this.#withLeader(this.#told) : null;
    const needsRound = this.#hasLinkChanged || this.#told?.members !== members ||
      this.#told.lagging.length > 0;
    const found = needsRound ? await this.#local.findLagging() : [];
    if (this.#missing().join() !== missing.join()) return null;
    const voters = members.filter(({ isLearner, name }) => !isLearner && name !== "");
    const lagging = found.filter((lag) => voters.some(({ id }) => id === lag.member));
    const state = this.#withLeader({ members, unreachable: missing, lagging });
    if (state !== null) this.#hasLinkChanged = false;
    return state;
  }

  #withLeader(known: Pick<ClusterState, "members" | "unreachable" | "lagging">): ClusterState | null {
    const { member: { id: self, leader, term }, lastHandOver, services } = this.#local;
    if (this.#isHandingOver()) return null;
    const dependents = leader === null ? services.clients.dependents : undefined;
    return { ...known, self, leader, term, handOver: lastHandOver(), dependents };
  }

  #missing(): MemberId[] {
    const { member, reaches } = this.#local;
    const started = member.machine.members.list().filter(({ name }) => name !== "");
    return started.map(({ id }) => id).filter((id) => id !== member.id && !reaches(id));
  }

  /** An election after a hand-over takes milliseconds, and its moment without a leader is no news. */
  #isHandingOver(): boolean {
    const { member, lastHandOver } = this.#local;
    const isElecting = member.leader === null && lastHandOver()?.term === member.term;
    this.#handOverChecks = isElecting ? this.#handOverChecks + 1 : 0;
    return isElecting && this.#handOverChecks < UNREACHABLE_CHECKS;
  }
}
