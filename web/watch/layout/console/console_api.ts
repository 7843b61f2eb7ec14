// The functions of `window.flotilla`: the page's actions for the browser's console, scripts and tests. They
// do the same as the buttons, and their promises reject with a plain sentence.

import type { NamedQuestion } from "#core/teaching/what_if/named_question.ts";
import type { ConsoleAnswer } from "#web/watch/state/questions/questions.svelte.ts";
import type { DelayAction, MemberAction } from "#core/cluster/actions/action_rows.ts";
import type { TimingInMs } from "#core/cluster/actions/timing_changes.ts";
import type { KeyAnswer } from "#workers/browser/cluster.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { LinkQuality } from "#core/cluster/network/links.ts";
import type { DrawnRole } from "#core/cluster/frame/reading.ts";

/** A member as the console shows it. */
export interface ConsoleMember {
  readonly name: string;
  readonly id: string;
  readonly role: DrawnRole;
  readonly term: number;
  /** Name of the leader that the member follows; null when it has none. */
  readonly leader: string | null;
  readonly commit: number;
  readonly applied: number;
  readonly lastIndex: number;
  readonly revision: number;
  /**
   * Number of members, including itself, that have joined according to this member. Each one publishes its
   * name through the log once it runs.
   */
  readonly joined: number;
  /** Hash of all its keys: members with the same keys have the same hash. */
  readonly hash: string;
}

/** One function for each action on a member; `core/cluster/actions/action_rows.ts` describes them. */
export type MemberFunctions =
  & { readonly [K in MemberAction]: (name: string) => Promise<void> }
  & { readonly [K in DelayAction]: (name: string, delayMs: number) => Promise<void> };

export interface FlotillaConsole extends MemberFunctions {
  /** Prints a list of the functions. */
  help(): void;
  members(): ConsoleMember[];
  /**
   * Name of the leader that a quorum follows or, failing that, of the one with the highest term; null without
   * one.
   */
  leader(): string | null;
  /** Links that are cut, one pair for each direction: the sender, then the receiver. */
  cuts(): readonly (readonly string[])[];
  /** Stops messages from `a` to `b`, and from `b` to `a` unless `oneWay`. */
  cut(a: string, b: string, oneWay?: boolean): Promise<void>;
  mend(a: string, b: string, oneWay?: boolean): Promise<void>;
  /**
   * Sets how the link treats messages, in both directions. Qualities left out are those of a healthy link.
   */
  link(a: string, b: string, quality?: Partial<LinkQuality>): Promise<void>;
  /** Sets the whole cluster's timers and network, and returns them. What `change` leaves out stays as it is. */
  timing(change?: Partial<TimingInMs>): Promise<TimingInMs>;
  /** Heals every link. */
  heal(): Promise<void>;
  /** The leader transfers its leadership to this member. */
  transfer(name: string): Promise<void>;
  /** Adds the next member and starts it on an empty disk. */
  addMember(learner?: boolean): Promise<void>;
  /** @param at a member's name; left out: the page chooses the member. */
  put(key: string, value: string, at?: string): Promise<{ revision: number }>;
  /** Null when the key does not exist. `serializable` reads a member's own copy, which may be out of date. */
  get(key: string, options?: { at?: string; serializable?: boolean }): Promise<KeyAnswer | null>;
  del(key: string, at?: string): Promise<{ deleted: number; revision: number }>;
  /** Answers a question about the cluster's future, without changing anything on the page. */
  ask(question: NamedQuestion): Promise<ConsoleAnswer>;
  /**
   * Cluster seconds per real second, 1/1000 to 1, in a lesson or another run to 20: at 1/80 a message takes
   * about a second. Ends the automatic speed.
   */
  speed(scale: number): void;
  pauseClock(): void;
  resumeClock(): void;
  /** Replaces the cluster on the stage by another. Settings that `plan` leaves out stay as they are. */
  startOver(plan?: Partial<ClusterPlan> & { sites?: string; rtt?: string }): Promise<void>;
  /** The names of the members in each site. */
  sites(): Record<string, string[]>;
  /** Crashes all members of a site. */
  failSite(site: string): Promise<void>;
  recoverSite(site: string): Promise<void>;
  /** Cuts the link between two sites; without `b`, all links of `a`. */
  cutSites(a: string, b?: string): Promise<void>;
  healSites(a: string, b?: string): Promise<void>;
  /** Moves a member to a site, which may be a new one. */
  move(name: string, site: string): Promise<void>;
  roundTrip(a: string, b: string, ms: number): Promise<void>;
  /** Puts a moment of the past on the stage; null: the present. An action in the past begins a branch. */
  lookAt(ms: number | null): Promise<void>;
  /**
   * The run on the stage: its letter, its time and, for a run in the simulator, the hash of all its events.
   */
  run(): { letter: string; kind: "live" | "run"; nowMs: number; eventNumber: number; hash: string | null };
}
