// Gathers a running member's evidence, and logs its diagnosis. Members that are all connected send each other no
// probes.

import { shortId } from "#core/base/ids.ts";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";
import { allAgree, diagnose, urlsToProbe } from "#core/etcd/diagnosis/diagnose.ts";
import {
  type Caller,
  type Evidence,
  type Finding,
  nameOrId,
  type PeerAnswer,
  urlsOf,
  type Way,
} from "#core/etcd/diagnosis/evidence.ts";
import { formerMembers } from "#core/etcd/diagnosis/fork.ts";
import { holdingsOf } from "#core/etcd/diagnosis/holdings.ts";
import { lostLog, removal, showsRemoval } from "#core/etcd/diagnosis/last_words.ts";
import { Reminders } from "#core/etcd/diagnosis/reminders.ts";
import { inEnglish, SAY } from "#core/etcd/diagnosis/sentences.ts";
import { SAY_AT_START } from "#core/etcd/flags/start_sentences.ts";
import { concernsStray } from "#core/etcd/diagnosis/stray.ts";
import { contentsOf } from "#core/etcd/diagnosis/ways.ts";
import type { MemberInfo } from "#core/member/io.ts";
import type { Language } from "#core/base/language.ts";
import type { Reason } from "#core/base/reason.ts";
import { lineIn, withCommandLines } from "#core/etcd/terminal_text.ts";
import type { ServedMember } from "../member_services.ts";
import type { HistoryGate } from "./history_gate.ts";
import { findLaggingPeers } from "./lagging.ts";
import type { PeerData } from "./peer_data.ts";

const CHECK_MS = 500;
/** While the diagnosis stays the same. */
const RECHECK_MS = 1_500;
/** Members that are started together need this long to find each other. Only mistakes are reported earlier. */
const GRACE_MS = 2_000;
/** Enough for two split votes. */
const ELECTION_TIMEOUTS_MAX = 6;
/** After this long without a majority, the way to recover is added. */
const STALLED_MS = 10_000;
export const NEXT_STEP = "the diagnosis in its log names the next step";
const EXPLAINED_BY_CUTS = ["unreachable", "recovery", "noLeader"];
const LEADERLESS = ["waiting", "majorityLost", "noLeader", "noMembership"];

/** Who reads the diagnosis, and how that person starts members. */
export interface Reader {
  readonly isTerminal: boolean;
  /** See `Evidence.usesShorthand`. */
  readonly usesShorthand: boolean;
  /** It was started without --join or a member list. */
  readonly isFounder: boolean;
  /** The commands that start these members, and where to run them. */
  readonly startLines: (members: readonly MemberInfo[]) => readonly Reason[];
  /** When the member's data directory was created. */
  readonly readCreatedAtMs: () => number;
  /** Called when `Finding.isStray` begins or ceases to hold. */
  readonly onStray: (isStray: boolean) => void;
}

type WatchedMember =
  & Pick<ServedMember, "config" | "log" | "member" | "network" | "options">
  & { readonly isUnlisted: boolean }
  & {
    readonly reader?: Reader | undefined;
    readonly isRestart: boolean;
    readonly peers: PeerData;
    readonly gate: HistoryGate;
    readonly onEnded: (reason: Refusal) => void;
  };

export class ClusterWatch {
  readonly #parts: WatchedMember;
  readonly #reminders = new Reminders();
  /** Former members are probed ever more rarely, because most of them are gone for good. */
  readonly #formerProbes = new Reminders();
  #watchesFormer = false;
  readonly #startMs = performance.now();
  #timer: ReturnType<typeof setTimeout> | null;
  /** The texts of the last check. */
  #previous: readonly string[] = [];
  /** The kinds that were logged, and whose end was not. */
  readonly #reported = new Set<string>();
  /** The texts that were logged, of problems that last. */
  #told = new Set<string>();
  #hadLeader = false;
  #isStray = false;
  /** Since when a majority has been up without a leader. */
  #electingSinceMs = this.#startMs;
  #hadMajorityAtMs = this.#startMs;
  /** The last check found a difference in the data, or nothing but an earlier problem to close. */
  #comparesKeys = false;

