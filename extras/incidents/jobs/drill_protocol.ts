// The messages between the page and the worker that runs a drill, as plain data.

import type { Completion } from "#core/etcd/ctl/mod.ts";
import type { Tally } from "../core/clients.ts";
import type { Drill, DrillAction, DrillInput, TerminalLine } from "../core/drill.ts";
import type { Incident } from "../core/incident.ts";
import type { Damage, DrillHelp, DrillReport } from "../core/report/report.ts";
import type { Remark } from "../core/report/remarks.ts";
import type { Term } from "#core/base/ids.ts";
import type { MemberView } from "#core/member/view/view.ts";

/** How to start a drill: from scratch, or by replaying earlier inputs. */
export interface DrillStart {
  readonly incident: Incident;
  /** On the machines' clocks, such as 2026-01-31. */
  readonly day: string;
  readonly behaviour: number;
  readonly inputs: readonly DrillInput[];
  /** Replay `inputs` up to this time; null starts from scratch. */
  readonly untilMs: number | null;
}

export type DrillRequest =
  | ({ readonly kind: "begin" } & DrillStart)
  | { readonly kind: "act"; readonly action: DrillAction }
  /** Stops the drill's time, or lets it go on. */
  | { readonly kind: "hold"; readonly isHeld: boolean }
  | { readonly kind: "showRing"; readonly isShown: boolean }
  | { readonly kind: "complete"; readonly line: string }
  | { readonly kind: "report"; readonly slug: string; readonly help: DrillHelp }
  /** Goes back to just before a command. */
  | { readonly kind: "goBack"; readonly command: number }
  /** Measures which commands made it worse. The worker does nothing else meanwhile. */
  | { readonly kind: "measure" };

export interface MachineState {
  readonly name: string;
  readonly address: string;
  /** "etcd", or the service of the clients; null for a machine with neither. */
  readonly service: string | null;
  /** "off": the machine has no power. */
  readonly state: "runs" | "stopped" | "failed" | "off";
  /** The service's unit file, and the path of it. */
  readonly unit: string;
  readonly unitPath: string;
  /**
   * The variables and the command that the unit file and its drop-ins give, each on a line; or why they give
   * none.
   */
  readonly startLines: readonly string[];
  /** What has to happen until these apply. */
  readonly pending: "reload" | "restart" | null;
}

/** A line of a machine's log, with its date. */
export interface JournalLine {
  readonly id: number;
  readonly at: string;
  readonly text: string;
}

/** A member on the ring. */
export interface RingMember {
  readonly name: string;
  /** Null for a member that does not run. */
  readonly view: MemberView | null;
  /** The member's latest term; null if it has not run since setup. */
  readonly term: Term | null;
}

type SharedField = "nowMs" | "openedAtMs" | "troubleAtMs" | "solvedAtMs" | "isBusy" | "readsLine";
export interface DrillState extends Pick<Drill, SharedField> {
  /** The machine whose prompt is shown. */
  readonly machine: string;
  readonly editing: { readonly machine: string; readonly path: string; readonly text: string } | null;
  readonly machines: readonly MachineState[];
  /** Excludes bare ssh logins. */
  readonly commandCount: number;
  /** Warnings about leftover unit settings, once the incident is solved. */
  readonly remarks: readonly Remark[];
  /** Null while it is not shown. */
  readonly ring: readonly RingMember[] | null;
}

/** The requests of the last minutes, and the commands so far. */
export interface DrillTraffic {
  /** The end of the last second that is over, and the tallies up to it. */
  readonly toMs: number;
  readonly tallies: readonly Tally[];
  /** Excludes bare ssh logins. */
  readonly commands: readonly { readonly atMs: number; readonly lineId: number }[];
  readonly calmSeconds: number;
}

export type DrillUpdate =
  | {
    readonly kind: "state";
    readonly state: DrillState;
    /** Null within a second, unless there is a new command. */
    readonly traffic: DrillTraffic | null;
    /** The lines added since the last update. */
    readonly lines: readonly TerminalLine[];
    readonly journals: Readonly<Record<string, readonly JournalLine[]>>;
    /** All inputs so far; null if unchanged. */
    readonly inputs: readonly DrillInput[] | null;
    /** The drill was started or rewound, so the page must discard its earlier state. */
    readonly isNew: boolean;
  }
  | { readonly kind: "completion"; readonly line: string; readonly completion: Completion }
  | { readonly kind: "report"; readonly report: DrillReport; readonly inputs: readonly DrillInput[] }
  | { readonly kind: "measuring"; readonly done: number; readonly of: number }
  | { readonly kind: "measured"; readonly harm: readonly Damage[] };
