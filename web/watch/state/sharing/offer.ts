// The best link that Share can offer: to the whole run, or else to the moment at the playhead. Sizes are checked
// before anything is encoded, because that takes seconds for a large run.

import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf } from "#core/cluster/timeline/saved_runs/run_file.ts";
import {
  fitsInLink,
  LINK_LENGTH_MAX,
  runQuery,
  SHORT_LINK_LENGTH,
  stateQuery,
} from "#workers/share/run_link.ts";
import type { Player } from "../player/player.svelte.ts";
import type { Decisions } from "./decisions.ts";
import { type Listing, screenMoment, screenRun } from "./screening.ts";
import { type SharedRun, sharedRun } from "./shared_run.ts";

export { runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
export { screenRun, sharedRun };

export interface Offer {
  readonly link: RunLink | null;
  /** Why a link cannot hold the whole run. With "dropped", a file cannot either. */
  readonly limit: "tooLong" | "dropped" | null;
  /** There is no link until the sender has decided about these. */
  readonly typed?: Listing | undefined;
}

export interface RunLink {
  readonly url: string;
  readonly holds: "run" | "moment";
  /** Some chat and mail programs would cut it short. */
  readonly isLong: boolean;
}

type UrlOf = (query: URLSearchParams) => string;

/** A member's data beyond this size is not tried: a link would have to compress it more than eightyfold. */
const DATA_BYTES_MAX = 1024 * 1024;

export interface OfferOptions {
  readonly endsAtPlayhead: boolean;
  readonly urlOf: UrlOf;
  readonly decisions?: Decisions;
}

export async function offerOf(
  player: Readonly<Player>,
  { endsAtPlayhead, urlOf, decisions = new Map() }: OfferOptions,
): Promise<Offer> {
  const { frame, isPast, lane } = player, playheadMs = player.now();
  let isTooLong = hasWrittenTooMuch(endsAtPlayhead ? frame : lane.cluster.frame);
  const fits = async (part: unknown) => !(isTooLong ||= !await fitsInLink(part));
  const shared = isTooLong ? null : await sharedRun(player, { endsAtPlayhead, fits });
  const whole = shared?.isWhole && !holdsTooMuch(shared.run) ? screenRun(shared, { lane, decisions }) : null;
  if (whole?.shared === null) return { link: null, limit: null, typed: whole.typed };
  const link = whole &&
    await (whole.isMoment ? linkToMoment(whole.shared.run, urlOf) : linkToRun(whole.shared, urlOf));
  if (link) return { link, limit: null, typed: whole.typed };

  const limit = isTooLong || shared!.isWhole ? "tooLong" : "dropped";
  // Before all members have started, a live cluster has no state to share.
  const run = isPast && !hasWrittenTooMuch(frame)
    ? await player.branchAt(playheadMs).catch(() => null)
    : shared?.run;
  if (!run || holdsTooMuch(run)) return { link: null, limit };
  const { shared: moment, typed } = screenMoment(run, { lane, decisions });
  return { link: moment && await linkToMoment(moment.run, urlOf), limit, typed };
}

export async function linkToRun({ run, file, isWhole }: SharedRun, urlOf: UrlOf): Promise<RunLink | null> {
  return isWhole && !holdsTooMuch(run) ? fitting(urlOf(await runQuery(file)), "run") : null;
}

export async function linkToMoment(run: SimRun, urlOf: UrlOf): Promise<RunLink | null> {
  if (holdsTooMuch(run)) return null;
  // A single moment cannot reproduce a violation.
  const query = (run.violation === null ? stateQuery(run) : null) ?? await runQuery(fileOf(run));
  return fitting(urlOf(query), "moment");
}

function fitting(url: string, holds: RunLink["holds"]): RunLink | null {
  return url.length <= LINK_LENGTH_MAX ? { url, holds, isLong: url.length > SHORT_LINK_LENGTH } : null;
}

/** Needs no copy of the cluster, but misses what was written before a member's latest start. */
export function hasWrittenTooMuch({ members }: ClusterFrame): boolean {
  return members.some(({ view }) => (view?.disk.writtenBytes ?? 0) > DATA_BYTES_MAX);
}

function holdsTooMuch({ sim }: SimRun): boolean {
  return sim.ids.some((id) =>
    [...sim.member(id).disk.image().values()].reduce((sum, { length }) => sum + length, 0) > DATA_BYTES_MAX
  );
}
