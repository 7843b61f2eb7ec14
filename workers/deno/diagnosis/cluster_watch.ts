// Gathers a running member's evidence, and logs its diagnosis. A cluster whose members are all connected is sent
// no probes.

import { errorText } from "#core/base/refusal.ts";
import { diagnose } from "#core/etcd/diagnosis/diagnose.ts";
import {
  type Evidence,
  type Finding,
  nameOrId,
  type PeerAnswer,
  urlsOf,
} from "#core/etcd/diagnosis/evidence.ts";
import { Reminders } from "#core/etcd/diagnosis/reminders.ts";
import { inEnglish } from "#core/etcd/diagnosis/sentences.ts";
import { SAY_AT_START } from "#core/etcd/diagnosis/start_sentences.ts";
import { listedMembers } from "#core/etcd/initial_cluster.ts";
import type { MemberInfo } from "#core/member/io.ts";
import type { ServedMember } from "../client/member_services.ts";
import type { PeerTls } from "../peer/peer_target.ts";
import { probeAll } from "./probe.ts";

const CHECK_MS = 500;
/** While the diagnosis stays the same. */
const RECHECK_MS = 1_500;
/** Members that are started together need this long to find each other. Only mistakes are reported earlier. */
const GRACE_MS = 2_000;
/** Enough for two split votes. */
const ELECTION_TIMEOUTS_MAX = 6;
const LEADERLESS = ["waiting", "majorityLost", "noLeader", "noMembership"];

type WatchedMember = Pick<ServedMember, "config" | "log" | "member" | "network" | "options"> & {
  readonly peerTls: PeerTls | null;
  readonly isRestart: boolean;
};

export class ClusterWatch {
  readonly #parts: WatchedMember;
  readonly #reminders = new Reminders();
  readonly #startMs = performance.now();
  /** The URLs of --initial-cluster, where they may lead to the cluster that the user meant. */
  readonly #listedUrls: readonly string[];
  #timer: ReturnType<typeof setTimeout> | null;
  /** The texts of the last check. */
  #previous: readonly string[] = [];
  /** The kinds that were logged, and whose end was not. */
  readonly #reported = new Set<string>();
  #hadLeader = false;
  /** Since when a majority has been up without a leader. */
  #electingSinceMs = this.#startMs;

  constructor(parts: WatchedMember) {
    const { config, isRestart, options } = parts;
    const listed = isRestart && config.initialFlagsGiven.includes("initial-cluster")
      ? listedMembers(config)
      : null;
    this.#parts = parts;
    this.#listedUrls = listed === null || listed.clusterId === options.clusterId
      ? []
      : urlsOf(listed.members);
    this.#timer = setTimeout(() => this.#check(), CHECK_MS);
  }

  /** A leader may come and go between two checks. */
  onServing(): void {
    this.#hadLeader = true;
  }

  stop(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
  }

  async #check(): Promise<void> {
    let isSettled = false;
    try {
      const evidence = await this.#gather();
      if (this.#timer !== null && evidence !== null) isSettled = this.#report(diagnose(evidence));
    } catch (error) {
      // A member must not stop because its diagnosis fails.
      const line = `the diagnosis failed: ${errorText(error)}`;
      if (this.#reminders.isDue(line, performance.now())) this.#parts.log.error("diagnosis", line);
    }
    if (this.#timer !== null) {
      this.#timer = setTimeout(() => this.#check(), isSettled ? RECHECK_MS : CHECK_MS);
    }
  }

  /** Null while the member replays its log, and so has an old member list. */
  async #gather(): Promise<Evidence | null> {
    const { config, member, network, options: { id, clusterId }, peerTls, isRestart } = this.#parts;
    if (!this.#hadLeader && member.machine.applied < member.commit) return null;
    const members = this.#members(), callers = network.callers.recent;
    const linked = new Map<string, PeerAnswer>();
    for (const peer of members) {
      const kind = network.stateOf(peer.id);
      if (kind === "down") continue;
      for (const url of peer.peerUrls) {
        linked.set(url, kind === "up" ? { kind: "member", clusterId, members } : { kind });
      }
    }
    const isFound = members.length === 1 || network.connectedCount > 0;
    const urls = [
      ...urlsOf(members.filter((one) => one.id !== id || !isFound)),
      // The flags of a working cluster may name machines that it has long given up.
      ...(member.leader === null || callers.length > 0
        ? this.#listedUrls.filter((url) => !urlsOf(members).includes(url))
        : []),
    ];
    const probed = await probeAll(urls.filter((url) => !linked.has(url)), {
      tls: peerTls,
      peerUrls: config.advertisePeerUrls,
    });
    const stored = { clusterId, members, hasRemovals: member.machine.members.removed.length > 0 };
    return {
      flags: config,
      id,
      stored,
      isRestart,
      callers,
      leader: this.#leader(),
      answers: new Map([...probed, ...linked]),
    };
  }

  /** A joining member has only the list that it fetched, until the leader's log reaches it. */
  #members(): readonly MemberInfo[] {
    const { member: { machine }, options: { id, bootstrap } } = this.#parts;
    return machine.members.get(id) === undefined ? bootstrap.members : machine.members.list();
  }

  #leader(): Evidence["leader"] {
    const { member, config } = this.#parts;
    if (member.leader !== null) return "known";
    if (performance.now() - this.#electingSinceMs > GRACE_MS + ELECTION_TIMEOUTS_MAX * config.electionMs) {
      return "overdue";
    }
    return this.#hadLeader ? "lost" : "awaited";
  }

  /** @returns whether something is wrong, and has not changed. */
  #report(findings: readonly Finding[]): boolean {
    const { log, member } = this.#parts, nowMs = performance.now(), previous = this.#previous;
    const texts = this.#previous = findings.map(({ sentences }) => inEnglish(sentences));
    const lacksMajority = findings.some(({ kind }) => kind === "waiting" || kind === "majorityLost");
    if (member.leader !== null || lacksMajority) this.#electingSinceMs = nowMs;
    const isEarly = nowMs - this.#startMs < GRACE_MS && !findings.some(({ isMistake }) => isMistake);
    for (const [at, { kind, isMistake }] of findings.entries()) {
      // A peer that is just starting or stopping can look like anything once.
      if (isEarly || !previous.includes(texts[at]!) || !this.#reminders.isDue(texts[at]!, nowMs)) continue;
      log.warn("diagnosis", texts[at]!, { msg: texts[at]!, diagnosis: kind, mistake: isMistake });
      this.#reported.add(kind);
    }
    this.#reminders.keepOnly([...previous, ...texts]);
    if (member.leader !== null && !lacksMajority) this.#reportEnd(findings.length === 0);
    return !isEarly && texts.length > 0 && texts.join() === previous.join();
  }

  #reportEnd(isHealthy: boolean): void {
    const { log, member, config: { name } } = this.#parts;
    const say = (diagnosis: string, msg: string) => log.info("diagnosis", msg, { msg, diagnosis });
    const hadNoLeader = LEADERLESS.filter((kind) => this.#reported.delete(kind)).length > 0;
    const leader = member.machine.members.get(member.leader!);
    if (hadNoLeader) {
      say(
        "majority",
        SAY_AT_START.hasMajority(name, leader?.name ? nameOrId(leader) : "another member").text,
      );
    }
    if (!isHealthy || this.#reported.size === 0) return;
    this.#reported.clear();
    say("healthy", `The problem is over: ${name} reaches every member of its cluster.`);
  }
}
