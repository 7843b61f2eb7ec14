// What a host in a URL stands for.

import type { Container } from "../paste/launch.ts";
import type { HostEntry } from "../paste/surroundings.ts";

/** The address of each name, from lines of /etc/hosts in the paste. */
export type Hosts = ReadonlyMap<string, string>;

/** Without the names that have several addresses. */
export function hostsOf(entries: readonly HostEntry[]): Hosts {
  const byName = [...Map.groupBy(entries, ({ name }) => name)];
  const certain = byName.filter(([, own]) => own.every(({ address }) => address === own[0]!.address));
  return new Map(certain.map(([name, own]) => [name, own[0]!.address]));
}

/** The address if the paste gives one, and otherwise the name. */
export function resolved(host: string, hosts: Hosts): string {
  return host === "localhost" ? "127.0.0.1" : hosts.get(host) ?? host.toLowerCase();
}

export function isWildcard(host: string): boolean {
  return host === "0.0.0.0" || host === "::";
}

/** Dialling such a host reaches the caller's own machine. */
export function isLocal(host: string): boolean {
  return isWildcard(host) || host.startsWith("127.") || host === "::1" || host === "localhost";
}

export function hasHost(container: Container | undefined, host: string): boolean {
  if (container === undefined) return false;
  return [...container.names, ...container.addresses].some((one) => one.toLowerCase() === host);
}
