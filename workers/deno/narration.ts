// Follows a running member, and prints its story (core/etcd/story.ts).

import type { MemberId, Term } from "#core/base/ids.ts";
import { faultLines } from "#core/etcd/link_faults.ts";
import { type ClusterState, nameAmong, storyLines } from "#core/etcd/story.ts";
import { readHint } from "#core/etcd/usage_hints.ts";
import type { LocalMember } from "./running_member.ts";

export type Tell = (...lines: string[]) => void;

const CHECK_MS = 100;
/** A link that is just being opened or replaced does not count as a failure. */
const UNREACHABLE_CHECKS = 7;

/** A member does this whether or not it tells the rest of its story. */
export function announceFaults({ member, faults }: LocalMember, tell: Tell): void {
  faults.onChange(() => tell(...faultLines(faults.present, member.id, member.machine.members.list())));
}

/**
 * For a member that has stopped.
 * @param lastTerm its term when it was told to stop.
 */
export function handOverLines({ member, lastHandOver }: LocalMember, lastTerm: Term): string[] {
  const seen = lastHandOver();
  if (seen?.from !== member.id || seen.to !== member.leader || seen.term <= lastTerm) return [];
  const [own, successor] = [seen.from, seen.to].map((id) => nameAmong(member.machine.members.list(), id));
  return [`${own} handed over the leadership to ${successor} before stopping.`];
}

/**
 * Call this once the member serves clients, so that its replayed log is not told as news.
 * @returns a function that ends the story.
 */
export function narrate({ member, reaches, lastHandOver }: LocalMember, tell: Tell): () => void {
  let before: ClusterState | null = null, missedChecks = new Map<MemberId, number>();
  let handOverChecks = 0;
  const check = () => {
    const { id: self, leader, term, machine } = member, members = machine.members.list();
    const missing = members.filter(({ id, name }) => id !== self && name !== "" && !reaches(id));
    missedChecks = new Map(missing.map(({ id }) => [id, (missedChecks.get(id) ?? 0) + 1]));
    const unreachable = [...missedChecks].filter(([, count]) => count >= UNREACHABLE_CHECKS).map(([id]) =>
      id
    );
    // What the cluster tolerates is not known while a link is in doubt.
    if (unreachable.length < missing.length && before?.members !== members) return;
    // An election after a hand-over takes milliseconds, and its moment without a leader is no news.
    const isHandingOver = leader === null && lastHandOver()?.term === term;
    handOverChecks = isHandingOver ? handOverChecks + 1 : 0;
    if (isHandingOver && handOverChecks < UNREACHABLE_CHECKS) return;
    const now = { self, leader, term, members, unreachable, handOver: lastHandOver() };
    // An earlier hint may name only the member that is now down.
    const hasLostOne = before !== null && unreachable.length > before.unreachable.length;
    const hints = hasLostOne ? readHint(members.filter(({ id }) => !unreachable.includes(id))) : [];
    tell(...storyLines(before, now), ...hints);
    before = now;
  };
  check();
  const timer = setInterval(check, CHECK_MS);
  return () => clearInterval(timer);
}
