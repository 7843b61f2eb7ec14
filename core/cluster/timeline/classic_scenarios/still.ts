// The data for a thumbnail ("still") of a cluster: the members' roles, the cut links and the tails of the
// logs.

import type { ClusterFrame, HostedMember } from "../../frame/frame.ts";
import type { MemberView, ShownRole } from "#core/member/view/view.ts";
import type { SimMemberState } from "../../sim/simulator.ts";
import { lastViewOf } from "../last_view.ts";
import type { SimRun } from "../run.ts";

export interface StillMember {
  /** The role of a running member; otherwise its state. */
  readonly role: ShownRole | Exclude<Pictured["state"], "running">;
  readonly term: number;
  /** The newest entries, in at most `STILL_CELLS_MAX` columns that end with the longest log. */
  readonly cells: readonly { readonly index: number; readonly term: number; readonly committed: boolean }[];
}

export interface Still {
  readonly members: readonly StillMember[];
  /** Directions in which no message arrives, by index in `members`. */
  readonly cuts: readonly (readonly [from: number, to: number])[];
  /** Index of the first column. */
  readonly firstIndex: number;
  readonly eventNumber: number;
}

export const STILL_CELLS_MAX = 13;

/** The part of a member that its picture shows. */
interface Pictured {
  readonly state: SimMemberState | HostedMember["state"];
  readonly view: MemberView | null;
}

export function stillOf(run: SimRun): Still {
  const { sim, plan, eventNumber } = run;
  const ids = Array.from({ length: plan.size }, (_, at) => sim.idOf(`infra${at + 1}`));
  const members = ids.map((id) => ({
    state: sim.member(id).state,
    view: sim.view(id) ?? lastViewOf(run, id)?.view ?? null,
  }));
  const isCut = (from: number, to: number) => sim.network.isCut(ids[from]!, ids[to]!);
  return { ...picture(members, isCut), eventNumber };
}

/** The thumbnail of the cluster that is currently shown. */
export function stillOfFrame({ members, cuts, events }: ClusterFrame): Still {
  const closed = new Set(cuts.map(({ from, to }) => `${from} ${to}`));
  const isCut = (from: number, to: number) => closed.has(`${members[from]!.id} ${members[to]!.id}`);
  return { ...picture(members, isCut), eventNumber: events.at(-1)?.number ?? 0 };
}

function picture(
  members: readonly Pictured[],
  isCut: (from: number, to: number) => boolean,
): Omit<Still, "eventNumber"> {
  const lastIndex = Math.max(0, ...members.map(({ view }) => view?.lastIndex ?? 0));
  const firstIndex = Math.max(1, lastIndex - STILL_CELLS_MAX + 1);
  const places = [...members.keys()];
  return {
    firstIndex,
    members: members.map(({ state, view }): StillMember => {
      // A stopped member has only the entries that were on its disk.
      const keptIndex = state === "stopped" ? view?.durableIndex ?? 0 : Infinity;
      return {
        role: state === "running" ? view?.role ?? "follower" : state,
        term: view?.term ?? 0,
        cells: (view?.log ?? []).filter(({ index }) => index >= firstIndex && index <= keptIndex)
          .map(({ index, term }) => ({ index, term, committed: index <= (view?.commit ?? 0) })),
      };
    }),
    cuts: places.flatMap((from) =>
      places.flatMap((to): [number, number][] => from !== to && isCut(from, to) ? [[from, to]] : [])
    ),
  };
}
