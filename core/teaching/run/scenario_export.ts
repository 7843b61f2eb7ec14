// Writes a recording as a scenario. Real processes cannot be caught at the same millisecond of an election, so
// the scenario keeps the order of the actions and lets the cluster settle between them.

import { abbreviate } from "../../base/abbreviate.ts";
import type { MemberId } from "../../base/ids.ts";
import type { Language } from "../../base/language.ts";
import { MEMBER_ACTIONS } from "../../cluster/actions/action_rows.ts";
import type { ClusterAction, TimedAction } from "../../cluster/actions/actions.ts";
import { nameAt } from "../../cluster/identity.ts";
import { type LinkAction, linksAfter } from "../../cluster/actions/link_changes.ts";
import { type LinkCut, qualityOf } from "../../cluster/network/links.ts";
import { operatorEvent } from "../../cluster/actions/operator_event.ts";
import { Simulator } from "../../cluster/sim/simulator.ts";
import { settingsOf } from "../../cluster/sim/sim_settings.ts";
import { membershipChangeOf } from "../../member/clients/request_kinds.ts";
import { shortName } from "../lessons/mod.ts";
import { cutLines } from "./cut_lines.ts";
import type { Recording } from "./recording.ts";
import { requestLine } from "./request_lines.ts";
import { ScenarioDraft } from "./scenario_draft.ts";
import { actionsLeadingTo } from "./starting_state.ts";
import { EXPORT_WORDS } from "./words.ts";

export interface ExportedScenario {
  readonly text: string;
  /** What the scenario lacks, and why. */
  readonly omissions: readonly string[];
}

const LINE_COUNT_MAX = 300;
/** With etcd's timing: enough for a leader to step down, and for the next election. */
const SETTLE_SECONDS = 5;
const LEASE_WAIT_SECONDS_MAX = 600;
/** One gesture, such as the failure of a site, is several actions with no time for an election between them. */
const GESTURE_MS = 150;
const CUT_KINDS = ["cut", "mend", "cutBoth", "mendBoth", "partition"];

export function exportScenario(recording: Recording, language: Language = "en"): ExportedScenario {
  return new ScenarioExport(recording, language).write();
}

class ScenarioExport {
  readonly #recording: Recording;
  readonly #words: typeof EXPORT_WORDS.en;
  /** The cluster at the beginning of the recording. */
  readonly #start: Simulator;
  readonly #names = new Map<MemberId, string>();
  readonly #draft: ScenarioDraft;
  readonly #omissions = new Set<string>();
  /** Those that the scenario has not reached yet. */
  #elections: Recording["elections"];
  #isSettled = true;
  /** When the previous gesture was made, if it changed the links. */
  #cutAtMs: number | null = null;
  /** When time last passed for leases; null before the first one. */
  #leaseClockMs: number | null = null;