  constructor(parts: WatchedMember) {
    this.#parts = parts;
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

  async explain(why: "removed" | "lostLog"): Promise<void> {
    const { member } = this.#parts;
    const evidence = await this.#gather(member.isRemoved(member.id) ? "nothing" : "keys");
    if (why === "removed") this.#log("warn", removal(evidence));
    else this.#log("error", lostLog(evidence));
  }

  /** Checks an earlier finding again, because it leads to advice to delete data. Call it before `stop`. */
  async confirmStray(): Promise<boolean> {
    if (!this.#isStray) return false;
    const findings = await this.#gather("keys").then(diagnose).catch(() => []);
    this.#setStray(findings.some(({ isStray }) => isStray));
    return this.#isStray;
  }

  #setStray(isStray: boolean): void {
    if (isStray !== this.#isStray) this.#parts.reader?.onStray(isStray);
    this.#isStray = isStray;
  }

  async #check(): Promise<void> {
    let isSettled = false;
    try {
      const { member } = this.#parts;
      // While it replays its log, the member has an old member list.
      if (this.#hadLeader || member.machine.applied >= member.commit) {
        const evidence = await this.#gather(this.#comparesKeys ? "keys" : "suspects");
        if (this.#timer !== null) isSettled = this.#report(evidence);
        await this.#reportHealth(evidence);
      }
    } catch (error) {
      // A member must not stop because its diagnosis fails.
      const line = `the diagnosis failed: ${errorText(error)}`;
      if (this.#reminders.isDue(line, performance.now())) this.#parts.log.error("diagnosis", line);
    }
    if (this.#timer !== null) {
      this.#timer = setTimeout(() => this.#check(), isSettled ? RECHECK_MS : CHECK_MS);
    }
  }

  async #gather(probes: "nothing" | "suspects" | "keys"): Promise<Evidence> {
    const { config: flags, member, network, options: { id, clusterId }, isRestart, peers, gate } =
      this.#parts;
    const members = this.#members(), callers = this.#callers();
    const linked = new Map<string, PeerAnswer>(), trusted = new Set<string>();
    // A link does not show whose history a peer has, so it stands in for a probe only while the cluster works.
    const trustsLinks = probes === "suspects" &&
      (member.leader !== null || performance.now() - this.#startMs < GRACE_MS);
    for (const peer of members) {
      const kind = network.stateOf(peer.id);
      if (kind === "down" || this.#timer === null) continue;
      for (const url of peer.peerUrls) {
        if (!gate.refuses(peer.id)) {
          linked.set(url, kind === "up" ? { kind: "member", clusterId, members } : { kind });
        }
        if (!gate.refuses(peer.id) && (kind === "up" ? trustsLinks : kind === "silent")) trusted.add(url);
      }
    }
    const stored = { clusterId, members, hasRemovals: member.machine.members.removed.length > 0 };
    const known = { flags, id, stored, isRestart, callers };
    const urls = probes === "nothing" ? [] : [
      ...urlsToProbe({ ...known, leader: this.#leader() }, network.connectedCount > 0),
      ...this.#formerUrls(known, probes === "keys"),
    ];
    const holdings = holdingsOf(member);
    const probed = await peers.probeAll(urls.filter((url) => !trusted.has(url)), {
      hashes: probes === "keys",
    });
    const overridesLink = ([url, answer]: [string, PeerAnswer]) =>
      answer.kind === "member" &&
      (linked.get(url)?.kind !== "otherMember" || showsRemoval(answer, { peerUrls: [url] }, known));
    return {
      ...known,
      holdings,
      leader: this.#leader(),
      isStalled: performance.now() - this.#hadMajorityAtMs > STALLED_MS,
      hearsLeader: members.some((peer) => network.hasLed(peer.id, flags.electionMs)),
      usesShorthand: this.#parts.reader?.usesShorthand ?? false,
      ageMs: peers.ageMs,
      isFull: member.database.hasAlarm,
      answers: new Map([...probed, ...linked, ...[...probed].filter(overridesLink)]),
    };
  }

  /**
   * Bare members all found a cluster with the same ID. A leader knows its own members, so it can tell the others. A
   * follower may lag, but if it founded the cluster, the members that it has yet to learn of are newer than itself.
   */
  #callers(): readonly Caller[] {
    const { member, network, options: { id, clusterId }, isUnlisted, peers } = this.#parts;
    const isFounder = member.machine.members.get(id) !== undefined && this.#parts.reader?.isFounder;
    for (const { id: caller, peerUrls } of isUnlisted ? network.unlisted : []) {
      if (member.isRemoved(caller) || member.machine.members.get(caller) !== undefined) continue;
      const isOlder = (peers.ageOf(peerUrls[0]!) ?? 0) > (peers.ageMs ?? Infinity);
      if (member.leader !== id && !(isFounder && isOlder)) continue;
      network.callers.add({ cluster: shortId(clusterId), peerUrls: peerUrls.join() });
    }
    return network.callers.recent.map((caller) => ({ ...caller, ageMs: peers.ageOf(caller.peerUrl) }));
  }

  #formerUrls(known: Pick<Evidence, "flags" | "stored">, isNeeded: boolean): string[] {
    const urls = urlsOf(formerMembers({ ...known, leader: this.#leader() }));
    const isDue = urls.length > 0 && this.#formerProbes.isDue(urls.join(), performance.now());
    return isDue || isNeeded || this.#watchesFormer ? urls : [];
  }

  /** A joining member has only the list that it fetched, until the leader's log reaches it. */
  #members(): readonly MemberInfo[] {
    const { member, options: { id, bootstrap } } = this.#parts, { members } = member.machine;
    return members.get(id) === undefined && !member.isRemoved(id) ? bootstrap.members : members.list();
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
  #report(evidence: Evidence): boolean {
    const { log, member, config: { name }, onEnded } = this.#parts,
      nowMs = performance.now(),
      previous = this.#previous;
    // The member has announced its injected cuts, and must not blame the network or advise a recovery for them.
    const isCut = this.#parts.network.faults.present.cuts.length > 0;
    const findings = diagnose(evidence).filter(({ kind }) => !isCut || !EXPLAINED_BY_CUTS.includes(kind));
    if (log.isOn("debug")) {
      const checked = {
        msg: "checked",
        hasLeader: evidence.leader === "known",
        findings: findings.map(fieldsOf),
      };
      log.write(
        "debug",
        "diagnosis",
        `checked: ${findings.map(({ kind }) => kind).join(", ") || "no finding"}`,
        checked,
      );
    }
    if (findings[0]?.stops) {
      this.#log("error", findings[0]);
      this.stop();
      const why = findings[0].kind === "otherHistory" ? "has another history than its peers" : "was removed";
      onEnded(refusal(`${name} ${why}`, NEXT_STEP));
      return true;
    }
    // The numbers in a text change with every write.
    const problems = this.#previous = findings.map(({ kind, sentences, ways }) =>
      `${kind} ${sentences[0]!.text} ${sentences.map((sentence) => sentence.kind)} ${
        ways.flatMap(({ steps }) => steps.map((step) => "name" in step ? step.name : ""))
      }`
    );
    const lacksMajority = findings.some(({ kind }) => kind === "waiting" || kind === "majorityLost");
    if (member.leader !== null || lacksMajority) this.#electingSinceMs = nowMs;
    if (!lacksMajority) this.#hadMajorityAtMs = nowMs;
    const isEarly = nowMs - this.#startMs < GRACE_MS && !findings.some(({ isMistake }) => isMistake);
    for (const [at, finding] of findings.entries()) {
      // A peer that is just starting or stopping can look like anything once.
      if (isEarly || !previous.includes(problems[at]!) || !this.#reminders.isDue(problems[at]!, nowMs)) {
        continue;
      }
      // While the cluster works, a reminder would only push the story off the screen.
      const isMinor = this.#parts.reader?.isTerminal && evidence.leader === "known" && isOutage(finding);
      if (isMinor && this.#told.has(problems[at]!)) continue;
      this.#log("warn", finding);
      this.#told.add(problems[at]!);
      this.#reported.add(finding.kind);
    }
    this.#setStray(
      findings.some(({ isStray }, at) => isStray && (this.#isStray || this.#told.has(problems[at]!))),
    );
    this.#told = this.#told.intersection(new Set([...previous, ...problems]));
    this.#reminders.keepOnly([...previous, ...problems]);
    if (member.leader !== null && !lacksMajority) this.#reportMajority();
    this.#watchesFormer = findings.some(({ isMistake, kind }) => isMistake || kind === "fork");
    this.#comparesKeys = findings.some((one) => one.kind === "otherHistory" || concernsStray(one)) ||
      (findings.length === 0 && this.#reported.size > 0);
    return !isEarly && problems.length > 0 && problems.join() === previous.join();
  }

  #log(level: "warn" | "error", finding: Finding): void {
    const { sentences, ways } = finding;
    const textIn = (language: Language) =>
      sentences.map((one) => {
        const space = language === "zh" ? "" : " ";
        const lines = ways.filter((way) => way.sentences.at(-1) === one).flatMap((way) =>
          this.#startLines(way)
        );
        const text = [withCommandLines(one, language), ...lines.map((line) => lineIn(language, line))].join(
          "\n",
        );
        // On a terminal, each way begins a paragraph.
        return (ways.some((way) => way.sentences[0] === one) ? "\n" : space) + text.replace(/\n(?! )/, space);
      }).join("").trimStart();
    this.#parts.log.write(level, "diagnosis", textIn, fieldsOf(finding));
  }

  #startLines({ steps }: Way): readonly Reason[] {
    const names = steps.flatMap((step) => step.kind === "start" ? step.names : []);
    const members = this.#members().filter((member) => names.includes(nameOrId(member)));
    return members.length === 0 ? [] : this.#parts.reader?.startLines(members) ?? [];
  }

  #reportMajority(): void {
    const { member, config: { name } } = this.#parts;
    const hadNoLeader = LEADERLESS.filter((kind) => this.#reported.delete(kind)).length > 0;
    const leader = member.machine.members.get(member.leader!);
    if (hadNoLeader) {
      this.#say(
        "majority",
        SAY_AT_START.hasMajority(name, leader?.name ? nameOrId(leader) : SAY.anotherMember()),
      );
    }
  }

  /** Closes the reported problems once none is left, and every member has the same data. */
  async #reportHealth(evidence: Evidence): Promise<void> {
    const { member, config: { name }, peers } = this.#parts;
    const isOver = this.#reported.size > 0 && this.#previous.length === 0 && member.leader !== null;
    if (!isOver || !allAgree(evidence)) return;
    // The keys were compared only up to the lower revision.
    const lagging = await findLaggingPeers({ member, peers, reaches: () => true });
    if (lagging.length > 0 || this.#timer === null) return;
    this.#reported.clear();
    this.#comparesKeys = false;
    this.#say("healthy", SAY.agrees(name, contentsOf(holdingsOf(member))));
  }

  #say(diagnosis: string, sentence: Reason): void {
    const fields = { msg: sentence.text, diagnosis };
    this.#parts.log.write("info", "diagnosis", (language) => lineIn(language, sentence), fields);
  }
}

function isOutage({ kind }: Finding): boolean {
  return ["notStarted", "silent", "unreachable"].includes(kind);
}

function fieldsOf({ kind, isMistake, sentences, ways }: Finding) {
  const steps = ways.map(({ steps, loses }) => ({ steps, loses }));
  return { msg: inEnglish(sentences), diagnosis: kind, mistake: isMistake, ways: steps };
}
