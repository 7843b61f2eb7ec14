// Liveness under load: once faults have stopped, every member catches up within a bound, while writes go on.
// A check that stops the clients first misses a follower that gets one snapshot after the other.

import { utf8 } from "../../base/bytes.ts";
import type { LogIndex, MemberId } from "../../base/ids.ts";
import { putRequest } from "../../member/kv/requests.ts";
import type { ExternalActions } from "../sim/external_actions.ts";
import { Violation } from "../violation.ts";

const STEP_MS = 50;
/** A member has caught up when it has applied everything that was committed this many steps ago. */
const LAG_STEPS = 20;
/** The slow link takes this long for a snapshot: several times the allowed lag. */
const TRANSFER_SECONDS = 4;
/**
 * These values are written while the follower is down. Their total size sets the link's bandwidth, which is
 * several times what one write per step needs.
 */
const VALUE_COUNT = 40;
const VALUE_BYTES = 2_000;

/**
 * Runs until each member of the leader's list has caught up.
 * @param everyStep what clients or the operator do meanwhile.
 * @throws Violation when that takes longer than `boundMs`.
 */
export function requireCatchUp(turns: ExternalActions, boundMs: number, everyStep: () => void): void {
  const { sim } = turns;
  const commits: LogIndex[] = [];
  const caughtUp = new Set<MemberId>();
  let pending = "there is no leader", members: MemberId[] = [];
  for (let waitedMs = 0; waitedMs < boundMs; waitedMs += STEP_MS) {
    everyStep();
    turns.runFor(STEP_MS);
    const leader = sim.leader();
    if (leader === null) continue;
    const { commit, machine } = sim.member(leader).member!;
    commits.push(commit);
    const target = commits.at(-1 - LAG_STEPS) ?? Infinity;
    const running = sim.ids.filter((id) => sim.member(id).state === "running" && machine.members.get(id));
    for (const id of running) if (sim.member(id).member!.applied >= target) caughtUp.add(id);
    const behind = running.find((id) => !caughtUp.has(id));
    if (behind === undefined) return;
    const { info, member } = sim.member(behind);
    pending = `${info.name} has applied ${member!.applied} of ${commit} entries`;
    members = [behind];
  }
  throw new Violation("convergence", members, `after ${boundMs} ms of writes without faults: ${pending}`);
}

/**
 * In a converged cluster, a follower misses many writes and returns over a link that is slow, but can carry
 * the new ones.
 */
export function requireCatchUpOverSlowLink(turns: ExternalActions, boundMs: number): void {
  const { sim } = turns;
  const leader = sim.leader();
  const voters = leader === null ? [] : sim.member(leader).member!.config.voters;
  if (voters.length < 3) return;
  const member = voters.find((id) => id !== leader)!;
  const put = (key: string, bytes: number) =>
    turns.request(sim.leader() ?? leader!, putRequest({ key: utf8(key), value: new Uint8Array(bytes) }));

  turns.act({ kind: "crash", member });
  for (let i = 0; i < VALUE_COUNT; i++) {
    put(`large${i}`, VALUE_BYTES);
    turns.runFor(2 * STEP_MS);
  }
  const stateBytes = sim.member(leader!).member?.machine.encode().length ?? 0;
  const bytesPerSecond = Math.ceil(Math.max(stateBytes, VALUE_COUNT * VALUE_BYTES) / TRANSFER_SECONDS);
  for (const from of sim.ids) {
    if (from !== member) turns.act({ kind: "link", from, to: member, settings: { bytesPerSecond } });
  }
  turns.act({ kind: "restart", member });
  requireCatchUp(turns, boundMs, () => put("small", 1));
}
