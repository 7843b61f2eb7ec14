// The commands that try a row of the fault tolerance table on real processes.

import { FLOTILLA } from "#core/base/command_name.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { defaultMemberName } from "#core/cluster/identity.ts";
import { placedMembers, type Placement } from "#core/cluster/sites/placement.ts";
import { printPlacement, printRoundTrips } from "#core/cluster/sites/placement_text.ts";
import type { ClientRow } from "./model/client_view.ts";
import type { Description } from "./model/description.ts";
import { DISK_FSYNC_MS } from "./model/disk.ts";
import { timeoutFlags, timeoutsOf } from "./timeouts.ts";

export interface RealCommands {
  /** For a POSIX shell. For each of `sites`, it prints "A: OK", or the site's name and etcdctl's error. */
  readonly row: string;
  /** The sites that still have a voter to write through. If there is none, the leader's. */
  readonly sites: readonly number[];
}

/** The flags that the table assumes. PreVote is etcd's default from 3.5 on. */
export function assumedFlags(placement: Placement): string[] {
  const timeouts = timeoutsOf(placement);
  return ["--pre-vote", ...(timeouts.areDefaults ? [] : timeoutFlags(timeouts))];
}

export function realCommands(
  { placement, leader }: Description,
  { loss, outage, pauseMs }: ClientRow,
): RealCommands {
  // Site names have no characters that a shell treats specially.
  const siteName = (site: number) => placement.sites[site]!.name;
  const members = placedMembers(placement).map((member, index) => ({
    ...member,
    name: defaultMemberName(index),
    isDown: outage.down.includes(index),
  }));
  const voters = members.filter(({ isLearner }) => !isLearner).map((voter, at) => ({
    ...voter,
    endpoint: `$${at + 1}`,
  }));
  const firstLeader = voters.find(({ site }) => site === leader)!;
  const running = placement.sites.flatMap((_, site) =>
    voters.find((voter) => voter.site === site && !voter.isDown) ?? []
  );
  const asked = running.length > 0 ? running : [firstLeader];
  const lost = members.filter(({ isDown }) => isDown).map(({ site, name }) =>
    "site" in loss && site === loss.site ? siteName(site) : name
  );
  const { areDefaults, longestRoundTripMs } = timeoutsOf(placement);
  const cluster = placementWords(placement);
  const etcdctl = areDefaults ? "etcdctl" : "etcdctl --command-timeout 20s";
  // A write is lost if its member has not heard of the new leader yet.
  const settle = `sleep ${Math.ceil((longestRoundTripMs + 1) / 1e3)}`;
  const script = [
    // etcdctl rejects --endpoints beside the variable.
    `all=$ETCDCTL_ENDPOINTS; unset ETCDCTL_ENDPOINTS`,
    `set -- $(echo $all | tr , " ")`,
    `id=$(etcdctl --endpoints ${firstLeader.endpoint} endpoint status | cut -d, -f2)`,
    `${etcdctl} --endpoints $all move-leader $id; ${settle}`,
    lost.length > 0 && `${FLOTILLA} cluster run fail ${[...new Set(lost)].join(" ")}`,
    outage.cut && `${FLOTILLA} cluster run cut ${outage.cut.map(siteName).join(" ")}`,
    pauseMs && `${FLOTILLA} cluster run wait; ${settle}`,
    ...asked.map(({ site, endpoint }) =>
      `echo ${siteName(site)}: $(${etcdctl} --endpoints ${endpoint} put k v 2>&1 | tail -1)`
    ),
  ].filter(Boolean).map((line) => `  ${line}\n`).join("");
  return {
    row: `${FLOTILLA} cluster exec --sites ${cluster} -- ${
      assumedFlags(placement).join(" ")
    } -- sh -c '\n${script}'`,
    sites: asked.map(({ site }) => site),
  };
}

/** Measures every row. It carries whatever decides the predictions. */
export function verifyCommand({ placement, leader, fsyncMs }: Description): string {
  return [
    `${FLOTILLA} sizing ${placementWords(placement)}`,
    leader > 0 && `--leader ${placement.sites[leader]!.name}`,
    fsyncMs !== DISK_FSYNC_MS.ssd && `--fsync ${fsyncMs}ms`,
    "--verify",
  ].filter(Boolean).join(" ");
}

/** The placement and its round trips, as they follow `--sites`. */
export function placementWords(placement: Placement): string {
  const trips = printRoundTrips(placement, "changed") === ""
    ? ""
    : ` --rtt ${shellWord(printRoundTrips(placement, "all"))}`;
  return shellWord(printPlacement(placement)) + trips;
}
