// The evidence by which the oracle judges one line of an account.

import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import type { MemberView } from "#core/member/view/view.ts";
import type { ReadLine } from "./reading.ts";

/** An action of the visitor. */
export interface Deed {
  /** A pattern for its heading. */
  readonly title: string;
  readonly after: ClusterFrame;
  /** How a later line names this request. */
  readonly subject?: string;
  readonly written?: string;
  /** "ok", "ok VALUE" or "error: MESSAGE". */
  answer?: string;
}

/** What is known around one line. */
export interface Scene {
  readonly line: ReadLine;
  /** The members at the line's moment, and when its first cause happened. */
  readonly now: ClusterFrame;
  readonly then: ClusterFrame;
  /** The faults after the action above the line, and before the next one. */
  readonly faults: readonly ClusterFrame[];
  /** The same for all actions since its first cause. */
  readonly faultsSince: readonly ClusterFrame[];
  readonly deed: Deed | undefined;
  /** The heading of that request. */
  readonly asked: string;
  readonly history: History;
}

export interface History {
  /** "NAME TERM" of each leader that was seen. */
  readonly leaders: Set<string>;
  /** The committed entries that the disks hold at the end. */
  readonly log: Map<number, { term: number; label: string }>;
  /** False if a member ran on a wiped disk, so that there can be two histories. */
  readonly isSafe: boolean;
  readonly frames: readonly ClusterFrame[];
  /** When the page knew that all of the first members had started. */
  readonly startedMs: number;
}

export const member = ({ members }: ClusterFrame, name: string): HostedMember | undefined =>
  members.find((one) => one.name === name);
export const isCommitted = ({ log }: History, label?: string) =>
  [...log.values()].some((entry) => entry.label === label);
/** Apart from writes, only membership changes have their entries tracked. */
export const isEntryOf = ({ written }: Deed, label = "") =>
  written === undefined ? /^[+−~]/.test(label) : label === written;
export const holds = ({ log }: MemberView, index: number, term?: number) =>
  log.some((cell) => cell.index === index && cell.term === term);
export const isCut = (frame: ClusterFrame, a: string, b: string) =>
  frame.cuts.some(({ from, to }) => from === member(frame, a)?.id && to === member(frame, b)?.id);
export const subjectOf = ({ line }: Scene) => /infra\d+/.exec(line.text)![0];
export const termOf = ({ line }: Scene) => Number(/terms? (?:\d+ to )?(\d+)/.exec(line.text)?.[1]);

/** Whether the member's state at the line's moment fits. A wiped or removed member has left no state. */
export function sees({ now }: Scene, name: string, fits: (view: MemberView) => unknown): unknown {
  const view = member(now, name)?.view;
  return !view || fits(view);
}

/** Whether it ever fitted. */
export const saw = ({ history }: Scene, name: string, fits: (view: MemberView) => unknown) =>
  history.frames.some((frame) => member(frame, name)?.view && fits(member(frame, name)!.view!));

/** The voters in the line's table that can exchange messages with a member: at least, and at most. */
export function contacts({ line }: Scene, frame: ClusterFrame, name: string): [number, number] {
  const linked = line.parts.map((part) => part.split(" ")[0]!).filter((one) =>
    !isCut(frame, name, one) && !isCut(frame, one, name)
  );
  // The page learns a moment late that a member with a full disk has stopped.
  const isSure = (one: string) => !member(frame, one)?.disk?.full;
  const count = (...states: string[]) =>
    linked.filter((one) => states.includes(member(frame, one)?.state ?? "")).length;
  return [
    linked.filter((one) => isSure(one) && member(frame, one)?.state === "running").length,
    count("running", "starting"),
  ];
}

/** The index and term of the entry in the line's table of copies. */
export function countedEntry({ line, history }: Scene): [index: number, term: number | undefined] {
  const [, index, term] = /(?:had|committed) entry (\d+)(?:, from its own| once)/.exec(line.why) ??
    /appended it as entry (\d+), term (\d+)/.exec(line.why) ?? [];
  return [+index!, term ? +term : history.log.get(+index!)?.term];
}

export function isStopping({ history }: Scene, name: string): boolean {
  return history.frames.some((frame) =>
    member(frame, name)?.why || member(frame, name)?.disk?.full ||
    frame.former?.some((one) => one.name === name)
  );
}

/** The state of a stopped member has only what is on its disk. */
export const isStopped = ({ now }: Scene, name: string) =>
  !["running", "paused"].includes(member(now, name)?.state ?? "");