  constructor(recording: Recording, language: Language) {
    const { plan, from, elections } = recording;
    this.#recording = recording;
    this.#words = EXPORT_WORDS[language];
    const start = this.#start = new Simulator(settingsOf(plan), [], from ?? undefined);
    for (const id of start.ids) this.#names.set(id, start.member(id).info.name);
    const winner = start.leader();
    this.#elections = [
      ...winner ? [{ atMs: start.nowMs, winner }] : [],
      ...elections.filter(({ atMs }) => atMs > start.nowMs),
    ];
    this.#draft = new ScenarioDraft(plan, this.#elections[0] && this.#nameOf(this.#elections[0].winner));
  }

  write(): ExportedScenario {
    const { plan, from, actions } = this.#recording, words = this.#words, { lines } = this.#draft;
    if (plan.rules !== "etcd" || plan.broken || plan.learner) this.#omit(words.rules);
    for (
      const limit of [
        "lossPerMille",
        "duplicatePerMille",
        "clockDriftPerMille",
        "quotaBytes",
        "bytesPerSecond",
      ] as const
    ) {
      if (plan.limits?.[limit]) this.#omit(words.simulatorOnly(`${limit}=${plan.limits[limit]}`));
    }
    const earlier = from ? actionsLeadingTo(this.#start) : null;
    if (earlier?.actions.length) {
      lines.push("", `# ${words.start}`);
      this.#writeActions(earlier.actions.map((action) => ({ atMs: -1, action })));
      if (earlier.omittedKeyCount > 0) this.#omit(words.moreKeys(earlier.omittedKeyCount));
      this.#settle();
    }
    lines.push("", `# ${words.actions}`);
    this.#writeActions(actions.filter(({ action }) => !isBookkeeping(action)));
    return { text: [`# ${words.header}`, ...lines, ""].join("\n"), omissions: [...this.#omissions] };
  }

  #writeActions(actions: readonly TimedAction[]): void {
    let leftCount = actions.length;
    for (const gesture of gesturesIn(actions)) {
      if (this.#draft.lines.length >= LINE_COUNT_MAX) return this.#omit(this.#words.moreActions(leftCount));
      leftCount -= gesture.length;
      const { atMs, action: first } = gesture[0]!;
      if (first.kind !== "wipe" && !this.#reachesCutOffLeader(gesture[0]!)) this.#catchUp(atMs);
      this.#cutAtMs = CUT_KINDS.includes(first.kind) ? atMs : null;
      if (CUT_KINDS.includes(first.kind)) this.#writeCuts(gesture.map(({ action }) => action as LinkAction));
      else for (const { action } of gesture) this.#writeAction(action);
      if (first.kind === "request" && first.request.kind === "leaseGrant") this.#leaseClockMs ??= atMs;
    }
  }

  /**
   * Whether this is a write to a leader that has just lost its quorum. It must not wait until that leader has
   * stepped down, which takes at least an election timeout. It fails either way, so there is no race.
   */
  #reachesCutOffLeader({ atMs, action }: TimedAction): boolean {
    const { electionTicks, tickMs } = this.#start.plan.timing;
    return this.#cutAtMs !== null && atMs - this.#cutAtMs < electionTicks * tickMs &&
      action.kind === "request" && ["put", "deleteRange"].includes(action.request.kind) &&
      this.#draft.isCutOffLeader(this.#nameOf(action.member));
  }

  /** Lets the cluster settle, leases age as they did, and the same member lead. */
  #catchUp(atMs: number): void {
    const leaseSeconds = Math.floor((atMs - (this.#leaseClockMs ?? atMs)) / 1000);
    if (leaseSeconds > 0) this.#leaseClockMs! += 1000 * leaseSeconds;
    this.#settle(Math.min(leaseSeconds, LEASE_WAIT_SECONDS_MAX));
    const election = this.#elections.findLast((one) => one.atMs <= atMs);
    this.#elections = this.#elections.filter((one) => one.atMs > atMs);
    const winner = election && this.#nameOf(election.winner);
    if (winner === undefined || !this.#draft.canTransferTo(winner)) return;
    this.#draft.lines.push(`# ${this.#words.leader(winner)}`);
    this.#draft.add(`transfer ${winner}`);
    this.#settle(1);
  }

  #settle(secondsMin = 0): void {
    const seconds = Math.max(secondsMin, this.#isSettled ? 0 : SETTLE_SECONDS);
    if (seconds > 0) this.#draft.add(`run for=${seconds}s`);
    this.#isSettled = true;
  }

  #writeCuts(actions: readonly LinkAction[]): void {
    const { cuts: before, members } = this.#draft, base = this.#start.plan.link;
    const byName = (action: LinkAction): LinkAction =>
      JSON.parse(JSON.stringify(action), (_, value) => this.#names.has(value) ? this.#nameOf(value) : value);
    const after = actions.reduce(
      (cuts, action) => linksAfter({ cuts, troubles: [] }, byName(action), { members, base }).cuts,
      before,
    );
    const amongMembers = ({ from, to }: LinkCut) => members.includes(from) && members.includes(to);
    for (
      const line of cutLines(
        { before: before.filter(amongMembers), after: after.filter(amongMembers) },
        members,
      )
    ) {
      this.#draft.add(line);
      this.#isSettled = false;
    }
  }

  #writeAction(action: ClusterAction): void {
    if (action.kind === "join") this.#names.set(action.info.id, action.info.name);
    const change = action.kind === "request"
      ? membershipChangeOf(action.request, { get: () => undefined })
      : null;
    if (change?.kind === "add") this.#names.set(change.member.id, nameAt(change.member.peerUrls));
    const line = this.#lineOf(action);
    if (line !== null && this.#draft.add(line)) {
      this.#isSettled &&= action.kind === "request" && change === null &&
        action.request.kind !== "moveLeader";
      return;
    }
    const { verb, names } = operatorEvent(action, this.#nameOf);
    const what = [
      verb.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
      ...names.map((name) => abbreviate(name)),
    ].join(" ");
    const isFault = line === null && action.kind !== "request" && action.kind !== "watch";
    this.#omit(this.#words[isFault ? "simulatorOnly" : "inexpressible"](what));
  }

  #lineOf(action: ClusterAction): string | null {
    const nameOf = this.#nameOf, { timing, link } = this.#start.plan;
    // A delay keeps its proportion to the election timeout.
    const stretched = (ms: number) => `${Math.round(ms * 1000 / (timing.electionTicks * timing.tickMs))}ms`;
    switch (action.kind) {
      case "crash":
      case "restart":
      case "pause":
      case "resume":
      case "wipe":
      case "elect":
      case "force":
      case "restoreSnapshot":
        return `${MEMBER_ACTIONS.find(({ kind }) => kind === action.kind)!.word} ${nameOf(action.member)}`;
      case "heal":
        return "heal";
      case "transfer":
        return `transfer ${nameOf(action.to)}`;
      case "join":
        return `start ${nameOf(action.info.id)}`;
      case "move":
        return `site move ${shortName(action.name)} ${action.site}`;
      case "roundTrip":
        return `site rtt ${action.a} ${action.b} ${Math.round(action.ms)}ms`;
      case "slowNetwork":
        return `slow-network ${nameOf(action.member)} ${stretched(action.delayMs)}`;
      case "link": {
        const { delayMs, lossPerMille, duplicatePerMille } = qualityOf(action.settings, link);
        if (lossPerMille + duplicatePerMille > 0) return null;
        return `link ${nameOf(action.from)} ${nameOf(action.to)} delay=${stretched(delayMs)} one-way`;
      }
      case "request": {
        if (action.request.kind === "moveLeader") return `transfer ${nameOf(action.request.target)}`;
        const line = requestLine(action.request, nameOf);
        return line && `${line} at=${nameOf(action.member)}`;
      }
      case "slowDisk":
      case "fillDisk":
      case "tightenDisk":
      case "freeDisk":
      case "corruptDisk":
      case "restoreDisk":
      case "clock":
      case "leap":
      case "timing":
      case "pin":
      case "frame":
      case "watch":
      case "say":
      case "taken":
      case "cancel":
        return null;
      case "cut":
      case "mend":
      case "cutBoth":
      case "mendBoth":
      case "partition":
        // `#writeCuts` writes these.
        return null;
    }
  }

  readonly #nameOf = (id: MemberId): string => shortName(this.#names.get(id) ?? id);

  #omit(what: string): void {
    const text = what.replace(/[\p{Cc}\u2028\u2029]/gu, " ");
    if (!this.#omissions.has(text)) this.#draft.lines.push(`# ${this.#words.leftOut}${text}`);
    this.#omissions.add(text);
  }
}

/** These change nothing, and have no outcome to compare. */
function isBookkeeping(action: ClusterAction): boolean {
  if (action.kind === "request") {
    return ["status", "hash", "hashKv", "authStatus"].includes(action.request.kind);
  }
  return action.kind === "say" || action.kind === "taken" || action.kind === "cancel";
}

/** Groups faults of one kind that happen at once. */
function gesturesIn(actions: readonly TimedAction[]): readonly (readonly TimedAction[])[] {
  const gestures: TimedAction[][] = [];
  for (const timed of actions) {
    const last = gestures.at(-1)?.at(-1), { kind } = timed.action;
    if (kind !== "request" && kind === last?.action.kind && timed.atMs - last.atMs <= GESTURE_MS) {
      gestures.at(-1)!.push(timed);
    } else gestures.push([timed]);
  }
  return gestures;
}
