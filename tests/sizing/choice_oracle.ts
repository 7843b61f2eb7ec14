// Tries every placement by listing members and failures one by one. It shares no code with Sizing's model.

export interface Network {
  readonly names: readonly string[];
  /** By the indexes of two sites. */
  readonly ms: readonly (readonly number[])[];
  readonly fsyncMs: number;
}

export interface Wanted {
  readonly survive: "member" | "two-members" | "site" | "site+member";
  readonly availability: number | null;
  readonly latency: number | null;
}

/** A cluster is the list of its members' sites, in rising order. */
export function clustersOf(size: number, siteCount: number, from = 0): number[][] {
  if (size === 0) return [[]];
  return Array.from({ length: siteCount - from }, (_, at) => from + at)
    .flatMap((site) => clustersOf(size - 1, siteCount, site).map((rest) => [site, ...rest]));
}

const quorumOf = (members: readonly number[]) => Math.floor(members.length / 2) + 1;

export function survives(members: readonly number[], goal: Wanted["survive"]): boolean {
  const lostSites = goal.startsWith("site") ? members : [-1];
  const others = { "member": 1, "two-members": 2, "site": 0, "site+member": 1 }[goal];
  return lostSites.every((lost) =>
    members.filter((site) => site !== lost).length - others >= quorumOf(members)
  );
}

/** A member is up 99% of the time, which includes the 0.05% in which its site is down. */
export function availabilityOf(members: readonly number[]): number {
  const [siteUp, ownUp] = [0.9995, 0.99 / 0.9995];
  const sites = [...new Set(members)];
  let share = 0;
  for (let upSites = 0; upSites < 2 ** sites.length; upSites++) {
    const isUp = (site: number) => (upSites >> sites.indexOf(site) & 1) === 1;
    const chance = sites.reduce((product, site) => product * (isUp(site) ? siteUp : 1 - siteUp), 1);
    const count = members.filter(isUp).length;
    let ways = 1;
    for (let down = 0; count - down >= quorumOf(members); down++) {
      share += chance * ways * (1 - ownUp) ** down * ownUp ** (count - down);
      ways *= (count - down) / (down + 1);
    }
  }
  return share;
}

/** @param leader an index into `members`, like those in `down`. */
export function writeMs(
  { ms, fsyncMs }: Network,
  members: readonly number[],
  { leader, client, down = [] }: { leader: number; client: number; down?: readonly number[] },
): number {
  const home = members[leader]!;
  const acknowledgements = members.flatMap((site, at) =>
    down.includes(at) ? [] : at === leader ? 0 : ms[home]![site]!
  );
  const commitMs = acknowledgements.sort((a, b) => a - b)[quorumOf(members) - 1] ?? Infinity;
  return (client === home ? 0 : ms[client]![home]!) + commitMs + fsyncMs;
}

export function slowestMs(network: Network, members: readonly number[]): number {
  return Math.max(
    ...members.flatMap((_, leader) => members.map((client) => writeMs(network, members, { leader, client }))),
  );
}

/** From the leader's site, while the worst choice of follower is down. */
export function restartMs(network: Network, members: readonly number[], leader: number): number {
  const followers = [...members.keys()].filter((at) => at !== leader);
  return Math.max(
    ...followers.map((at) => writeMs(network, members, { leader, client: members[leader]!, down: [at] })),
  );
}

/** From any site, wherever the leader is, while any one follower is down. */
export function slowestRestartMs(network: Network, members: readonly number[]): number {
  return Math.max(
    ...members.flatMap((_, leader) =>
      [...members.keys()].filter((at) => at !== leader).flatMap((at) =>
        members.map((client) => writeMs(network, members, { leader, client, down: [at] }))
      )
    ),
  );
}

export function meets(network: Network, members: readonly number[], wanted: Wanted): boolean {
  return survives(members, wanted.survive) &&
    (wanted.availability === null || availabilityOf(members) >= wanted.availability) &&
    (wanted.latency === null || slowestMs(network, members) <= wanted.latency);
}
